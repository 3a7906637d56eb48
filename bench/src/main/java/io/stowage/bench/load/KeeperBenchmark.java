package io.stowage.bench.load;

import io.stowage.bench.fleet.FleetShape;
import io.stowage.bench.harness.RunDirectory;
import io.stowage.bench.journal.SyncBaseline;
import io.stowage.bench.output.Machine;
import io.stowage.bench.output.Numbers;
import io.stowage.server.config.IdleStrategyKind;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.HdrHistogram.Histogram;
import org.agrona.CloseHelper;
import org.jspecify.annotations.Nullable;

/**
 * Measures whole allocations of one keeper with prefetching and the SQLite table, with blocking and with asynchronous
 * table changes. Each workload and mode has its own keeper and table. They share a server, and take turns.
 */
public final class KeeperBenchmark {
    private static final int WARM_UP_ROUNDS = 2;

    /** The workloads. */
    public enum Workload {
        /** Many allocations, which can share commits. */
        PIPELINED("256 in flight", 256, 0, 0),
        /** Each allocation follows the previous one at once. */
        SERIAL("1 in flight", 1, 0, 0),
        /** Each allocation finds the threads idle. */
        LONE("1 in flight, 2 ms apart", 1, 2, 0),
        /** A slow database. */
        SLOW_COMMITS("commits + 50 ms", 256, 0, 50);

        final String title;
        private final int inFlight;
        private final long pauseMs;
        private final long commitDelayMs;

        Workload(final String title, final int inFlight, final long pauseMs, final long commitDelayMs) {
            this.title = title;
            this.inFlight = inFlight;
            this.pauseMs = pauseMs;
            this.commitDelayMs = commitDelayMs;
        }
    }

    /**
     * Options of the benchmark.
     *
     * @param turnMillis how long each workload runs in each mode and round.
     * @param idle the idle strategy of the server and of the keeper's thread.
     */
    public record Options(int rounds, int turnMillis, int chunks, IdleStrategyKind idle) {}

    /** One workload in one mode. */
    private static final class Case {
        final Workload workload;
        final boolean isAsync;
        final SqliteKeeper keeper;
        final AllocationLoop.Times times = new AllocationLoop.Times();
        final List<Double> rates = new ArrayList<>();

        Case(final Workload workload, final boolean isAsync, final SqliteKeeper keeper) {
            this.workload = workload;
            this.isAsync = isAsync;
            this.keeper = keeper;
        }

        double takeTurn(final long turnNs, final AllocationLoop.Times recorded) {
            // One blocking poll would otherwise make 256 slow commits whenever the stock has run out.
            final int inFlight = workload.commitDelayMs > 0 && !isAsync ? 1 : workload.inFlight;
            return keeper.loop().measure(inFlight, TimeUnit.MILLISECONDS.toNanos(workload.pauseMs), turnNs, recorded);
        }

        KeeperReport.Row row() {
            return new KeeperReport.Row(
                    workload,
                    isAsync,
                    Numbers.median(rates, rate -> rate),
                    micros(times.allocationsNs(), 50),
                    micros(times.allocationsNs(), 99),
                    micros(times.callsNs(), 99.9),
                    micros(times.pollsNs(), 99.9),
                    micros(times.pollsNs(), 100));
        }

        private static double micros(final Histogram timesNs, final double percentile) {
            return timesNs.getValueAtPercentile(percentile) / 1e3;
        }
    }

    private KeeperBenchmark() {}

    /**
     * Runs the benchmark, and deletes its files.
     *
     * @param parent a directory on the disk for the journal and the tables, or null for the temporary directory.
     */
    public static KeeperReport run(final Options options, final @Nullable Path parent, final PrintStream progress) {
        final Machine machine = Machine.now();
        final List<Case> cases = new ArrayList<>();
        progress.println("bench: registering " + options.chunks() + " chunks");
        try (RunDirectory run = new RunDirectory(parent);
                DurableServer server = new DurableServer(
                        run.path().resolve("server"),
                        new FleetShape(options.chunks()),
                        2 * Workload.values().length,
                        options.idle())) {
            try {
                for (final Workload workload : Workload.values()) {
                    for (final boolean isAsync : List.of(false, true)) {
                        final Path table = run.path().resolve("table-" + cases.size());
                        cases.add(new Case(
                                workload, isAsync, new SqliteKeeper(server, table, isAsync, workload.commitDelayMs)));
                    }
                }
                final double baseline = measure(cases, options, run.path(), progress);
                return new KeeperReport(
                        cases.stream().map(Case::row).toList(),
                        baseline,
                        Files.getFileStore(run.path()).type(),
                        options,
                        machine);
            } finally {
                cases.forEach(each -> CloseHelper.quietClose(each.keeper));
            }
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the disk's syncs per second. */
    private static double measure(
            final List<Case> cases, final Options options, final Path directory, final PrintStream progress)
            throws IOException {
        final long turnNs = TimeUnit.MILLISECONDS.toNanos(options.turnMillis());
        for (int round = 1; round <= WARM_UP_ROUNDS; round++) {
            progress.println("bench: warming up, round " + round + " of " + WARM_UP_ROUNDS);
            cases.forEach(each -> each.takeTurn(turnNs, new AllocationLoop.Times()));
        }
        final double[] baseline = new double[options.rounds()];
        for (int round = 1; round <= options.rounds(); round++) {
            progress.println("bench: round " + round + " of " + options.rounds());
            baseline[round - 1] = SyncBaseline.perSecond(directory.resolve("floor"), turnNs / 2);
            cases.forEach(each -> each.rates.add(each.takeTurn(turnNs, each.times)));
        }
        cases.forEach(each -> each.keeper.requireAllStored());
        return Numbers.median(baseline);
    }
}

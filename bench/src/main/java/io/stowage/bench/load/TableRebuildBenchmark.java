package io.stowage.bench.load;

import io.aeron.Aeron;
import io.stowage.bench.fleet.BenchFleet;
import io.stowage.bench.fleet.FleetShape;
import io.stowage.bench.harness.BenchException;
import io.stowage.bench.harness.RunDirectory;
import io.stowage.bench.output.Machine;
import io.stowage.client.SessionContext;
import io.stowage.client.blocking.BlockingOperator;
import io.stowage.client.keeper.Extent;
import io.stowage.client.keeper.RebuildPlan;
import io.stowage.client.keeper.TableRebuild;
import io.stowage.codecs.Role;
import io.stowage.codecs.wire.FileErrors;
import io.stowage.server.config.IdleStrategyKind;
import io.stowage.sqlite.SqliteExtentTable;
import java.io.IOException;
import java.io.PrintStream;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Rebuilds empty SQLite tables from generated listings, and checks every extent. The two sizes alternate. Memory is
 * measured in separate runs, because that takes full collections.
 */
public final class TableRebuildBenchmark {
    private final BlockingOperator server;
    private long peakBytes;

    private TableRebuildBenchmark(final BlockingOperator server) {
        this.server = server;
    }

    /** Measures a table of {@code extents}, and one of ten times as many. */
    public static TableRebuildReport run(
            final int chunks, final int extents, final int runs, final PrintStream progress) {
        final FleetShape shape = new FleetShape(chunks);
        try (RunDirectory directory = new RunDirectory(null);
                LoadedServer server =
                        LoadedServer.threaded(directory.path(), shape.limits(), IdleStrategyKind.BACKOFF);
                Aeron aeron = server.connectAeron();
                BlockingOperator operator = BlockingOperator.connect(
                        server.session(aeron, Role.OPERATOR, 0), TimeUnit.MINUTES.toNanos(1))) {
            final int[] ids = server.build(aeron, shape);
            final List<GeneratedTable> sizes =
                    List.of(new GeneratedTable(ids, extents), new GeneratedTable(ids, 10 * extents));
            return new TableRebuildReport(
                    new TableRebuildBenchmark(operator).measure(sizes, runs, progress), chunks, runs, Machine.now());
        }
    }

    private List<TableRebuildReport.Row> measure(
            final List<GeneratedTable> sizes, final int runs, final PrintStream progress) {
        progress.println("warming up");
        rebuild(sizes.getLast(), () -> {});
        final double[][] timesMs = new double[sizes.size()][runs];
        for (int run = 0; run < runs; run++) {
            progress.println("run " + (run + 1) + " of " + runs);
            for (int size = 0; size < sizes.size(); size++) {
                timesMs[size][run] = rebuild(sizes.get(size), () -> {}) / 1e6;
            }
        }
        final List<TableRebuildReport.Row> rows = new ArrayList<>();
        for (int size = 0; size < sizes.size(); size++) {
            final long baseBytes = liveBytes();
            peakBytes = 1;
            rebuild(sizes.get(size), () -> peakBytes = Math.max(peakBytes, liveBytes() - baseBytes));
            Arrays.sort(timesMs[size]);
            rows.add(new TableRebuildReport.Row(
                    sizes.get(size).extents().size(), timesMs[size][runs / 2], (double) peakBytes / (1 << 20)));
        }
        return rows;
    }

    /** Returns the time in nanoseconds. {@code probe} runs when all disks are listed, and when the plan is applied. */
    private long rebuild(final GeneratedTable disks, final Runnable probe) {
        // This clock skips the fixed wait for a running keeper's heartbeat, which would flatter the ratio.
        final AtomicLong seconds = new AtomicLong();
        final SessionContext session = new SessionContext()
                .senderId(BenchFleet.MEASURED_EM)
                .nanoClock(() -> TimeUnit.SECONDS.toNanos(seconds.incrementAndGet()));
        try (RunDirectory directory = new RunDirectory(null);
                SqliteExtentTable table = SqliteExtentTable.open(directory.path())) {
            // Renews a session that has expired during the last run.
            server.ems();
            final long startNs = System.nanoTime();
            final RebuildPlan plan = new TableRebuild(table, disks, (id, _) -> {
                        if (id == 0) {
                            probe.run();
                        }
                        return GeneratedTable.KIND;
                    })
                    .plan(session, server);
            plan.apply();
            final long elapsedNs = System.nanoTime() - startNs;
            probe.run();
            for (final Extent expected : disks.extents()) {
                final Extent found = table.extent(expected.id());
                if (found == null || !found.segments().containsAll(expected.segments())) {
                    throw new BenchException("the rebuild gave " + found + " instead of " + expected + '\n' + plan);
                }
            }
            return elapsedNs;
        } catch (final IOException failure) {
            throw new BenchException("cannot write the table: " + FileErrors.describe(failure), failure);
        }
    }

    private static long liveBytes() {
        ManagementFactory.getMemoryMXBean().gc();
        return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
    }
}

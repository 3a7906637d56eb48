package io.stowage.bench.load;

import io.aeron.Aeron;
import io.stowage.bench.fleet.BenchFleet;
import io.stowage.bench.fleet.FleetShape;
import io.stowage.bench.harness.BenchException;
import io.stowage.bench.harness.RunDirectory;
import io.stowage.bench.output.Machine;
import io.stowage.bench.output.Numbers;
import io.stowage.client.StowageClient;
import io.stowage.codecs.Role;
import io.stowage.engine.state.Limits;
import io.stowage.server.config.IdleStrategyKind;
import io.stowage.server.replay.ReplayProgress;
import io.stowage.server.snapshot.SnapshotMaker;
import java.io.PrintStream;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Measures a server's event loop pauses with and without a background snapshot, under the same load. It uses the same
 * snapshot code as the server and {@code stowage snapshot}.
 */
public final class SnapshotBenchmark {
    private static final long ALONE_NS = TimeUnit.SECONDS.toNanos(2);
    private static final double NS_PER_MILLI = 1e6;
    private static final IdleStrategyKind IDLE = IdleStrategyKind.BACKOFF;

    private final SnapshotOptions options;
    private final PrintStream progress;
    private final LoadedServer server;
    private final HostThread host;
    private final SnapshotMaker maker;

    private SnapshotBenchmark(
            final SnapshotOptions options,
            final PrintStream progress,
            final RunDirectory directory,
            final LoadedServer server,
            final Limits limits,
            final HostThread host) {
        this.options = options;
        this.progress = progress;
        this.server = server;
        this.host = host;
        maker = new SnapshotMaker(directory.path(), limits);
    }

    /**
     * Runs the benchmark, and deletes its files.
     *
     * @throws BenchException if a command is refused or unanswered, or the server stops.
     */
    public static SnapshotReport run(final SnapshotOptions options, final PrintStream progress) {
        final Limits limits = new FleetShape(options.chunks()).limits(options.extentManagers());
        try (RunDirectory directory = new RunDirectory(options.directory());
                LoadedServer server = LoadedServer.invoked(directory.path(), limits, IDLE);
                HostThread host = new HostThread(IDLE.create())) {
            return new SnapshotBenchmark(options, progress, directory, server, limits, host).measure();
        }
    }

    private SnapshotReport measure() {
        final Machine machine = Machine.now();
        host.switchTo(server::doWork);
        try (Aeron aeron = server.connectAeron()) {
            final long rows = fill(aeron);
            try (StowageClient session = server.connectExtentManager(aeron)) {
                return measure(server.traffic(Link.of(session), host::requireRunning), rows, machine);
            }
        }
    }

    private long fill(final Aeron aeron) {
        progress.println("bench: registering " + options.chunks() + " chunks");
        final int[] chunks = server.build(aeron, new FleetShape(options.chunks()));
        progress.println("bench: " + options.extentManagers() + " extent managers report");
        long rows = 0;
        for (int i = 0; i < options.extentManagers(); i++) {
            final int id = BenchFleet.FILLING_EM + 1 + i;
            rows += ReportingManagers.report(server.session(aeron, Role.EXTENT_MANAGER, id), chunks, IDLE.create());
        }
        return rows;
    }

    private SnapshotReport measure(final Traffic traffic, final long rows, final Machine machine) {
        progress.println("bench: the first snapshot, which reads the whole journal");
        final RateLoop loop = new RateLoop(options.rate());
        final LoadedPhase warmUp = new LoadedPhase("warm-up", loop);
        SnapshotMaker.Result made = loadDuringSnapshot(traffic, warmUp);
        final LoadedPhase alone = new LoadedPhase("alone", loop);
        final LoadedPhase busy = new LoadedPhase("beside a snapshot", loop);
        final double[] times = new double[options.rounds()];
        for (int round = 0; round < options.rounds(); round++) {
            progress.println("bench: snapshot " + (round + 1) + " of " + options.rounds());
            final long startNs = System.nanoTime();
            alone.run(traffic, meter(), () -> System.nanoTime() - startNs < ALONE_NS);
            final long snapshotNs = System.nanoTime();
            made = loadDuringSnapshot(traffic, busy);
            times[round] = (System.nanoTime() - snapshotNs) / NS_PER_MILLI;
        }

        return new SnapshotReport(
                options,
                rows,
                made.file().bytes(),
                Numbers.median(times),
                List.of(alone.figures(), busy.figures()),
                machine);
    }

    /**
     * Generates load while another thread takes a snapshot, records the latencies and pauses in {@code phase}, and
     * returns the snapshot's result.
     */
    private SnapshotMaker.Result loadDuringSnapshot(final Traffic traffic, final LoadedPhase phase) {
        final PauseMeter pauses = meter();
        final SnapshotThread<SnapshotMaker.Result> snapshot =
                new SnapshotThread<>(() -> maker.make(ReplayProgress.NONE));
        phase.run(traffic, pauses, snapshot::isRunning);
        return snapshot.result();
    }

    /** Starts a new measurement of the event loop's pauses. */
    private PauseMeter meter() {
        final PauseMeter meter = new PauseMeter(server::doWork);
        host.switchTo(meter);
        return meter;
    }
}

package io.stowage.bench.load;

import io.aeron.Aeron;
import io.stowage.bench.fleet.FleetShape;
import io.stowage.bench.harness.BenchException;
import io.stowage.bench.harness.RunDirectory;
import io.stowage.bench.output.Machine;
import io.stowage.client.StowageClient;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;

/**
 * Compares a journaling server with an echo in alternating turns, under three workloads: one command at a time,
 * pipelined, and fixed-rate. The same generator drives both, and decodes the same replies.
 */
public final class LoadBenchmark implements AutoCloseable {
    private static final int MAX_WARM_UP_ROUNDS = 20;
    /** Warm-up continues while each round shortens the round trip by at least this fraction. */
    private static final double WARM_UP_GAIN = 0.02;

    private static final int SETTLING_COMMANDS = 1_000;
    private static final int BUSY_THREADS = 2;
    /** The length of a measurement interval divided by the time spent counting thread stalls after each round. */
    private static final int STALL_SHARE = 4;

    private static final double ROUND_TRIP_P50_TARGET = 1.5;
    private static final double ROUND_TRIP_P99_TARGET = 2;
    private static final double THROUGHPUT_TARGET = 0.7;
    private static final String THREADS =
            "one thread for the server's loop, its media driver (INVOKER) and its Aeron client,"
                    + " or for the same of the echo, in turns; one thread for the client and its Aeron client";
    private static final String PAYLOAD =
            "every message one command: a reservation of 1 extent of 3 thick replicas, or its return";

    private final LoadOptions options;
    private final PrintStream progress;
    private final Machine machine = Machine.now();
    private final Path directory;
    private final HostThread host;
    private final LoadedServer server;
    private final Deque<AutoCloseable> opened = new ArrayDeque<>();
    private double cpuShare;
    private long stalls;
    private long stallsNs;

    private LoadBenchmark(final LoadOptions options, final Path directory, final PrintStream progress) {
        this.options = options;
        this.directory = directory;
        this.progress = progress;
        server = LoadedServer.invoked(
                directory.resolve("server"), new FleetShape(options.chunks()).limits(), options.idle());
        host = new HostThread(options.idle().create());
    }

    /**
     * Runs the benchmark, and deletes its temporary files.
     *
     * @throws BenchException if a command is refused or unanswered, or the server stops.
     */
    public static LoadReport run(final LoadOptions options, final PrintStream progress) {
        try (RunDirectory directory = new RunDirectory(options.directory());
                LoadBenchmark benchmark = new LoadBenchmark(options, directory.path(), progress)) {
            return benchmark.measure();
        }
    }

    private LoadReport measure() {
        progress.println("bench: registering " + options.chunks() + " chunks");
        final FleetShape shape = new FleetShape(options.chunks());
        host.switchTo(server::doWork);
        final Aeron aeron = keep(server.connectAeron());
        server.build(aeron, shape);
        final StowageClient session = keep(server.connectExtentManager(aeron));
        final Traffic toServer = server.traffic(Link.of(session), host::requireRunning);
        toServer.reserveAndFree();

        final EchoServer echo = keep(new EchoServer(server.context().media(), toServer.replies()));
        host.switchTo(echo::doWork);
        final EchoClient echoClient = keep(new EchoClient(LoadedServer.connectAeron(echo.aeronDirectoryName())));
        final Traffic toEcho = server.traffic(echoClient, host::requireRunning);
        toEcho.reserveAndFree();

        final EchoComparison roundTrips = new EchoComparison("round trip", Loop::roundTrips);
        final EchoComparison pipeline = new EchoComparison("pipelined", Loop.pipeline(options.window()));
        final EchoComparison rate = new EchoComparison("open loop", new RateLoop(options.rate()));
        final CpuShare share = new CpuShare(BUSY_THREADS);
        final List<EchoComparison> contests = List.of(roundTrips, pipeline, rate);
        warmUp(contests, toServer, echo, toEcho);
        for (int round = 1; round <= options.rounds(); round++) {
            progress.println("bench: round " + round + " of " + options.rounds());
            for (final EchoComparison contest : contests) {
                contest.add(turn(server::doWork, toServer, contest.loop()), turn(echo::doWork, toEcho, contest.loop()));
            }
            countStalls();
        }
        cpuShare = share.now();
        close();
        final LoadReport.Garbage garbage = GarbageCount.run(directory.resolve("garbage"), options, progress);
        if (options.histograms() != null) {
            LatencyFiles.write(options.histograms(), contests);
        }
        return report(contests, ratios(roundTrips, pipeline, rate), garbage, toServer);
    }

    /**
     * Runs warm-up rounds against both servers until Stowage's median round trip improves by less than 2%, but at most
     * 20. JIT compilation is slow while both cores spin.
     */
    private void warmUp(
            final List<EchoComparison> contests, final Traffic toServer, final EchoServer echo, final Traffic toEcho) {
        double beforeNs = Double.POSITIVE_INFINITY;
        for (int round = 0; round < MAX_WARM_UP_ROUNDS; round++) {
            progress.println("bench: warming up");
            final List<Sample> ofServer = new ArrayList<>();
            for (final EchoComparison contest : contests) {
                ofServer.add(turn(server::doWork, toServer, contest.loop()));
                turn(echo::doWork, toEcho, contest.loop());
            }
            final double nowNs = ofServer.getFirst().percentileNs(50);
            if (nowNs > (1 - WARM_UP_GAIN) * beforeNs) {
                return;
            }
            beforeNs = nowNs;
        }
    }

    /**
     * Measures machine noise: counts pauses of over a microsecond on the client and server threads while they only read
     * the clock.
     */
    private void countStalls() {
        final StallMeter ofHost = new StallMeter();
        final long durationNs = options.sliceNs() / STALL_SHARE;
        host.switchTo(ofHost);
        final long ofClient = StallMeter.countFor(durationNs);
        host.switchTo();
        stalls += ofHost.count() + ofClient;
        stallsNs += durationNs;
    }

    /**
     * Makes the server thread run {@code dutyCycle}, and measures one interval of the load {@code loop}. The first
     * commands are not measured, because the caches are cold.
     */
    private Sample turn(final HostThread.Duty dutyCycle, final Traffic traffic, final Loop loop) {
        host.switchTo(dutyCycle);
        for (int i = 0; i < SETTLING_COMMANDS; i++) {
            traffic.send();
        }
        traffic.drain();
        return loop.run(traffic, options.sliceNs());
    }

    private static List<LoadReport.Ratio> ratios(
            final EchoComparison roundTrips, final EchoComparison pipeline, final EchoComparison rate) {
        return List.of(
                roundTrips.ratio("p50", sample -> sample.percentileNs(50), ROUND_TRIP_P50_TARGET, true),
                roundTrips.ratio("p99", sample -> sample.percentileNs(99), ROUND_TRIP_P99_TARGET, true),
                pipeline.ratio("throughput", Sample::commandsPerSecond, THROUGHPUT_TARGET, false),
                rate.ratio("p50", sample -> sample.percentileNs(50), ROUND_TRIP_P50_TARGET, true),
                rate.ratio("p99", sample -> sample.percentileNs(99), ROUND_TRIP_P99_TARGET, true));
    }

    private LoadReport report(
            final List<EchoComparison> contests,
            final List<LoadReport.Ratio> ratios,
            final LoadReport.Garbage garbage,
            final Traffic toServer) {
        final LoadReport.Setup setup = new LoadReport.Setup(
                options.idle().toString(),
                THREADS,
                PAYLOAD,
                toServer.reserveLength(),
                toServer.replies().reserved().capacity(),
                toServer.freeLength(),
                toServer.replies().freed().capacity(),
                options.chunks(),
                options.rate(),
                options.window(),
                options.rounds(),
                TimeUnit.NANOSECONDS.toMillis(options.sliceNs()),
                server.context().journal().syncLevel().name().toLowerCase(Locale.ROOT),
                fileSystem(),
                server.logBytes(),
                cpuShare,
                stalls * (double) TimeUnit.SECONDS.toNanos(1) / stallsNs,
                Machine.now().loadAverage());
        final List<LoadReport.Figures> figures =
                contests.stream().flatMap(each -> each.figures().stream()).toList();
        return new LoadReport(ratios, figures, garbage, setup, machine);
    }

    private String fileSystem() {
        try {
            return Files.getFileStore(directory).type();
        } catch (final IOException e) {
            return "unknown";
        }
    }

    /** Closes the clients and servers, after stopping the thread that invokes them. Idempotent. */
    @Override
    public void close() {
        host.close();
        CloseHelper.closeAll(opened);
        opened.clear();
        server.close();
    }

    private <T extends AutoCloseable> T keep(final T resource) {
        opened.push(resource);
        return resource;
    }
}

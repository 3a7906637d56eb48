package io.stowage.bench.cluster;

import io.stowage.bench.fleet.BenchFleet;
import io.stowage.bench.fleet.FleetShape;
import io.stowage.bench.harness.BenchException;
import io.stowage.bench.harness.RunDirectory;
import io.stowage.bench.load.EchoComparison;
import io.stowage.bench.load.EchoReplies;
import io.stowage.bench.load.Loop;
import io.stowage.bench.load.Sample;
import io.stowage.bench.load.Traffic;
import io.stowage.bench.output.Machine;
import io.stowage.codecs.Role;
import io.stowage.engine.state.Limits;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.agrona.IoUtil;
import org.jspecify.annotations.Nullable;

/**
 * Compares the throughput and round-trip time of a Stowage cluster with those of an Aeron Cluster echo service, in
 * alternating turns. The cluster that is not being measured is suspended with SIGSTOP, so that its idle threads use no
 * CPU. Failover and snapshot stalls are then measured with default timeouts.
 */
public final class ClusterBenchmark {
    private static final int SETTLING_COMMANDS = 1_000;
    private static final double THROUGHPUT_TARGET = 0.7;
    private static final double ROUND_TRIP_TARGET = 1.5;

    private final ClusterOptions options;
    private final PrintStream progress;
    private final Path directory;
    private final Machine machine = Machine.now();
    private final FleetShape shape;
    private final List<BenchedCluster> clusters = new CopyOnWriteArrayList<>();

    private ClusterBenchmark(final ClusterOptions options, final Path directory, final PrintStream progress) {
        this.options = options;
        this.directory = directory;
        this.progress = progress;
        this.shape = new FleetShape(options.chunks());
    }

    /**
     * Runs the benchmark. The members' files and logs are kept only if it fails.
     *
     * @throws BenchException if a command is refused or unanswered, or a member exits.
     */
    public static ClusterReport run(final ClusterOptions options, final PrintStream progress) {
        final Path directory = RunDirectory.newIn(options.directory());
        final ClusterBenchmark benchmark = new ClusterBenchmark(options, directory, progress);
        // Suspended members must not survive an interrupted run.
        final Thread cleaner = new Thread(benchmark::abandon, "bench-cleaner");
        Runtime.getRuntime().addShutdownHook(cleaner);
        final ClusterReport report = benchmark.measure();
        IoUtil.delete(directory.toFile(), true);
        Runtime.getRuntime().removeShutdownHook(cleaner);
        return report;
    }

    private ClusterReport measure() {
        final EchoComparison pipeline = new EchoComparison("pipelined", Loop.pipeline(options.window()));
        final EchoComparison roundTrips = new EchoComparison("round trip", Loop::roundTrips);
        final ClusterReport.Setup setup;
        final EchoReplies replies;
        try (BenchClients clients = new BenchClients(options.idle(), MemberTimeouts.SUSPENDABLE.livenessNs());
                BenchedCluster stowage = start(MemberKind.STOWAGE, "stowage", MemberTimeouts.SUSPENDABLE, null)) {
            clients.build(stowage, shape);
            try (ClusterLink session = clients.stowage(stowage, Role.EXTENT_MANAGER, BenchFleet.MEASURED_EM)) {
                final Traffic toStowage = traffic(session, stowage);
                toStowage.reserveAndFree();
                replies = toStowage.replies();
                try (BenchedCluster echo = start(MemberKind.ECHO, "echo", MemberTimeouts.SUSPENDABLE, replies);
                        ClusterLink echoSession = clients.echo(echo)) {
                    final Traffic toEcho = traffic(echoSession, echo);
                    toEcho.reserveAndFree();
                    stowage.pause();
                    echo.pause();
                    takeTurns(List.of(pipeline, roundTrips), stowage, toStowage, echo, toEcho);
                }
                setup = setup(toStowage, replies);
            }
        }
        return new ClusterReport(
                List.of(
                        pipeline.ratio("throughput", Sample::commandsPerSecond, THROUGHPUT_TARGET, false),
                        roundTrips.ratio("p50", sample -> sample.percentileNs(50), ROUND_TRIP_TARGET, true),
                        roundTrips.ratio("p99", sample -> sample.percentileNs(99), ROUND_TRIP_TARGET, true)),
                List.of(pipeline, roundTrips).stream()
                        .flatMap(contest -> contest.figures().stream())
                        .toList(),
                outages(replies),
                stall(),
                setup,
                machine);
    }

    private void takeTurns(
            final List<EchoComparison> contests,
            final BenchedCluster stowage,
            final Traffic toStowage,
            final BenchedCluster echo,
            final Traffic toEcho) {
        for (int round = -options.warmUpRounds(); round < options.rounds(); round++) {
            progress.println(
                    round < 0 ? "bench: warming up" : "bench: round " + (round + 1) + " of " + options.rounds());
            for (final EchoComparison contest : contests) {
                final Sample ofStowage = turn(stowage, toStowage, contest.loop());
                final Sample ofEcho = turn(echo, toEcho, contest.loop());
                if (round >= 0) {
                    contest.add(ofStowage, ofEcho);
                }
            }
        }
    }

    /**
     * Resumes a suspended cluster, measures one interval of load, and suspends it again. The first commands are not
     * measured, because the caches are cold.
     */
    private Sample turn(final BenchedCluster cluster, final Traffic traffic, final Loop loop) {
        cluster.resume();
        Loop.send(traffic, SETTLING_COMMANDS, options.window());
        final Sample sample = loop.run(traffic, options.turnNs());
        cluster.pause();
        return sample;
    }

    /**
     * Measures the downtime of Stowage and of the baseline echo service after leader kills; empty if no kills are
     * requested. It starts new clusters, because those of the throughput test have timeouts too long to detect a
     * failure.
     */
    private List<ClusterReport.Outage> outages(final EchoReplies replies) {
        final List<ClusterReport.Outage> outages = new ArrayList<>();
        if (options.kills() == 0) {
            return outages;
        }
        for (final MemberKind kind : MemberKind.values()) {
            final MemberTimeouts times = MemberTimeouts.DEFAULT;
            try (BenchClients clients = new BenchClients(options.idle(), times.livenessNs());
                    BenchedCluster cluster = start(kind, "killed-" + kind, times, replies);
                    ClusterLink link = kind == MemberKind.ECHO
                            ? clients.echo(cluster)
                            : clients.stowage(cluster, Role.OPERATOR, 0)) {
                final long[] outagesNs =
                        new Outages(cluster, link, options.idle().create()).run(options.kills(), progress);
                outages.add(ClusterReport.Outage.of(kind.toString(), outagesNs, times.electionTimeoutNs()));
            }
        }
        return outages;
    }

    private ClusterReport.@Nullable Stall stall() {
        if (options.snapshots() == 0) {
            return null;
        }
        final Limits limits = new FleetShape(options.snapshotChunks()).limits(options.extentManagers());
        final MemberTimeouts times = MemberTimeouts.DEFAULT;
        try (BenchClients clients = new BenchClients(options.idle(), times.livenessNs());
                BenchedCluster cluster = start(MemberKind.STOWAGE, "saved", limits, times, null)) {
            return SnapshotStalls.measure(cluster, clients, options, progress);
        }
    }

    private BenchedCluster start(
            final MemberKind kind, final String name, final MemberTimeouts times, final @Nullable EchoReplies replies) {
        return start(kind, name, shape.limits(), times, replies);
    }

    private BenchedCluster start(
            final MemberKind kind,
            final String name,
            final Limits limits,
            final MemberTimeouts times,
            final @Nullable EchoReplies replies) {
        progress.println("bench: starting " + options.members() + " members of " + kind);
        final BenchedCluster started =
                new BenchedCluster(kind, directory.resolve(name), options, limits, times, replies);
        clusters.add(started);
        started.awaitStarted();
        return started;
    }

    private Traffic traffic(final ClusterLink link, final BenchedCluster cluster) {
        return new Traffic(
                link,
                BenchClients.frames(Role.EXTENT_MANAGER, BenchFleet.MEASURED_EM),
                options.idle().create(),
                cluster::requireRunning);
    }

    private ClusterReport.Setup setup(final Traffic toStowage, final EchoReplies replies) {
        return new ClusterReport.Setup(
                options.members(),
                options.sync().toString().toLowerCase(Locale.ROOT),
                options.journal(),
                options.idle().toString(),
                toStowage.reserveLength(),
                replies.reserved().capacity(),
                toStowage.freeLength(),
                replies.freed().capacity(),
                options.chunks(),
                options.window(),
                options.rounds(),
                TimeUnit.NANOSECONDS.toMillis(options.turnNs()),
                Machine.now().loadAverage());
    }

    private void abandon() {
        clusters.forEach(BenchedCluster::abandon);
    }
}

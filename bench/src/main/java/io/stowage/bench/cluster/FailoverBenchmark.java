package io.stowage.bench.cluster;

import io.stowage.bench.fleet.BenchFleet;
import io.stowage.bench.fleet.FleetShape;
import io.stowage.bench.harness.RunDirectory;
import io.stowage.bench.output.Machine;
import io.stowage.codecs.Role;
import io.stowage.engine.state.Limits;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.ToLongFunction;
import org.agrona.IoUtil;
import org.jspecify.annotations.Nullable;

/**
 * Measures the failover of Stowage and etcd with their default timeouts. A soak test checks that Stowage's timeouts
 * cause no needless elections.
 */
public final class FailoverBenchmark {
    private static final MemberTimeouts TIMES = MemberTimeouts.DEFAULT;
    private static final int CHUNKS = 1_000;
    private static final int SOAK_MANAGERS = 64;

    private final FailoverOptions options;
    private final ClusterOptions members;
    private final Path directory;
    private final PrintStream progress;
    private final List<Runnable> cleanUps = new CopyOnWriteArrayList<>();
    private final List<Outage> outages = new ArrayList<>();
    private @Nullable String etcdVersion;

    private FailoverBenchmark(final FailoverOptions options, final PrintStream progress) {
        this.options = options;
        this.members = options.cluster();
        this.directory = RunDirectory.newIn(options.directory());
        this.progress = progress;
    }

    /** Runs the benchmark. The members' files and logs are kept only if it fails. */
    public static FailoverReport run(final FailoverOptions options, final PrintStream progress) {
        final FailoverBenchmark benchmark = new FailoverBenchmark(options, progress);
        final Thread cleaner = new Thread(() -> benchmark.cleanUps.forEach(Runnable::run), "bench-cleaner");
        Runtime.getRuntime().addShutdownHook(cleaner);
        final FailoverReport report = benchmark.measure();
        IoUtil.delete(benchmark.directory.toFile(), true);
        Runtime.getRuntime().removeShutdownHook(cleaner);
        return report;
    }

    private FailoverReport measure() {
        final Machine machine = Machine.now();
        FailoverReport.Soak soak = null;
        try (BenchClients clients = new BenchClients(MemberSettings.IDLE, TIMES.livenessNs())) {
            if (options.kills() + options.handOvers() > 0) {
                try (BenchedCluster cluster = start("failover", new FleetShape(CHUNKS).limits())) {
                    kill(cluster, clients);
                    handOver(cluster, clients);
                }
            }
            if (options.soakSeconds() > 0) {
                final Limits limits = new FleetShape(options.chunks()).limits(SOAK_MANAGERS);
                try (BenchedCluster cluster = start("soak", limits)) {
                    fill(cluster, clients);
                    soak = new ElectionSoak(cluster, clients, options, progress).run();
                }
            }
        }
        return FailoverReport.of(outages, etcdVersion, soak, machine);
    }

    /** Registers the chunks of the soak test, and lets each extent manager report on all of them. */
    private void fill(final BenchedCluster cluster, final BenchClients clients) {
        final int[] chunks = clients.build(cluster, new FleetShape(options.chunks()));
        progress.println("bench: " + SOAK_MANAGERS + " extent managers report on " + chunks.length + " chunks");
        for (int i = 0; i < SOAK_MANAGERS; i++) {
            clients.report(cluster, BenchFleet.FILLING_EM + 1 + i, chunks);
        }
    }

    private void kill(final BenchedCluster cluster, final BenchClients clients) {
        if (options.kills() == 0) {
            return;
        }
        final long[] ownNs = new long[options.kills()];
        final long[] etcdNs = new long[options.kills()];
        try (EtcdCluster etcd = EtcdCluster.installed()
                .map(program -> new EtcdCluster(program, directory, options.members(), null))
                .orElse(null)) {
            if (etcd != null) {
                cleanUps.add(etcd::close);
                etcdVersion = etcd.start();
            }
            for (int round = 0; round < options.kills(); round++) {
                ownNs[round] = inSession(cluster, clients, session -> session.run(1, progress)[0]);
                cluster.awaitCaughtUp();
                if (etcd != null) {
                    etcdNs[round] = etcd.killLeader();
                    progress.println("bench: killed the leader of etcd, " + TimeUnit.NANOSECONDS.toMillis(etcdNs[round])
                            + " ms without service");
                }
            }
        }
        outages.add(Outage.of(FailoverReport.STOWAGE, ownNs, TIMES.electionTimeoutNs()));
        if (etcdVersion != null) {
            outages.add(Outage.of(FailoverReport.ETCD, etcdNs, EtcdCluster.ELECTION_TIMEOUT_NS));
        }
    }

    private void handOver(final BenchedCluster cluster, final BenchClients clients) {
        if (options.handOvers() == 0) {
            return;
        }
        final long[] timesNs = new long[options.handOvers()];
        for (int round = 0; round < timesNs.length; round++) {
            timesNs[round] = inSession(cluster, clients, session -> session.handOver(progress));
        }
        outages.add(Outage.of(FailoverReport.HAND_OVER, timesNs, TIMES.electionTimeoutNs()));
    }

    /**
     * Runs {@code round} in a new operator session, and returns the downtime that it measured. A long-lived session
     * would not be polled while etcd is measured.
     */
    private long inSession(
            final BenchedCluster cluster, final BenchClients clients, final ToLongFunction<Outages> round) {
        try (ClusterLink link = clients.stowage(cluster, Role.OPERATOR, 0)) {
            return round.applyAsLong(new Outages(cluster, link, MemberSettings.IDLE.create()));
        }
    }

    private BenchedCluster start(final String name, final Limits limits) {
        progress.println("bench: starting " + options.members() + " members");
        final BenchedCluster cluster =
                new BenchedCluster(MemberKind.STOWAGE, directory.resolve(name), members, limits, TIMES, null);
        cleanUps.add(cluster::abandon);
        cluster.awaitStarted();
        return cluster;
    }
}

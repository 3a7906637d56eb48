package io.stowage.bench.cluster;

import io.aeron.AeronCounters;
import io.stowage.bench.fleet.BenchFleet;
import io.stowage.bench.fleet.FleetShape;
import io.stowage.bench.harness.BenchException;
import io.stowage.bench.load.Loop;
import io.stowage.bench.load.Sample;
import io.stowage.bench.load.SnapshotThread;
import io.stowage.bench.load.Traffic;
import io.stowage.bench.output.Machine;
import io.stowage.bench.output.Numbers;
import io.stowage.codecs.Role;
import java.io.PrintStream;
import java.util.DoubleSummaryStatistics;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Counts the elections of a cluster in which no member fails, under steady requests, periodic snapshots and busy threads. */
final class ElectionSoak {
    static final int COMMANDS_PER_SECOND = 500;

    private static final long SLICE_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long PROGRESS_NS = TimeUnit.MINUTES.toNanos(1);

    /** The interval between chunk keepalives, well below the chunk timeout, which is set to its maximum of one hour. */
    private static final long KEEP_ALIVE_NS = TimeUnit.MINUTES.toNanos(20);

    private final BenchedCluster cluster;
    private final BenchClients clients;
    private final FailoverOptions options;
    private final PrintStream progress;
    private final Loop load = Loop.rate(COMMANDS_PER_SECOND);
    private final DoubleSummaryStatistics loadAverages = new DoubleSummaryStatistics();
    private final long firstTerm;
    private final long firstElections;
    private final long begunNs = System.nanoTime();
    private volatile boolean isOver;
    private @Nullable SnapshotThread<Boolean> snapshot;
    private long snapshotDueNs;
    private CompletableFuture<?> keepAlives = CompletableFuture.completedFuture(0);
    private long keepAlivesDueNs = begunNs;
    private long progressDueNs = begunNs + PROGRESS_NS;
    private long commands;
    private long longestWaitNs;
    private int snapshots;

    ElectionSoak(
            final BenchedCluster cluster,
            final BenchClients clients,
            final FailoverOptions options,
            final PrintStream progress) {
        this.cluster = cluster;
        this.clients = clients;
        this.options = options;
        this.progress = progress;
        firstTerm = term();
        firstElections = elections();
        snapshotDueNs = begunNs + TimeUnit.SECONDS.toNanos(options.snapshotSeconds()) / 2;
    }

    FailoverReport.Soak run() {
        try {
            for (int i = 0; i < options.busyThreads(); i++) {
                Thread.ofPlatform().daemon().name("bench-busy").start(this::spin);
            }
            while (!isTimeUp()) {
                loadOneTerm();
            }
            finishSnapshot();
        } finally {
            isOver = true;
            keepAlives.handle((_, _) -> true).join();
        }
        return new FailoverReport.Soak(
                options.soakSeconds(),
                options.busyThreads(),
                options.chunks(),
                commands,
                snapshots,
                term() - firstTerm,
                elections() - firstElections,
                cluster.counters(AeronCounters.CLUSTER_MAX_CYCLE_TIME_TYPE_ID)
                        .max()
                        .orElseThrow(),
                longestWaitNs,
                loadAverages.getAverage(),
                loadAverages.getMax());
    }

    /**
     * Runs the load until the soak time is up, or until it fails because a new leader was elected. Any other failure is
     * thrown. Commands in flight are lost with their leader, so each leadership term needs a new session.
     */
    private void loadOneTerm() {
        final long term = term();
        try (ClusterLink link = clients.stowage(cluster, Role.EXTENT_MANAGER, BenchFleet.MEASURED_EM)) {
            final Traffic traffic = new Traffic(
                    link,
                    BenchClients.frames(Role.EXTENT_MANAGER, BenchFleet.MEASURED_EM),
                    MemberSettings.IDLE.create(),
                    () -> requireTerm(term));
            while (!isTimeUp()) {
                final Sample sample = load.run(traffic, SLICE_NS);
                commands += sample.commands();
                longestWaitNs = Math.max(longestWaitNs, sample.latenciesNs().getMaxValue());
                betweenSlices(System.nanoTime());
            }
        } catch (final BenchException failure) {
            cluster.requireRunning();
            if (term() == term) {
                throw failure;
            }
            progress.println("bench: a needless election after " + seconds() + " s");
        }
    }

    private void requireTerm(final long term) {
        cluster.requireRunning();
        if (term() != term) {
            throw new BenchException("the leadership term has changed");
        }
    }

    private void betweenSlices(final long nowNs) {
        final double loadAverage = Machine.now().loadAverage();
        loadAverages.accept(loadAverage);
        if (nowNs - snapshotDueNs >= 0 && (snapshot == null || !snapshot.isRunning())) {
            finishSnapshot();
            snapshot = new SnapshotThread<>(cluster::takeSnapshot);
            snapshotDueNs = nowNs + TimeUnit.SECONDS.toNanos(options.snapshotSeconds());
        }
        if (keepAlives.isCompletedExceptionally() && term() == firstTerm) {
            throw new BenchException("a keepalive failed: " + keepAlives.exceptionNow(), keepAlives.exceptionNow());
        }
        if (nowNs - keepAlivesDueNs >= 0 && keepAlives.isDone()) {
            keepAlivesDueNs = nowNs + KEEP_ALIVE_NS;
            keepAlives = CompletableFuture.runAsync(
                    () -> clients.keepAlive(cluster, new FleetShape(options.chunks()), () -> isOver),
                    task -> Thread.ofPlatform()
                            .daemon()
                            .name("bench-keepalives")
                            .start(task));
        }
        if (nowNs - progressDueNs >= 0) {
            progressDueNs = nowNs + PROGRESS_NS;
            progress.println("bench: " + seconds() + " s, " + (term() - firstTerm)
                    + " needless elections, load average " + Numbers.format("%.1f", loadAverage));
        }
    }

    private void finishSnapshot() {
        if (snapshot != null && snapshot.result()) {
            snapshots++;
        }
        snapshot = null;
    }

    private void spin() {
        while (!isOver) {
            Thread.onSpinWait();
        }
    }

    private boolean isTimeUp() {
        return seconds() >= options.soakSeconds();
    }

    private long seconds() {
        return TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - begunNs);
    }

    private long term() {
        return cluster.counters(AeronCounters.CLUSTER_LEADERSHIP_TERM_ID_TYPE_ID)
                .max()
                .orElseThrow();
    }

    private long elections() {
        return cluster.counters(AeronCounters.CLUSTER_ELECTION_COUNT_TYPE_ID).sum();
    }
}

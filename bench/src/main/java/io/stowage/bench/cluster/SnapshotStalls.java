package io.stowage.bench.cluster;

import io.stowage.bench.fleet.BenchFleet;
import io.stowage.bench.fleet.FleetShape;
import io.stowage.bench.harness.BenchException;
import io.stowage.bench.load.Loop;
import io.stowage.bench.load.Sample;
import io.stowage.bench.load.SnapshotThread;
import io.stowage.bench.load.Traffic;
import io.stowage.codecs.Role;
import java.io.PrintStream;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;

/**
 * Measures how long commands wait during a cluster snapshot. Aeron Cluster takes it between two commands, so the
 * members process none meanwhile. Single-threaded.
 */
final class SnapshotStalls {
    private static final int COMMANDS_PER_SECOND = 1_000;
    private static final long SLICE_NS = TimeUnit.MILLISECONDS.toNanos(250);
    private static final int SLICES_ALONE = 8;

    private final BenchedCluster cluster;
    private final Traffic traffic;
    private final Loop load = Loop.rate(COMMANDS_PER_SECOND);

    private SnapshotStalls(final BenchedCluster cluster, final Traffic traffic) {
        this.cluster = cluster;
        this.traffic = traffic;
    }

    /** Fills the cluster with chunks and space reports, then measures latency with and without snapshots. */
    static ClusterReport.Stall measure(
            final BenchedCluster cluster,
            final BenchClients clients,
            final ClusterOptions options,
            final PrintStream progress) {
        final long rows = fill(cluster, clients, options, progress);
        try (ClusterLink link = clients.stowage(cluster, Role.EXTENT_MANAGER, BenchFleet.MEASURED_EM)) {
            final Traffic traffic = new Traffic(
                    link,
                    BenchClients.frames(Role.EXTENT_MANAGER, BenchFleet.MEASURED_EM),
                    options.idle().create(),
                    cluster::requireRunning);
            return new SnapshotStalls(cluster, traffic)
                    .measure(options.snapshots(), options.snapshotChunks(), rows, progress);
        }
    }

    /**
     * Registers the chunks, sends the extent managers' space reports, and returns the total number of usage entries in
     * those reports.
     */
    static long fill(
            final BenchedCluster cluster,
            final BenchClients clients,
            final ClusterOptions options,
            final PrintStream progress) {
        final int[] chunks = clients.build(cluster, new FleetShape(options.snapshotChunks()));
        progress.println(
                "bench: " + options.extentManagers() + " extent managers report on " + chunks.length + " chunks");
        long rows = 0;
        for (int i = 0; i < options.extentManagers(); i++) {
            rows += clients.report(cluster, BenchFleet.FILLING_EM + 1 + i, chunks);
        }
        return rows;
    }

    private ClusterReport.Stall measure(
            final int snapshots, final int chunks, final long rows, final PrintStream progress) {
        long aloneNs = 0;
        final long[] duringNs = new long[snapshots];
        for (int i = 0; i < snapshots; i++) {
            progress.println("bench: snapshot " + (i + 1) + " of " + snapshots);
            for (int slice = 0; slice < SLICES_ALONE; slice++) {
                aloneNs = Math.max(aloneNs, longestNs());
            }
            duringNs[i] = duringSnapshotNs();
        }
        Arrays.sort(duringNs);
        return new ClusterReport.Stall(
                snapshots, chunks, rows, aloneNs, duringNs[snapshots / 2], duringNs[snapshots - 1]);
    }

    private long duringSnapshotNs() {
        final SnapshotThread<Boolean> snapshot = new SnapshotThread<>(cluster::takeSnapshot);
        long longestNs = 0;
        while (snapshot.isRunning()) {
            longestNs = Math.max(longestNs, longestNs());
        }
        if (!snapshot.result()) {
            throw new BenchException("no member accepted the snapshot request");
        }
        return longestNs;
    }

    /** Runs the load for 250 ms, and returns the longest latency, measured from when a command was due. */
    private long longestNs() {
        final Sample sample = load.run(traffic, SLICE_NS);
        return sample.latenciesNs().getMaxValue();
    }
}

package io.stowage.bench.placement.peer;

import io.stowage.bench.harness.BenchException;
import io.stowage.bench.placement.cluster.ClusterFiles;
import io.stowage.bench.placement.figure.Filling;
import java.util.List;

/**
 * The HDFS and Ozone placement policies offered by {@code bench/peers}.
 *
 * @param seed the random seed passed to that program.
 */
public record Peers(JavaProgram program, List<Peer> all, long seed) {
    private static final String MAIN = "io.stowage.bench.peers.PeerMain";

    /** Makes an immutable copy of the policy list. */
    public Peers {
        all = List.copyOf(all);
    }

    /**
     * Runs {@code bench/peers} in a child JVM to list the HDFS and Ozone placement policies that it offers.
     *
     * @throws BenchException if that fails.
     */
    public static Peers of(final String classPath, final long seed) {
        final PeerList list =
                new JavaProgram(classPath, List.of(), List.of(MAIN, "list")).run(PeerList.class, List.of());
        return new Peers(program(classPath), list.peers(), seed);
    }

    /** Returns a launcher for {@code bench/peers}. */
    public static JavaProgram program(final String classPath, final String... jvmOptions) {
        return new JavaProgram(classPath, List.of(jvmOptions), List.of(MAIN));
    }

    /** Returns the policies in a form that can be timed. */
    public List<TimedPolicy> policies() {
        return all.stream()
                .map(peer -> program.policy(peer.peer(), "time", "--seed", String.valueOf(seed)))
                .toList();
    }

    /**
     * Fills an empty cluster to the fraction {@code share} with the placement policy {@code peer}, in a child JVM, and
     * returns how evenly the chunks are used.
     *
     * @param segmentsPerUnit the number of segments that fit in 1 TiB.
     * @param refreshEvery the decisions between usage reports to the policy.
     * @throws BenchException if the measurement fails.
     */
    public Filling fill(
            final Peer peer,
            final ClusterFiles files,
            final double share,
            final int segmentsPerUnit,
            final int refreshEvery) {
        final List<String> arguments = List.of(
                "fill",
                "--cluster",
                files.table().toString(),
                "--peer",
                peer.peer(),
                "--fill",
                String.valueOf(share),
                "--segments-per-unit",
                String.valueOf(segmentsPerUnit),
                "--refresh-every",
                String.valueOf(refreshEvery),
                "--seed",
                String.valueOf(seed));
        return program.run(Filling.class, arguments);
    }

    /**
     * Describes one policy.
     *
     * @param version the version of its library.
     * @param considersCapacity whether it weighs free space.
     * @param promisedRacks the number of racks over which it aims to spread three replicas.
     */
    public record Peer(String peer, String version, boolean considersCapacity, int promisedRacks) {}

    record PeerList(List<Peer> peers) {
        PeerList {
            peers = List.copyOf(peers);
        }
    }
}

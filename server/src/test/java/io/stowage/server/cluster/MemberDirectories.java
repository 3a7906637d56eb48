package io.stowage.server.cluster;

import io.stowage.client.blocking.BlockingOperator;
import io.stowage.client.blocking.PoolRow;
import io.stowage.codecs.Role;
import io.stowage.server.cluster.config.ClusterMemberContext;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Simulates data loss in the data directories of a {@link TestCluster}, and creates and lists pools to check which
 * commands survive.
 */
final class MemberDirectories {
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(60);

    private MemberDirectories() {}

    static void createPool(final TestCluster cluster, final String name) {
        try (BlockingOperator operator = connect(cluster)) {
            operator.createPool(name).outcome().orThrow();
        }
    }

    static List<String> pools(final TestCluster cluster) {
        try (BlockingOperator operator = connect(cluster)) {
            return operator.pools().stream().map(PoolRow::name).toList();
        }
    }

    /** Waits until the given members have reached the leader's current position. */
    static void awaitCaughtUp(final TestCluster cluster, final int... members) {
        final long position = cluster.awaitLeader().position();
        for (final int id : members) {
            cluster.await(
                    () -> cluster.member(id).commitPosition() > 0
                            && cluster.member(id).position() >= position,
                    "member " + id + " does not catch up");
        }
    }

    static void snapshot(final TestCluster cluster, final int... members) {
        final long[] before = Arrays.stream(members)
                .mapToLong(id -> cluster.member(id).snapshotCount())
                .toArray();
        cluster.await(() -> cluster.awaitLeader().takeSnapshot(), "no snapshot begins");
        cluster.await(
                () -> IntStream.range(0, members.length)
                        .allMatch(i -> cluster.member(members[i]).snapshotCount() > before[i]),
                "the snapshot does not end");
    }

    /** Starts a member that is expected to fail, and returns its failure message. */
    static String failureOf(final TestCluster cluster, final ClusterMemberContext ctx) {
        try (ClusterMember member = ClusterMember.launch(ctx)) {
            cluster.await(() -> member.failure() != null, "the member keeps running");
            return String.valueOf(Objects.requireNonNull(member.failure()).getMessage());
        }
    }

    /**
     * Simulates a power loss in the data directory {@code member}. Zeroes the replicated log from {@code position} on,
     * and all other archive files, such as snapshots, completely. The catalog and {@code recording.log} stay unchanged.
     */
    static void loseSince(final Path member, final long position) throws IOException {
        try (DirectoryStream<Path> files = Files.newDirectoryStream(member.resolve("archive"), "*.rec")) {
            for (final Path file : files) {
                final long from = file.endsWith("0-0.rec") ? position : 0;
                erase(file, from, Files.size(file));
            }
        }
    }

    static void erase(final Path file, final long from, final long to) throws IOException {
        try (RandomAccessFile bytes = new RandomAccessFile(file.toFile(), "rw")) {
            bytes.seek(from);
            bytes.write(new byte[(int) (to - from)]);
        }
    }

    static void copy(final Path from, final Path to) throws IOException {
        try (Stream<Path> below = Files.walk(from)) {
            for (final Path each : below.toList()) {
                Files.copy(each, to.resolve(from.relativize(each).toString()));
            }
        }
    }

    private static BlockingOperator connect(final TestCluster cluster) {
        cluster.awaitLeader();
        return BlockingOperator.connect(cluster.session().role(Role.OPERATOR), TIMEOUT_NS);
    }
}

package io.stowage.server.cluster;

import static io.stowage.server.cluster.MemberDirectories.awaitCaughtUp;
import static io.stowage.server.cluster.MemberDirectories.copy;
import static io.stowage.server.cluster.MemberDirectories.createPool;
import static io.stowage.server.cluster.MemberDirectories.erase;
import static io.stowage.server.cluster.MemberDirectories.failureOf;
import static io.stowage.server.cluster.MemberDirectories.loseSince;
import static io.stowage.server.cluster.MemberDirectories.pools;
import static io.stowage.server.cluster.MemberDirectories.snapshot;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stowage.server.cluster.log.LogRecovery;
import io.stowage.server.cluster.log.LogState;
import io.stowage.server.config.SyncLevel;
import io.stowage.server.session.Secrets;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the recovery of members whose logs lack entries that they acknowledged. The fault suite covers the same cases
 * by cutting the power of file systems.
 */
@Tag("slow")
@Timeout(600)
class LostEntriesTest {
    private static final String FINDING = "entries-may-be-lost";

    @TempDir
    private Path directory;

    @Test
    void shouldRestartWithTheBestLogIfAllLoseASnapshotAndATerm() throws IOException {
        try (TestCluster cluster = start(3)) {
            final long old = commit(cluster, "old");
            final long newer = commit(cluster, "newer");
            stopAll(cluster);
            start(cluster, 0, 1, 2);
            commit(cluster, "newest");
            snapshot(cluster, 0, 1, 2);
            stopAll(cluster);
            loseSince(cluster.directoryOf(0), 0);
            loseSince(cluster.directoryOf(1), old);
            loseSince(cluster.directoryOf(2), newer);

            start(cluster, 0, 1, 2);

            commit(cluster, "afterwards");
            assertThat(pools(cluster)).containsExactly("default", "old", "newer", "afterwards");
            assertThat(cluster.directoryOf(2).resolve(FINDING)).exists();
        }
    }

    @Test
    @Tag("long")
    void shouldCatchUpWithoutAFindingIfOneMemberLosesEntries() throws IOException {
        try (TestCluster cluster = start(3)) {
            final long old = commit(cluster, "old");
            commit(cluster, "new");
            snapshot(cluster, 0, 1, 2);
            stopAll(cluster);
            loseSince(cluster.directoryOf(1), old);

            start(cluster, 0, 1, 2);

            commit(cluster, "afterwards");
            assertThat(pools(cluster)).contains("new");
            assertThat(cluster.directoryOf(1).resolve(FINDING)).doesNotExist();
        }
    }

    @Test
    void shouldReplaceStateOfLateMemberWithEntriesTheMajorityLost() throws IOException {
        try (TestCluster cluster = start(3)) {
            final long old = commit(cluster, "old");
            commit(cluster, "lost");
            snapshot(cluster, 0, 1, 2);
            stopAll(cluster);
            loseSince(cluster.directoryOf(0), old);
            loseSince(cluster.directoryOf(1), old);
            start(cluster, 0, 1);
            createPool(cluster, "afterwards");

            assertThat(failureOf(cluster, cluster.context(2))).contains("that the majority does not have");
            start(cluster, 2);

            commit(cluster, "last");
            assertThat(pools(cluster)).containsExactly("default", "old", "afterwards", "last");
        }
    }

    @Test
    void shouldTruncateLogAtAHoleAndKeepWriting() throws IOException {
        try (TestCluster cluster = start(1)) {
            final long old = commit(cluster, "old");
            commit(cluster, "behind-the-hole");
            cluster.stop(0);
            erase(cluster.directoryOf(0).resolve("archive/0-0.rec"), old + 32, old + 64);

            start(cluster, 0);
            commit(cluster, "afterwards");
            cluster.stop(0);
            start(cluster, 0);

            assertThat(pools(cluster)).containsExactly("default", "old", "afterwards");
        }
    }

    @Test
    void shouldLeaveAFlushedLogThatIsDamagedUntouched() throws IOException {
        try (TestCluster cluster = new TestCluster(directory, 1, Secrets.NONE).startAll()) {
            final long old = commit(cluster, "old");
            commit(cluster, "behind-the-damage");
            cluster.stop(0);
            final Path log = cluster.directoryOf(0).resolve("archive/0-0.rec");
            erase(log, old + 32, old + 64);
            final byte[] damaged = Files.readAllBytes(log);

            assertThatThrownBy(() -> cluster.start(0)).hasMessageContaining("damaged at position " + old);
            assertThat(log).hasBinaryContent(damaged);
        }
    }

    @Test
    void shouldDistinguishCrashFromPowerLossBySharedMemoryCounters() throws IOException {
        try (TestCluster cluster = new TestCluster(directory, 1, Secrets.NONE).withoutTicks()) {
            start(cluster, 0);
            final long old = commit(cluster, "old");
            commit(cluster, "new");
            final Path counters = Files.createDirectory(directory.resolve("counters"));
            Files.copy(Path.of(cluster.member(0).aeronDirectoryName(), "cnc.dat"), counters.resolve("cnc.dat"));
            for (final String name : List.of("crashed", "rebooted", "remounted", "upgraded")) {
                final Path copy = Files.createDirectory(directory.resolve(name));
                copy(cluster.directoryOf(0).resolve("archive"), copy.resolve("archive"));
                Files.createDirectory(copy.resolve("cluster"));
                for (final String file : List.of("cluster/recording.log", "cluster/log-sync")) {
                    Files.copy(cluster.directoryOf(0).resolve(file), copy.resolve(file));
                }
            }
            loseSince(directory.resolve("remounted"), old);
            Files.delete(directory.resolve("upgraded/cluster/log-sync"));

            assertThat(recover("crashed", counters)).isEqualTo(LogState.Condition.INTACT);
            assertThat(recover("rebooted", directory.resolve("none"))).isEqualTo(LogState.Condition.INCOMPLETE);
            assertThat(recover("upgraded", directory.resolve("none"))).isEqualTo(LogState.Condition.INCOMPLETE);
            assertThat(recover("remounted", counters)).isEqualTo(LogState.Condition.INCOMPLETE);
            assertThat(recover("rebooted", counters))
                    .as("after another restart")
                    .isEqualTo(LogState.Condition.INCOMPLETE);
        }
    }

    private LogState.Condition recover(final String name, final Path counters) {
        return LogRecovery.run(directory.resolve(name), counters.toString()).condition();
    }

    private TestCluster start(final int size) {
        final TestCluster cluster = new TestCluster(directory, size, Secrets.NONE);
        start(cluster, IntStream.range(0, size).toArray());
        return cluster;
    }

    private static void start(final TestCluster cluster, final int... members) {
        for (final int id : members) {
            cluster.start(id, cluster.context(id).syncLevel(SyncLevel.PROCESS));
        }
    }

    private static void stopAll(final TestCluster cluster) {
        IntStream.range(0, 3).forEach(cluster::stop);
    }

    /** Creates a pool on all members, and returns a log position after it. */
    private static long commit(final TestCluster cluster, final String pool) {
        createPool(cluster, pool);
        final ClusterMember leader = cluster.awaitLeader();
        awaitCaughtUp(
                cluster, IntStream.range(0, leader.context().members().size()).toArray());
        return leader.commitPosition();
    }
}

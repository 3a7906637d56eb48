package io.stowage.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aeron.Aeron;
import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.StatusReplyDecoder;
import io.stowage.engine.snapshot.SlicedStateHash;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.engine.state.Limits;
import io.stowage.faults.ZipFiles;
import io.stowage.server.admin.ServerCounter;
import io.stowage.server.cluster.config.ClusterMemberContext;
import io.stowage.server.cluster.service.DivergedSnapshot;
import io.stowage.server.config.UpgradePolicy;
import io.stowage.server.lifecycle.ServerException;
import io.stowage.server.session.Secrets;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that a member whose state or limits differ from the majority's detects this and stops, while the other two
 * continue.
 */
@Timeout(600)
@Tag("slow")
class DivergedMemberTest {
    private static final int MEMBERS = 3;
    private static final int DIVERGED = 2;
    private static final int NODES = 40;
    /** A loopback host name that needs a lookup. Stowage recognises only the exact spelling "localhost" without one. */
    private static final String NAME = "LocalHost";

    @TempDir
    private Path directory;

    private final Secrets secrets = Secrets.generate(new SecureRandom());
    private int registered;

    @Test
    void shouldStopMemberWhoseStateDiffersFromMajority() throws IOException {
        // given: members that agree, and a snapshot
        try (TestCluster cluster = new TestCluster(directory, MEMBERS, secrets, NAME).startAll()) {
            try (RawClusterClient client = cluster.client().open(TestCluster.CLUSTER)) {
                registerNodes(client);
                for (int id = 0; id < MEMBERS; id++) {
                    awaitAgreement(cluster, id);
                }
            }
            cluster.await(() -> cluster.awaitLeader().takeSnapshot(), "no snapshot was begun");
            for (int id = 0; id < MEMBERS; id++) {
                final ClusterMember member = cluster.member(id);
                cluster.await(() -> member.snapshotCount() > 0, "member " + id + " has no snapshot");
            }
        }

        // when: one member restarts from an altered snapshot
        DivergedSnapshot.renameFirstNode(directory.resolve(Integer.toString(DIVERGED)));
        try (TestCluster cluster = new TestCluster(directory, MEMBERS, secrets, NAME).startAll()) {
            final ClusterMember diverged = cluster.member(DIVERGED);
            try (RawClusterClient client = cluster.client().open(TestCluster.CLUSTER)) {
                registerNodes(client);
                client.awaitUntil(() -> !diverged.isRunning(), "the member continues with a different state");

                // then
                assertThat(diverged.failure())
                        .isInstanceOf(ServerException.class)
                        .hasMessageContainingAll(
                                "the state of this member differs from the majority's at position ",
                                "stowage cluster replace-member");
                registerNodes(client);
            }
            for (int id = 0; id < DIVERGED; id++) {
                assertThat(cluster.member(id).failure()).isNull();
                assertThat(cluster.member(id).isRunning()).isTrue();
            }

            // when
            cluster.stop(DIVERGED);

            // then
            assertThatThrownBy(() -> cluster.start(DIVERGED))
                    .isInstanceOf(ServerException.class)
                    .hasMessageContainingAll(
                            "this member stopped because its state cannot be trusted: the state of this member differs"
                                    + " from the majority",
                            "stowage cluster replace-member");
        }
    }

    @Test
    void shouldStopAMemberThatHasAppliedLessThanTheOthers() throws IOException {
        // given
        try (TestCluster cluster = new TestCluster(directory, MEMBERS, secrets).startAll()) {
            try (RawClusterClient client = cluster.client().open(TestCluster.CLUSTER)) {
                registerNodes(client);
            }
            cluster.await(() -> cluster.awaitLeader().takeSnapshot(), "no snapshot was begun");
            for (int id = 0; id < MEMBERS; id++) {
                final ClusterMember member = cluster.member(id);
                cluster.await(() -> member.snapshotCount() > 0, "member " + id + " has no snapshot");
            }
        }

        // when: the member's snapshot is altered; its journal is disabled, because it would reveal the difference first
        DivergedSnapshot.lowerPosition(directory.resolve(Integer.toString(DIVERGED)));
        try (TestCluster cluster = new TestCluster(directory, MEMBERS, secrets)) {
            for (int id = 0; id < MEMBERS; id++) {
                cluster.start(id, cluster.context(id).journal(id != DIVERGED));
            }
            final ClusterMember diverged = cluster.member(DIVERGED);
            try (RawClusterClient client = cluster.client().open(TestCluster.CLUSTER)) {
                registerNodes(client);
                client.awaitUntil(() -> !diverged.isRunning(), "the member continues with a different state");
            }

            // then
            assertThat(diverged.failure())
                    .isInstanceOf(ServerException.class)
                    .hasMessageContaining("the state of this member differs from the majority's at position ");
        }
    }

    /** Version 0.8 recorded members 0 and 1 of a cluster at level 1 with one node. The third starts empty. */
    @Test
    void shouldStopMemberWhoseLimitsDifferBelowLevel6() throws IOException {
        ZipFiles.unpack(Path.of("src/test/resources/released/0.8/two-members-at-level-1.zip"), directory);
        try (TestCluster cluster = new TestCluster(directory, MEMBERS, secrets)) {
            for (int id = 0; id < MEMBERS; id++) {
                final ClusterMemberContext held = atElectionsOnly(cluster, id).upgradePolicy(UpgradePolicy.HOLD);
                cluster.start(id, id == DIVERGED ? held.limits(Limits.defaults()) : held);
            }
            final ClusterMember mismatched = cluster.member(DIVERGED);
            try (RawClusterClient client = cluster.client().open(TestCluster.CLUSTER)) {
                registerNodes(client);
                client.awaitUntil(() -> !mismatched.isRunning(), "the member continues with different limits");
                assertThat(mismatched.failure())
                        .isInstanceOf(ServerException.class)
                        .hasMessageContaining("differ from the majority");
                registerNodes(client);
            }
            assertThat(cluster.member(0).isRunning()).isTrue();
            assertThat(cluster.member(1).isRunning()).isTrue();

            // With corrected limits the member rejoins, because its state was never wrong.
            cluster.stop(DIVERGED);
            cluster.start(DIVERGED, atElectionsOnly(cluster, DIVERGED));
            try (RawClusterClient client = cluster.client().open(TestCluster.CLUSTER)) {
                registerNodes(client);
                awaitAgreement(cluster, DIVERGED);
            }
        }
    }

    /**
     * Once all members have the setting for which one was stopped, their earlier reports of the old one must be
     * ignored.
     */
    @Test
    void shouldReadmitMemberOnceAllHaveItsSettings() {
        final long interval = 2 * TestCluster.HASH_INTERVAL_BYTES;
        try (TestCluster cluster = new TestCluster(directory, MEMBERS, secrets)) {
            cluster.startAll();
            try (RawClusterClient client = cluster.client().open(TestCluster.CLUSTER)) {
                registerNodes(client);
                final int mismatched = (cluster.awaitLeader().memberId() + 1) % MEMBERS;
                cluster.stop(mismatched);
                final ClusterMember member =
                        cluster.start(mismatched, cluster.context(mismatched).hashIntervalBytes(interval));
                client.awaitUntil(() -> !member.isRunning(), "the member continues with different settings");
                cluster.stop(mismatched);
                final ClusterMember leader = cluster.awaitLeader();
                final long before = leader.snapshotCount();
                cluster.await(leader::takeSnapshot, "no snapshot was begun");
                cluster.await(() -> leader.snapshotCount() > before, "no snapshot was made");
                for (int id = 0; id < MEMBERS; id++) {
                    if (id != mismatched) {
                        cluster.stop(id);
                    }
                }
            }
            for (int id = 0; id < MEMBERS; id++) {
                cluster.start(id, cluster.context(id).hashIntervalBytes(interval));
            }
            try (RawClusterClient client = cluster.client().open(TestCluster.CLUSTER)) {
                registerNodes(client);
                final long position = cluster.awaitLeader().position();
                cluster.await(
                        () -> IntStream.range(0, MEMBERS)
                                .allMatch(id -> cluster.member(id).position() >= position),
                        "a member is left behind");
            }
        }
    }

    /** Returns settings without periodic state comparisons. States are still compared after each election. */
    private static ClusterMemberContext atElectionsOnly(final TestCluster cluster, final int id) {
        return cluster.context(id).hashIntervalBytes(0);
    }

    @Test
    @Tag("long")
    void shouldAgreeOnMultiSliceHashAcrossMemberRestart() {
        try (TestCluster cluster = new TestCluster(directory, MEMBERS, secrets)) {
            for (int id = 0; id < MEMBERS; id++) {
                cluster.start(id, cluster.context(id).limits(Limits.defaults()));
            }
            try (RawClusterClient client = cluster.client().open(TestCluster.CLUSTER)) {
                // given
                client.awaitUntil(() -> level(client) == FeatureLevel.NEWEST, "the level does not rise");
                // A chunk takes more than 512 bytes.
                while (registered < 2 * SlicedStateHash.SLICE_BYTES / 512) {
                    registerChunk(client);
                }
                final ClusterMember leader = cluster.awaitLeader();
                final int restarted = (leader.memberId() + 1) % MEMBERS;
                cluster.await(leader::takeSnapshot, "no snapshot was begun");
                cluster.await(() -> cluster.member(restarted).snapshotCount() > 0, "no snapshot was made");

                // when
                cluster.stop(restarted);
                registerChunk(client);
                cluster.start(restarted, cluster.context(restarted).limits(Limits.defaults()));

                // then
                try (Aeron aeron = connect(cluster, restarted)) {
                    cluster.await(
                            () -> {
                                registerChunk(client);
                                return counter(aeron, ServerCounter.STATE_HASHES_AGREED) >= 5;
                            },
                            "the members do not agree");
                }
            }
        }
    }

    private static int level(final RawClusterClient client) {
        client.send(client.frames.statusQuery());
        return new StatusReplyDecoder()
                .wrapAndApplyHeader(client.await(StatusReplyDecoder.TEMPLATE_ID), 0, new MessageHeaderDecoder())
                .level();
    }

    /** Registers the next chunk. The addresses repeat before {@code limits.chunks} is reached. */
    private void registerChunk(final RawClusterClient client) {
        final int number = registered++ % 10_000;
        assertThat(client.sendWithRetry(
                        () -> client.frames.registerChunk("10.0.0." + (1 + number % 250), 1_000 + number)))
                .isEqualTo(ResultCode.OK);
    }

    private static Aeron connect(final TestCluster cluster, final int id) {
        return Aeron.connect(new Aeron.Context()
                .aeronDirectoryName(cluster.member(id).aeronDirectoryName())
                .errorHandler(ignored -> {}));
    }

    private void registerNodes(final RawClusterClient client) {
        for (int i = 0; i < NODES; i++) {
            registered++;
            final int number = registered;
            assertThat(client.sendWithRetry(() -> client.frames.registerNode("10.0.0." + number, "n" + number)))
                    .isEqualTo(ResultCode.OK);
        }
    }

    private static void awaitAgreement(final TestCluster cluster, final int id) {
        try (Aeron aeron = connect(cluster, id)) {
            cluster.await(
                    () -> counter(aeron, ServerCounter.STATE_HASHES_AGREED) > 0,
                    "member " + id + " saw no majority with its state");
            assertThat(counter(aeron, ServerCounter.STATE_HASH_VOTES)).isGreaterThan(1);
        }
    }

    private static long counter(final Aeron aeron, final ServerCounter counter) {
        final long[] value = {-1};
        aeron.countersReader().forEach((counterId, typeId, key, label) -> {
            if (typeId == counter.typeId()) {
                value[0] = aeron.countersReader().getCounterValue(counterId);
            }
        });
        return value[0];
    }
}

package io.stowage.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.Role;
import io.stowage.codecs.StatusReplyDecoder;
import io.stowage.engine.Engine;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.engine.state.Limits;
import io.stowage.faults.ZipFiles;
import io.stowage.server.cluster.config.ClusterMemberContext;
import io.stowage.server.config.Key;
import io.stowage.server.config.UpgradePolicy;
import io.stowage.server.journal.MarkFile;
import io.stowage.server.replay.JournalReplay;
import io.stowage.server.session.Secrets;
import io.stowage.server.snapshot.LimitsFile;
import io.stowage.server.snapshot.SnapshotStore;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Objects;
import org.agrona.IoUtil;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a cluster's feature level and limits rise only once every member agrees. */
@Timeout(600)
@Tag("slow")
class ClusterUpgradeTest {
    private static final int MEMBERS = 3;

    @TempDir
    private Path directory;

    private int nodes;

    @Test
    void shouldRaiseTheLevelOnceTheLastMemberAgrees() {
        try (TestCluster cluster = new TestCluster(directory, MEMBERS, Secrets.generate(new SecureRandom()))) {
            // given: one member holds the level back, as version 0.8 would
            for (int id = 0; id < MEMBERS; id++) {
                cluster.start(id, cluster.context(id).upgradePolicy(id == 1 ? UpgradePolicy.HOLD : UpgradePolicy.AUTO));
            }
            try (RawClusterClient client = cluster.client().open(TestCluster.CLUSTER)) {
                client.awaitUntil(
                        () -> status(client).levelHeldBy() == 0b010, "the holder of the feature level is not reported");
                assertThat(status(client).level()).isEqualTo(FeatureLevel.V0_8);

                // when
                cluster.stop(1);
                registerNode(client);
                cluster.start(1);

                // then
                client.awaitUntil(() -> status(client).level() == FeatureLevel.NEWEST, "the level does not rise");
                assertThat(status(client).levelHeldBy()).isZero();
                for (int id = 0; id < MEMBERS; id++) {
                    final Path member = cluster.directoryOf(id);
                    client.awaitUntil(() -> levelInMarkFile(member) == FeatureLevel.NEWEST, "a member did not follow");
                }
                registerNode(client);
            }
            for (int id = 0; id < MEMBERS; id++) {
                assertThat(cluster.member(id).failure()).isNull();
            }
        }
    }

    @Test
    void shouldStartAtTheNewestLevelWithoutTheThirdMember() {
        try (TestCluster cluster = new TestCluster(directory, MEMBERS, Secrets.NONE)) {
            for (int id = 0; id < 2; id++) {
                final ClusterMemberContext context = withNodes(cluster, id, id + 1);
                context.config().set(Key.CLUSTER_BOOTSTRAP_NEEDS_ALL, false);
                cluster.start(id, context);
            }
            try (RawClusterClient client = cluster.client().open(TestCluster.CLUSTER)) {
                assertThat(status(client).level()).isEqualTo(FeatureLevel.NEWEST);
                registerNode(client);
                assertThat(register(client, 2)).as("the lowest limit applies").isEqualTo(ResultCode.BUSY);

                cluster.start(2, withNodes(cluster, 2, 3));
                client.awaitUntil(() -> cluster.member(2).position() > 0, "the late member does not join");
                assertThat(register(client, 2)).isEqualTo(ResultCode.BUSY);
            }

            cluster.stop(0);
            cluster.start(0, withNodes(cluster, 0, 3));
            try (RawClusterClient client = cluster.client().open(TestCluster.CLUSTER)) {
                client.awaitUntil(() -> register(client, 2) == ResultCode.OK, "the limit does not rise");
                assertThat(register(client, 3)).isEqualTo(ResultCode.BUSY);
            }
        }
    }

    @Test
    void shouldReplayRefusalsAfterTheSettingsChange() {
        try (TestCluster cluster = new TestCluster(directory, 1, Secrets.NONE)) {
            final ClusterMemberContext strict = withNodes(cluster, 0, 1);
            strict.sessions().operatorMayActForOthers(false);
            cluster.start(0, strict);
            try (RawClusterClient client = cluster.client().open(TestCluster.CLUSTER)) {
                registerNode(client);
                assertThat(register(client, 9)).isEqualTo(ResultCode.BUSY);
                assertThat(client.sendWithRetry(() -> client.frames
                                .as(TestCluster.CLUSTER, Role.EXTENT_MANAGER, 1)
                                .connectEm()))
                        .isEqualTo(ResultCode.NOT_AUTHORISED);
            }
        }

        assertRefusalsAreReplayed();
    }

    /** Version 0.8 recorded the first run of the test above at level 1, where the limits are not in the log. */
    @Test
    void shouldReplayRefusalsOfALogWithoutLimits() throws IOException {
        ZipFiles.unpack(Path.of("src/test/resources/released/0.8/one-member-at-level-1.zip"), directory);

        assertRefusalsAreReplayed();
    }

    private void assertRefusalsAreReplayed() {
        try (TestCluster cluster = new TestCluster(directory, 1, Secrets.NONE)) {
            for (int run = 0; run < 2; run++) {
                cluster.start(0, withNodes(cluster, 0, 3));
                try (RawClusterClient client = cluster.client().open(TestCluster.CLUSTER)) {
                    client.awaitUntil(() -> register(client, 2) == ResultCode.OK, "the limit does not rise");
                    assertThat(status(client).level()).isEqualTo(FeatureLevel.NEWEST);
                    assertThat(status(client).nodes()).isEqualTo(2);
                    assertThat(status(client).ems()).isZero();
                }
                final long stateHash = cluster.stop(0).stateHash();
                try (Engine replayed = new SnapshotStore(cluster.directoryOf(0)).newEngine(Limits.small())) {
                    JournalReplay.run(cluster.directoryOf(0), replayed);
                    assertThat(replayed.stateHash()).isEqualTo(stateHash);
                }
            }

            // A lower limit, first on a member that has no record of the cluster's, as after a wipe.
            IoUtil.deleteIfExists(LimitsFile.of(cluster.directoryOf(0)).toFile());
            cluster.start(0, withNodes(cluster, 0, 2));
            assertThatThrownBy(() -> cluster.await(() -> false, "the member runs with a lower limit"))
                    .hasStackTraceContaining("enforces limits.nodes = 3; start this member again");
            cluster.stop(0);
            cluster.start(0, withNodes(cluster, 0, 2));
            try (RawClusterClient client = cluster.client().open(TestCluster.CLUSTER)) {
                assertThat(register(client, 3)).isEqualTo(ResultCode.OK);
            }
        }
    }

    private static ClusterMemberContext withNodes(final TestCluster cluster, final int id, final int limit) {
        return cluster.context(id).limits(new Limits(limit, 16, 4, 16, 4, 64, 64, 64));
    }

    private static ResultCode register(final RawClusterClient client, final int number) {
        return client.sendWithRetry(() -> client.frames.registerNode("10.0.0." + number, "n" + number));
    }

    private void registerNode(final RawClusterClient client) {
        assertThat(register(client, ++nodes)).isEqualTo(ResultCode.OK);
    }

    private static StatusReplyDecoder status(final RawClusterClient client) {
        client.send(client.frames.statusQuery());
        return new StatusReplyDecoder()
                .wrapAndApplyHeader(client.await(StatusReplyDecoder.TEMPLATE_ID), 0, new MessageHeaderDecoder());
    }

    private static int levelInMarkFile(final Path directory) {
        return Objects.requireNonNull(MarkFile.read(directory)).level();
    }
}

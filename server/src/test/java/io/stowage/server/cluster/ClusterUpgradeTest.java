package io.stowage.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.StatusReplyDecoder;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.server.UpgradePolicy;
import io.stowage.server.journal.MarkFile;
import io.stowage.server.session.Secrets;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a cluster's feature level rises only once every member agrees. */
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
            // given: one member holds the level back, as an older version would
            for (int id = 0; id < MEMBERS; id++) {
                cluster.start(id, cluster.context(id).upgradePolicy(id == 1 ? UpgradePolicy.HOLD : UpgradePolicy.AUTO));
            }
            try (RawClusterClient client = cluster.client().open(TestCluster.CLUSTER)) {
                client.awaitUntil(() -> status(client).levelHeldBy() == 0b010, "it is not told who holds the level");
                assertThat(status(client).level()).isEqualTo(FeatureLevel.V0_1);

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
    void shouldRaiseLevelOfOneMemberCluster() {
        try (TestCluster cluster = new TestCluster(directory, 1, Secrets.NONE).startAll();
                RawClusterClient client = cluster.client().open(TestCluster.CLUSTER)) {
            client.awaitUntil(() -> status(client).level() == FeatureLevel.NEWEST, "the level does not rise");
        }
    }

    private void registerNode(final RawClusterClient client) {
        final int number = ++nodes;
        assertThat(client.sendWithRetry(() -> client.frames.registerNode("10.0.0." + number, "n" + number)))
                .isEqualTo(ResultCode.OK);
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

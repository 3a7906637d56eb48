package io.stowage.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.Role;
import io.stowage.codecs.SessionEventDecoder;
import io.stowage.codecs.StatusReplyDecoder;
import io.stowage.codecs.TroubleKind;
import io.stowage.codecs.TroublesReplyDecoder;
import io.stowage.codecs.wire.Protocol;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.server.cluster.config.ClusterMemberContext;
import io.stowage.server.config.UpgradePolicy;
import io.stowage.server.session.Secrets;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a cluster reaches feature level 9 only without clients older than 0.8, and refuses them afterwards. */
@Timeout(600)
@Tag("slow")
class OutdatedClusterClientTest {
    @Test
    void shouldRaiseTheLevelOnlyAfterTheOutdatedClientHasLeft(@TempDir final Path directory) {
        try (TestCluster cluster = new TestCluster(directory, 3, Secrets.generate(new SecureRandom()))) {
            cluster.start(0, context(cluster, 0));
            cluster.start(1, context(cluster, 1).upgradePolicy(UpgradePolicy.HOLD));
            cluster.start(2, context(cluster, 2));
            try (RawClusterClient outdated = outdatedClient(cluster).open(TestCluster.CLUSTER)) {
                cluster.stop(1);
                assertThat(outdated.sendWithRetry(() -> outdated.frames.registerNode("10.0.0.1", "n1")))
                        .isEqualTo(ResultCode.OK);
                outdated.awaitUntil(() -> isReported(outdated), "the outdated client is not reported");

                cluster.start(1, context(cluster, 1));
                outdated.awaitUntil(() -> status(outdated).levelHeldBy() == 0, "the members do not agree");
                // A raise would follow the agreement at once.
                final long endNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(3);
                outdated.awaitUntil(
                        () -> status(outdated).level() == FeatureLevel.V0_8 && System.nanoTime() - endNs > 0,
                        "the level is not 8");
            }

            try (RawClusterClient current = cluster.client().open(TestCluster.CLUSTER)) {
                current.awaitUntil(() -> status(current).level() == FeatureLevel.NEWEST, "the level does not rise");
            }
            try (RawClusterClient outdated = outdatedClient(cluster).connect(TestCluster.CLUSTER, Role.OPERATOR, 0)) {
                final SessionEventDecoder event = outdated.requestSession(Protocol.VERSION);
                assertThat(event.reason()).isEqualTo(Reason.PROTOCOL_VERSION);
                assertThat(event.detail()).contains("this client is of Stowage 0.7");
            }
        }
    }

    private static ClusterMemberContext context(final TestCluster cluster, final int id) {
        final ClusterMemberContext ctx = cluster.context(id);
        ctx.sessions().sessionTimeoutNs(TimeUnit.SECONDS.toNanos(10));
        return ctx;
    }

    private static RawClusterClient outdatedClient(final TestCluster cluster) {
        final RawClusterClient client = cluster.client();
        client.frames.schemaVersion(7);
        return client;
    }

    private static boolean isReported(final RawClusterClient client) {
        client.send(client.frames.troublesQuery());
        final TroublesReplyDecoder reply = new TroublesReplyDecoder()
                .wrapAndApplyHeader(client.await(TroublesReplyDecoder.TEMPLATE_ID), 0, new MessageHeaderDecoder());
        for (final TroublesReplyDecoder.RowsDecoder row : reply.rows()) {
            if (row.kind() == TroubleKind.CLIENT_OUTDATED) {
                return true;
            }
        }
        return false;
    }

    private static StatusReplyDecoder status(final RawClusterClient client) {
        client.send(client.frames.statusQuery());
        return new StatusReplyDecoder()
                .wrapAndApplyHeader(client.await(StatusReplyDecoder.TEMPLATE_ID), 0, new MessageHeaderDecoder());
    }
}

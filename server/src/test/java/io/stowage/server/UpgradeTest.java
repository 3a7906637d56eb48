package io.stowage.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.codecs.StatusReplyDecoder;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.server.config.UpgradePolicy;
import io.stowage.server.journal.MarkFile;
import io.stowage.server.standalone.StandaloneServer;
import java.nio.file.Path;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests the feature level across restarts of a standalone server. */
@Timeout(300)
class UpgradeTest {
    @TempDir
    private Path directory;

    @Test
    void shouldRaiseLevelOnceHoldIsLiftedAndNeverLowerIt() {
        TestServers.writeLevel1Journal(directory);
        assertThat(levelAfterStart(UpgradePolicy.HOLD)).isEqualTo(FeatureLevel.V0_1);
        assertThat(levelInMarkFile()).isEqualTo(FeatureLevel.V0_1);
        assertThat(levelAfterStart(UpgradePolicy.HOLD)).isEqualTo(FeatureLevel.V0_1);

        assertThat(levelAfterStart(UpgradePolicy.AUTO)).isEqualTo(FeatureLevel.NEWEST);
        assertThat(levelInMarkFile()).isEqualTo(FeatureLevel.NEWEST);

        assertThat(levelAfterStart(UpgradePolicy.HOLD)).isEqualTo(FeatureLevel.NEWEST);
        assertThat(levelInMarkFile()).isEqualTo(FeatureLevel.NEWEST);
    }

    @Test
    void shouldStartANewStateAtLevel8IfTheLevelIsHeld() {
        assertThat(levelAfterStart(UpgradePolicy.HOLD)).isEqualTo(FeatureLevel.V0_8);
        assertThat(levelInMarkFile()).isEqualTo(FeatureLevel.V0_8);
    }

    private int levelAfterStart(final UpgradePolicy policy) {
        try (StandaloneServer server =
                        StandaloneServer.launch(TestServers.context(directory).upgradePolicy(policy));
                RawClient client = RawClient.ipc(server).open(server.clusterId())) {
            client.send(client.frames.statusQuery());
            final StatusReplyDecoder status = new StatusReplyDecoder()
                    .wrapAndApplyHeader(client.await(StatusReplyDecoder.TEMPLATE_ID), 0, new MessageHeaderDecoder());
            final int level = status.level();
            assertThat(status.levelHeldBy()).isEqualTo(level == FeatureLevel.NEWEST ? 0 : Long.MIN_VALUE);
            return level;
        }
    }

    private int levelInMarkFile() {
        return Objects.requireNonNull(MarkFile.read(directory)).level();
    }
}

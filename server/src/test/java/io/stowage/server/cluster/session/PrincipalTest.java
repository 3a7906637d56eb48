package io.stowage.server.cluster.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.codecs.CredentialKind;
import io.stowage.codecs.MessageHeaderEncoder;
import io.stowage.codecs.Role;
import io.stowage.codecs.SessionPrincipalEncoder;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.engine.state.LoggedLimits;
import io.stowage.server.cluster.config.ClusterMemberContext;
import io.stowage.server.session.ClientOrigin;
import java.util.Arrays;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

/** Tests that a replay starts a cluster at the level at which it first started. */
class PrincipalTest {
    private final LoggedLimits limits = new ClusterMemberContext().configuredLimits();

    @Test
    void shouldKeepTheInitialLevel() {
        assertThat(Principal.decode(first(FeatureLevel.V0_7).encode())).isEqualTo(first(FeatureLevel.V0_7));
    }

    @Test
    void shouldStartALogOfRelease06AtLevel6() {
        final int blockLength = SessionPrincipalEncoder.levelEncodingOffset();
        final byte[] released =
                Arrays.copyOf(first(FeatureLevel.V0_7).encode(), MessageHeaderEncoder.ENCODED_LENGTH + blockLength);
        new MessageHeaderEncoder()
                .wrap(new UnsafeBuffer(released), 0)
                .blockLength(blockLength)
                .version(6);

        assertThat(Principal.decode(released)).isEqualTo(first(FeatureLevel.V0_6));
    }

    private Principal first(final int level) {
        return new Principal(
                1,
                2,
                3,
                4,
                Role.OPERATOR,
                0,
                false,
                CredentialKind.ROLE_SECRET,
                6,
                ClientOrigin.UNKNOWN,
                new InitialRules(level, limits));
    }
}

package io.stowage.tools.settings;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.common.config.Settings;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests how a configured admin endpoint is rewritten for a member on another host. */
class AdminEndpointTest {
    @ParameterizedTest
    @CsvSource(textBlock = """
            10.0.0.7,        beta,      false, beta
            10.0.0.7:9707,   [fd00::2], false, [fd00::2]:9707
            10.0.0.7:9707,   beta,      true,  beta
            alpha:9707,      localhost, false, localhost:9707
            0.0.0.0:9707,    beta,      false, 0.0.0.0:9707
            '[::]:9707',     beta,      false, [::]:9707
            127.0.0.2,       10.0.0.2,  false, localhost
            127.0.0.2,       127.0.0.3, false, 127.0.0.3
            localhost:9707,  beta,      false, localhost:9707
            none,            beta,      false, none
            """)
    void shouldMoveToTheMembersHostButKeepLoopbackLocal(
            final String configured, final String host, final boolean isHostShared, final String moved) {
        final Settings settings = Settings.load(null, Map.of("admin.endpoint", configured));

        assertThat(AdminEndpoint.movedTo(settings, host, isHostShared)).isEqualTo(moved);
    }
}

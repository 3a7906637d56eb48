package io.stowage.tools.settings;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.common.config.Settings;
import io.stowage.server.config.Key;
import io.stowage.server.config.MemberEndpoints;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * Checks that the shipped {@code stowage.conf} matches the one that the code generates, and that the example for a
 * member loads.
 */
class DefaultConfigurationTest {
    @Test
    void shouldShipTheFileThatTheProgramWrites() throws IOException {
        final Path shipped = Path.of("src", "main", "conf", "stowage.conf");
        if (System.getenv("WRITE_REFERENCE") != null) {
            Files.writeString(shipped, ConfigurationFile.text(Map.of()));
        }
        assertThat(Files.readString(shipped))
                .as("run this test with WRITE_REFERENCE=yes to regenerate stowage.conf")
                .isEqualTo(ConfigurationFile.text(Map.of()));
    }

    @Test
    void shouldShipAValidExampleForAMember() {
        final Settings member = Settings.load(Path.of("src", "main", "conf", "stowage-member.conf"), Map.of());

        assertThat(MemberEndpoints.parse(member.string(Key.CLUSTER_MEMBERS)).size())
                .isEqualTo(3);
        assertThat(member.string(Key.CLUSTER_NODE)).isEqualTo("beta");
    }
}

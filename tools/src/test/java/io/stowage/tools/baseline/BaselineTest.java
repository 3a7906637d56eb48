package io.stowage.tools.baseline;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.common.config.Settings;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks that nothing in the baseline was removed or redefined. With {@code WRITE_BASELINE=yes} in the environment, code
 * that passes becomes the new baseline. Each baseline therefore contains all earlier ones.
 */
class BaselineTest {
    static final Path SCHEMA = Path.of("src/test/resources/baseline/stowage-schema.xml");

    private static final Path CONFIGURATION = SCHEMA.resolveSibling("configuration.txt");
    private static final boolean IS_WRITING = "yes".equals(System.getenv("WRITE_BASELINE"));

    @Test
    void shouldKeepEveryMessageOfTheSchema() throws IOException {
        final String current = currentSchema();

        assertThat(SchemaCompatibilityCheck.breakingChanges(Files.readString(SCHEMA), current))
                .as("changes that break stored journals")
                .isEmpty();

        if (IS_WRITING) {
            Files.writeString(SCHEMA, current);
        }
    }

    @Test
    void shouldKeepEveryConfigurationKeyAndNotation() throws IOException {
        final InterfaceFacts current = ConfigurationFacts.ofCurrentCode();

        final List<String> kept = Files.readAllLines(CONFIGURATION).stream()
                .filter(line -> Settings.REMOVED_KEYS.stream().noneMatch(key -> line.contains("key " + key)))
                .toList();

        assertThat(InterfaceFacts.parse(kept).missingIn(current))
                .as("changes that break stored configuration files")
                .isEmpty();

        if (IS_WRITING) {
            Files.write(CONFIGURATION, current.lines());
        }
    }

    @Test
    void shouldLoadAConfigurationWithRemovedKeys(@TempDir final Path directory) throws IOException {
        final Path file = Files.writeString(directory.resolve(Settings.FILE), "server.accounts-file = passwd\n");

        final Settings settings = Settings.load(file, Map.of(), Map.of("STOWAGE_SERVER_ACCOUNTS_FILE", ""), Map.of());

        assertThat(settings.warnings()).singleElement().asString().contains("server.accounts-file no longer exists");
    }

    private static String currentSchema() throws IOException {
        try (InputStream schema =
                Objects.requireNonNull(MessageHeaderDecoder.class.getResourceAsStream("stowage-schema.xml"))) {
            return new String(schema.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}

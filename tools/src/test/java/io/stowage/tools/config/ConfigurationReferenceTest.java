package io.stowage.tools.config;

import io.stowage.codecs.ConfigKey;
import io.stowage.common.config.ClusterSetting;
import io.stowage.engine.state.Setting;
import io.stowage.server.config.Key;
import io.stowage.tools.GeneratedPage;
import java.io.IOException;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Checks that the configuration reference matches the code. Set {@code WRITE_REFERENCE=yes} in the environment to
 * regenerate it.
 */
class ConfigurationReferenceTest {
    private final StringBuilder page = new StringBuilder();

    @Test
    void shouldDocumentEverySettingAsTheCodeDefinesIt() throws IOException {
        page.append("\n## Process settings\n");
        Stream.of(Key.values()).map(Key::section).distinct().forEach(this::appendSection);
        page.append("\n## Cluster settings\n\n");
        row("Setting", "Default", "Type (base unit)", "Range", "Per pool", "Description");
        row("---", "---", "---", "---", "---", "---");
        ClusterSetting.keys().forEach(this::appendClusterSetting);

        GeneratedPage.assertUpToDate("configuration.md", page);
    }

    private void appendSection(final String section) {
        page.append("\n### ").append(section).append("\n\n");
        row("Setting", "Default", "Type (base unit)", "Description");
        row("---", "---", "---", "---");
        for (final Key key : Key.ofSection(section)) {
            row(
                    code(key.path()),
                    key.defaultText().isEmpty() ? "empty" : code(key.defaultText()),
                    type(key),
                    key.meaning());
        }
    }

    private void appendClusterSetting(final ConfigKey key) {
        final Setting setting = ConfigKeys.setting(key);
        row(
                code(key.name()),
                code(ClusterSetting.text(key, setting.defaultValue())),
                type(key),
                ClusterSetting.text(key, setting.minimum()) + " to " + ClusterSetting.text(key, setting.maximum()),
                setting.isPerPool() ? "yes" : "",
                ConfigKeys.meaning(key).replaceAll(", (bytes|milliseconds|parts per million)", ""));
    }

    private static String type(final Key key) {
        return switch (key.kind()) {
            case TEXT -> key.choices().length == 0 ? "text" : "name";
            case COUNT -> "count";
            case SIZE -> "size (bytes)";
            case DURATION -> "time (ms)";
            case TRUTH -> "boolean";
            case LIST -> "list";
        };
    }

    private static String type(final ConfigKey key) {
        if (key.name().contains("_BYTES_PER_SECOND")) {
            return "rate (bytes a second)";
        }
        return switch (key.name().substring(key.name().lastIndexOf('_') + 1)) {
            case "BYTES" -> "size (bytes)";
            case "MS" -> "time (ms)";
            case "PPM" -> "share (ppm)";
            default -> ClusterSetting.namedValues().contains(ClusterSetting.text(key, 0)) ? "name" : "count";
        };
    }

    private static String code(final String text) {
        return '`' + text + '`';
    }

    private void row(final String... cells) {
        page.append("| ").append(String.join(" | ", cells)).append(" |\n");
    }
}

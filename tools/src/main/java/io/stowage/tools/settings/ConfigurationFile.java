package io.stowage.tools.settings;

import io.stowage.server.config.Key;
import java.util.HashMap;
import java.util.Map;

/** Generates the text of a configuration file that lists every key with its description. */
public final class ConfigurationFile {
    private static final int WIDTH = 110;

    private ConfigurationFile() {}

    /**
     * Returns the file's text.
     *
     * @param values the keys to set; all others are commented out, with their defaults.
     */
    public static String text(final Map<Key, String> values) {
        final Map<Key, String> left = new HashMap<>(values);
        final StringBuilder file = new StringBuilder("""
                # Configuration of Stowage, in HOCON. Every key is listed with its default; uncomment a key to change it.
                # Environment variables (STOWAGE_SERVER_ENDPOINT for server.endpoint) and -D server.endpoint=... on the
                # command line override this file. Cluster settings are stored in the log instead: see
                # 'stowage config show' and 'stowage config set'.
                # Sizes and times have units: 256MiB, 15s, 5min. The default units are bytes and milliseconds.
                """);
        String section = "";
        for (final Key key : Key.values()) {
            final String own = key.section();
            if (!own.equals(section)) {
                file.append(section.isEmpty() ? "\n" : "}\n\n").append(own).append(" {\n");
                section = own;
            } else {
                file.append('\n');
            }
            appendComment(file, key.meaning());
            final String name = key.path().substring(own.length() + 1);
            final String value = left.remove(key);
            file.append("  ")
                    .append(value == null ? "#" : "")
                    .append(name)
                    .append(" = ")
                    .append(quoted(key, value == null ? key.defaultText() : value))
                    .append('\n');
        }
        return file.append("}\n").toString();
    }

    private static String quoted(final Key key, final String value) {
        return key.kind() == Key.Kind.TEXT ? '"' + value.replace("\\", "\\\\").replace("\"", "\\\"") + '"' : value;
    }

    private static void appendComment(final StringBuilder file, final String meaning) {
        final StringBuilder line = new StringBuilder("  #");
        for (final String word : meaning.split(" ", -1)) {
            if (line.length() + 1 + word.length() > WIDTH) {
                file.append(line).append('\n');
                line.setLength(0);
                line.append("  #");
            }
            line.append(' ').append(word);
        }
        file.append(line).append('\n');
    }
}

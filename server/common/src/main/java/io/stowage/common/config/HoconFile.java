package io.stowage.common.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigIncludeContext;
import com.typesafe.config.ConfigIncluder;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigOrigin;
import com.typesafe.config.ConfigParseOptions;
import com.typesafe.config.ConfigSyntax;
import io.stowage.codecs.wire.FileErrors;
import io.stowage.common.text.SavedText;
import io.stowage.common.text.ToolException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads a HOCON configuration file and its includes. It accepts the encodings that editors commonly save, and explains
 * common syntax errors.
 */
final class HoconFile {
    private static final Pattern TYPOGRAPHIC_QUOTES = Pattern.compile("[\\p{Pi}\\p{Pf}\u201E]");

    private static final Pattern BLANK = Pattern.compile("\\s*((#|//).*)?");
    private static final Pattern EMPTY_VALUE = Pattern.compile("\\s*[\\w.\"-]+\\s*[=:]" + BLANK);

    /** Matches the start of another setting or section, or the end of the current section. */
    private static final Pattern NO_VALUE = Pattern.compile("\\s*(}|[\\w.-]+\\s*[=:{])");

    private static final Pattern INI_SECTION = Pattern.compile("\\h*\\[\\h*([\\w.-]+)\\h*]\\h*([#;].*|//.*)?");
    private static final Pattern UNQUOTED_COMMA =
            Pattern.compile("\\h*[\\w.-]+\\h*[=:](?:(?!//)[^\"#\\[{,\\p{Pi}])++,\\h*+(?:(?!//)[^\"#=:{}])++" + BLANK);

    private HoconFile() {}

    /**
     * Reads and resolves a file. Throws {@link ToolException} with a one-line message if it is unreadable or malformed.
     *
     * @param warnings receives the {@link HoconWarnings} of the file and its includes.
     */
    static Config read(final Path file, final List<String> warnings) {
        final String text = text(file);
        try {
            return parse(List.of(file.normalize()), text, warnings).resolve();
        } catch (final ConfigException malformed) {
            throw new ToolException(
                    "the configuration file is not well formed: "
                            + String.valueOf(malformed.getMessage())
                                    .lines()
                                    .findFirst()
                                    .orElse("")
                            + hint(text, malformed),
                    malformed);
        }
    }

    private static String text(final Path file) {
        try {
            return SavedText.read(file);
        } catch (final IOException e) {
            throw new ToolException(
                    "the configuration file " + file + " cannot be read: " + FileErrors.describe(e, file), e);
        }
    }

    /** Parses the text of the last file in a chain of includes. */
    private static Config parse(final List<Path> files, final String text, final List<String> warnings) {
        final Path file = files.getLast();
        // The top-level file is HOCON, regardless of its extension.
        final boolean isProperties = files.size() > 1 && file.toString().endsWith(".properties");
        try {
            final Config config = ConfigFactory.parseString(
                    text,
                    ConfigParseOptions.defaults()
                            .setSyntax(isProperties ? ConfigSyntax.PROPERTIES : ConfigSyntax.CONF)
                            .setOriginDescription(file.toString())
                            .setIncluder(new RelativeIncluder(files, warnings, null)));
            if (!isProperties) {
                warnings.addAll(HoconWarnings.of(file, text));
            }
            return config;
        } catch (final ConfigException malformed) {
            explainCommonMistake(file, text, malformed);
            throw malformed;
        }
    }

    /**
     * Throws a clearer error for a missing value, an INI section or an unquoted comma at or before the reported line.
     * The parser notices these only on a later line.
     */
    private static void explainCommonMistake(final Path file, final String text, final ConfigException malformed) {
        final ConfigOrigin origin = malformed.origin();
        if (origin == null || !origin.description().startsWith(file + ":")) {
            return;
        }
        final List<String> lines = text.lines().toList();
        for (int i = 0; i < Math.min(origin.lineNumber(), lines.size()); i++) {
            final String where = "the configuration file is not well formed: " + file + ":" + (i + 1) + ": ";
            final Matcher section = INI_SECTION.matcher(lines.get(i));
            if (section.matches()
                    && (i == 0 || !EMPTY_VALUE.matcher(lines.get(i - 1)).matches())) {
                throw new ToolException(where + "write a section as '" + section.group(1) + " { ... }'", malformed);
            }
            if (UNQUOTED_COMMA.matcher(lines.get(i)).matches()) {
                throw new ToolException(where + "put a value that contains a comma in quotes", malformed);
            }
            if (EMPTY_VALUE.matcher(lines.get(i)).matches()
                    && lines.stream()
                            .skip(i + 1L)
                            .filter(line -> !BLANK.matcher(line).matches())
                            .limit(1)
                            .allMatch(line -> NO_VALUE.matcher(line).lookingAt())) {
                throw new ToolException(
                        file + ":" + (i + 1) + ": '" + lines.get(i).strip()
                                + "' has no value; write \"\" for an empty one, or remove the line",
                        malformed);
            }
        }
    }

    private static String hint(final String text, final ConfigException malformed) {
        final int line = malformed.origin() == null ? 0 : malformed.origin().lineNumber();
        final boolean hasQuotes = text.lines()
                .skip(Math.max(0, line - 1))
                .limit(1)
                .anyMatch(wrong -> TYPOGRAPHIC_QUOTES.matcher(wrong).find());
        if (hasQuotes) {
            return "; the quotes in that line are typographic, write \"";
        }
        return String.valueOf(malformed.getMessage()).contains("Key '")
                ? "; put a value that contains a comma in quotes"
                : "";
    }

    /** Resolves includes relative to the including file, and detects cycles. */
    private record RelativeIncluder(
            List<Path> files,
            List<String> warnings,
            @Nullable ConfigIncluder others) implements ConfigIncluder {
        private static final List<String> EXTENSIONS = List.of("", ".conf", ".json", ".properties");

        @Override
        public ConfigIncluder withFallback(final ConfigIncluder fallback) {
            return new RelativeIncluder(files, warnings, fallback);
        }

        @Override
        public ConfigObject include(final ConfigIncludeContext context, final String what) {
            for (final String extension : EXTENSIONS) {
                final Path included =
                        files.getLast().resolveSibling(what + extension).normalize();
                if (files.contains(included)) {
                    throw new ToolException("the configuration file " + included + " includes itself");
                }
                if (Files.isRegularFile(included)) {
                    return parse(
                                    Stream.concat(files.stream(), Stream.of(included))
                                            .toList(),
                                    text(included),
                                    warnings)
                            .root();
                }
            }
            return others == null ? ConfigFactory.empty().root() : others.include(context, what);
        }
    }
}

package io.stowage.tools.agent;

import io.stowage.agent.SpaceStatements;
import io.stowage.common.config.Settings;
import io.stowage.common.text.Quantity;
import io.stowage.server.config.Key;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads {@code agent.shared-space} and {@code agent.separate-space}. */
final class SpaceSettings {
    /** A directory's name may contain {@code =}, so a size is what follows the last one, if that has no slash. */
    private static final Pattern WITH_SIZE = Pattern.compile("(.*)=([^/=]*)");

    private static final Pattern PLUS = Pattern.compile("(?<!\\+)\\+(?=\\s*/)");

    /** Two paths with something else than a plus sign between them. */
    private static final Pattern TWO_PATHS = Pattern.compile(".*[,;:|\\s]\\s*/.*");

    /** A smaller size lacks its unit. */
    private static final long MIN_SIZE_BYTES = 1L << 20;

    private SpaceSettings() {}

    static SpaceStatements read(final Settings settings) {
        return new SpaceStatements(
                settings.list(Key.AGENT_SHARED_SPACE).stream()
                        .map(text -> group(settings, text))
                        .toList(),
                settings.list(Key.AGENT_SEPARATE_SPACE).stream()
                        .map(text -> directory(settings, Key.AGENT_SEPARATE_SPACE, text))
                        .toList());
    }

    private static SpaceStatements.Group group(final Settings settings, final String text) {
        final Matcher sized = WITH_SIZE.matcher(text);
        final boolean hasSize = sized.matches();
        return new SpaceStatements.Group(
                PLUS.splitAsStream(hasSize ? sized.group(1) : text)
                        .map(name -> directory(settings, Key.AGENT_SHARED_SPACE, name))
                        .toList(),
                hasSize ? OptionalLong.of(size(settings, sized.group(2).strip())) : OptionalLong.empty());
    }

    private static long size(final Settings settings, final String text) {
        try {
            final long bytes = Quantity.SIZE.read(text);
            if (bytes < MIN_SIZE_BYTES) {
                throw new IllegalArgumentException("it is less than 1 MiB; write a unit, as in 4TiB");
            }
            return bytes;
        } catch (final IllegalArgumentException wrong) {
            throw settings.invalidValue(
                    Key.AGENT_SHARED_SPACE, "'" + text + "' is not a usable size: " + wrong.getMessage());
        }
    }

    private static Path directory(final Settings settings, final Key key, final String text) {
        final String name = text.strip();
        if (!name.startsWith("/")) {
            throw settings.invalidValue(key, "'" + name + "' is not an absolute path");
        }
        if (key == Key.AGENT_SHARED_SPACE && TWO_PATHS.matcher(name).matches()) {
            throw settings.invalidValue(key, "join the directories of a group with +, as in /data/a+/data/b");
        }
        try {
            return Path.of(name).normalize();
        } catch (final InvalidPathException wrong) {
            throw settings.invalidValue(key, String.valueOf(wrong.getMessage()));
        }
    }
}

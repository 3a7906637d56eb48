package io.stowage.probe;

import java.io.File;
import java.nio.charset.StandardCharsets;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reads where enabled systemd units mount file systems. A mount unit is named after its mount point, so the names of the
 * links that enable it suffice. Their targets may lie outside a container.
 */
public final class MountUnits {
    private static final Pattern UNIT = Pattern.compile("(.+)\\.(auto)?mount");
    private static final Pattern ESCAPES = Pattern.compile("(\\\\x\\p{XDigit}{2})+");

    private MountUnits() {}

    /** Returns the mount points of the units that a directory such as {@code /etc/systemd/system} enables; none if it cannot be read. */
    public static List<Path> mountPoints(final Path directory) {
        return namesIn(directory.toFile())
                .filter(name -> name.endsWith(".wants") || name.endsWith(".requires"))
                .flatMap(name -> namesIn(new File(directory.toFile(), name)))
                .map(UNIT::matcher)
                .filter(Matcher::matches)
                .flatMap(unit -> path(unit.group(1)))
                .toList();
    }

    private static Stream<String> namesIn(final File directory) {
        return Stream.of(Objects.requireNonNullElse(directory.list(), new String[0]));
    }

    // See systemd-escape(1): a dash stands for a slash, and \xNN for a byte.
    private static Stream<Path> path(final String escaped) {
        final String text = ESCAPES.matcher(escaped.replace('-', '/'))
                .replaceAll(bytes -> Matcher.quoteReplacement(
                        new String(HexFormat.of().parseHex(bytes.group().replace("\\x", "")), StandardCharsets.UTF_8)));
        try {
            return Stream.of(Path.of('/' + text).normalize());
        } catch (final InvalidPathException notInThisLocale) {
            return Stream.empty();
        }
    }
}

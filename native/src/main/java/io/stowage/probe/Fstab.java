package io.stowage.probe;

import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Reads where {@code fstab(5)} expects file systems to be mounted. */
public final class Fstab {
    private Fstab() {}

    /** Returns the mount points in a file; none if it cannot be read. */
    public static List<Path> mountPoints(final Path file) {
        try {
            return KernelText.contentOf(file)
                    .lines()
                    .map(line -> line.replace("\uFEFF", "").strip().split("\\s+", -1))
                    .filter(fields -> fields.length > 1 && !fields[0].startsWith("#") && fields[1].startsWith("/"))
                    .flatMap(fields -> path(MountEntry.unescaped(fields[1])))
                    .toList();
        } catch (final IOException unreadable) {
            return List.of();
        }
    }

    private static Stream<Path> path(final String text) {
        try {
            return Stream.of(Path.of(text).normalize());
        } catch (final InvalidPathException notInThisLocale) {
            return Stream.empty();
        }
    }
}

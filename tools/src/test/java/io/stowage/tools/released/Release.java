package io.stowage.tools.released;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * A released version.
 *
 * @param name the version number, such as {@code 0.1}.
 * @param directory the directory with its recorded interfaces, which never change after the release.
 */
record Release(String name, Path directory) {
    static final Path RELEASES = Path.of("src", "test", "resources", "released");

    static List<Release> all() throws IOException {
        try (Stream<Path> directories = Files.list(RELEASES)) {
            return directories
                    .filter(Files::isDirectory)
                    .sorted()
                    .map(directory -> new Release(directory.getFileName().toString(), directory))
                    .toList();
        }
    }

    /**
     * Records the current code's interfaces as a new release.
     *
     * @throws IllegalArgumentException if the name is not a version number, or that release already exists.
     */
    static void write(final Path releases, final String name, final List<CompatibilityCheck> checks)
            throws IOException {
        if (!name.matches("\\d+(\\.\\d+)+")) {
            throw new IllegalArgumentException("a release has a name like 0.2, not '" + name + "'");
        }
        final Path directory = releases.resolve(name);
        if (Files.exists(directory)) {
            throw new IllegalArgumentException("Stowage " + name + " is released, and " + directory
                    + " says what programs built on it rely on: that never changes. Name the new release.");
        }
        Files.createDirectories(directory);
        Corrections.writeEmpty(directory);
        for (final CompatibilityCheck check : checks) {
            check.write(directory);
        }
    }

    @Override
    public String toString() {
        return name;
    }
}

package io.stowage.system.upgrade;

import io.stowage.tools.Cli;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import tools.jackson.databind.JsonNode;

/**
 * The data directories and final query replies of a released version, as saved by the {@code released/record} script.
 */
record Recording(Path version, String name) {
    private static final Path ALL = Path.of("..", "tools", "src", "test", "resources", "released");

    /** Returns the saved test data set called {@code name} of each released version that has one. */
    static List<Recording> ofAllVersions(final String name) {
        try (Stream<Path> versions = Files.list(ALL)) {
            return versions.filter(version -> Files.exists(version.resolve(name).resolve("data.zip")))
                    .sorted()
                    .map(version -> new Recording(version, name))
                    .toList();
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Extracts the data directories into {@code target}. Only the owner may read the files, as the server requires for
     * secrets.
     */
    void unpack(final Path target) {
        final FileAttribute<?> file =
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"));
        try (ZipInputStream zip =
                new ZipInputStream(Files.newInputStream(directory().resolve("data.zip")))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                final Path path = target.resolve(entry.getName()).normalize();
                if (entry.isDirectory()) {
                    Files.createDirectories(path);
                } else {
                    Files.write(Files.createFile(path, file), zip.readAllBytes());
                }
            }
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the recorded queries, as a scenario with one query per line. */
    String queries() {
        return read(version.resolve("questions.jsonl"));
    }

    /** Returns the released version's replies to the recorded queries. */
    QueryResults results() {
        return QueryResults.of(queries(), read(directory().resolve("answers.jsonl")));
    }

    /** Returns the released version's {@code journal verify} output for each data directory. */
    List<JsonNode> journals() {
        return read(directory().resolve("journal.jsonl"))
                .lines()
                .map(Cli::parse)
                .toList();
    }

    /** Returns the released version's output of {@code config show --effective}. */
    JsonNode settings() {
        return Cli.parse(read(directory().resolve("settings.json")));
    }

    /** Returns the file with the released version's output of {@code export}. */
    Path export() {
        return directory().resolve("export.jsonl");
    }

    private Path directory() {
        return version.resolve(name);
    }

    private static String read(final Path file) {
        try {
            return Files.readString(file);
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public String toString() {
        return version.getFileName() + " " + name;
    }
}

package io.stowage.system.upgrade;

import io.stowage.system.fixture.Program;
import io.stowage.system.fixture.ReleasedProgram;
import io.stowage.system.fixture.ServerProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

/**
 * The builds that an upgrade test switches between.
 *
 * @param released the last release.
 * @param held this build with {@code upgrade.level = hold}, which allows a rollback.
 * @param current this build with its defaults, which raises the feature level.
 */
public record Versions(Program released, Program held, Program current) {
    /** Returns the builds, building the release first if necessary. */
    public static Versions build() {
        final Program current = Program.current();
        return new Versions(ReleasedProgram.build(), current.with("upgrade.level=hold"), current);
    }

    /**
     * Asserts that the released version refuses a data directory whose feature level has risen, and changes no file in
     * it. No server may be using the directory.
     */
    void requireRollbackRefused(final Path directory) {
        final Map<String, String> before = files(directory);
        try (ServerProcess refused = ServerProcess.serve(released, directory, 0)) {
            final int status = refused.awaitExit();
            if (status == 0 || refused.output().stream().noneMatch(line -> line.contains("start Stowage"))) {
                throw new AssertionError("the released program ended with " + status + ": " + refused.output());
            }
        }
        final Map<String, String> after = files(directory);
        if (!after.equals(before)) {
            throw new AssertionError(
                    "the released program has changed what it refused: " + before + " became " + after);
        }
    }

    private static Map<String, String> files(final Path directory) {
        try (Stream<Path> all = Files.walk(directory)) {
            final Map<String, String> files = new TreeMap<>();
            for (final Path file : all.filter(Files::isRegularFile).toList()) {
                final CRC32C checksum = new CRC32C();
                checksum.update(Files.readAllBytes(file));
                files.put(
                        directory.relativize(file).toString(),
                        Files.size(file) + " bytes, " + HexFormat.of().toHexDigits(checksum.getValue()));
            }
            return files;
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

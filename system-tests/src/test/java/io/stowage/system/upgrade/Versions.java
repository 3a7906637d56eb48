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
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

/**
 * The builds that an upgrade test switches between.
 *
 * @param released an earlier release.
 * @param held this build with {@code upgrade.level = hold}, which allows a rollback.
 * @param current this build with its defaults, which raises the feature level.
 */
public record Versions(Program released, Program held, Program current) {
    /** The advice in an old version's refusal to start. Version 0.1 cannot name the required release. */
    private static final Pattern UPGRADE_ADVICE = Pattern.compile("start (the newer release|Stowage [0-9.]+ or newer)");

    /** Returns the builds for an upgrade from a release, building that release first if necessary. */
    public static Versions build(final ReleasedProgram released) {
        final Program current = Program.current();
        return new Versions(released.build(), current.with("upgrade.level=hold"), current);
    }

    /**
     * Asserts that the released version refuses a data directory whose feature level has risen, and changes no file in
     * it. No server may be using the directory.
     */
    void requireRollbackRefused(final Path directory) {
        final Map<String, String> before = files(directory);
        try (ServerProcess refused = ServerProcess.serve(released, directory, 0)) {
            final int status = refused.awaitExit();
            if (status == 0 || refused.output().stream().noneMatch(UPGRADE_ADVICE.asPredicate())) {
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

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
 * The programs that an upgrade is made of.
 *
 * @param released by an earlier version.
 * @param held     this build, told to leave the level of the rules, so that there is a way back.
 * @param present  this build, which raises the level.
 */
public record Versions(Program released, Program held, Program present) {
    /** What it says to use instead: version 0.1 has no name for it. */
    private static final Pattern WAY_OUT = Pattern.compile("start (the newer release|Stowage [0-9.]+ or newer)");

    /** Builds the released one where that was not done yet. */
    public static Versions build(final ReleasedProgram released) {
        final Program present = Program.present();
        return new Versions(released.build(), present.with("upgrade.level=hold"), present);
    }

    /** The level has risen in a directory that nobody uses: the released program says so, and leaves everything as it is. */
    void requireNoWayBack(final Path directory) {
        final Map<String, String> before = files(directory);
        try (ServerProcess refused =
                ServerProcess.start(released, "serve", "--dir", directory.toString(), "--port", "0")) {
            final int status = refused.awaitExit();
            if (status == 0 || refused.output().stream().noneMatch(WAY_OUT.asPredicate())) {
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

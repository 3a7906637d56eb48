package io.stowage.tools.faults;

import io.stowage.tools.Program;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import org.agrona.IoUtil;

/**
 * The released programs, built from their commits in the history of this checkout. They are kept below {@code tools/target} for the next
 * run; their own launchers build them, and find out whether that was done to the end.
 */
enum ReleasedProgram {
    V0_1("6666006c46702a31cff28a52762720bac1f380bb"),
    V0_2("6e981c71288065510f699dfd6cb4de6cf2fae8e8"),
    V0_3("37412999a3ac6b7cacc0b656798be9c31c070e86"),
    V0_4("abe19ea5cddb575bd8656f817968929c8a4d0aa8");

    private static final Path ROOT = Path.of("..").toAbsolutePath().normalize();

    private final String commit;
    private final Path checkout;

    ReleasedProgram(final String commit) {
        this.commit = commit;
        checkout = Path.of("target", "released", commit).toAbsolutePath();
    }

    /** Builds it where that was not done yet, which takes some minutes. */
    Program build() {
        try {
            if (!Files.isDirectory(checkout)) {
                checkOut();
            }
            run(checkout, "the released program could not be built", "sh", "./stowage", "--version");
            return Program.of(checkout);
        } catch (final IOException e) {
            throw new AssertionError("the released program cannot be built: " + e, e);
        }
    }

    private void checkOut() throws IOException {
        run(
                ROOT,
                "this checkout does not have commit " + commit
                        + " of the released program in its history; in a shallow clone"
                        + " 'git fetch --unshallow' gets it, in a copy without history use a clone instead",
                "git",
                "cat-file",
                "-e",
                commit + "^{commit}");
        final Path unfinished = checkout.resolveSibling("unfinished");
        IoUtil.delete(unfinished.toFile(), true);
        Files.createDirectories(unfinished);
        final Path archive = unfinished.resolveSibling("sources.tar");
        run(ROOT, "no sources were written", "git", "archive", "--output=" + archive, commit);
        run(unfinished, "the sources were not unpacked", "tar", "-xf", archive.toString());
        Files.delete(archive);
        Files.move(unfinished, checkout, StandardCopyOption.ATOMIC_MOVE);
    }

    private static void run(final Path directory, final String complaint, final String... command) throws IOException {
        final File said = Files.createTempFile("stowage-released-", ".log").toFile();
        final ProcessBuilder builder = new ProcessBuilder(List.of(command))
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(said);
        // What a build around this one, or the shell, tells its own program is not for the released one.
        final Map<String, String> environment = builder.environment();
        environment.keySet().removeIf(name -> name.startsWith("STOWAGE_") || name.equals("MAVEN_PROJECTBASEDIR"));
        final int status = builder.start().onExit().join().exitValue();
        final String text = Files.readString(said.toPath());
        Files.delete(said.toPath());
        if (status != 0) {
            throw new AssertionError(
                    complaint + ".\n" + String.join(" ", command) + " ended with " + status + ":\n" + text);
        }
    }
}

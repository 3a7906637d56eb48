package io.stowage.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Checks that the gate provides each program that its tests ask for. A developer's machine has many more programs than
 * the workflow's image, where a missing one fails every run. {@code .ci/hosted} runs the workflow itself.
 */
class GateProgramsTest {
    private static final Path ROOT = Path.of("..");

    /** The programs that the tests use from the essential packages of both Debian 12 and Debian 13. */
    private static final Set<String> IN_THE_IMAGE = Set.of(
            "fsfreeze",
            "losetup",
            "lsblk",
            "lscpu",
            "mkfifo",
            "mount",
            "nsenter",
            "partx",
            "setpriv",
            "stat",
            "taskset",
            "umount",
            "uname",
            "unshare");

    /** The programs that the gate installs from conda-forge, because Debian's are too old. */
    private static final Set<String> FROM_CONDA_FORGE = Set.of("npm");

    /** Matches the fixtures whose programs only long tests need, and {@code .ci/long} installs. */
    private static final Pattern LONG_FIXTURES = Pattern.compile("/system/packages/|/GeneratedProgram\\.java");

    @Test
    void shouldProvideOrExcuseEveryProgramThatATestAsksFor() throws IOException {
        final Set<String> known = new TreeSet<>(IN_THE_IMAGE);
        known.addAll(FROM_CONDA_FORGE);
        known.addAll(matches("([\\w.+-]+):[a-z]", neededByTheGate()));
        known.addAll(matches("\\.\\*([\\w-]+) is not installed", Files.readString(ROOT.resolve(".ci/expected-skips"))));

        assertThat(programsThatTestsAskFor())
                .as("programs that .ci/run must install, or .ci/expected-skips must name")
                .contains("lsblk", "chromium")
                .isSubsetOf(known);
    }

    private static String neededByTheGate() throws IOException {
        return matches("(?s)for need in (.*?); do", Files.readString(ROOT.resolve(".ci/run")))
                .getFirst();
    }

    private static Set<String> programsThatTestsAskFor() throws IOException {
        final Set<String> programs = new TreeSet<>();
        for (final String module : matches("<module>(.*)</module>", Files.readString(ROOT.resolve("pom.xml")))) {
            for (final Path source : sourcesOf(module)) {
                programs.addAll(programsIn(Files.readString(source)));
            }
        }
        return programs;
    }

    private static List<String> programsIn(final String source) {
        final boolean isLongTest = source.lines().anyMatch("@Tag(\"long\")"::equals);
        final List<String> arguments = isLongTest ? List.of() : matches("assumeInstalled\\(([^)]*)\\)", source);
        return matches("\"([^\"]+)\"", String.join(", ", arguments));
    }

    private static List<Path> sourcesOf(final String module) throws IOException {
        try (Stream<Path> files = Files.walk(ROOT.resolve(module).resolve("src"))) {
            return files.filter(file -> file.toString().endsWith(".java"))
                    .filter(file -> !LONG_FIXTURES.matcher(file.toString()).find())
                    .toList();
        }
    }

    private static List<String> matches(final String expression, final String text) {
        return Pattern.compile(expression)
                .matcher(text)
                .results()
                .map(match -> match.group(1))
                .toList();
    }
}

package io.stowage.system.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.examples.FirstProgram;
import io.stowage.faults.Subprocess;
import io.stowage.system.fixture.Program;
import io.stowage.system.fixture.ReleasedProgram;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import javax.tools.ToolProvider;

/**
 * The user manual and the examples of the last release, after the changelog's upgrade steps.
 *
 * @param root the directory that has them, with the paths of a checkout.
 */
record ReleasedManual(Path root) {
    private static final Path UPGRADE_STEPS =
            Path.of("src/test/resources/upgrade-steps.patch").toAbsolutePath();

    static ReleasedManual upgradedIn(final Path root) throws IOException {
        ReleasedProgram.extract(
                root, "README.md", "docs", "examples", "cpp/README.md", "cpp/examples", ":!docs/internals");
        Subprocess.of("git", "apply", "--allow-empty", UPGRADE_STEPS.toString())
                // Inside a repository, Git would skip the files silently.
                .environment(
                        "GIT_CEILING_DIRECTORIES",
                        root.resolve("..").toRealPath().toString())
                .in(root)
                .runChecked();
        return new ReleasedManual(root);
    }

    Path file(final String path) {
        return root.resolve(path);
    }

    /** Returns the files with a suffix below a directory, and asserts that there are some. */
    static List<Path> find(final Path directory, final String suffix) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            final List<Path> found = files.filter(file -> file.toString().endsWith(suffix))
                    .sorted()
                    .toList();
            assertThat(found).isNotEmpty();
            return found;
        }
    }

    /** Compiles the Java files below a directory against this build, and returns that build with them added. */
    static Program compile(final Path sources, final Path classes) throws IOException {
        // Today's examples have the same names, and must not stand in for the released ones.
        final Program current = Program.current();
        final List<String> libraries = new ArrayList<>(current.classPath());
        assertThat(libraries.remove(currentExamples().toString())).isTrue();

        final Stream<String> options =
                Stream.of("-proc:none", "-d", classes.toString(), "-cp", String.join(File.pathSeparator, libraries));
        final String[] arguments = Stream.concat(
                        options, find(sources, ".java").stream().map(Path::toString))
                .toArray(String[]::new);
        final ByteArrayOutputStream errors = new ByteArrayOutputStream();
        final int status = ToolProvider.getSystemJavaCompiler().run(null, errors, errors, arguments);
        assertThat(status).as(errors.toString(StandardCharsets.UTF_8)).isZero();
        return new Program(current.tools(), libraries, List.of()).withClassesFirst(classes);
    }

    private static Path currentExamples() {
        try {
            return Path.of(FirstProgram.class
                    .getProtectionDomain()
                    .getCodeSource()
                    .getLocation()
                    .toURI());
        } catch (final URISyntaxException e) {
            throw new AssertionError(e);
        }
    }
}

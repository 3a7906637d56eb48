package io.stowage.system.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.faults.Subprocess;
import io.stowage.system.cpp.CppBuild;
import io.stowage.system.packages.TutorialProject;
import io.stowage.tools.Cli;
import io.stowage.tools.cli.Version;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.HierarchyTraversalMode;
import org.junit.platform.commons.support.ReflectionSupport;
import picocli.CommandLine;

/**
 * Checks what the last release's manual shows against this build, as far as that needs no server. If it fails, undo the
 * break, or add its upgrade step to the changelog and to {@code upgrade-steps.patch}.
 */
@Tag("slow")
@Timeout(600)
class ReleasedManualIT {
    private static ReleasedManual manual;

    @TempDir
    private Path scratch;

    @BeforeAll
    static void applyTheUpgradeSteps(@TempDir final Path directory) throws IOException {
        manual = ReleasedManual.upgradedIn(directory);
    }

    @Test
    void shouldCompileTheTutorialAndPassItsTest() throws Throwable {
        new TutorialProject(manual.file("docs/coding/tutorial.md"), scratch).close();
        assertThat(scratch.resolve("pom.xml")).content().contains("<stowage.version>" + Version.text() + '<');
        final Path classes = scratch.resolve("classes");

        ReleasedManual.compile(scratch.resolve("src"), classes);

        try (URLClassLoader loader =
                new URLClassLoader(new URL[] {classes.toUri().toURL()}, Cli.class.getClassLoader())) {
            firstTestOf(loader.loadClass("StoreTest")).getExecutable().execute();
        }
    }

    @Test
    void shouldCompileTheJavaExamples() throws IOException {
        ReleasedManual.compile(manual.file("examples/src/main/java"), scratch);
    }

    @Test
    void shouldCompileTheCppExamples() throws IOException {
        final Path headers = new CppBuild(scratch)
                .make("daemon", "stowage_extent_manager")
                .install()
                .resolve("include");
        for (final String program : List.of("daemon.cpp", "volumes")) {
            // Each program is one translation unit, so that the headers are read once.
            final Path unit = Files.write(
                    scratch.resolve("unit.cpp"),
                    ReleasedManual.find(manual.file("cpp/examples").resolve(program), ".cpp").stream()
                            .map(source -> "#include \"" + source + '"')
                            .toList());

            Subprocess.of(
                            "c++",
                            "-std=c++17",
                            "-fsyntax-only",
                            "-Werror",
                            "-isystem",
                            headers.toString(),
                            unit.toString())
                    .runChecked();
        }
    }

    @Test
    void shouldParseEveryCommandLine() throws IOException {
        final List<List<String>> lines = new ArrayList<>();
        for (final Path page : ReleasedManual.find(manual.root(), ".md")) {
            ManualCommandLines.in(Files.readString(page)).forEach(lines::add);
        }

        assertThat(lines).hasSizeGreaterThan(300);
        assertThat(errors(lines)).isEmpty();
    }

    @Test
    void shouldKnowEveryOptionOfTheCommandReference() throws IOException {
        final CommandLine parser = ManualCommandLines.parser();
        final List<List<String>> options =
                ManualCommandLines.optionsIn(Files.readString(manual.file("docs/reference/commands.md")));

        assertThat(options).hasSizeGreaterThan(200);
        assertThat(options.stream().filter(option -> !ManualCommandLines.hasOption(parser, option)))
                .isEmpty();
        assertThat(ManualCommandLines.hasOption(parser, List.of("chunk", "list", "--replicas")))
                .isFalse();
    }

    @Test
    void shouldNoticeAnUnknownCommandOptionOrValue() {
        final String page = """
                Run `stowage chunk lst`, `stowage alloc --count N --thik`, or

                    ./stowage alloc --count N \\
                      --replicas many
                """;

        assertThat(errors(ManualCommandLines.in(page).toList()))
                .satisfiesExactly(
                        error -> assertThat(error).contains("'lst'"),
                        error -> assertThat(error).contains("'--thik'"),
                        error -> assertThat(error).contains("many"));
    }

    @Test
    void shouldPassEveryScenario() throws IOException {
        assertThat(ReleasedManual.find(manual.file("docs/scenarios"), ".jsonl"))
                .allSatisfy(scenario -> Cli.run("scenario", scenario.toString()).text());
    }

    private static List<String> errors(final List<List<String>> lines) {
        final CommandLine parser = ManualCommandLines.parser();
        return lines.stream()
                .distinct()
                .flatMap(line -> ManualCommandLines.errors(parser, line).stream())
                .toList();
    }

    /** The test kit's contracts are factories of one test for each seed. */
    private static DynamicTest firstTestOf(final Class<?> contract) {
        final Object tests = ReflectionSupport.invokeMethod(
                AnnotationSupport.findAnnotatedMethods(contract, TestFactory.class, HierarchyTraversalMode.TOP_DOWN)
                        .getFirst(),
                ReflectionSupport.newInstance(contract));
        return (DynamicTest)
                ((Stream<?>) Objects.requireNonNull(tests)).findFirst().orElseThrow();
    }
}

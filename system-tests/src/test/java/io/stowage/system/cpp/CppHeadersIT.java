package io.stowage.system.cpp;

import static java.util.stream.Collectors.groupingBy;
import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.faults.Subprocess;
import io.stowage.system.fixture.RecordedSources;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests that C++ programs that were written against a release still compile. */
@Tag("slow")
class CppHeadersIT {
    private static final Path ROOT = Path.of("..").toAbsolutePath();

    @TempDir
    private Path released;

    /** The order matters too, because programs may initialise the fields of a struct by position. */
    @ParameterizedTest
    @MethodSource("io.stowage.system.fixture.RecordedSources#all")
    void shouldKeepEveryReleasedDeclarationInOrder(final RecordedSources release) throws IOException {
        for (final Path header : files(release.unpackTo(released).resolve("cpp/include"), ".hpp")) {
            final Path name = released.relativize(header);

            assertThat(declarations(ROOT.resolve(name))).as(name.toString()).containsSubsequence(declarations(header));
        }
    }

    @ParameterizedTest
    @MethodSource("io.stowage.system.fixture.RecordedSources#all")
    void shouldCompileTheReleasedExamples(final RecordedSources release) throws IOException {
        Subprocess.assumeInstalled("c++");
        final List<Path> sources = files(release.unpackTo(released).resolve("cpp/examples"), ".cpp");
        // Each directory holds one program, which its own build also compiles as one translation unit.
        for (final List<Path> program :
                sources.stream().sorted().collect(groupingBy(Path::getParent)).values()) {
            final Path unit = Files.write(
                    released.resolve("unit.cpp"),
                    program.stream().map(source -> "#include \"" + source + '"').toList());
            final Subprocess.Result compiled = Subprocess.of("c++", "-std=c++17", "-fsyntax-only", "-Werror")
                    .arguments("-Icpp/include", "-isystem", "cpp/generated", unit.toString())
                    .in(ROOT)
                    .run();

            assertThat(compiled.status()).as(compiled.out()).isZero();
        }
    }

    private static List<Path> files(final Path directory, final String suffix) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            final List<Path> found =
                    files.filter(file -> file.toString().endsWith(suffix)).toList();
            assertThat(found).isNotEmpty();
            return found;
        }
    }

    /** Returns a header's declarations and parameters, without comments, directives and private members. */
    private static List<String> declarations(final Path header) throws IOException {
        final String visible =
                Files.readString(header).replaceAll("(?m)//.*|^#.*", "").replaceAll("(?ms)^private:.*?^};", "};");
        return Stream.of(visible.split("[;{},]|public:"))
                .map(declaration -> declaration.strip().replaceAll("\\s+", " "))
                .filter(declaration -> !declaration.isEmpty())
                .toList();
    }
}

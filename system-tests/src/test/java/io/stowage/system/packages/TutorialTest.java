package io.stowage.system.packages;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.tools.cli.Version;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Keeps the tutorial in step with the code between the runs of {@link ReleaseIT}. */
class TutorialTest {
    @Test
    void shouldCompileAndLeaveTheRulesOfAWriteToTheSdk(@TempDir final Path directory) throws IOException {
        new TutorialProject(Path.of("../docs/coding/tutorial.md"), directory).close();
        final List<String> arguments =
                new ArrayList<>(List.of("-proc:none", "-cp", System.getProperty("java.class.path")));
        try (Stream<Path> files = Files.walk(directory.resolve("src"))) {
            for (final Path file : files.filter(Files::isRegularFile).toList()) {
                arguments.add(file.toString());
                assertThat(Files.readAllLines(file))
                        .allMatch(line -> line.length() <= 120)
                        .noneMatch(line -> line.matches(".*(tryWrite|markStale|raiseGeneration|Queue).*"));
            }
        }
        final ByteArrayOutputStream errors = new ByteArrayOutputStream();

        final int status =
                ToolProvider.getSystemJavaCompiler().run(null, errors, errors, arguments.toArray(String[]::new));

        assertThat(status).as(errors.toString(StandardCharsets.UTF_8)).isZero();
        assertThat(Files.readAllLines(directory.resolve("src/main/java/Store.java"))
                                .size()
                        + Files.readAllLines(directory.resolve("src/main/java/Daemon.java"))
                                .size())
                .isLessThan(100);
        assertThat(directory.resolve("pom.xml"))
                .content()
                .contains(
                        "<stowage.version>" + Version.text() + '<',
                        "<maven.compiler.release>25<",
                        "junit-jupiter</artifactId><version>"
                                + Test.class.getPackage().getImplementationVersion() + '<');
    }
}

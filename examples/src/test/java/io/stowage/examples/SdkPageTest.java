package io.stowage.examples;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** Checks that the program and the version quoted in {@code docs/coding/java.md} match the source. */
class SdkPageTest {
    private static final Path PAGE = Path.of("..", "docs", "coding", "java.md");

    @Test
    void shouldQuoteLowLevelProgramVerbatim() throws IOException {
        final String program = Files.readString(Path.of("src/main/java/io/stowage/examples/LowLevelProgram.java"));

        assertThat(Files.readString(PAGE))
                .contains("```java\n" + program.substring(program.indexOf("import ")) + "```\n");
    }

    @Test
    void shouldNameTheVersionThatIsBuilt() throws IOException {
        final String parent = Files.readString(Path.of("..", "pom.xml"));
        final int version = parent.indexOf("<version>");

        assertThat(Files.readString(PAGE))
                .contains("  " + parent.substring(version, parent.indexOf('\n', version)) + "\n</dependency>");
    }
}

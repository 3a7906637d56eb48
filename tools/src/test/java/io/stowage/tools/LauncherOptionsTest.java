package io.stowage.tools;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/**
 * Checks that the launcher passes the JVM the same flags as the build passes to tests, plus a compiler flag and the
 * flags that disable table bounds checks and SBE field order checks. Those checks must stay enabled in tests.
 */
class LauncherOptionsTest {
    private static final Pattern FLAGS = Pattern.compile("<stowage\\.jvm\\.flags>([^<]*)</stowage\\.jvm\\.flags>");

    private static final String[] UNCHECKED = {
        "-Dio.stowage.bounds.unchecked=true", "-Dio.stowage.codecs.precedence.checks=false"
    };
    private static final List<String> COMPILER = List.of("-XX:-UseFPUForSpilling");

    @Test
    void shouldPassTheFlagsOfTheBuild() throws IOException {
        final Matcher flags = FLAGS.matcher(Files.readString(Path.of("..", "pom.xml")));
        assertThat(flags.find()).isTrue();
        final List<String> options = Files.readAllLines(Path.of("src", "main", "launcher", "jvm.options")).stream()
                .filter(line -> !line.startsWith("#"))
                .toList();

        final List<String> buildFlags = List.of(flags.group(1).strip().split("\\s+"));
        assertThat(buildFlags).doesNotContain(UNCHECKED);
        assertThat(options).startsWith(buildFlags.toArray(String[]::new));
        assertThat(options.subList(buildFlags.size(), options.size()))
                .startsWith(UNCHECKED)
                .endsWith(COMPILER.toArray(String[]::new))
                .hasSize(UNCHECKED.length + COMPILER.size());
    }
}

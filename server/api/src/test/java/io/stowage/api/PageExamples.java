package io.stowage.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Runs the examples of the manual's page as they stand there, with the real programs. */
record PageExamples(int port, Path ca, Path secrets) {
    private static final Path PAGE = Path.of("..", "..", "docs", "coding", "https.md");

    /** All blocks of a language, as one text. */
    static String of(final String language) throws IOException {
        return Pattern.compile("(?s)```" + language + "\n(.*?)```")
                .matcher(Files.readString(PAGE))
                .results()
                .map(block -> block.group(1))
                .collect(Collectors.joining());
    }

    /** The lines that they print. */
    List<String> withCurl() throws IOException, InterruptedException {
        require("curl");
        return run("sh", "-ec", of("sh"));
    }

    private void require(final String program) throws InterruptedException {
        try {
            run(program, "--version");
        } catch (final IOException missing) {
            abort("the examples of docs/coding/https.md are not run: there is no " + program);
        }
    }

    private List<String> run(final String... command) throws IOException, InterruptedException {
        final ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment()
                .putAll(Map.of(
                        "SERVER",
                        "https://localhost:" + port,
                        "CA",
                        ca.toString(),
                        "SECRETS",
                        secrets.toString(),
                        "no_proxy",
                        "*"));
        final Process process = builder.start();
        final String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(said).isZero();
        return said.lines().toList();
    }
}

package io.stowage.tools;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.tools.cli.ExitCode;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests {@code stowage scenario}, which runs a scenario file on a fresh engine. */
@Timeout(120)
class ScenarioFilesTest {
    private static final Path FIRST_STEPS = Path.of("..", "docs", "scenarios", "first-steps.jsonl");

    @TempDir
    private Path scratch;

    @Test
    void shouldPassTheFirstScenario() throws IOException {
        final List<String> replies =
                Cli.run("scenario", FIRST_STEPS.toString()).text().lines().toList();

        assertThat(replies).hasSameSizeAs(Files.readAllLines(FIRST_STEPS)).contains("{\"expect\":\"ok\"}");
    }

    @Test
    void shouldFailWithExpectedAndActualValues() throws IOException {
        final Path file = Files.writeString(scratch.resolve("wrong.jsonl"), """
                {"command":"status"}
                {"expect":{"chunks":0}}
                {"expect":{"nodes":7}}
                {"command":"status"}
                """);

        final Cli.Result failed = Cli.run("scenario", file.toString());

        assertThat(failed.errorLine(ExitCode.FAILED))
                .startsWith("stowage: " + file + ": line 3: expected nodes 7, found 0 in {");
        assertThat(failed.out().lines()).hasSize(2);
    }

    @Test
    void shouldNameTheLineWithAnUnknownCommand() {
        assertThat(Cli.runWithInput("\n{\"command\":\"statu\"}\n", "scenario", "-")
                        .errorLine(ExitCode.FAILED))
                .isEqualTo("stowage: line 2: unknown command 'statu'; did you mean 'status'?");
    }

    @Test
    void shouldAnswerStandardInputLineByLine() {
        final Cli.Result answered = Cli.runWithInput("{\"command\":\"status\"}\n{\"tick\":1000}\n", "scenario", "-");

        final List<String> lines = answered.text().lines().toList();
        assertThat(lines).hasSize(2);
        assertThat(Cli.parse(lines.get(0)).get("chunks").intValue()).isZero();
        assertThat(Cli.parse(lines.get(1)).get("result").stringValue()).isEqualTo("OK");
    }

    @Test
    void shouldReadAScenarioAsWindowsSavesIt() throws IOException {
        final String text = "\uFEFF{\"comment\":\"Z\u00FCrich\"}\r\n{\"command\":\"status\"}\r\n";
        for (final Charset charset : List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16LE)) {
            final Path file = Files.write(scratch.resolve("windows.jsonl"), text.getBytes(charset));

            assertThat(Cli.run("scenario", file.toString()).text())
                    .startsWith("{\"comment\":\"Z\u00FCrich\"}\n")
                    .hasLineCount(2);
        }
    }

    @Test
    void shouldNameTheFileThatIsInAnotherCodePage() throws IOException {
        final Path file = Files.write(
                scratch.resolve("windows.jsonl"),
                "{\"command\":\"status\"}\n{\"comment\":\"Z\u00FCrich\"}\n".getBytes(StandardCharsets.ISO_8859_1));

        assertThat(Cli.run("scenario", file.toString()).errorLine(ExitCode.FAILED))
                .isEqualTo("stowage: the scenario file " + file
                        + " cannot be read: it is not UTF-8 text; save it as UTF-8");
    }

    @Test
    void shouldSayThatThereIsNoSuchFile() {
        final Path missing = scratch.resolve("missing.jsonl");

        assertThat(Cli.run("scenario", missing.toString()).errorLine(ExitCode.FAILED))
                .isEqualTo("stowage: there is no scenario file " + missing + "; name one, or '-' for standard input");
    }
}

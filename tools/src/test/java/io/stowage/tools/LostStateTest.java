package io.stowage.tools;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.tools.cli.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the commands that {@code docs/operating/backup.md} gives for recovering from a lost state, and tests the error
 * cases of {@code chunk register --id}.
 */
@Timeout(300)
@Tag("slow")
class LostStateTest {
    private static final Path PAGE = Path.of("..", "docs", "operating", "backup.md");
    private static final String CHUNK = """
            {"command":"registerChunk","chunk":@,"ip":"10.0.0.@","port":10201,"pool":"fast"}
            {"expect":{"result":"OK","chunk":@}}
            {"command":"keepAlive","chunk":@,"incarnation":1,"fence":"none","tiers":{"CAPACITY":{"total":10737418240}}}
            """;
    private static final String REPORT = """
            {"command":"connectEm","em":1,"incarnation":@}
            {"command":"reportSpace","em":1,"version":@,"rows":[{"chunk":3,"tier":"CAPACITY","provision":"THICK",\
            "priority":"NORMAL","segments":1,"bytes":67108864}]}
            {"expect":{"result":"RESULT"}}
            """;

    @TempDir
    private Path directory;

    private final Deque<String> steps = new ArrayDeque<>();

    @Test
    void shouldAllocateAgainAfterTheDocumentedRecoverySteps() throws IOException {
        final String cluster = UUID.randomUUID().toString();
        Files.readAllLines(PAGE).stream()
                .dropWhile(line -> !line.equals("## Recover without a backup"))
                .filter(line -> line.startsWith("       stowage "))
                .forEach(line -> steps.add(line.strip().replace("UUID", cluster)));

        step("init", "--insecure").text();
        final CompletableFuture<Cli.Result> served = new CompletableFuture<>();
        final Thread server = new Thread(() -> served.complete(step("serve", "--port", "0")));
        server.start();
        try {
            while (run("status").status() != 0) {
                assertThat(served).isNotDone();
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(50));
            }
            step("config set").text();
            step("pool create").text();
            runScenario(CHUNK.replace("@", "1") + CHUNK.replace("@", "2"));
            assertThat(step("chunk list").text()).contains("10.0.0.1", "10.0.0.2");

            // The third chunk registers too early, without its former ID.
            final int newChunk = run("chunk", "register", "10.0.0.3:10201", "--pool", "fast", "--json")
                    .json()
                    .get("chunk")
                    .intValue();
            runScenario(report(1, "UNKNOWN_CHUNK"));
            final Cli.Result registered = step("chunk register");
            assertThat(registered.out()).contains("chunk 3 is registered");
            assertThat(registered.err()).contains("stowage chunk remove " + newChunk);
            runScenario(CHUNK.replace("@", "3") + report(2, "OK"));
            for (final String removal : List.of("remove", "complete-removal")) {
                assertThat(run("chunk", removal, "" + newChunk, "--yes").status())
                        .isZero();
            }

            assertThat(run("health").out()).contains("REPORTS_AWAITED");
            assertThat(step("em remove").status()).isZero();
            assertThat(step("health").out()).doesNotContain("REPORTS_AWAITED", "REPORT_REFUSED");
            assertThat(run("alloc", "--pool", "fast", "--replicas", "2").text()).contains("64");
            assertThat(steps).isEmpty();

            assertThat(run("chunk", "register", "10.0.0.3:10201", "--id", "9").errorLine(ExitCode.FAILED))
                    .contains("the address of chunk 3, which holds data");
        } finally {
            server.interrupt();
            served.join();
        }
        assertThat(served.join().err()).contains("settings, pools and licence are lost", "EXTENT_BYTES");
    }

    @Test
    void shouldRegisterNothingIfAnOlderFeatureLevelAssignsAnotherId() throws IOException {
        try (TestServer server = TestServer.launchAtLevel1(directory).withThreeNodes()) {
            assertThat(server.run("chunk", "register", "10.0.0.9:10201", "--id", "1")
                            .errorLine(ExitCode.FAILED))
                    .contains("nothing was registered", "chunk 1 keeps its address");
            assertThat(server.run("chunk", "register", "10.0.0.1:10202", "--id", "77")
                            .errorLine(ExitCode.FAILED))
                    .contains("nothing was registered", "--afresh");
            assertThat(server.run("chunk", "register", "10.0.0.1:10201", "--id", "77")
                            .errorLine(ExitCode.FAILED))
                    .contains("the address of chunk 1");

            assertThat(server.run("chunk", "list", "--json").json()).hasSize(3);
            assertThat(server.run("node", "list", "--json").json()).hasSize(3);
        }
    }

    private static String report(final int attempt, final String result) {
        return REPORT.replace("@", "" + attempt).replace("RESULT", result);
    }

    /** Runs the page's next command with the extra arguments, after asserting that it starts with {@code command}. */
    private Cli.Result step(final String command, final String... more) {
        final String line = steps.remove();
        assertThat(line).startsWith("stowage " + command);
        final Stream<String> words =
                Stream.of(line.split(" ")).skip(1).map(word -> word.equals("DIR") ? directory.toString() : word);
        return Cli.run(Stream.concat(words, Stream.of(more)).toArray(String[]::new));
    }

    private Cli.Result run(final String... args) {
        return runWithInput("", args);
    }

    private void runScenario(final String scenario) {
        runWithInput(scenario, "scenario", "-", "--connect", "ipc").text();
    }

    private Cli.Result runWithInput(final String input, final String... args) {
        return Cli.runWithInput(
                input,
                Stream.concat(Stream.of(args), Stream.of("--dir", directory.toString(), "--timeout", "60"))
                        .toArray(String[]::new));
    }
}

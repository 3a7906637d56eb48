package io.stowage.system.cpp;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.codecs.Role;
import io.stowage.faults.Subprocess;
import io.stowage.system.fixture.RecordedSources;
import io.stowage.system.sdk.ExtentManagerTrial;
import io.stowage.tools.Cli;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/**
 * Starts the C++ and the Python example of release 0.6, which have no table identity, on wrong tables. Only the server
 * protects their data. The cluster has three members with secrets and TLS.
 */
@Tag("slow")
@Timeout(900)
class ManagersWithoutIdentityIT {
    private static final int REPLICAS = 3;

    @FunctionalInterface
    private interface Example {
        /** Starts a process on a table with {@code stored} extents, and has it allocate {@code added} more. */
        void start(int stored, int added) throws IOException;
    }

    @TempDir
    private static Path scratch;

    @AutoClose
    private static ExtentManagerTrial trial;

    private static Path released;

    @BeforeAll
    static void startCluster() throws IOException {
        released = new RecordedSources("0.6").unpackTo(scratch.resolve("released"));
        trial = new ExtentManagerTrial(scratch);
    }

    @Test
    void shouldProtectTheCppExample() throws IOException {
        final Path program = new CppBuild(scratch).link(released.resolve("cpp/examples/volumes/volumes.cpp"));
        final Path table = scratch.resolve("table");
        final Subprocess command = Subprocess.of(program.toString(), String.join(",", trial.members()), "7")
                .arguments(
                        table.toString(), trial.ca().toString(), trial.secrets().toString());

        makeMistakes(table, (_, added) -> {
            final Writer input = trial.launch(command).outputWriter();
            input.write(added == 0 ? "" : "create disk " + added + "\n");
            input.flush();
        });
    }

    /** This example stores its incarnation in the table, so a wrong table repeats that of the previous process. */
    @Test
    void shouldProtectThePythonExample() throws IOException {
        Subprocess.assumeInstalled("python3");
        final Path data = scratch.resolve("data");

        makeMistakes(
                data.resolve("table.json"),
                (stored, added) -> trial.launch(Subprocess.of(
                        "python3",
                        released.resolve("examples/src/main/python/extent_manager.py")
                                .toString(),
                        "--members=" + String.join(",", trial.members()),
                        "--ca=" + trial.ca(),
                        "--secrets=" + trial.secrets(),
                        "--em=7",
                        "--data=" + data,
                        "--extents=" + (stored + added))));
    }

    @AfterEach
    void removeExtentManager() {
        trial.stopManager();
        trial.post(Role.OPERATOR, "{'command':'removeEm','em':7}");
    }

    private static void makeMistakes(final Path table, final Example example) throws IOException {
        run(example, 0, 11);
        startOnAnEmptyTable(table, example);
        startOnAnOldTable(table, example);
    }

    private static void startOnAnEmptyTable(final Path table, final Example example) throws IOException {
        trial.stopManager();
        Files.delete(table);
        run(example, 0, 12);
        final int chunk = assertProtected(33);

        assertThat(operator("em accept-loss 7 32 --yes").err()).contains("lacks 33 segments, not 32");
        operator("em accept-loss 7 33 --yes").text();
        assertThat(operator("audit").text()).contains("AcceptLoss em=7 segments=33");
        assertThat(operator("chunk complete-removal " + chunk + " --yes").status())
                .isZero();
    }

    private static void startOnAnOldTable(final Path table, final Example example) throws IOException {
        trial.stopManager();
        final byte[] old = Files.readAllBytes(table);
        run(example, 12, 12);
        trial.stopManager();
        final byte[] right = Files.readAllBytes(table);

        Files.write(table, old);
        run(example, 12, 1);
        operator("chunk cancel-removal " + assertProtected(36)).text();

        trial.stopManager();
        Files.write(table, right);
        run(example, 24, 0);
        assertThat(operator("health").out()).doesNotContain("TABLE_INCOMPLETE");
    }

    private static void run(final Example example, final int stored, final int added) throws IOException {
        example.start(stored, added);
        trial.await(
                "all extents are reported", () -> IntStream.of(trial.segments()).sum() == REPLICAS * (stored + added));
    }

    /** Drains a chunk with missing segments, as far as the wrong table knows, and returns its ID. */
    private static int assertProtected(final int missing) {
        assertThat(operator("health").out())
                .containsIgnoringWhitespaces("TABLE_INCOMPLETE", "newest table", "stowage em accept-loss 7 " + missing);
        final JsonNode held = trial.get(Role.OPERATOR, "/v1/chunks")
                .get("rows")
                .valueStream()
                .filter(row -> row.path("unexplainedEm").asInt(0) == 7)
                .findFirst()
                .orElseThrow();
        final int chunk = held.get("chunk").intValue();
        assertThat(operator("node may-stop " + held.get("node")).out())
                .startsWith("not known")
                .containsIgnoringWhitespaces("does not account for");

        trial.post(Role.OPERATOR, "{'command':'removeChunk','chunk':" + chunk + "}");
        trial.await("only the missing segments hold the chunk", () -> {
            final JsonNode reply = trial.post(Role.OPERATOR, "{'command':'completeRemoval','chunk':" + chunk + "}");
            assertThat(reply.get("result").stringValue()).isEqualTo("CONFLICT");
            return reply.get("reason").stringValue().equals("UNEXPLAINED_SEGMENTS");
        });
        return chunk;
    }

    private static Cli.Result operator(final String command) {
        final List<String> arguments = new ArrayList<>(List.of(command.split(" ", -1)));
        arguments.addAll(List.of(
                "--timeout",
                "60",
                "--dir",
                trial.fleet().root().resolve("clients/operator").toString()));
        return Cli.run(arguments.toArray(String[]::new));
    }
}

package io.stowage.system.sdk;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.codecs.Role;
import io.stowage.faults.Subprocess;
import io.stowage.tools.Cli;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/**
 * Starts an extent manager that has no table identity on wrong tables. Only the server protects its data. The cluster
 * has three members with secrets and TLS.
 */
@Tag("slow")
@Timeout(900)
class ManagersWithoutIdentityIT {
    private static final int REPLICAS = 3;

    @TempDir
    private Path scratch;

    @AutoClose
    private ExtentManagerTrial trial;

    @BeforeEach
    void startCluster() {
        Subprocess.assumeInstalled("python3");
        trial = new ExtentManagerTrial(scratch);
    }

    /** The manager stores its incarnation in the table, so a wrong table repeats that of the previous process. */
    @Test
    void shouldProtectTheSegmentsThatAWrongTableLacks() throws IOException {
        final Path table = scratch.resolve("data/table.json");

        run(0, 11);
        startOnAnEmptyTable(table);
        startOnAnOldTable(table);
    }

    private void startOnAnEmptyTable(final Path table) throws IOException {
        trial.stopManager();
        Files.delete(table);
        run(0, 12);
        final int chunk = assertProtected(33);

        assertThat(operator("em accept-loss 7 32 --yes").err()).contains("lacks 33 segments, not 32");
        operator("em accept-loss 7 33 --yes").text();
        assertThat(operator("audit").text()).contains("AcceptLoss em=7 segments=33");
        assertThat(operator("chunk complete-removal " + chunk + " --yes").status())
                .isZero();
    }

    private void startOnAnOldTable(final Path table) throws IOException {
        trial.stopManager();
        final byte[] old = Files.readAllBytes(table);
        run(12, 12);
        trial.stopManager();
        final byte[] right = Files.readAllBytes(table);

        Files.write(table, old);
        run(12, 1);
        operator("chunk cancel-removal " + assertProtected(36)).text();

        trial.stopManager();
        Files.write(table, right);
        run(24, 0);
        assertThat(operator("health").out()).doesNotContain("TABLE_INCOMPLETE");
    }

    /** Starts a process on a table with {@code stored} extents, and has it allocate {@code added} more. */
    private void run(final int stored, final int added) {
        trial.launch(Subprocess.of("python3", "-B", "src/test/python/without_identity.py")
                .environment("PYTHONPATH", "../examples/src/main/python")
                .arguments(
                        "--members=" + String.join(",", trial.members()),
                        "--ca=" + trial.ca(),
                        "--secrets=" + trial.secrets(),
                        "--em=7",
                        "--data=" + scratch.resolve("data"),
                        "--extents=" + (stored + added)));
        trial.await(
                "all extents are reported", () -> IntStream.of(trial.segments()).sum() == REPLICAS * (stored + added));
    }

    /** Drains a chunk with missing segments, as far as the wrong table knows, and returns its ID. */
    private int assertProtected(final int missing) {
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

    private Cli.Result operator(final String command) {
        final List<String> arguments = new ArrayList<>(List.of(command.split(" ", -1)));
        arguments.addAll(List.of(
                "--timeout",
                "60",
                "--dir",
                trial.fleet().root().resolve("clients/operator").toString()));
        return Cli.run(arguments.toArray(String[]::new));
    }
}

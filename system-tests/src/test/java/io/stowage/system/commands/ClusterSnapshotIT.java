package io.stowage.system.commands;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.faults.FreePorts;
import io.stowage.system.fixture.ServerProcess;
import io.stowage.tools.Cli;
import java.nio.file.Path;
import java.util.Collections;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(300)
@Tag("slow")
class ClusterSnapshotIT {
    private static final int CONCURRENCY = 3;
    private static final int COMMANDS = 9;

    @TempDir
    private Path root;

    @Test
    void shouldWaitForASnapshotInProgress() throws InterruptedException, ExecutionException {
        final Callable<String> command = () -> snapshot(root.toString());
        try (SingleMemberCluster member = SingleMemberCluster.launch(root);
                ExecutorService operators = Executors.newFixedThreadPool(CONCURRENCY)) {
            member.registerThreeNodes();

            for (final Future<String> output : operators.invokeAll(Collections.nCopies(COMMANDS, command))) {
                assertThat(output.get()).contains("completed on the leader");
            }
        }
    }

    /**
     * Runs {@code cluster snapshot} and returns its output. Retries as an operator would, because the command may time
     * out on a busy machine.
     */
    private static String snapshot(final String directory) {
        final long deadlineNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(Long.getLong("tests.patience", 120));
        Cli.Result result;
        do {
            result = Cli.run("cluster", "snapshot", "--dir", directory);
            assertThat(result.err()).doesNotContain("SNAPSHOT", "could not save");
        } while (!result.err().isEmpty() && System.nanoTime() - deadlineNs < 0);
        return result.text();
    }

    @Test
    void shouldFindAMemberWhoseSettingsWereGivenOnItsCommandLine() {
        final String home = root.resolve("home").toString();
        try (ServerProcess member = ServerProcess.start(
                "serve",
                "--insecure",
                "--dir",
                home,
                "--member",
                "4",
                "-D",
                "cluster.members=4=localhost:" + FreePorts.inARow(10),
                "-D",
                "server.cluster-id=" + UUID.randomUUID(),
                "-D",
                "media.aeron-directory=" + root.resolve("driver"),
                "-D",
                "cluster.log-term-bytes=8MiB",
                "-D",
                "limits.space-rows=16384")) {
            member.await("member 4 leads");

            assertThat(snapshot(home)).contains("completed on the leader");
            assertThat(Cli.run("cluster", "status", "--json", "--dir", home).out())
                    .contains("stateHashesAgreed");
        }
    }
}

package io.stowage.system.commands;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.faults.FreePorts;
import io.stowage.system.fixture.ServerProcess;
import io.stowage.tools.Cli;
import io.stowage.tools.cli.ExitCode;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/**
 * Tests {@code cluster up}: it runs a local trial cluster that other commands can query, and restarts a member that
 * dies.
 */
@Timeout(600)
class ClusterUpIT {
    private static final int MEMBERS = 3;
    private static final int PORTS = MEMBERS * 10;
    private static final long POLL_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(200);

    @TempDir
    private Path scratch;

    @Test
    @Tag("long")
    void shouldRunAClusterAndRestartAKilledMember() {
        final String root = scratch.resolve("cluster").toString();
        try (ServerProcess cluster = up(root, FreePorts.inARow(PORTS))) {
            // given
            final String leaderLine = cluster.await(" leads");
            cluster.await("clients    cluster:0=localhost:");

            // then
            final JsonNode leader =
                    Cli.run("cluster", "leader", "--json", "--dir", root).json();
            assertThat(leaderLine).startsWith("member " + leader.get("member").intValue() + " (process ");
            assertThat(Cli.run("cluster", "leader", "--dir", root).text())
                    .startsWith("member " + leader.get("member").intValue() + " at localhost:");
            final JsonNode status =
                    Cli.run("cluster", "status", "--json", "--dir", root).json();
            assertThat(status).hasSize(MEMBERS);
            assertThat(status)
                    .filteredOn(row -> row.get("role").stringValue().equals("LEADER"))
                    .hasSize(1);
            assertThat(Cli.run("cluster", "snapshot", "--dir", root).text())
                    .isEqualToIgnoringNewLines("snapshot requested on all members and completed on the leader");

            assertThat(Cli.run("status", "--dir", root).status())
                    .as("the members are found through their parent directory")
                    .isZero();
            assertThat(Cli.run("cluster", "up", "--dir", root).errorLine(ExitCode.FAILED))
                    .startsWith("stowage: members of " + root + " run already");

            // when
            final long pid = Long.parseLong(leaderLine.replaceAll(".*process (\\d+).*", "$1"));
            ProcessHandle.of(pid).orElseThrow().destroyForcibly();

            // then
            cluster.await(" is started again as process ");
            awaitLeader(root);
            cluster.stop();
        }
    }

    private static void awaitLeader(final String root) {
        final long deadlineNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(ServerProcess.TIMEOUT_SECONDS);
        Cli.Result result = Cli.run("cluster", "leader", "--dir", root);
        while (result.status() != 0) {
            assertThat(System.nanoTime()).as(result.err()).isLessThan(deadlineNs);
            LockSupport.parkNanos(POLL_INTERVAL_NS);
            result = Cli.run("cluster", "leader", "--dir", root);
        }
    }

    private static ServerProcess up(final String root, final int port) {
        return ServerProcess.start(
                "cluster",
                "up",
                "--members",
                Integer.toString(MEMBERS),
                "--dir",
                root,
                "--port",
                Integer.toString(port),
                "-D",
                "server.idle=BACKOFF",
                // A long timeout, so that a slow machine does not cause an election.
                "-D",
                "cluster.election-timeout=10s");
    }
}

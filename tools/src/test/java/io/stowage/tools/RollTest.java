package io.stowage.tools;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.tools.cli.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/**
 * Tests {@code node roll}. The {@code --run} command usually just appends to a log; the test reboots the nodes
 * afterwards.
 */
@Tag("slow")
@Timeout(300)
class RollTest {
    @TempDir
    private Path directory;

    private TestServer server;
    private KeeperFleet fleet;
    private Path log;
    private String logCommand;

    @BeforeEach
    void launch() {
        server = TestServer.launch(directory.resolve("server"));
        fleet = new KeeperFleet(server, "r1", "r1", "r2", "r2", "r3", "r3");
        fleet.allocate(6, 3);
        log = directory.resolve("log");
        logCommand = "echo \"$ROLL_GROUP|$ROLL_NODES|$ROLL_ADDRESSES|$ROLL_NODE_IDS\" >>'" + log + "'";
    }

    @AfterEach
    void close() {
        CloseHelper.closeAll(fleet, server);
    }

    @Test
    void shouldWaitForRebootsRepairsAndSpreadBeforeTheNextRack() throws IOException {
        try (BackgroundCommand roll = server.start("node", "roll", "--by", "rack", "--run", logCommand)) {
            roll.await("rack z1/r1: waiting for chunks n1:10201 (not rebooted), n2:10201 (not rebooted)");
            assertThat(server.nodesInMaintenance()).containsExactly("n1", "n2");
            assertThat(roll("--from", "r2").errorLine(ExitCode.FAILED)).contains("node roll, pid");

            // Meanwhile a write misses rack 1, and new extents get two replicas in one rack.
            final Runnable finishCopies = fleet.blockCopies();
            fleet.markStale(
                    1, Collections.min(Objects.requireNonNull(fleet.placement().get(1L))));
            fleet.allocate(20, 3);
            server.run("rebalance", "pause").text();
            fleet.reboot(1);
            fleet.reboot(2);
            roll.await("waiting for the repair of 1 degraded extent");
            assertThat(server.nodesInMaintenance()).isEmpty();
            assertThat(server.run("node", "may-stop", "n3", "--hold", "5m").errorLine(ExitCode.FAILED))
                    .contains("the stop lock is held");

            finishCopies.run();
            roll.await("rack z1/r2: waiting for spread repair of 20 extents, which is paused");
            assertThat(Files.readAllLines(log)).hasSize(1);

            server.run("rebalance", "resume").text();
            for (int rack = 2; rack <= 3; rack++) {
                roll.await("rack z1/r" + rack + ": the command has ended");
                fleet.reboot(2 * rack - 1);
                fleet.reboot(2 * rack);
            }
            assertThat(roll.result().text()).doesNotContain("caution").endsWith("the roll is complete\n");
        }
        assertThat(Files.readAllLines(log))
                .containsExactly(
                        "z1/r1|n1 n2|10.0.0.1 10.0.0.2|1 2",
                        "z1/r2|n3 n4|10.0.0.3 10.0.0.4|3 4",
                        "z1/r3|n5 n6|10.0.0.5 10.0.0.6|5 6");
        assertThat(server.stopLock()).isEmpty();
    }

    @Test
    void shouldNotTakeARestartOfTheDaemonForTheReboot() {
        try (BackgroundCommand roll =
                server.start("node", "roll", "--by", "node", "--from", "n6", "--run", logCommand)) {
            roll.await("the command has ended");
            fleet.restart(6);
            roll.await("waiting for chunks n6:10201 (restarted, but not rebooted)");
            assertThat(server.nodesInMaintenance()).containsExactly("n6");

            fleet.reboot(6);
            assertThat(roll.result().text()).endsWith("the roll is complete\n");
        }
    }

    @Test
    void shouldNeedAnExplicitChoiceForADaemonWithoutABootId() {
        fleet.downgrade(6);

        assertThat(server.run("node", "roll", "--by", "node", "--run", logCommand)
                        .errorLine(ExitCode.FAILED))
                .contains("n6:10201", "no boot ID", "--wait-for restart");
        assertThat(log).doesNotExist();
        assertThat(server.stopLock()).isEmpty();

        try (BackgroundCommand roll = server.start(
                "node", "roll", "--by", "node", "--from", "n6", "--wait-for", "restart", "--run", logCommand)) {
            roll.await("waiting for chunks n6:10201 (not restarted)");
            fleet.restart(6);
            roll.result().text();
        }
    }

    @Test
    void shouldNotStopARackThatWritesNeedUnlessAllowed() throws IOException {
        server.run("rebalance", "pause").text();
        server.run("node", "move", "n5", "--zone", "z1", "--rack", "r1").text();
        server.run("node", "move", "n6", "--zone", "z1", "--rack", "r1").text();

        assertThat(roll().errorLine(ExitCode.NO))
                .contains("6 extents that would fall below the write quorum", "--allow-blocked-writes");
        assertThat(log).doesNotExist();

        assertThat(roll("--allow-blocked-writes").text())
                .contains("below the write quorum")
                .endsWith("the roll is complete\n");
        assertThat(Files.readAllLines(log)).hasSize(2);
    }

    @Test
    void shouldKeepTheStopLockAfterAFailureAndResume() throws IOException {
        final Cli.Result failed = server.run(
                "node",
                "roll",
                "--by",
                "rack",
                "--wait-for",
                "keepalive",
                "--json",
                "--run",
                "[ $ROLL_GROUP != z1/r2 ]");

        assertThat(failed.errorLine(ExitCode.FAILED)).contains("exit status 1", "stay in maintenance", "--from z1/r2");
        final JsonNode last = Cli.parse(failed.out().lines().toList().getLast());
        assertThat(last.get("event").asString()).isEqualTo("STOPPED");
        assertThat(last.get("resumeFrom").asString()).isEqualTo("z1/r2");
        assertThat(server.nodesInMaintenance()).containsExactly("n3", "n4");
        assertThat(roll().errorLine(ExitCode.FAILED)).contains("node roll (stopped)");

        // Copies are blocked, so a roll that first released the stop lock would wait for the repair forever.
        final Runnable finishCopies = fleet.blockCopies();
        final List<Integer> nodes = Objects.requireNonNull(fleet.placement().get(1L));
        fleet.markStale(1, nodes.contains(3) ? 3 : 4);
        try (BackgroundCommand resumed = start("--from", "z1/r2")) {
            resumed.await("rack z1/r2: the command has ended");
            finishCopies.run();
            resumed.result().text();
        }
        assertThat(Files.readAllLines(log)).map(line -> line.substring(0, 5)).containsExactly("z1/r2", "z1/r3");
        assertThat(server.stopLock()).isEmpty();
    }

    @Test
    void shouldWaitForAKilledDaemonThatIsStillListedHealthy() {
        fleet.kill(2);

        try (BackgroundCommand roll = start()) {
            roll.await("waiting for chunks n2:10201 (no keepalive yet)");
            assertThat(server.run("chunk", "list", "--json").json().findValuesAsString("health"))
                    .containsOnly("HEALTHY");
            fleet.restart(2);
            roll.result().text();
        }
    }

    @Test
    void shouldFailAtTheWaitTimeout() {
        fleet.freeze();

        assertThat(roll("--wait-timeout", "1s").errorLine(ExitCode.FAILED))
                .contains("timed out after 1 s waiting for a spread report of extent manager 7");
        assertThat(server.stopLock()).isEmpty();
    }

    @Test
    void shouldTerminateItsCommandWhenInterruptedOrWhenTheLockIsLost() throws IOException {
        final String[] endless = {
            "node", "roll", "--by", "rack", "--from", "r1", "--run", "echo $$ >>'" + log + "'; exec sleep 600"
        };
        try (BackgroundCommand roll = server.start(endless)) {
            KeeperFleet.await(() -> log.toFile().length() > 0);
            assertThat(roll.interrupt().errorLine(ExitCode.FAILED)).contains("interrupted", "--from z1/r1");
        }
        assertThat(server.nodesInMaintenance()).containsExactly("n1", "n2");

        final long logged = log.toFile().length();
        try (BackgroundCommand roll = server.start(endless)) {
            KeeperFleet.await(() -> log.toFile().length() > logged);
            server.run("node", "unlock", "--force").text();
            assertThat(roll.result().errorLine(ExitCode.FAILED)).contains("was lost");
        }
        assertThat(server.stopLock()).isEmpty();
        assertThat(server.nodesInMaintenance()).isEmpty();
        assertThat(server.run("node", "roll", "--by", "node", "--run", "exec sleep 600", "--run-timeout", "100ms")
                        .errorLine(ExitCode.FAILED))
                .contains("the command was terminated", "--from z1/r1/n1");
        assertThat(Files.readAllLines(log))
                .hasSize(2)
                .allMatch(pid -> ProcessHandle.of(Long.parseLong(pid)).isEmpty());
    }

    @Test
    void shouldStopIfWaitingCannotHelp() {
        final Cli.Result result = server.run("node", "roll", "--by", "zone", "--run", logCommand);

        assertThat(result.errorLine(ExitCode.NO)).contains("waiting will not change that", "6 extents", "--by node");
        assertThat(log).doesNotExist();
        assertThat(server.stopLock()).isEmpty();
    }

    @Test
    void shouldUseHeartbeatsOfAnExtentManagerWithoutSpreadReports() {
        runScenario("""
                {"command":"setConfig","key":"EM_SESSION_TIMEOUT_MS","value":240000}
                {"command":"connectEm","em":21,"incarnation":1}
                {"command":"reserveForAllocation","em":21,"version":1,"items":[{"tier":"CAPACITY","provision":"THICK","replicas":6}]}
                """);
        final String heartbeat = """
                {"command":"emHeartbeat","em":21,"incarnation":1,"takesMoves":true,"missingOneLeft":%d}
                """;
        try (BackgroundCommand roll = start()) {
            roll.await("waiting for a heartbeat of extent manager 21");
            runScenario(heartbeat.formatted(1));
            roll.await("waiting for the repair of missing or stale segments of extent manager 21");
            runScenario(heartbeat.formatted(0));

            assertThat(roll.result().errorLine(ExitCode.NOT_KNOWN))
                    .contains("waiting will not change that", "several segments there");
        }
        assertThat(log).doesNotExist();
    }

    @Test
    void shouldPreviewWithoutTheLockAndRefuseWrongArguments() {
        assertThat(roll("--dry-run", "--from", "r2").text())
                .isEqualTo("yes       rack z1/r2: n3, n4\nyes       rack z1/r3: n5, n6\n");
        assertThat(server.run("node", "roll", "--by", "zone", "--dry-run").status())
                .isEqualTo(ExitCode.NO);
        assertThat(roll("--from", "r9").errorLine(ExitCode.FAILED)).contains("z1/r1, z1/r2, z1/r3");
        assertThat(server.run("node", "roll", "--by", "rack").errorLine(ExitCode.USAGE))
                .contains("--run");
        assertThat(log).doesNotExist();
    }

    @Test
    void shouldPassTheAddressIfANodeNameIsNotAHostName() throws IOException {
        server.run("node", "move", "n5", "--zone", "z1", "--rack", "r3", "--brick", "$(b 1)")
                .text();
        server.run("node", "rename", "n5", "n1 n2").text();

        server.run("node", "roll", "--by", "brick", "--from", "$(b 1)", "--wait-for", "keepalive", "--run", logCommand)
                .text();

        assertThat(Files.readAllLines(log))
                .containsExactly("z1/r3/$(b 1)|10.0.0.5|10.0.0.5|5", "z1/r3/n6|n6|10.0.0.6|6");
    }

    private void runScenario(final String lines) {
        server.runWithInput(lines, "scenario", "-", "--connect", "ipc").text();
    }

    private Cli.Result roll(final String... more) {
        try (BackgroundCommand roll = start(more)) {
            return roll.result();
        }
    }

    private BackgroundCommand start(final String... more) {
        return server.start(Stream.concat(
                        Stream.of("node", "roll", "--by", "rack", "--wait-for", "keepalive", "--run", logCommand),
                        Stream.of(more))
                .toArray(String[]::new));
    }
}

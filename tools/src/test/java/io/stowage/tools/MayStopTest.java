package io.stowage.tools;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.client.blocking.StopRequest;
import io.stowage.client.blocking.internal.QuerySender;
import io.stowage.codecs.StopMode;
import io.stowage.tools.cli.ExitCode;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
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
 * Tests {@code node may-stop} and {@code node unlock} with a real keeper that answers stop checks. Racks r1 to r3 each
 * have two nodes and one replica of each of 12 extents.
 */
@Tag("slow")
@Timeout(300)
class MayStopTest {
    @TempDir
    private Path directory;

    private TestServer server;
    private KeeperFleet fleet;

    @BeforeEach
    void launch() {
        server = TestServer.launch(directory);
        fleet = new KeeperFleet(server, "r1", "r1", "r2", "r2", "r3", "r3");
        fleet.allocate(12, 3);
    }

    @AfterEach
    void close() {
        CloseHelper.closeAll(fleet, server);
    }

    @Test
    void shouldAnswerExactlyForEverySetOfThreeNodes() {
        final Map<Long, List<Integer>> placement = fleet.placement();
        for (int mask = 0; mask < 1 << 6; mask++) {
            final int bits = mask;
            final List<Integer> set = IntStream.rangeClosed(1, 6)
                    .filter(node -> (bits >> (node - 1) & 1) != 0)
                    .boxed()
                    .toList();
            if (set.size() != 3) {
                continue;
            }
            final List<Long> lost = placement.keySet().stream()
                    .filter(extent -> set.containsAll(placement.get(extent)))
                    .toList();

            final Cli.Result result =
                    mayStop(set.toString().replaceAll("[^0-9,]", ""), "--allow-blocked-writes", "--json");

            final JsonNode counted = Cli.parse(result.out()).at("/extentManagers/0");
            assertThat(result.status()).as(result.out()).isEqualTo(lost.isEmpty() ? ExitCode.OK : ExitCode.NO);
            assertThat(counted.get("unreadable").asInt()).isEqualTo(lost.size());
            assertThat(lost.isEmpty() || lost.contains(counted.get("example").asLong()))
                    .isTrue();
        }
    }

    @Test
    void shouldExplainItsAnswersForRacksAndZones() {
        assertThat(mayStop("--rack", "r1").text()).startsWith("yes").doesNotContain("caution");
        final Cli.Result two = mayStop("--rack", "r1,r2");
        assertThat(two.status()).isEqualTo(ExitCode.NO);
        assertThat(two.out())
                .containsIgnoringWhitespaces(
                        "no writes would be blocked without",
                        "12 extents that would fall below the write quorum",
                        "--allow-blocked-writes");
        assertThat(mayStop("--rack", "r1,r2", "--allow-blocked-writes").text())
                .doesNotContain("writable")
                .containsIgnoringWhitespaces(
                        "caution extent manager 7 has 12 extents that would fall below the write quorum",
                        "extent manager 7 has 12 extents that would be left without redundancy");

        final Cli.Result zone = mayStop("--zone", "z1");
        assertThat(zone.status()).isEqualTo(ExitCode.NO);
        assertThat(zone.out()).containsIgnoringWhitespaces("12 extents that would become unreadable, such as extent");
        assertThat(mayStop("--zone", "z9").errorLine(ExitCode.FAILED)).contains("no zone 'z9'");
        assertThat(runningChecks()).isZero();
    }

    @Test
    void shouldGrantTheStopLockToOneOperatorUntilReleased() {
        final String lock = hold("r1");
        assertThat(server.nodesInMaintenance()).containsExactly("n1", "n2");

        assertThat(mayStop("--rack", "r2", "--hold", "5m").errorLine(ExitCode.FAILED))
                .contains(System.getProperty("user.name") + '@', ": node may-stop --hold' until 20", "2 nodes")
                .doesNotContain(lock);
        assertThat(mayStop("--rack", "r2,r3").out())
                .startsWith("no")
                .containsIgnoringWhitespaces("n1:10201 (in maintenance)", "the stop lock is held by");
        assertThat(server.run("node", "unlock").errorLine(ExitCode.FAILED)).contains("--force");
        assertThat(server.run("node", "unlock", "12ab").errorLine(ExitCode.FAILED))
                .contains("has ended, or never existed");
        assertThat(mayStop("--rack", "r2", "--hold", "2h", "--lock", lock).errorLine(ExitCode.FAILED))
                .contains("holds other nodes");

        assertThat(mayStop("--rack", "r1", "--hold", "2h", "--lock", lock).text())
                .contains("stowage node unlock " + lock);
        assertThat(server.stopLock().orElseThrow().leftMs()).isGreaterThan(TimeUnit.HOURS.toMillis(1));

        assertThat(server.run("node", "unlock", lock).text()).contains("its hold on 2 nodes");
        assertThat(server.nodesInMaintenance()).isEmpty();
        assertThat(mayStop("--rack", "r1", "--hold", "2h", "--lock", lock).errorLine(ExitCode.FAILED))
                .contains("the stop lock is free");

        hold("r2");
        server.run("node", "unlock", "--force").text();
        assertThat(server.stopLock()).isEmpty();
    }

    @Test
    void shouldStartMaintenanceOnlyAfterAYesAndForALimitedTime() {
        final List<String> replicas = Objects.requireNonNull(fleet.placement().get(1L)).stream()
                .map(node -> "n" + node)
                .toList();
        assertThat(server.run("node", "maintenance", replicas.get(0), "on").text())
                .contains("in maintenance until", "1 h");

        final Cli.Result second = server.run("node", "maintenance", replicas.get(1), "on");
        assertThat(second.status()).isEqualTo(ExitCode.NO);
        assertThat(second.out()).containsIgnoringWhitespaces("below the write quorum", "--force");
        assertThat(server.nodesInMaintenance()).containsExactly(replicas.get(0));

        server.run("node", "maintenance", replicas.get(1), "on", "--force").text();
        server.run("node", "maintenance", replicas.get(0), "on", "--for", "3h").text();
        assertThat(server.nodesInMaintenance()).hasSize(2);
        assertThat(server.run("audit").text()).containsOnlyOnce("force=TRUE").doesNotContain("STOP_CHECK_PENDING");
        assertThat(runningChecks()).isZero();
    }

    @Test
    void shouldLeaveNoLockOrMaintenanceIfTheAnswerIsNo() {
        final Cli.Result result = mayStop("--zone", "z1", "--hold", "30m", "--json");

        assertThat(result.status()).isEqualTo(ExitCode.NO);
        assertThat(Cli.parse(result.out()).get("held").booleanValue()).isFalse();
        assertThat(server.stopLock()).isEmpty();
        assertThat(server.nodesInMaintenance()).isEmpty();
        assertThat(mayStop("n1", "--hold", "8d").errorLine(ExitCode.USAGE)).contains("7 days");
    }

    @Test
    void shouldAnswerNotKnownWhileAReportIsRefused() {
        server.runWithInput("""
                {"command":"connectEm","em":21,"incarnation":1}
                {"command":"reportSpace","em":21,"incarnation":1,"version":1,"rows":[]}
                {"expect":{"result":"OK"}}
                {"command":"reportSpace","em":21,"incarnation":1,"version":2,"widths":[0],"rows":[]}
                {"expect":{"reason":"BAD_VALUE"}}
                """, "scenario", "-", "--connect", "ipc").text();

        final Cli.Result result = mayStop("n1", "--hold", "30m", "--json");

        assertThat(result.status()).as(result.out()).isEqualTo(ExitCode.NOT_KNOWN);
        assertThat(Cli.parse(result.out()).get("ask").toString()).isEqualTo("[21]");
        assertThat(server.stopLock()).isEmpty();
        assertThat(server.nodesInMaintenance()).isEmpty();
    }

    @Test
    void shouldReleaseItsCheckAndItsHoldWhenInterrupted() {
        fleet.freeze();
        try (BackgroundCommand check = server.start("node", "may-stop", "--rack", "r1");
                BackgroundCommand hold = server.start("node", "may-stop", "--rack", "r2", "--hold", "30m")) {
            KeeperFleet.await(() -> runningChecks() == 2);

            assertThat(check.interrupt().errorLine(ExitCode.FAILED)).contains("interrupted");
            assertThat(hold.interrupt().errorLine(ExitCode.FAILED)).contains("interrupted");
        }
        assertThat(runningChecks()).isZero();
        assertThat(server.nodesInMaintenance()).isEmpty();
    }

    @Test
    void shouldFallBackToTotalsWhileTooManyChecksRun() {
        server.operate(operator -> LongStream.rangeClosed(1, 7)
                .mapToObj(owner ->
                        operator.safety().checkStop(new StopRequest(owner, StopMode.CHECK, 60_000, "", 0, List.of(1))))
                .toList());

        final Cli.Result result = mayStop("--rack", "r1");

        assertThat(result.status()).isEqualTo(ExitCode.NOT_KNOWN);
        assertThat(result.out()).containsIgnoringWhitespaces("too many checks are running");
    }

    private String hold(final String rack) {
        final JsonNode held = mayStop("--rack", rack, "--hold", "30m", "--json").json();
        assertThat(held.get("held").booleanValue()).isTrue();
        return held.get("lock").asString();
    }

    private int runningChecks() {
        return Integer.bitCount(
                server.operate(operator -> new QuerySender(operator).readChunks(row -> (int) row.stopping())).stream()
                        .reduce(0, (some, more) -> some | more));
    }

    private Cli.Result mayStop(final String... args) {
        return server.run(
                Stream.concat(Stream.of("node", "may-stop"), Stream.of(args)).toArray(String[]::new));
    }
}

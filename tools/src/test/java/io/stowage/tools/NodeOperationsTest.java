package io.stowage.tools;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.tools.cli.ExitCode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/**
 * Tests the commands that replace, remove, drain and rebalance disks and nodes. The tests simulate data movement by
 * sending an extent manager's space reports. Chunks 1 to 3 are on nodes n1 to n3.
 */
@Timeout(300)
@Tag("slow")
class NodeOperationsTest {
    private static final long GIB = 1L << 30;

    @TempDir
    private Path directory;

    private TestServer server;
    private int version;

    @BeforeEach
    void launch() {
        server = TestServer.launch(directory).withThreeNodes();
        runScenario("""
                {"command":"setConfig","key":"CHUNK_SESSION_TIMEOUT_MS","value":240000}
                {"command":"setConfig","key":"EM_SESSION_TIMEOUT_MS","value":240000}
                {"command":"connectEm","em":21,"incarnation":1}
                {"command":"reserveForAllocation","em":21,"version":1,"items":[{"tier":"CAPACITY","provision":"THICK","replicas":3,"extents":1}]}
                """);
        version = 1;
        reportSegments(600, 1, 2, 3);
    }

    @AfterEach
    void close() {
        server.close();
    }

    @Test
    void shouldReplaceADiskOnceSpaceIsAvailableAndItIsDrained() {
        assertThat(server.run("chunk", "replace", "3", "--yes").errorLine(ExitCode.FAILED))
                .contains("nothing was done", "extents of 3 segments, and would be left with 2 nodes", "--force");
        addChunk(4, 3, 100);
        assertThat(server.run("chunk", "remove", "3", "--wait", "--yes").errorLine(ExitCode.FAILED))
                .contains("lack free space for", "Each of its 3 nodes must hold a segment of every extent");
        assertThat(chunks("adminState")).containsOnly("IN_USE");
        addChunk(5, 3, 1024);

        assertThat(server.run("chunk", "replace", "3", "--yes", "--no-wait").out())
                .startsWith("chunk 3 (n3:10201) is not empty yet: waiting for extent manager 21 (600 segments)");

        final CompletableFuture<Cli.Result> again =
                CompletableFuture.supplyAsync(() -> server.run("chunk", "replace", "3", "--yes"));
        reportSegments(600, 1, 2, 5);

        assertThat(again.join().out())
                .contains("its disk may be pulled now", "chunk 5 (n3:10205) joined later and is running");
        assertThat(chunks("chunk")).containsExactlyInAnyOrder("1", "2", "4", "5");
    }

    @Test
    void shouldRemoveANodeWithAllItsChunks() {
        addChunk(4, 3, 1024);
        reportSegments(700, 1, 2, 3);
        addChunk(5, 4, 100);
        assertThat(server.run("node", "remove", "n3", "--yes").errorLine(ExitCode.FAILED))
                .contains("first add disks, or delete data");

        final JsonNode started = Cli.parse(server.run("node", "remove", "n3", "--yes", "--force", "--no-wait", "--json")
                .out());

        assertThat(started.get("done").booleanValue()).isFalse();
        assertThat(started.get("chunksLeft").toString()).isEqualTo("[3]");
        assertThat(started.get("waitingFor").toString())
                .isEqualTo("[{\"em\":21,\"segments\":700,\"reservedBytes\":0,\"silentMs\":0}]");

        reportSegments(50, 1, 2, 5);

        assertThat(server.run("node", "remove", "n3", "--yes").text()).contains("n3 may be switched off now");
        assertThat(server.run("node", "list").text()).doesNotContain("n3");
    }

    @Test
    void shouldNotFillTheAuditTrailWithRefusalsWhileADrainWaits() {
        addChunk(4, 3, 1024);
        assertThat(server.run("chunk", "replace", "3", "--yes", "--no-wait").out())
                .contains("is not empty yet");
        reportSegments(600, 1, 2, 4);
        runScenario("""
                {"command":"reportFindings","em":21,"incarnation":1,"listingDisks":true}
                """);
        assertThat(server.run("chunk", "replace", "3", "--yes", "--no-wait").out())
                .contains("is not empty yet");
        runScenario("""
                {"command":"reportFindings","em":21,"incarnation":1}
                """);
        assertThat(server.run("chunk", "replace", "3", "--yes").out()).contains("its disk may be pulled now");

        assertThat(server.run("audit").text()).containsOnlyOnce("CompleteRemoval");
    }

    @Test
    void shouldDeclareADeadNodeLostAndKeepItsReplacement() {
        runScenario("""
                {"command":"maintenance","node":3,"on":true,"force":true}
                {"command":"diskGone","incarnation":1,"ip":"10.0.0.3","port":10201}
                {"command":"setConfig","key":"EM_SESSION_TIMEOUT_MS","value":1000}
                """);
        addChunk(4, 3, 1024);
        assertThat(chunks("health")).contains("DISCONNECTED");

        assertThat(server.run("node", "replace", "n3", "--yes").errorLine(ExitCode.FAILED))
                .contains("end a maintenance");

        Cli.Result waiting;
        do {
            waiting = server.run("node", "replace", "n3", "--yes", "--force", "--no-wait");
            assertThat(waiting.status()).as(waiting.err()).isZero();
        } while (!waiting.out().contains("21 (600 segments, unresponsive for"));

        assertThat(waiting.err()).contains("extent manager 21 is unresponsive", "stowage em remove 21");
        assertThat(chunks("health")).containsExactly("HEALTHY", "HEALTHY", "LOST", "HEALTHY");

        reportSegments(600, 1, 2, 4);

        assertThat(server.run("node", "replace", "n3", "--yes").text()).contains("are kept: chunk 4");
        assertThat(server.run("node", "replace", "n3", "--yes", "--force", "--no-wait")
                        .errorLine(ExitCode.FAILED))
                .contains("nothing to do", "stowage node replace n3 --up-to 4");
        assertThat(chunks("adminState")).hasSize(3).containsOnly("IN_USE");
    }

    @Test
    void shouldDrainAWorkingNodeOnceIfReplaceIsRepeated() {
        final String[] replace = {"node", "replace", "n3", "--up-to", "3", "--yes", "--force", "--no-wait"};
        assertThat(server.run(replace).out()).contains("is not empty yet");
        addChunk(4, 3, 1024);
        assertThat(server.run("node", "replace", "n3", "--yes", "--no-wait").out())
                .contains("is not empty yet");
        reportSegments(600, 1, 2, 4);

        assertThat(server.run(replace).out()).contains("are kept: chunk 4");

        assertThat(server.run(replace).errorLine(ExitCode.FAILED)).contains("nothing to do");
        assertThat(chunks("adminState")).hasSize(3).containsOnly("IN_USE");
    }

    @Test
    void shouldExcludeALostChunksSegmentsFromTheTotal() {
        runScenario("""
                {"command":"diskGone","incarnation":1,"ip":"10.0.0.3","port":10201}
                """);

        assertThat(server.run("chunk", "list").text())
                .endsWith(
                        "total: 3 chunks, 1,200 segments, 1.2 TiB allocated of 3 TiB raw, of which 1 TiB lost with 600 segments\n");
    }

    @Test
    void shouldKeepAReplacedNodeRegisteredUntilItIsRemoved() {
        addChunk(4, 4, 1024);

        assertThat(server.run("node", "replace", "n4", "--up-to", "4", "--yes").out())
                .contains("start the new one at 10.0.0.4");

        assertThat(server.run("node", "remove", "n4", "--yes").text()).isEqualTo("node 4 is removed\n");
    }

    @Test
    void shouldDrainNodesAfterADryRunAndKeepThemRegistered() {
        addChunk(4, 4, 1024);
        final Cli.Result lacking = server.run("node", "drain", "n2", "--rack", "r3", "--dry-run");
        assertThat(lacking.status()).isEqualTo(ExitCode.NO);
        assertThat(lacking.out()).containsIgnoringWhitespaces("feasible no", "would be left with 2 nodes");
        addChunk(5, 5, 1024);
        assertThat(server.run("node", "remove", "n3", "--dry-run", "--json")
                        .json()
                        .get("feasible")
                        .booleanValue())
                .isTrue();
        assertThat(chunks("adminState")).containsOnly("IN_USE");

        assertThat(server.run("node", "drain", "n2", "--rack", "z1/r3", "--yes", "--no-wait")
                        .text())
                .contains("2 chunks on n2, n3", "feasible  yes", "1.2 TiB in 1,200 segments", "0 B of 1.2 TiB moved")
                .containsIgnoringWhitespaces(
                        "the fullest chunk is at most 58.6 % full (58.6 % if the data spreads evenly)");
        assertThat(chunks("adminState")).containsExactly("IN_USE", "REMOVING", "REMOVING", "IN_USE", "IN_USE");
        assertThat(server.run("node", "drain", "n2,n3", "--cancel").text()).isEqualTo("in use again: chunks 2, 3\n");

        server.run("chunk", "drain", "2", "3", "--yes", "--no-wait").text();
        reportSegments(600, 1, 3, 4);
        final JsonNode half =
                server.run("node", "drain", "n2", "n3", "--no-wait", "--json").json();
        assertThat(half.get("leftBytes").longValue()).isEqualTo(600 * GIB);
        assertThat(half.get("startBytes").longValue()).isEqualTo(1200 * GIB);

        reportSegments(600, 1, 4, 5);
        assertThat(server.run("node", "drain", "n2", "n3").text()).contains("nothing is left on n2, n3");
        assertThat(chunks("chunk")).hasSize(5);
        assertThat(server.run("node", "may-stop", "n2", "n3").text()).startsWith("yes");
        assertThat(server.run("node", "may-stop", "n1", "n4").status()).isEqualTo(ExitCode.NOT_KNOWN);
        assertThat(server.run("node", "may-stop", "n1", "n4", "n5").status()).isEqualTo(ExitCode.NO);

        server.run("node", "maintenance", "n4", "on", "--force").text();
        assertThat(server.run("node", "may-stop", "n1").out())
                .containsIgnoringWhitespaces("n4:10204 (in maintenance)")
                .doesNotContain("lost");
    }

    @Test
    void shouldControlRebalancing() {
        addChunk(4, 4, 1024);
        server.run("rebalance", "pause").text();
        assertThat(server.run("rebalance", "window", "mon-fri", "22:00-06:00", "UTC-5")
                        .text())
                .containsIgnoringWhitespaces("Mon,Tue,Wed,Thu,Fri 22:00-06:00 UTC-05:00", "balance is paused");
        server.run("rebalance", "exclude", "n1", "--chunk", "2").text();
        server.run("rebalance", "include", "--rack", "r2").text();

        final JsonNode status = server.run("rebalance", "status", "--json").json();
        assertThat(status.at("/pools/0/state").asString()).isEqualTo("PAUSED");
        assertThat(status.at("/pools/0/leftOut").toString()).isEqualTo("[1]");
        assertThat(status.at("/window/offsetMinutes").intValue()).isEqualTo(-300);

        server.run("rebalance", "window", "always").text();
        assertThat(server.run("rebalance", "resume").text()).isEqualTo("balance may run again\n");
        runScenario("""
                {"command":"setConfig","key":"TOPOLOGY_STABLE_MS","value":0}
                {"command":"setConfig","key":"BALANCE_PERIOD_MS","value":1000}
                {"command":"emHeartbeat","em":21,"incarnation":1,"takesMoves":true}
                """);
        String shown;
        do {
            shown = server.run("status").text();
        } while (!shown.contains("\nbalance "));
        assertThat(shown).contains("balance   0 B of 400 GiB moved");
        assertThat(server.run("config", "set", "MOVE_SLOTS_PER_CHUNK", "0").err())
                .contains("stops drains too");
        assertThat(server.run("config", "set", "BALANCE_WAITS_FOR_RECOVERY", "0")
                        .err())
                .contains("competes with rebuilds");
    }

    @Test
    void shouldNameRequiredFeatureLevelsAndStillCheckRemovals(@TempDir final Path other) throws IOException {
        try (TestServer held = TestServer.launchAtLevel1(other).withThreeNodes()) {
            for (final String command : List.of("rebalance status", "node drain n1", "node may-stop n1")) {
                assertThat(held.run(command.split(" ")).errorLine(ExitCode.FAILED))
                        .contains("needs feature level 3");
            }
            for (final String command :
                    List.of("node may-stop n1 --hold 5m", "node roll --by rack --dry-run", "node unlock")) {
                assertThat(held.run(command.split(" ")).errorLine(ExitCode.FAILED))
                        .contains("needs feature level 4");
            }
            assertThat(held.run("audit").errorLine(ExitCode.FAILED)).contains("needs feature level 5");
            held.run("alloc", "--replicas", "3", "--count", "7", "--thick", "--segment-size", "100GiB")
                    .text();
            assertThat(held.run("node", "remove", "n3", "--yes").errorLine(ExitCode.FAILED))
                    .contains("first add disks");
        }
    }

    private void addChunk(final int chunk, final int node, final long gib) {
        runScenario("""
                {"command":"registerNode","name":"n@","dataIp":"10.0.0.@","zone":"z1","rack":"r@"}
                {"command":"registerChunk","ip":"10.0.0.@","port":%d}
                {"command":"keepAlive","chunk":%d,"incarnation":1,"fence":"none","tiers":{"CAPACITY":{"total":%d}}}
                """.formatted(10_200 + chunk, chunk, gib * GIB).replace("@", Integer.toString(node)));
    }

    /** Sends a space report with the given number of 1 GiB segments on each of the given chunks. */
    private void reportSegments(final int segments, final int... chunks) {
        final List<String> rows = new ArrayList<>();
        for (final int chunk : chunks) {
            rows.add("{\"chunk\":%d,\"tier\":\"CAPACITY\",\"provision\":\"THICK\",\"segments\":%d,\"bytes\":%d}"
                    .formatted(chunk, segments, segments * GIB));
        }
        runScenario("""
                {"command":"reportSpace","em":21,"incarnation":1,"version":%d,"rows":%s}
                {"expect":{"result":"OK"}}
                """.formatted(++version, rows));
    }

    private void runScenario(final String lines) {
        server.runWithInput(lines, "scenario", "-", "--connect", "ipc").text();
    }

    private List<String> chunks(final String field) {
        return server.run("chunk", "list", "--json")
                .json()
                .valueStream()
                .map(chunk -> chunk.get(field).asString())
                .toList();
    }
}

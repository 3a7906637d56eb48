package io.stowage.tools;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.tools.cli.ExitCode;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/** Tests commands that are read-only or are refused. They change no state, so all tests share one server. */
@Timeout(300)
class ReadOnlyCommandsTest {
    private static final long TIB = 1L << 40;

    @TempDir
    private static Path directory;

    private static TestServer server;

    @BeforeAll
    static void launch() {
        server = TestServer.launch(directory);
        // The chunks send no further keepalives, and must not time out on a slow machine.
        server.run("config", "set", "RECOVER_DELAY_MS", "2h").text();
        server.run("config", "set", "CHUNK_SESSION_TIMEOUT_MS", "1h").text();
        server.withThreeNodes();
    }

    @AfterAll
    static void close() {
        server.close();
    }

    @Test
    void shouldShowClusterStatusAsJsonAndText() {
        final JsonNode status = server.run("status", "--json").json();

        assertThat(status.get("cluster").stringValue()).isEqualTo(server.clusterId());
        assertThat(status.get("nodes").intValue()).isEqualTo(3);
        assertThat(status.get("chunks").intValue()).isEqualTo(3);
        assertThat(status.get("healthy").intValue()).isEqualTo(3);
        assertThat(status.get("eligible").intValue()).isEqualTo(3);
        assertThat(status.get("zones").intValue()).isEqualTo(1);
        assertThat(status.get("racks").intValue()).isEqualTo(3);
        assertThat(status.get("capacityBytes").longValue()).isEqualTo(3 * TIB);
        assertThat(status.get("capacityAllocated").longValue()).isZero();
        assertThat(server.run("status").text())
                .contains("health    ok\n", "chunks    3: 3 healthy, 3 in service", "0 B of 2.8 TiB usable, 0.0 %\n");
    }

    @Test
    void shouldPrintTopOnceWithoutATerminal() {
        assertThat(server.run("top").text().lines().map(String::strip))
                .anyMatch(line -> line.startsWith("health    OK"))
                .contains("chunks    3: 3 in service, 0 unresponsive, 0 lost, 0 isolated")
                .anyMatch(line -> line.startsWith("n1"))
                .anyMatch(line -> line.startsWith("3  n3:10201"));
        assertThat(server.run("top", "--once", "--json").json().get("worstChunks"))
                .hasSize(3);
    }

    @Test
    void shouldPlanAlikeOnTheServerAndOnItsDirectory() {
        final JsonNode live = server.run("plan", "--json").json();
        final JsonNode replayed =
                Cli.run("plan", directory.toString(), "--json").json();

        assertThat(live.at("/understood/rackCount").intValue()).isEqualTo(3);
        assertThat(live.at("/today/0/capacityBytes").longValue()).isEqualTo(3 * TIB);
        assertThat(live.at("/today/0/newBytes").longValue()).isPositive();
        assertThat(replayed.get("today")).isEqualTo(live.get("today"));

        final JsonNode grown = Cli.run("plan", "--add", "2", "nodes", directory.toString(), "--json")
                .json()
                .at("/whatIf/pools/0");
        assertThat(grown.at("/after/capacityBytes").longValue()).isEqualTo(5 * TIB);
        assertThat(server.run("plan", "--add", "2 nodes", "--json").json().at("/whatIf/pools/0"))
                .isEqualTo(grown);
        assertThat(server.run("plan", "--drain", "n3:10201", "--grow", "1TiB/day")
                        .out())
                .contains("take out n3:10201: 1 disk", "1 TiB a day on the disks, all copies counted");
        assertThat(Cli.run("plan", directory.toString(), "--at", "0").errorLine(1))
                .contains("no state at that point");
    }

    @Test
    void shouldListNodesAndTopology() {
        final JsonNode nodes = server.run("node", "list", "--json").json();
        assertThat(ClusterCommandsTest.values(nodes, "name")).containsExactly("n1", "n2", "n3");
        assertThat(ClusterCommandsTest.values(nodes, "dataIp")).containsExactly("10.0.0.1", "10.0.0.2", "10.0.0.3");
        assertThat(ClusterCommandsTest.values(nodes, "chunks")).containsExactly("1", "1", "1");

        final JsonNode domains = server.run("topology", "show", "--json").json();
        assertThat(ClusterCommandsTest.values(domains, "name")).containsExactlyInAnyOrder("z1", "r1", "r2", "r3");
        assertThat(ClusterCommandsTest.values(domains, "capacityBytes"))
                .containsExactlyInAnyOrder(
                        Long.toString(3 * TIB), Long.toString(TIB), Long.toString(TIB), Long.toString(TIB));
        assertThat(server.run("topology", "show")
                        .text()
                        .lines()
                        .map(line -> line.strip().replaceAll(" +", " ")))
                .startsWith(
                        "NAME NODES CHUNKS STATE CAPACITY ALLOCATED FULL",
                        "zone z1 3 3 HEALTHY 3 TiB 0 B 0.0 %",
                        "rack r1 1 1 HEALTHY 1 TiB 0 B 0.0 %",
                        "node n1 1 1 HEALTHY 1 TiB 0 B 0.0 %",
                        "chunk 1 :10201 1 1 HEALTHY 1 TiB 0 B 0.0 %");
        assertThat(server.run("topology", "show", "--rack", "r2", "--depth", "chunk", "--json")
                        .json())
                .extracting(domain -> domain.get("name").stringValue())
                .containsExactlyInAnyOrder("z1", "r2");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            chunk show n2:10209        | which chunk? On node n2 there is n2:10201
            chunk show 17              | no chunk 17; 'stowage chunk list' shows all
            chunk isolate host7:1 on   | no node 'host7'; 'stowage node list' shows all
            node show n                | no node 'n'; the nearest one is 'n1'; 'stowage node list' shows all
            pool remove defualt --yes  | no storage pool 'defualt'; the nearest one is 'default'; 'stowage pool list' shows all
            """)
    void shouldSuggestAlternativesForAnUnknownName(final String command, final String message) {
        assertThat(server.run(command.split(" ", -1)).errorLine(ExitCode.FAILED))
                .isEqualTo("stowage: " + message);
    }

    @Test
    void shouldRefuseToConnectToAnotherCluster() {
        final String other = "00000000-0000-0001-0000-000000000002";

        assertThat(server.run("status", "--cluster", other).errorLine(ExitCode.FAILED))
                .contains(
                        "refused the session: ",
                        "this server belongs to cluster " + server.clusterId() + ", not " + other
                                + "; check the address and the configured cluster");
        assertThat(server.run("status", "--cluster", server.clusterId()).text()).contains(server.clusterId());
    }

    @Test
    void shouldRefuseMemberChangesOnAStandaloneServer() {
        assertThat(server.run("cluster", "members", "--set", "0=10.0.0.9").errorLine(ExitCode.FAILED))
                .startsWith("stowage: this is a standalone server, which has no members; connect to a cluster");
    }

    @Test
    void shouldConnectOverUdp() {
        final JsonNode chunks = server.run("chunk", "list", "--json", "--connect", server.endpoint())
                .json();

        assertThat(ClusterCommandsTest.values(chunks, "health")).containsExactly("HEALTHY", "HEALTHY", "HEALTHY");
    }

    @Test
    void shouldRefuseLeadershipTransferOnAStandaloneServer() {
        assertThat(server.run("cluster", "transfer-leader").errorLine(ExitCode.FAILED))
                .startsWith("stowage: this is a standalone server, so no other member can lead;");
    }

    @Test
    void shouldRequireConfirmationForARemoval() {
        assertThat(server.run("pool", "remove", "1").errorLine(ExitCode.USAGE))
                .isEqualTo(
                        "stowage: Remove pool 1? Cannot ask for confirmation without a terminal; add --yes to proceed"
                                + " (try 'stowage pool remove --help')");
    }
}

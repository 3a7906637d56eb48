package io.stowage.tools;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.tools.cli.ExitCode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/**
 * Tests the commands that inspect and configure a cluster and that allocate space, checking their output against a real
 * server's state.
 */
@Timeout(300)
@Tag("slow")
class ClusterCommandsTest {
    private static final long TIB = 1L << 40;
    private static final long SEGMENT = 256L << 20;

    @TempDir
    private Path directory;

    private TestServer server;

    @BeforeEach
    void launch() {
        server = TestServer.launch(directory).withThreeNodes();
    }

    @AfterEach
    void close() {
        server.close();
    }

    @Test
    void shouldShowFindingsAndAffectedComponents() {
        assertThat(server.run("health", "--check").text()).isEqualTo("OK\n");

        server.run("chunk", "isolate", "2", "on").text();

        final JsonNode health = server.run("health", "--json").json();
        assertThat(health.get("health").stringValue()).isEqualTo("warn");
        assertThat(values(health.get("findings"), "code")).containsExactly("CHUNK_ISOLATED");
        assertThat(health.get("findings")
                        .get(0)
                        .get("concerns")
                        .get(0)
                        .get("name")
                        .stringValue())
                .isEqualTo("n2:10201");
        assertThat(server.run("health", "detail").text()).contains("    chunk 2 (n2:10201)\n");
        assertThat(server.run("health", "--check").status()).isEqualTo(ExitCode.FAILED);
        assertThat(server.run("status").text())
                .contains("health    warn;", "          CHUNK_ISOLATED: 1 chunk isolated: it receives no new data\n");
    }

    @Test
    void shouldShowWhichLossesCanBeRebuilt() {
        final JsonNode headroom =
                server.run("status", "--json").json().get("headroom").get(0);

        assertThat(headroom.get("name").stringValue()).isEqualTo("default");
        assertThat(headroom.get("tier").stringValue()).isEqualTo("CAPACITY");
        assertThat(headroom.get("capacityBytes").longValue()).isEqualTo(3 * TIB);
        assertThat(headroom.get("losableRacks").intValue()).isEqualTo(2);
        assertThat(headroom.get("losableZones").intValue()).isZero();
        assertThat(server.run("status", "--verbose").text())
                .contains("rebuild   nothing is stored yet\n", "          2.8 TiB raw for new data\n")
                .contains("changed recently, so balance waits");

        // when: each node has a segment of every extent
        server.run("alloc", "--replicas", "3", "--count", "4", "--thick").text();

        // then: no loss can be rebuilt, but health is still ok
        assertThat(server.run("status").text().lines())
                .hasSizeLessThanOrEqualTo(10)
                .allMatch(line -> line.length() <= 80);
        assertThat(server.run("status", "--verbose").text())
                .contains(
                        "health    ok\n",
                        "rebuild   if a chunk is lost, it can be rebuilt only on an additional node:\n",
                        "\n          extents have up to 3 segments, and each needs a node of its own\n");
        final JsonNode loss =
                server.run("status", "--json").json().get("headroom").get(0);
        assertThat(loss.get("widest").intValue()).isEqualTo(3);
        assertThat(loss.get("lossHeldBytes").longValue()).isEqualTo(4 * SEGMENT);
        assertThat(loss.get("lossRebuiltBytes").longValue()).isZero();
        assertThat(loss.get("lossDomain").stringValue()).isEqualTo("CHUNK");

        // when, then: thin reservations count in full only until the next report, so the advice is to wait
        final String[] thin = {"alloc", "--replicas", "3", "--thin", "--segment-size", "500GiB"};
        server.run(thin).text();
        assertThat(server.run(thin).err()).contains("wait for the next report").doesNotContain("add ");

        // when: rebuild headroom is disabled
        server.run("config", "set", "REBUILD_HEADROOM", "none").text();
        assertThat(server.run("config", "show").text()).containsPattern("REBUILD_HEADROOM +NONE +changed +NONE +RACK");

        // then
        assertThat(server.run("status", "--verbose").text())
                .containsIgnoringWhitespaces("; nothing is reserved for rebuilds (REBUILD_HEADROOM is NONE)");
    }

    @Test
    void shouldNameTheLimitThatRefusesPinnedData() {
        final String addTier = """
                {"command":"keepAlive","chunk":1,"incarnation":1,"fence":"none",\
                "tiers":{"PERFORMANCE":{"total":10737418240}}}
                """;
        server.runWithInput(addTier, "scenario", "-", "--connect", "ipc").text();
        final String pinned = "alloc --replicas 1 --thick --tier PERFORMANCE --priority PRIORITIZED --segment-size ";

        assertThat(server.run((pinned + "6GiB").split(" ")).err()).contains("raise PRIORITIZED_SHARE_PPM");
        assertThat(server.run((pinned + "11GiB").split(" ")).err())
                .contains("out of space")
                .doesNotContain("PRIORITIZED_SHARE_PPM");
    }

    @Test
    void shouldNameTheLimitThatRefusesThinData() {
        final String[] thin = {"alloc", "--replicas", "3", "--thin"};
        server.run("alloc", "--replicas", "3", "--thin", "--segment-size", "400GiB")
                .text();
        server.run("config", "set", "THIN_WATERMARK_PPM", "500000").text();
        assertThat(server.run("status", "--verbose").text())
                .containsIgnoringWhitespaces("health ok", "but only 336 GiB of new thin data", "(THIN_WATERMARK_PPM)");

        server.run("config", "set", "THIN_WATERMARK_PPM", "300000").text();

        assertThat(server.run(thin).status()).isNotZero();
        assertThat(server.run("health").text())
                .contains("ERROR POOL_FULL: pool default, CAPACITY, takes no new thin data, and 1.7 TiB of thick")
                .containsIgnoringWhitespaces("may fill 30.0 % of a chunk", "or a higher THIN_WATERMARK_PPM");
        server.run("plan", "--add", "1", "disk", "to", "each", "node").text();
    }

    @Test
    void shouldRefuseDuplicateAndAmbiguousNodeNames() {
        assertThat(server.run("node", "rename", "n3", "N2").errorLine(ExitCode.FAILED))
                .contains("is already the name of node 2 (10.0.0.2)");
        server.run("node", "rename", "n3", "N3").text();

        server.run("node", "register", "10.0.0.9", "--name", "n2", "--zone", "z1", "--rack", "r2")
                .text();
        server.runWithInput("""
                {"command":"registerChunk","ip":"10.0.0.9","port":10201,"incarnation":1}
                {"command":"keepAlive","chunk":4,"incarnation":1,"fence":"none","tiers":{"CAPACITY":{"total":1099511627776}}}
                {"expect":{"result":"OK"}}
                """, "scenario", "-", "--connect", "ipc").text();

        for (final String command : List.of("node show n2", "node may-stop n2", "chunk show n2:10201")) {
            assertThat(server.run(command.split(" ")).errorLine(ExitCode.FAILED))
                    .contains("which node?");
        }
        for (final String command : List.of("plan --lose n2", "plan --drain n2", "plan --add 1 disk to n2")) {
            final Cli.Result result = server.run(command.split(" "));
            assertThat(result.err()).as(result.out()).contains("may mean several", "10.0.0.9");
        }
    }

    @Test
    void shouldWarnBeforeARemovalThatLeavesThePoolFull() {
        server.run("alloc", "--replicas", "2", "--count", "5", "--thick", "--segment-size", "100GiB")
                .text();
        assertThat(server.run("chunk", "remove", "3", "--yes").text()).startsWith("chunk 3 is being removed");
        server.run("chunk", "cancel-removal", "3").text();

        // when: the data no longer fits on the other two chunks
        server.run("alloc", "--replicas", "2", "--count", "5", "--thick", "--segment-size", "115GiB")
                .text();

        // then: the warning is printed with and without --yes, and does not prevent the removal
        final String warning = "warning: the pool takes no new data on its CAPACITY tier once this chunk is gone: ";
        assertThat(server.run("chunk", "remove", "3").err())
                .startsWith(warning + "it holds 2.1 TiB, and 1.9 TiB are usable then\n")
                .contains("lack free space for", "\nstowage: Remove chunk 3");
        final Cli.Result removed = server.run("chunk", "remove", "3", "--yes", "--json");
        assertThat(removed.status()).isZero();
        assertThat(removed.err()).startsWith(warning);
        assertThat(Cli.parse(removed.out()).get("result").stringValue()).isEqualTo("OK");
    }

    @Test
    void shouldWarnBeforeARemovalThatLeavesTooFewNodes() {
        server.run("alloc", "--replicas", "3").text();

        final Cli.Result removed = server.run("chunk", "remove", "3", "--yes");

        assertThat(removed.status()).isZero();
        assertThat(removed.err())
                .contains(
                        "once this chunk is gone: too few nodes are left for extents of 3 segments\n",
                        "would be left with 2 nodes");
    }

    @Test
    void shouldFilterAndSortLists() {
        server.run("chunk", "isolate", "2", "on").text();

        assertThat(chunks("--state", "SUBHEALTH")).containsExactly("2");
        assertThat(chunks("--node", "n2,10.0.0.3")).containsExactly("2", "3");
        assertThat(chunks("--rack", "r1", "--pool", "default", "--zone", "z1")).containsExactly("1");
        assertThat(chunks("--full", "1%")).isEmpty();
        assertThat(chunks("--sort", "-chunk", "--limit", "2")).containsExactly("3", "2");
        assertThat(chunks("--sort=-node", "--where", "CHUNK<3", "--where", "capacity=1TiB"))
                .containsExactly("2", "1");
        assertThat(values(
                        server.run("node", "list", "--state", "SUBHEALTH", "--json")
                                .json(),
                        "name"))
                .containsExactly("n2");
        assertThat(values(
                        server.run("config", "show", "--where", "KEY=*_MS", "--sort", "key", "--limit", "1", "--json")
                                .json(),
                        "key"))
                .containsExactly("BALANCE_PERIOD_MS");
        assertThat(server.run("chunk", "list", "--state", "LOST").text()).isEqualTo("none of 3 matches the filters\n");
        assertThat(server.run("pool", "list", "--rack", "r1").errorLine(ExitCode.USAGE))
                .isEqualTo("stowage: this list has no column 'RACK', but pool, name, chunks, state, used, usable, full,"
                        + " capacity, lost, kept, allocated (try 'stowage pool list --help')");
        assertThat(server.run("chunk", "list", "--sort", "capcity").errorLine(ExitCode.USAGE))
                .contains("; did you mean 'capacity'? (try");
    }

    @Test
    void shouldAcceptNamesAndAddressesInPlaceOfIds() {
        assertThat(server.run("chunk", "isolate", "n2:10201", "on").text()).startsWith("chunk 2 is isolated");
        assertThat(server.run("chunk", "isolate", "10.0.0.2:10201", "off").text())
                .startsWith("chunk 2 is no longer");
        assertThat(server.run("chunk", "show", "N2", "--json")
                        .json()
                        .get("chunk")
                        .intValue())
                .isEqualTo(2);
        assertThat(server.run("node", "maintenance", "n3", "on").text()).startsWith("node 3 (n3) is in maintenance");
        assertThat(server.run("node", "show", "10.0.0.3", "--json")
                        .json()
                        .get("node")
                        .intValue())
                .isEqualTo(3);
        assertThat(server.run("node", "maintenance", "3", "off").text()).startsWith("node 3 is back");
        server.run("pool", "create", "2024").text();
        assertThat(server.run("chunk", "move", "n1:10201", "--pool", "2024").text())
                .isEqualTo("chunk 1 is in pool 2\n");
        assertThat(server.run("chunk", "move", "1", "--pool", "1").text()).isEqualTo("chunk 1 is in pool 1\n");
        assertThat(server.run("pool", "remove", "2024", "--yes").text()).isEqualTo("pool 2 is removed\n");
        assertThat(server.run("alloc", "--replicas", "2", "--exclude", "n1:10201", "--json")
                        .json()
                        .get("extents")
                        .get(0))
                .extracting(JsonNode::intValue)
                .containsExactlyInAnyOrder(2, 3);
    }

    private List<String> chunks(final String... options) {
        return values(
                server.run(Stream.concat(Stream.of("chunk", "list", "--json"), Stream.of(options))
                                .toArray(String[]::new))
                        .json(),
                "chunk");
    }

    @Test
    void shouldListAndCreatePools() {
        assertThat(values(server.run("pool", "list", "--json").json(), "chunks"))
                .containsExactly("3");

        final JsonNode created = server.run("pool", "create", "flash", "--json").json();
        assertThat(created.get("result").stringValue()).isEqualTo("OK");

        final JsonNode pools = server.run("pool", "list", "--json").json();
        assertThat(values(pools, "name")).hasSize(2).contains("flash");
        assertThat(values(pools, "chunks")).containsExactlyInAnyOrder("3", "0");
    }

    @Test
    void shouldShowAndChangeClusterSettings() {
        assertThat(value("EXTENT_BYTES")).isEqualTo(SEGMENT);

        server.run("config", "set", "EXTENT_BYTES", "64MiB").text();

        assertThat(value("EXTENT_BYTES")).isEqualTo(64L << 20);
        assertThat(server.run("config", "set", "EXTENT_BITES", "64MiB").errorLine(ExitCode.USAGE))
                .startsWith("stowage: ")
                .contains("EXTENT_BITES", "EXTENT_BYTES", "(try 'stowage config set --help')");
    }

    @Test
    void shouldDescribeClusterAndProcessSettingsAndResetAChange() {
        server.run("config", "set", "high-water-ppm", "80%").text();

        assertThat(server.run("config", "describe", "high-water-ppm").text())
                .startsWith(
                        "HIGH_WATER_PPM, a cluster setting that a pool can override\nmeaning   Share of a chunk up to which")
                .contains("value     80 % (changed)\ndefault   90 %\nrange     0 % to 100 %\n");
        assertThat(server.run("config", "reset", "HIGH_WATER_PPM").text()).isEqualTo("HIGH_WATER_PPM is 90 % again\n");
        assertThat(server.run("config", "describe", "HIGH_WATER_PPM").text()).contains("value     90 % (the default)");

        assertThat(server.run("config", "describe", "server.endpoint", "-D", "server.endpoint=localhost:1")
                        .text())
                .startsWith("server.endpoint, a key of the configuration file\n")
                .contains("value     localhost:1 (command line)\n", "STOWAGE_SERVER_ENDPOINT in the environment");
        assertThat(server.run("config", "set", "server.endpoint", "x").errorLine(ExitCode.USAGE))
                .startsWith("stowage: 'server.endpoint' is a process setting");
        assertThat(server.run("config", "describe", "server.endpiont").errorLine(ExitCode.USAGE))
                .contains("the nearest one is server.endpoint");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            HIGH_WATER_PPM           | 85     | is 0.0085 %      | '85' without a unit is 0.0085 %; write '85 %' if that is meant
            RECOVER_DELAY_MS         | 10 s   | is 10 s          | a chunk is LOST as soon as it is DISCONNECTED: RECOVER_DELAY_MS (10 s) is meant to be longer than CHUNK_SESSION_TIMEOUT_MS (15 s)
            CHUNK_SESSION_TIMEOUT_MS | 5 s    | is 5 s           | a failover may take longer, and then all chunks count as unresponsive; 10 s or more is safe
            CHUNK_SESSION_TIMEOUT_MS | 2 s    | is 2 s           | chunks count as unresponsive even in a healthy cluster: by default 2 s pass between two keepalives, and a failover takes longer; 10 s or more is safe
            EM_SESSION_TIMEOUT_MS    | 2 s    | is 2 s           | a failover may take longer, and then all extent managers stop their copies; 10 s or more is safe
            COPY_DEADLINE_MS         | 0 s    | is 0 s           | the slots of a dead extent manager go to others while its copies still run
            CHUNK_SESSION_TIMEOUT_MS | 1 h    | is 1 h 0 min     | a chunk is LOST as soon as it is DISCONNECTED: RECOVER_DELAY_MS (5 min 0 s) is meant to be longer than CHUNK_SESSION_TIMEOUT_MS (1 h 0 min)
            EXTENT_BYTES             | 256 MB | is 256,000,000 B | '256 MB' counts in steps of 1000 and is 244 MiB; write '256 MiB' if that is meant
            REBUILD_HEADROOM_MAX_PPM | 0      | is AUTO          | 0 means AUTO, which reserves rebuild headroom; to reserve none: stowage config set REBUILD_HEADROOM NONE
            REBUILD_HEADROOM_MAX_PPM | 90%    | is 90 %          | this is the share that new data leaves free, not the one that it fills; write '10 %' if that is meant
            EXTENT_BYTES             | 1 TiB  | is 1 TiB         | no chunk is large enough for an extent of 1 TiB: the largest has 1 TiB
            """)
    void shouldAcceptAnImplausibleSettingWithAWarning(
            final String key, final String value, final String answer, final String warning) {
        final Cli.Result set = server.run("config", "set", key, value);

        assertThat(set.out()).isEqualTo(key + " " + answer + "\n");
        assertThat(set.errorLine(ExitCode.OK)).isEqualTo("warning: " + warning);
    }

    @Test
    void shouldSuggestAMissingUnit() {
        assertThat(server.run("config", "set", "EXTENT_BYTES", "256").errorLine(ExitCode.FAILED))
                .endsWith("; write '256 MiB' if that is meant");
        assertThat(server.run("alloc", "--segment-size", "100").errorLine(ExitCode.OK))
                .isEqualTo("warning: the segment size is 100 B; write '100 MiB' if you meant that");
    }

    @Test
    void shouldFreeFromAUtf16FileWrittenByPowerShell() throws IOException {
        final String allocated = server.run("alloc", "--json").text();
        final Path file = Files.write(
                directory.resolve("allocated.json"),
                ("\uFEFF" + allocated.replace("\n", "\r\n")).getBytes(StandardCharsets.UTF_16LE));

        assertThat(server.run("free", "--from", file.toString()).text()).startsWith("3 segments, 768 MiB, released");
    }

    @Test
    void shouldAllocateAndFree() {
        // when: ten extents are allocated
        final Cli.Result allocated = server.run("alloc", "--replicas", "3", "--thick", "--count", "10", "--json");

        // then: their locations are printed, and their space is taken
        final JsonNode locations = allocated.json();
        assertThat(locations.get("result").stringValue()).isEqualTo("OK");
        assertThat(locations.get("reservedBytes").longValue()).isEqualTo(30 * SEGMENT);
        assertThat(locations.get("extents"))
                .hasSize(10)
                .allSatisfy(extent ->
                        assertThat(extent).extracting(JsonNode::intValue).containsExactlyInAnyOrder(1, 2, 3));
        assertThat(values(server.run("chunk", "list", "--json").json(), "capacityAllocated"))
                .containsOnly(Long.toString(10 * SEGMENT))
                .hasSize(3);
        assertThat(values(server.run("chunk", "space", "--json").json(), "thickPending"))
                .containsOnly(Long.toString(10 * SEGMENT))
                .hasSize(3);
        assertThat(values(server.run("em", "list", "--json").json(), "pendingBytes"))
                .containsExactly(Long.toString(30 * SEGMENT));
        final JsonNode em = server.run("em", "show", "1000", "--json").json();
        assertThat(values(em.get("reservations"), "segments")).containsExactly("30");

        // when: the space is released
        final JsonNode freed = server.runWithInput(allocated.out(), "free", "--from", "-", "--json")
                .json();

        // then
        assertThat(freed.get("freedBytes").longValue()).isEqualTo(30 * SEGMENT);
        assertThat(values(server.run("chunk", "list", "--json").json(), "capacityAllocated"))
                .containsExactly("0", "0", "0");
        assertThat(server.run("status", "--json")
                        .json()
                        .get("capacityAllocated")
                        .longValue())
                .isZero();
    }

    @Test
    void shouldFreeSingleSegments() {
        server.run("alloc", "--replicas", "3", "--thick").text();

        assertThat(server.run("free", "--thick", "--chunks", "2").text())
                .isEqualTo("1 segment, 256 MiB, released; 512 MiB remain reserved for extent manager 1000\n");

        assertThat(values(server.run("chunk", "list", "--json").json(), "capacityAllocated"))
                .containsExactly(Long.toString(SEGMENT), "0", Long.toString(SEGMENT));
    }

    @Test
    void shouldSayWhyAnAllocationIsRefused() {
        final Cli.Result refused = server.run("alloc", "--replicas", "4", "--thick");

        assertThat(refused.out()).isEmpty();
        assertThat(refused.errorLine(ExitCode.FAILED))
                .startsWith("stowage: nothing was reserved, ")
                .contains("an extent needs 4 nodes with >= 256 MiB above the reserve of 5 %; 3 have it; add nodes, or"
                        + " ask for fewer replicas; for details, run 'stowage explain --position ");
        assertThat(server.run("status", "--json")
                        .json()
                        .get("capacityAllocated")
                        .longValue())
                .isZero();
    }

    @Test
    void shouldRollBackAnAllocationThatOnlyPartlyFits() {
        // given: more extents than fit in one request, or in the cluster
        raiseChunkTimeouts();
        final String[] tooMuch = {"alloc", "--replicas", "3", "--count", "10000", "--segment-size", "128MiB"};

        // when
        final Cli.Result refused = server.run(tooMuch);

        // then
        assertThat(refused.out()).isEmpty();
        assertThat(refused.errorLine(ExitCode.FAILED))
                .startsWith(
                        "stowage: nothing was reserved (5,461 of 10,000 extents fitted and were released), NO_SPACE: ")
                .contains("the 10,000 extents of a request are granted all or nothing");
        assertThat(values(server.run("em", "list", "--json").json(), "pendingBytes"))
                .containsExactly("0");

        // when, then: the JSON output also shows that nothing was granted
        final JsonNode json = Cli.parse(server.run(
                        Stream.concat(Stream.of(tooMuch), Stream.of("--json")).toArray(String[]::new))
                .out());
        assertThat(json.get("result").stringValue()).isEqualTo("NO_SPACE");
        assertThat(json.get("granted").intValue()).isZero();
        assertThat(json.get("extents")).isEmpty();
        assertThat(json.get("funnel").get("space").intValue()).isZero();
    }

    @Test
    void shouldKeepAPartialAllocationIfRequested() {
        raiseChunkTimeouts();

        // when
        final Cli.Result part =
                server.run("alloc", "--count", "10000", "--segment-size", "128MiB", "--partial", "--json");

        // then
        final JsonNode json = Cli.parse(part.out());
        final int granted = json.get("granted").intValue();
        assertThat(granted).isBetween(5_462, 9_999);
        assertThat(json.get("extents")).hasSize(granted);
        assertThat(part.errorLine(ExitCode.FAILED))
                .startsWith(
                        "stowage: only " + String.format(Locale.ROOT, "%,d", granted)
                                + " of 10,000 extents were reserved, PARTIAL: after the preceding extents, an extent needs 3 nodes");
        assertThat(values(server.run("em", "list", "--json").json(), "pendingBytes"))
                .containsExactly(Long.toString(3L * granted * (128 << 20)));

        // when: the printed JSON is used to release everything
        server.runWithInput(part.out(), "free", "--from", "-").text();

        // then
        assertThat(values(server.run("em", "list", "--json").json(), "pendingBytes"))
                .containsExactly("0");
    }

    @Test
    void shouldExplainWhyNoChunkIsEligible() {
        raiseChunkTimeouts();
        for (int node = 1; node <= 3; node++) {
            server.run("node", "maintenance", Integer.toString(node), "on", "--force")
                    .text();
        }
        assertThat(server.run("alloc").errorLine(ExitCode.FAILED))
                .startsWith(
                        "stowage: nothing was reserved, no chunk is usable: all 3 are in maintenance; unavailable: chunk 1 is on node n1 in")
                .contains(
                        "; end maintenance with 'stowage node maintenance NODE off'; for details, run 'stowage explain ");

        server.run("node", "maintenance", "1", "off").text();
        server.run("chunk", "isolate", "1", "on").text();
        assertThat(server.run("alloc").errorLine(ExitCode.FAILED))
                .startsWith("stowage: nothing was reserved, no chunk is usable: 2 are in maintenance, 1 is isolated; ");

        server.run("pool", "create", "flash").text();
        assertThat(server.run("alloc", "--pool", "flash").errorLine(ExitCode.FAILED))
                .startsWith(
                        "stowage: nothing was reserved, no chunk is usable: none of the 3 registered chunks is in the pool; ");
    }

    @Test
    void shouldDescribeMaintenanceAlikeInAllocAndExplain() {
        raiseChunkTimeouts();
        server.run("node", "maintenance", "n3", "on", "--force").text();

        final String refused = server.run("alloc", "--replicas", "3").errorLine(ExitCode.FAILED);

        final String[] both = {
            "extent needs 3 nodes with >= 256 MiB above the reserve of 5 %; 2 have it",
            "unavailable: chunk 3 is on node n3 in maintenance"
        };
        assertThat(refused).contains(both).contains("end maintenance").doesNotContain("add ");
        final String position = refused.replaceAll(".*--position (\\d+).*", "$1");
        assertThat(Cli.run("explain", "--dir", directory.toString(), "--position", position)
                        .text())
                .contains(both);
    }

    @Test
    void shouldShowTheSameUsageEverywhereAndFitStatusIn80Columns() {
        raiseChunkTimeouts();
        server.run("alloc", "--replicas", "2", "--count", "4", "--segment-size", "220GiB", "--exclude", "3")
                .text();
        server.run("node", "maintenance", "n3", "on", "--force").text();

        final String usable = "1.7 of 1.9 TiB usable, 90.5 %";
        final String raw = "3 TiB raw, of which 1 TiB in maintenance, 103 GiB in reserve or stranded";
        assertThat(server.run("health", "detail").text()).contains(usable + "; " + raw);
        assertThat(server.run("top").text()).contains(usable, raw);
        assertThat(server.run("status").text()).containsIgnoringWhitespaces(usable + raw);
        assertThat(server.run("pool", "list").text()).containsPattern("1.7 TiB +1.9 TiB +90.5 % +3 TiB");
        final JsonNode status = server.run("status", "--json").json();
        assertThat(status.get("capacityBytes").longValue()).isEqualTo(3 * TIB);
        assertThat(status.get("capacityFill").get("maintenanceBytes").longValue())
                .isEqualTo(TIB);
        assertThat(server.run("pool", "list", "--json").json().get(0).get("capacityFill"))
                .isEqualTo(status.get("capacityFill"));

        final String pool = "p".repeat(64);
        server.run("pool", "create", pool).text();
        server.run("chunk", "move", "3", "--pool", pool).text();
        assertThat(server.run("status").text().lines())
                .anyMatch(line -> line.contains(pool))
                .allSatisfy(line -> assertThat(line).hasSizeLessThanOrEqualTo(80));
    }

    @Test
    void shouldShowUsagePerChunkAndNode() {
        raiseChunkTimeouts();
        server.runWithInput("""
                {"command":"connectEm","em":7,"incarnation":1}
                {"command":"reportSpace","em":7,"version":5,"rows":[{"chunk":2,"tier":"CAPACITY","provision":"THICK",\
                "priority":"NORMAL","segments":1200,"bytes":322122547200}]}
                {"expect":{"result":"OK"}}
                """, "scenario", "-", "--connect", "ipc").text();

        assertThat(server.run("chunk", "list").text())
                .containsPattern("0.0 % +-9.8 % +0 ")
                .containsPattern("29.3 % +\\+19.5 % +1,200 ")
                .endsWith("\ntotal: 3 chunks, 1,200 segments, 300 GiB allocated of 3 TiB raw\n");
        assertThat(server.run("chunk", "list", "--node", "n1").text())
                .contains("-9.8 %", "total: 1 chunk, 0 segments, 0 B allocated of 1 TiB raw");
        assertThat(chunks("--sort", "-vs-mean", "--limit", "1")).containsExactly("2");
        assertThat(server.run("node", "show", "n2").text())
                .startsWith("node      2: n2, 10.0.0.2\nplace     zone z1, rack r2\nstate     HEALTHY\nlast seen ")
                .contains(" ago, ", "space     724 GiB free on chunks that take new data\n", "10.0.0.2:10201")
                .doesNotContain("10.0.0.1");
        assertThat(values(server.run("node", "show", "n2", "--json").json().get("disks"), "segments"))
                .containsExactly("1200");
    }

    @Test
    void shouldSayHowManyExtentsFit() {
        final String refused =
                server.run("alloc", "--count", "9000", "--replicas", "3").errorLine(ExitCode.FAILED);

        final Matcher fitting =
                Pattern.compile("ask for fewer \\(([0-9,]+) fit\\)").matcher(refused);
        assertThat(fitting.find()).as(refused).isTrue();
        final String many = fitting.group(1).replace(",", "");
        assertThat(server.run("alloc", "--count", many, "--replicas", "3").text())
                .contains(fitting.group(1));
    }

    @Test
    void shouldExplainARefusalCausedByRebuildHeadroom() {
        final Cli.Result refused =
                server.run("alloc", "--count", "22", "--replicas", "2", "--thick", "--segment-size", "64GiB");

        assertThat(refused.errorLine(ExitCode.FAILED))
                .startsWith("stowage: nothing was reserved, NO_SPACE: after the preceding extents, an extent needs 128"
                        + " GiB, but new data may use only 76.8 GiB more (51.2 GiB short); the rest ")
                .contains("is reserved for rebuilds; free or add space, or lower REBUILD_HEADROOM_MAX_PPM (AUTO) or"
                        + " REBUILD_HEADROOM (CHUNK); the 22 extents of a request are granted all or nothing");
    }

    @Test
    void shouldIncludeTheFilterCountsOfARefusalInJson() {
        final Cli.Result refused =
                server.run("alloc", "--replicas", "3", "--thick", "--segment-size", "2TiB", "--json");

        assertThat(refused.errorLine(ExitCode.FAILED))
                .contains("with >= 2 TiB above the reserve of 5 %; none has it; out of space: 3 chunks");
        final JsonNode json = Cli.parse(refused.out());
        assertThat(json.get("granted").intValue()).isZero();
        assertThat(json.get("funnel").get("healthy").intValue()).isEqualTo(3);
        assertThat(json.get("funnel").get("space").intValue()).isZero();
    }

    private long value(final String key) {
        for (final JsonNode row : server.run("config", "show", "--json").json()) {
            if (row.get("key").stringValue().equals(key)) {
                return row.get("value").longValue();
            }
        }
        throw new AssertionError("no key " + key);
    }

    static List<String> values(final JsonNode rows, final String member) {
        final List<String> values = new ArrayList<>();
        rows.forEach(row -> values.add(row.get(member).asString()));
        return values;
    }

    /**
     * Raises the chunk timeouts. The chunks send no further keepalives, and would otherwise disconnect during a slow
     * test.
     */
    private void raiseChunkTimeouts() {
        server.run("config", "set", "RECOVER_DELAY_MS", "2h").text();
        server.run("config", "set", "CHUNK_SESSION_TIMEOUT_MS", "3600000").text();
    }
}

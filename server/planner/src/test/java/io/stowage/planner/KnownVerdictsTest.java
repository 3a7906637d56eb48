package io.stowage.planner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stowage.common.text.OutputStyle;
import io.stowage.planner.inventory.Disk;
import io.stowage.planner.inventory.Hints;
import io.stowage.planner.inventory.Inventories;
import io.stowage.planner.inventory.Inventory;
import io.stowage.planner.inventory.PastedInventory;
import io.stowage.planner.inventory.Redundancy;
import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Tests the verdicts for small listings whose truth is easy to see. {@code PlanOracleTest} does so at random. */
class KnownVerdictsTest {
    private static final long GIB = 1L << 30;

    private static final String LINSTOR_POOLS = """
            +-----+
            | StoragePool | Node | Driver   | PoolName | FreeCapacity | TotalCapacity | State |
            |=====|
            | data        | n1   | LVM_THIN | vg/thin  |      600 GiB |       800 GiB | Ok    |
            | data        | n2   | LVM_THIN | vg/thin  |      600 GiB |       800 GiB | Ok    |
            | data        | n3   | LVM_THIN | vg/thin  |      600 GiB |       800 GiB | Ok    |
            +-----+
            """;

    private static final String CEPH_UNEVEN_METADATA = """
            ID  CLASS  WEIGHT   REWEIGHT  SIZE     RAW USE  DATA     OMAP  META     AVAIL    %USE  VAR   PGS  STATUS  TYPE NAME
            -1         1.46484         -  1.5 TiB   16 GiB   12 GiB   0 B  4.1 GiB  1.4 TiB  1.07  1.00    -          root default
            -3         0.48828         -  500 GiB  4.1 GiB  4.0 GiB   0 B  100 MiB  496 GiB  0.82  0.76    -              host a
             0    hdd  0.48828   1.00000  500 GiB  4.1 GiB  4.0 GiB   0 B  100 MiB  496 GiB  0.82  0.76   65      up          osd.0
            -5         0.48828         -  500 GiB  6.0 GiB  4.0 GiB   0 B  2.0 GiB  494 GiB  1.20  1.12    -              host b
             1    hdd  0.48828   1.00000  500 GiB  6.0 GiB  4.0 GiB   0 B  2.0 GiB  494 GiB  1.20  1.12   65      up          osd.1
            -7         0.48828         -  500 GiB  6.0 GiB  4.0 GiB   0 B  2.0 GiB  494 GiB  1.20  1.12    -              host c
             2    hdd  0.48828   1.00000  500 GiB  6.0 GiB  4.0 GiB   0 B  2.0 GiB  494 GiB  1.20  1.12   65      up          osd.2
                                   TOTAL  1.5 TiB   16 GiB   12 GiB   0 B  4.1 GiB  1.4 TiB  1.07
            """;

    @TempDir
    private Path directory;

    @Test
    void shouldNotPromiseARebuildThatOneDiskDoesNotGet() {
        final Inventory inventory = PastedInventory.read("""
                node,disks,disk size,used
                a,3,4 TiB,6 TiB
                b,2,4 TiB,6 TiB
                c,3,4 TiB,6 TiB
                """);
        final WhatIfPage page = lose(inventory, "b:1");

        assertThat(verdict(page)).startsWith("It does not fit");
        assertThat(json(page).at("/today/0/losable/disks").intValue()).isZero();
        assertThat(text(page)).contains("nothing: too little free space");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                """
                +-----+
                | ResourceGroup | SelectFilter         | VlmNrs | Description |
                |=====|
                | volumes       | PlaceCount: 2        | 0      |             |
                |               | StoragePool(s): data |        |             |
                |-----|
                | elsewhere     | PlaceCount: 1        | 0      |             |
                |               | StoragePool: scratch |        |             |
                +-----+
                """,
                "| ResourceGroup | SelectFilter | VlmNrs |\n| DfltRscGrp | PlaceCount: 2 | |\n+-----+",
                "[[{\"name\":\"volumes\",\"select_filter\":{\"place_count\":2,\"storage_pool\":\"DATA\"}}]]"
            })
    void shouldTakeTheReplicasFromLinstorsResourceGroups(final String groups, @TempDir final Path scratch)
            throws IOException {
        final Path second = Files.writeString(scratch.resolve("groups"), groups);
        for (final Inventory inventory : List.of(
                PastedInventory.read(LINSTOR_POOLS + groups),
                Inventories.read(List.of(second, Path.of("-")), new StringReader(LINSTOR_POOLS), new Hints()))) {
            final WhatIfPage page = lose(inventory, "n1,n2");
            final JsonNode loss = json(page).at("/whatIf/pools/0/loss");

            assertThat(verdict(page)).startsWith("Data is lost").contains("This assumes 2 replicas.");
            // A third of the 300 GiB has no copy on n3.
            assertThat(loss.get("leastLostBytes").longValue()).isBetween(89 * GIB, 100 * GIB);
            assertThat(loss.get("mostLostBytes").longValue()).isBetween(100 * GIB, 106 * GIB);
        }
    }

    @Test
    void shouldWarnThatLinstorsDefaultGroupIsTakenAsUnused() {
        final Inventory inventory = PastedInventory.read(LINSTOR_POOLS + """
                | ResourceGroup | SelectFilter  | VlmNrs |
                | DfltRscGrp    | PlaceCount: 2 |        |
                | volumes       | PlaceCount: 3 | 0      |
                +-----+
                """);

        assertThat(inventory.redundancy()).isEqualTo(new Redundancy(1, 3));
        assertThat(verdict(lose(inventory, "n1,n2"))).contains("You lose no data", "DfltRscGrp has fewer replicas");
    }

    @Test
    void shouldNotCountMetadataAsLostData() {
        final Inventory inventory = PastedInventory.read(CEPH_UNEVEN_METADATA);
        final WhatIfPage page = lose(inventory, "b,c");

        assertThat(verdict(page)).contains("You lose no data for good").doesNotContain("Data is lost", "rule out");
        assertThat(json(page)
                        .at("/today/0/riskEstimate/nodes/expectedLostBytes")
                        .longValue())
                .isBetween(39 * GIB / 10, 41 * GIB / 10);
        assertThat(json(page).at("/today/0/usedBytes").longValue()).isEqualTo(inventory.usedBytes());
        assertThat(text(lose(inventory, "a,b,c"))).contains("at least 3.8 GiB and up to 4.1 GiB of data for good");
    }

    @Test
    void shouldTakeTheLossFromSeaweedsVolumes() {
        final String server = """
                DataNode %s hdd(volume:1/9 active:1 free:8 remote:0)
                Disk hdd(volume:1/9 active:1 free:8 remote:0)
                volume id:%d size:1073741824 replica_placement:1
                Disk hdd total size:1073741824 file_count:9
                """;
        final StringBuilder list = new StringBuilder("Topology volumeSizeLimit:1024 MB\n");
        for (int i = 0; i < 4; i++) {
            list.append(server.replace("%s", "n" + i).replace("%d", String.valueOf(1 + i / 2)));
        }
        final Inventory inventory = PastedInventory.read(list.toString());
        final Inventory cut = PastedInventory.read(list.toString().replace("total size:1", "total size:2"));

        assertThat(verdict(lose(inventory, "n0,n1"))).startsWith("Data is lost: 1 GiB of data for good.");
        assertThat(verdict(lose(inventory, "n0,n2"))).contains("You lose no data for good: every listed volume");
        assertThat(verdict(lose(cut, "n0,n2"))).startsWith("Data may be lost");
    }

    @Test
    void shouldGrowEachPoolWithItsOwnRedundancy() {
        final Inventory inventory = PastedInventory.read(
                LINSTOR_POOLS + LINSTOR_POOLS.replace("data", "fast").replace("vg/", "nvme/") + """
                        | ResourceGroup | SelectFilter         |
                        | two           | PlaceCount: 2        |
                        |               | StoragePool(s): data |
                        | three         | PlaceCount: 3        |
                        |               | StoragePool(s): fast |
                        +-----+
                        """);
        final WhatIfPage page = plan(inventory, WhatIf.of("", "", "", "1GiB/day"));

        assertThat(verdict(page)).contains("2 replicas in pool data.", "3 replicas in pool fast.");
        for (final JsonNode pool : json(page).at("/whatIf/pools")) {
            final int replicas = pool.get("pool").stringValue().equals("data") ? 2 : 3;
            assertThat(pool.get("roomDays").longValue())
                    .isEqualTo(pool.at("/after/newBytes").longValue() / replicas / GIB);
        }
    }

    @Test
    void shouldCountTheListedShardsOfSeaweedOnce() throws IOException {
        final Inventory inventory = PastedInventory.read(listing("weed-4.18-shards.listing"));

        assertThat(inventory.disks().stream().mapToLong(Disk::usedBytes).sum()).isEqualTo(14 << 20);
        assertThat(lostForGood(inventory, "127.0.0.11:18081")).isEqualTo("NONE");
        assertThat(lostForGood(inventory, "127.0.0.11:18081,127.0.0.12:18082")).isNotEqualTo("NONE");
    }

    @Test
    void shouldNotAssumeTheReplicationOfAShortSeaweedListing() throws IOException {
        final String listing = listing("weed-4.18-short.listing");

        assertThatThrownBy(() -> PastedInventory.read(listing))
                .hasMessageContainingAll("no 'volume' lines", "--redundancy");
    }

    @ParameterizedTest
    @CsvSource({"'', POSSIBLE", "plugin=shec, POSSIBLE", "plugin=isa, NONE"})
    void shouldNotTakeACephCodeForReedSolomonWithoutItsProfile(final String profile, final String expected) {
        final String table = IntStream.rangeClosed(1, 12)
                .mapToObj(node -> "n" + node + ",4 TiB,1 TiB\n")
                .collect(Collectors.joining("", "node,size,used\n", ""));
        final String pool = "pool 2 'data' erasure profile wide size 7 min_size 5 crush_rule 1 stripe_width 16384\n";

        assertThat(lostForGood(read(table, pool + profile), "n1,n2,n3")).isEqualTo(expected);
    }

    @Test
    void shouldReadASizeThatIsGivenInTwoUnits() {
        final String table = "| Node | Capacity |\n| --- | --- |\n| a | 500 GB / 466 GiB |\n| b | 1 TB / %d GiB |\n";

        assertThat(PastedInventory.read(table.formatted(932)).disks())
                .extracting(Disk::capacityBytes)
                .containsExactly(500_000_000_000L, 1_000_000_000_000L);
        assertThatThrownBy(() -> PastedInventory.read(table.formatted(500))).hasMessageContaining("is not a size");
    }

    @Test
    void shouldRefuseASecondTableOfFailedNodes() {
        assertThatThrownBy(() -> PastedInventory.read("""
                        ==== HEALTHY NODES ====
                        ID    Hostname  Address          Tags  Zone  Capacity
                        01aa  a         192.0.2.1:3901   []    one   500.0 GB

                        ==== FAILED NODES ====
                        ID    Hostname  Tags  Zone   Capacity  Last seen
                        03cc  c         []    three  500.0 GB  2 minutes ago
                        """)).hasMessageContainingAll("line 6", "a second table");
    }

    private Inventory read(final String listing, final String second) {
        try {
            final Path file = Files.writeString(directory.resolve("second"), second);
            return Inventories.read(List.of(Path.of("-"), file), new StringReader(listing), new Hints());
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String listing(final String name) throws IOException {
        return Files.readString(Path.of("src/test/resources/inventories", name));
    }

    private static String lostForGood(final Inventory inventory, final String what) {
        return json(lose(inventory, what))
                .at("/whatIf/pools/0/loss/lostForGood")
                .stringValue();
    }

    private static WhatIfPage lose(final Inventory inventory, final String what) {
        return plan(inventory, WhatIf.of("", "", what, ""));
    }

    private static WhatIfPage plan(final Inventory inventory, final WhatIf question) {
        try (Sandbox sandbox = InventoryLoader.load(inventory)) {
            return (WhatIfPage) question.page(sandbox, InventorySummary.of(inventory, sandbox), Instant.EPOCH);
        }
    }

    private static JsonNode json(final WhatIfPage page) {
        return new JsonMapper().valueToTree(page.json());
    }

    private static String verdict(final WhatIfPage page) {
        return json(page).at("/whatIf/verdict").stringValue();
    }

    private static String text(final WhatIfPage page) {
        return page.text(new OutputStyle(false, 120)).replaceAll("\\s+", " ");
    }
}

package io.stowage.planner;

import static io.stowage.planner.inventory.Cluster.GIB;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.stowage.common.text.OutputStyle;
import io.stowage.common.text.Page;
import io.stowage.planner.inventory.Cluster;
import io.stowage.planner.inventory.Inventory;
import io.stowage.planner.inventory.PastedInventory;
import io.stowage.planner.inventory.SampleFormat;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Tests the planner's forecasts for clusters that are degraded, unbalanced or nearly full. */
class DegradedClusterPlanTest {
    private static final WhatIf BALANCE = WhatIf.of("", "", "", "");
    private static final WhatIf LOSE_N0 = WhatIf.of("", "", "n0", "");

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.MATCH_NONE, names = "SEAWEED.*")
    void shouldEstimateAndRebuildTheDataOfADownNode(final SampleFormat report) {
        final WhatIfPage page = plan(report.of(Cluster.of(1, 2_000, 1_700, 1_700, 1_700, 1_700, -1)), BALANCE);

        assertThat(page.forecast().pools().getFirst().moves().rebuiltBytes())
                .isCloseTo(1_700 * GIB, withinPercentage(0.1));
        assertThat(verdict(page)).startsWith("It does not fit.").contains("estimated on the safe side");
        assertThat(text(page.today()))
                .contains(
                        "85.0 %",
                        "an estimated 1.7 TiB must be rebuilt, and does not fit into the 1.2 TiB that is free");
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.MATCH_NONE, names = "SEAWEED.*")
    void shouldCountDeadNodesTowardsALoss(final SampleFormat report) {
        assertThat(verdict(plan(report.of(Cluster.of(1, 2_000, 500, 500, 500, 500, -1, -1)), LOSE_N0)))
                .startsWith("Data may be lost");
    }

    @Test
    void shouldEstimateOneReplicaPerNodeIfNodeCountEqualsReplicaCount() {
        final WhatIfPage page = plan("node,size,used,state\na,1TiB,50%,up\nn0,1TiB,50%,up\nc,4TiB,,down", LOSE_N0);

        assertThat(page.forecast().pools().getFirst().moves().rebuiltBytes()).isEqualTo(1_024 * GIB);
        assertThat(verdict(page)).contains("You lose no data");
    }

    @Test
    void shouldReportAnEstimatedLossAsUncertain() {
        final String running = "node,size,used,class,state\na,1TiB,9%,hdd,up\nb,1TiB,9%,hdd,up\nc,1TiB,9%,hdd,up\n";

        assertThat(verdict(plan(running + "d,1TiB,,,down", BALANCE)))
                .startsWith("It fits")
                .contains("counted as hdd");
        assertThat(verdict(plan(running + "d,1TiB,,ssd,down", BALANCE))).startsWith("Data may be lost in pool ssd");
    }

    @Test
    void shouldSayNextToTheVerdictThatNoUsageIsKnown() {
        assertThat(verdict(plan("node,size\nn0,1TB\nb,1TB\nc,1TB\nd,1TB", LOSE_N0)))
                .contains("Assumed to be empty");
    }

    @Test
    void shouldNotClaimThatNothingIsStoredWhereNoUsageIsKnown() {
        final WhatIfPage unknown = plan("node,size\nn0,1TB\nb,1TB\nc,1TB\nd,1TB", LOSE_N0);
        final WhatIfPage empty = plan("node,size,used\nn0,1TB,0%\nb,1TB,0%\nc,1TB,0%\nd,1TB,0%", LOSE_N0);

        assertThat(text(unknown.today())).contains("rebuild not known").doesNotContain("nothing is stored");
        assertThat(text(unknown)).contains("rebuild not known").doesNotContain("nothing is stored");
        assertThat(text(empty.today())).contains("nothing is stored");
    }

    @Test
    void shouldReportMissingAndLowRedundancyHdfsBlocks() {
        final String report = SampleFormat.HDFS.of(Cluster.of(1, 2_000, 500, 500, 500, 500));

        assertThat(verdict(plan(report, LOSE_N0))).startsWith("It fits").doesNotContain("HDFS");
        assertThat(verdict(plan(
                        report.replace("Under replicated blocks: 0", "\tLow redundancy block groups: 7"), LOSE_N0)))
                .contains("a loss may cost more: 7 low redundancy block groups");
        assertThat(verdict(plan(report.replace("Missing blocks: 0", "Missing blocks: 12"), LOSE_N0)))
                .startsWith("Data may be lost")
                .contains("12 missing blocks");
    }

    @ParameterizedTest
    @EnumSource(
            mode = EnumSource.Mode.MATCH_ANY,
            names = {"CEPH.*", "HDFS.*", "OZONE.*"})
    void shouldNotUseMoreFreeSpaceThanAReportStates(final SampleFormat report) {
        final Cluster cluster = Cluster.of(1, 1_000, 700, 700, 700, 700, 700);
        final WhatIf drain = WhatIf.of("", "n0", "", "");

        assertThat(verdict(plan(report.of(cluster), drain))).startsWith("It fits");
        final WhatIfPage page = plan(report.of(cluster.withFree(150)), drain);
        assertThat(verdict(page)).startsWith("It does not fit");
        assertThat(page.today().today().getFirst().headroom().newBytes()).isLessThan(5 * 150 * GIB);
    }

    @Test
    void shouldCountSeaweedsShardsAndReadOnlyVolumes() {
        final String server = """
                DataNode %s hdd(volume:2/4 active:0 free:0 remote:0)
                Disk hdd(volume:2/4 active:0 free:0 remote:0)
                volume id:1 size:10737418240 replica_placement:1
                volume id:2 size:1073741824 read_only:true replica_placement:1
                ec volume id:3 collection: shards:[%s]
                Disk hdd total size:11811160064 file_count:9
                """;
        final String half = "Topology volumeSizeLimit:10240 MB\n"
                + server.replace("%s hdd", "a hdd").replace("%s", "0 1 2 3 4 5 6");
        final WhatIfPage page = plan(
                half + server.replace("%s hdd", "b hdd").replace("%s", "7 8 9 10 11 12 13"),
                WhatIf.of("", "", "", "1GiB/day"));

        assertThat(page.forecast().pools().getFirst().days()).isZero();
        assertThat(text(page.today())).contains("62 GiB of 62 GiB, 100.0 %").doesNotContain("lack replicas");
        assertThat(String.join(" ", PastedInventory.read(half).warnings()))
                .contains("a loss may cost more: 1, 2.", "too few shards to be read: 3.");
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.MATCH_ANY, names = "CEPH.*")
    void shouldShowCephsMaxAvailBesideTheBalancedFreeSpace(final SampleFormat report) {
        final WhatIfPage page = plan(report.of(Cluster.of(2, 1_000, 800, 100, 800, 100, 800, 100)), BALANCE);

        // (95 % - 80 %) x 6,000 GiB / 3 replicas
        final JsonNode today = new JsonMapper().valueToTree(page.today().json()).at("/today/0");
        assertThat(today.get("cephMaxAvailBytes").longValue()).isCloseTo(300 * GIB, withinPercentage(0.5));
        assertThat(text(page.today()))
                .containsPattern("MAX AVAIL about 30\\d GiB .* fit only once the OSDs are balanced");
        assertThat(text(page)).contains("MAX AVAIL about 30");
    }

    @Test
    void shouldSuggestAnotherHostIfEveryHostHoldsAReplica() {
        assertThat(text(plan(SampleFormat.CEPH_JSON.of(Cluster.of(1, 1_000, 120, 110, 100)), BALANCE)
                        .today()))
                .contains("can be rebuilt only on a further host")
                .doesNotContain("more capacity");
        assertThat(text(plan(SampleFormat.CEPH_JSON.of(Cluster.of(2, 1_000, 700, 700, 700, 700, 700, 700)), BALANCE)
                        .today()))
                .contains("a lost OSD is rebuilt on its own host, and a lost host only on a further host");
    }

    private static WhatIfPage plan(final String text, final WhatIf question) {
        final Inventory inventory = PastedInventory.read(text);
        try (Sandbox sandbox = InventoryLoader.load(inventory)) {
            return (WhatIfPage) question.page(sandbox, InventorySummary.of(inventory, sandbox), Instant.EPOCH);
        }
    }

    private static String verdict(final WhatIfPage page) {
        return text(page).split(" What if you", 2)[0];
    }

    private static String text(final Page page) {
        return page.text(new OutputStyle(false, 120)).replaceAll("\\s+", " ");
    }
}

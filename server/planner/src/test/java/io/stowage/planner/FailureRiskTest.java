package io.stowage.planner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.stowage.client.blocking.internal.SpreadRow;
import io.stowage.client.blocking.internal.Survival;
import io.stowage.client.blocking.internal.SurvivalRuleRow;
import io.stowage.codecs.ConfigKey;
import io.stowage.codecs.Priority;
import io.stowage.codecs.Tier;
import io.stowage.codecs.wire.IpAddresses;
import io.stowage.common.text.OutputStyle;
import io.stowage.common.text.Page;
import io.stowage.planner.inventory.Inventory;
import io.stowage.planner.inventory.PastedInventory;
import io.stowage.planner.inventory.Redundancy;
import io.stowage.server.health.DataSafety;
import io.stowage.server.health.PoolSafety;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

class FailureRiskTest {
    private static final WhatIf TODAY = new WhatIf(List.of(), List.of(), List.of(), null, false, null);

    @Test
    void shouldGiveTheFiguresOfTheManualForAThousandNodes() {
        final Page onePool = plan(table(1_000, 1_000), TODAY);
        final Page pools = plan(table(1_000, 20), TODAY);

        assertThat(text(onePool))
                .contains(
                        "an estimate on the safe side. If 3 of 1,000 nodes fail together: 19 % probability of data loss, expected loss 53.6 MiB",
                        "pieces of up to 256 MiB, placed by Stowage")
                .doesNotContain("whole cluster");
        assertThat(text(pools))
                .containsSubsequence(
                        "3 of 20 nodes fail together: 100 %",
                        "whole cluster", "3 of 1,000 nodes fail together: 0.035 %", "53.6 MiB");
        assertThat(json(pools).at("/riskEstimate/nodes/probability").doubleValue())
                .isCloseTo(3.43e-4, withinPercentage(1));
        assertThat(json(pools).at("/today/0/riskEstimate/assumed/extentBytes").longValue())
                .isEqualTo(256 << 20);
    }

    @Test
    void shouldEstimateTheRiskAfterAChange() {
        final Page page = plan(table(4, 4), WhatIf.of("2 nodes", "", "", ""));

        assertThat(text(page)).contains("risk afterwards:", "3 of 6 nodes");
        assertThat(json(page)
                        .at("/whatIf/pools/0/riskEstimate/nodes/expectedLostBytes")
                        .doubleValue())
                .isCloseTo(4 * 28e12 / 3 / 20, withinPercentage(0.1));
    }

    @Test
    void shouldSayWhereItsAssumptionsFail() {
        assertThat(text(plan(table(4, 4) + "x,40TB,70%,p0,down", TODAY)))
                .contains("today's risk may be higher", "3 of 4 nodes")
                .doesNotContain("an estimate on the safe side");
        assertThat(text(plan(table(2, 2), TODAY))).contains("risk not estimated");
        assertThat(json(plan(table(6, 4), TODAY)).get("riskEstimate").isNull()).isTrue();
        assertThat(text(plan("node,size\na,1TB\nb,1TB\nc,1TB", TODAY))).contains("risk not known without the usage");
        assertThat(text(plan("node,disks,disk size,used\na,4,1TB,50%", TODAY)))
                .contains("Copies may share a node", "3 of 4 disks");
    }

    @Test
    void shouldCountThinExtentsAndAssumeTheWorstOfAMixedPool() {
        try (Sandbox sandbox = Sandbox.empty(6, 6, 1)) {
            final FleetBuilder fleet = new FleetBuilder(sandbox);
            fleet.setting(ConfigKey.EXTENT_BYTES, 64 << 20);
            for (int node = 1; node <= 6; node++) {
                final IpAddresses.Words ip = IpAddresses.parse("10.0.0." + node);
                fleet.node(ip, "n" + node, "", "", "");
                final FleetBuilder.Chunk chunk = fleet.chunk(0, ip, 1, "default");
                fleet.keepAlive(chunk, Map.of(Tier.CAPACITY, 1L << 40), false);
                fleet.addUsage(chunk, Tier.CAPACITY, Priority.NORMAL, 5_000, 1L << 30, 1 << 3 | 1 << 6);
            }
            fleet.report();

            assertThat(text(TODAY.page(
                            sandbox, InventorySummary.of("server", sandbox, Redundancy.DEFAULT), Instant.EPOCH)))
                    .contains("2 of 6 nodes", "5,000 extents of up to 64 MiB", "1 of 6 copies or shards, the minimum");
        }
    }

    @Test
    void shouldTakeTheToleranceFromSpreadReports() {
        try (Sandbox original = InventoryLoader.load(PastedInventory.read(table(4, 4)));
                Sandbox copy = StateCopy.ofServer(original.queries())) {
            assertThat(todayOf(copy)).contains("2 of 4 nodes", "the minimum");
            report(copy, new Survival(0, 0, 1_000, 0), 0);
            assertThat(todayOf(copy)).contains("3 of 4 nodes", "the lowest reported");
        }
    }

    @Test
    void shouldNotMistakeDegradedExtentsForALowerRedundancy() {
        final String table = "node,size,used\na,1TiB,37.5GiB\nb,1TiB,37.5GiB\nc,1TiB,37.5GiB\nd,1TiB,37.5GiB";
        try (Sandbox original = InventoryLoader.load(PastedInventory.read(table));
                Sandbox copy = StateCopy.ofServer(original.queries())) {
            for (final int degraded : new int[] {76, 200}) {
                report(copy, new Survival(0, degraded, 200 - degraded, 0), degraded);
                assertThat(todayOf(copy))
                        .contains("fully repaired", "If 3 of 4 nodes", "expected loss 12.5 GiB", "and 200 extents");
            }
            // Intact extents that survive only one failure have an erasure code.
            report(copy, new Survival(76, 124, 0, 0), 76);
            assertThat(todayOf(copy)).contains("If 2 of 4 nodes");
        }
    }

    @Test
    void shouldCheckTheGivenRedundancyAgainstSpreadReports() {
        try (Sandbox original = InventoryLoader.load(PastedInventory.read(table(9, 9)));
                Sandbox copy = StateCopy.ofServer(original.queries())) {
            final WhatIf loseTwo = WhatIf.of("", "", "n0,n1", "");

            report(copy, new Survival(0, 0, 1_000, 0), 0);
            assertThat(text(loseTwo.page(copy, InventorySummary.of("server", copy, Redundancy.DEFAULT), Instant.EPOCH)))
                    .contains("You lose no data");
            report(copy, new Survival(0, 1_000, 0, 0), 0);
            assertThat(text(loseTwo.page(copy, InventorySummary.of("server", copy, Redundancy.DEFAULT), Instant.EPOCH)))
                    .startsWith("Data may be lost")
                    .contains("rule out 3 replicas");
        }
    }

    private static String todayOf(final Sandbox sandbox) {
        return text(TODAY.page(sandbox, InventorySummary.of("server", sandbox, null), Instant.EPOCH));
    }

    /** Gives the sandbox's only pool a current spread report. */
    private static void report(final Sandbox sandbox, final Survival survival, final long degraded) {
        final PoolSafety pool = sandbox.reported().pools().getFirst();
        final SpreadRow row = pool.row();
        final SpreadRow known = new SpreadRow(
                row.pool(),
                row.tier(),
                true,
                0,
                survival,
                survival,
                survival,
                survival,
                survival,
                0,
                degraded,
                0,
                0,
                0,
                0,
                row.repair(),
                row.locality(),
                row.tiering());
        sandbox.reported(new DataSafety(
                List.of(new PoolSafety(
                        pool.name(), known, SurvivalRuleRow.none(row.pool(), row.tier()), "", 1, 1, false)),
                List.of(),
                null));
    }

    private static String table(final int nodes, final int poolSize) {
        return IntStream.range(0, nodes)
                .mapToObj(node -> "n" + node + ",40TB,70%,p" + node / poolSize + ",up\n")
                .collect(Collectors.joining("", "node,size,used,class,state\n", ""));
    }

    private static Page plan(final String table, final WhatIf question) {
        final Inventory inventory = PastedInventory.read(table);
        try (Sandbox sandbox = InventoryLoader.load(inventory)) {
            return question.page(sandbox, InventorySummary.of(inventory, sandbox), Instant.EPOCH);
        }
    }

    private static JsonNode json(final Page page) {
        return new JsonMapper().valueToTree(page.json());
    }

    private static String text(final Page page) {
        return page.text(new OutputStyle(false, 120)).replaceAll("\\s+", " ");
    }
}

package io.stowage.tools.status;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.stowage.client.blocking.internal.CapacityQueries;
import io.stowage.client.blocking.internal.HeadroomRow;
import io.stowage.client.blocking.internal.MoveQueries;
import io.stowage.codecs.Feasibility;
import io.stowage.codecs.Health;
import io.stowage.codecs.SurvivalRule;
import io.stowage.common.status.BalancePage;
import io.stowage.common.status.DrainAssessment;
import io.stowage.common.status.NewRefusals;
import io.stowage.common.status.StatusPage;
import io.stowage.common.text.OutputStyle;
import io.stowage.common.text.Text;
import io.stowage.engine.state.Limits;
import io.stowage.server.health.Fill;
import io.stowage.server.health.Finding;
import io.stowage.server.health.Fleet;
import io.stowage.server.health.HealthCode;
import io.stowage.server.health.Observation;
import io.stowage.tools.status.AllStatesTest.Site;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/**
 * Tests free space, findings and drains under the rule that data survives a rack. Node n has chunk n, and extent
 * manager 21 allocates.
 */
class SurvivalSpaceTest {
    private static final long GIB = 1L << 30;
    private static final String REPLICAS = "'provision':'THICK','replicas':3";
    private static final String CODE = "'provision':'THICK','ec':'4+2'";

    private final Site site = new Site(new Limits(32, 32, 2, 64, 4, 256, 256, 64));
    private final List<Long> sizes = new ArrayList<>();

    @BeforeEach
    void connect() {
        site.run("{'command':'connectEm','em':21,'incarnation':1}");
    }

    @AfterEach
    void close() {
        site.close();
    }

    @Test
    void shouldShowWhatTheRuleStrandsAndWhere() {
        addRacks(100, 100, 40);
        allocate(CODE, 1);
        final long without = headroom().newBytes();
        requireRack();

        final long stranded =
                new CapacityQueries(site.queries).survivalSpace().getFirst().strandedBytes();
        // Without the rule, the spread guard strands a part of that space.
        assertThat(without - headroom().newBytes()).isBetween(200 * GIB, stranded);
        assertThat(new CapacityQueries(site.queries).usableRoom().getFirst().strandedBytes())
                .isGreaterThanOrEqualTo(stranded);
        assertThat(status())
                .contains(Text.bytes(stranded)
                        + " raw cannot be used under SURVIVE_LOSS_OF = RACK; rack z/r3 has the least free space");
        assertThat(site.health()).isEqualTo("OK");
    }

    @Test
    void shouldSayHowMuchCapacityEachFullRackNeeds() {
        addRacks(200, 40, 40);
        requireRack();
        fill(CODE);

        final Finding full = finding(HealthCode.POOL_FULL);
        final Matcher amounts =
                Pattern.compile("([\\d.]+) GiB in rack z/r(\\d)").matcher(full.hint());
        final List<String> racks = new ArrayList<>();
        while (amounts.find()) {
            racks.add(amounts.group(2));
            // One more segment on each disk allows for the rounding of the text.
            final long bytes = (long) (Double.parseDouble(amounts.group(1)) * GIB / 3) + GIB / 4;
            for (int chunk = 3 * Integer.parseInt(amounts.group(2)), i = 0; i < 3; chunk--, i++) {
                site.keepAlive(chunk, sizes.get(chunk - 1) + bytes, false);
            }
        }
        assertThat(racks).as(full.hint()).containsExactlyInAnyOrder("2", "3");
        assertThat(site.health()).isEqualTo("OK");
        assertThat(Fill.of(headroom(), Fleet.of(site.queries)).share()).isBetween(0.83, 0.85);
    }

    @Test
    void shouldSayThatARackLacksNodesRatherThanSpace() {
        addNodes("r1", 100, 100);
        addNodes("r2", 100, 100);
        addNodes("r3", 400, 10);
        addNodes("r1", 100);
        requireRack();
        fill(CODE);

        assertThat(finding(HealthCode.POOL_FULL).hint())
                .contains("in rack z/r3 (on its full nodes or a new one: too few of its nodes have free space)")
                .doesNotContain("rack z/r1", "rack z/r2");
    }

    @Test
    void shouldNotCallAPoolFullInAnOutageInWhichWritesContinue() {
        addRacks(100, 100, 100);
        requireRack();
        allocate("'provision':'THIN','ec':'4+2'", 10);
        IntStream.of(7, 8, 9)
                .forEach(
                        node -> site.run("{'command':'maintenance','node':%d,'on':true,'force':true}".formatted(node)));

        allocate(CODE, 1);
        assertThat(site.health()).doesNotContain("FULL", "SURVIVAL_IMPOSSIBLE");
        assertThat(NewRefusals.afterRemoval(site.queries, Fleet.of(site.queries), List.of(1)))
                .isEmpty();
    }

    @Test
    void shouldLimitThinDataByTheRule() {
        addRacks(100, 100, 20);
        site.run("{'command':'setConfig','key':'OVERSUBSCRIPTION_PPM','value':1000000}");
        site.run("{'command':'setConfig','key':'THIN_WATERMARK_PPM','value':500000}");
        requireRack();
        final String thin = "'provision':'THIN','ec':'4+2'";
        allocate(thin, 1);
        final long shown =
                new CapacityQueries(site.queries).thinSpace().getFirst().newBytes();
        final long before = headroom().allocatedBytes();

        fill(thin);

        assertThat(shown).isCloseTo(headroom().allocatedBytes() - before, withinPercentage(1));
        assertThat(finding(HealthCode.POOL_FULL).hint()).contains("more disk capacity, first in rack z/r3");
    }

    @Test
    void shouldReportLayoutsThatTheTopologyCannotProtect() {
        addRacks(100, 100);
        allocate(CODE, 1);
        requireRack();

        assertThat(flat(site.health()))
                .startsWith("ERROR SURVIVAL_IMPOSSIBLE")
                .contains(
                        "refuses new 4+2 extents under SURVIVE_LOSS_OF = RACK",
                        "a rack may hold at most 2 of their 6 segments, so they need 3 racks, and the pool has 2")
                .doesNotContain("POOL_FULL");
        assertThat(status())
                .contains("189 GiB at 3 replicas", "0 B at 4+2", "SURVIVE_LOSS_OF = RACK refuses new 4+2 extents");

        allocate(REPLICAS, 1);
        addNodes("r3", 100);
        assertThat(flat(site.health())).startsWith("WARN SURVIVAL_IMPOSSIBLE").contains("too few nodes in rack z/r3");

        addNodes("r3", 100);
        assertThat(site.health()).doesNotContain("SURVIVAL_IMPOSSIBLE");
    }

    @Test
    void shouldReportAnEmptyPoolWithOneRack() {
        addRacks(100);
        requireRack();

        assertThat(flat(site.health()))
                .startsWith("ERROR SURVIVAL_IMPOSSIBLE")
                .contains("refuses all new extents", "the pool has only one rack")
                .doesNotContain("POOL_FULL");
    }

    @Test
    void shouldNotPromiseADrainThatTheRuleBlocks() {
        addRacks(200, 200, 100);
        requireRack();
        allocate(CODE, 1);
        report(80, 80, 80, 80, 80, 80, 80, 80, 80);

        assertThat(drain(7).feasibility()).as("without spread reports").isEqualTo(Feasibility.NOT_KNOWN);
        assertThat(drain(7).shortfall().orElseThrow())
                .startsWith("under SURVIVE_LOSS_OF = RACK, the chunks that stay in pool default")
                .contains("first add disks or nodes in rack z/r3");
        assertThat(drain(1).shortfall()).isEmpty();
        assertThat(drain(1, 2).shortfall().orElseThrow())
                .contains("too few nodes would be left in rack z/r1 for the 4+2 extents");
    }

    @Test
    void shouldExplainAMoveThatTheRuleRefuses() {
        addRacks(200, 200, 100);
        requireRack();
        allocate(CODE, 1);
        report(99, 99, 99, 99, 99, 99, 99, 99, 99);
        site.run("{'command':'removeChunk','chunk':7}");
        moveOffChunk7();

        final String obstacle = "finds no destination in rack z/r3, and SURVIVE_LOSS_OF = RACK allows none elsewhere";
        assertThat(flat(site.health())).contains("REMOVAL_STUCK", obstacle, "add a node in the failure domain");
        assertThat(flat(BalancePage.of(site.queries).text(OutputStyle.PLAIN))).contains(obstacle);
    }

    @Test
    void shouldExplainAMoveForWhichItsRackHasNoNode() {
        addRacks(200, 200);
        addNodes("r3", 200, 200);
        requireRack();
        allocate(CODE, 1);
        report(20, 20, 20, 20, 20, 20, 30, 30);
        site.run("{'command':'removeChunk','chunk':7}");
        moveOffChunk7();

        assertThat(flat(site.health())).contains("finds no destination in rack z/r3");
    }

    private void moveOffChunk7() {
        site.runUnchecked(
                "{'command':'reserveForReposition','em':21,'version':3,'kind':'MIGRATE','takesSlots':true,'items':"
                        + "[{'tier':'CAPACITY'," + CODE
                        + ",'segmentBytes':1073741824,'sources':[1,2,4,5,8],'replace':7}]}");
    }

    @Test
    void shouldExpectDrainedDataToStayInItsRack() {
        addNodes("r1", 200, 200, 200);
        addNodes("r2", 200, 200, 200);
        addNodes("r3", 100, 100, 100);
        requireRack();
        allocate(CODE, 1);
        report(64, 64, 64, 64, 64, 64, 64, 64, 64);

        assertThat(drain(7).feasibility()).isEqualTo(Feasibility.YES);
        assertThat(drain(7).warnings()).isEmpty();
        assertThat(new MoveQueries(site.queries).drain(List.of(7)).getFirst().fullestAfterPpm())
                .isCloseTo(960_000, within(1_000));
    }

    @Test
    void shouldWarnThatRemovingALostRackEndsTheOutage() {
        addRacks(100, 100, 100);
        requireRack();
        allocate(CODE, 1);
        IntStream.of(7, 8, 9)
                .forEach(chunk -> site.run("{'command':'diskGone','ip':'10.0.0.%d','port':10201}".formatted(chunk)));
        final Fleet fleet = Fleet.of(site.queries);
        assertThat(fleet.count(Health.LOST)).isEqualTo(3);

        assertThat(NewRefusals.afterRemoval(site.queries, fleet, List.of(7))).isEmpty();
        site.run("{'command':'removeChunk','chunk':7}");
        allocate(CODE, 1);

        assertThat(NewRefusals.afterRemoval(site.queries, Fleet.of(site.queries), List.of(8)))
                .singleElement()
                .asString()
                .contains("then refuses new 4+2 extents", "too few nodes in rack z/r3");
        site.run("{'command':'removeChunk','chunk':8}");
        assertThat(reserve(CODE, 1).path("reason").asString()).isEqualTo("SURVIVAL_IMPOSSIBLE");
    }

    /** Adds racks r1, r2 and so on, each with three nodes of the given size in GiB. */
    private void addRacks(final int... nodeSizes) {
        for (int i = 0; i < nodeSizes.length; i++) {
            addNodes("r" + (i + 1), nodeSizes[i], nodeSizes[i], nodeSizes[i]);
        }
    }

    private void addNodes(final String rack, final int... nodeSizes) {
        for (final int size : nodeSizes) {
            sizes.add(size * GIB);
            final int id = sizes.size();
            site.run("{'command':'registerNode','name':'n%d','dataIp':'10.0.0.%<d','zone':'z','rack':'%s'}"
                    .formatted(id, rack));
            site.run("{'command':'registerChunk','ip':'10.0.0.%d','port':10201}".formatted(id));
            site.keepAlive(id, size * GIB, false);
        }
    }

    private void requireRack() {
        site.run("{'command':'setConfig','key':'SURVIVE_LOSS_OF','value':%d}".formatted(SurvivalRule.RACK.value()));
    }

    private JsonNode reserve(final String layout, final int extents) {
        return site.reply(
                        "{'command':'reserveForAllocation','em':21,'version':1,'items':[{'tier':'CAPACITY','partial':true,'extents':%d,%s}]}"
                                .formatted(extents, layout))
                .at("/items/0");
    }

    private void allocate(final String layout, final int extents) {
        assertThat(reserve(layout, extents).path("result").asString()).isEqualTo("OK");
    }

    private void fill(final String layout) {
        JsonNode item;
        do {
            item = reserve(layout, 50);
        } while (item.path("extents").asInt() > 0);
        assertThat(item.path("result").asString()).isEqualTo("NO_SPACE");
    }

    /** Reports this many GiB of 4+2 extents on each chunk. */
    private void report(final int... used) {
        final String rows = IntStream.range(0, used.length)
                .mapToObj(i -> "{'chunk':%d,'tier':'CAPACITY','provision':'THICK','segments':%d,'bytes':%d}"
                        .formatted(i + 1, 16 * used[i], used[i] * GIB))
                .collect(Collectors.joining(","));
        site.run("{'command':'reportSpace','em':21,'version':2,'widths':[6],'rows':[%s]}".formatted(rows));
        site.run("{'command':'emHeartbeat','em':21,'takesMoves':true}");
    }

    private DrainAssessment drain(final Integer... chunks) {
        return DrainAssessment.of(site.queries, Fleet.of(site.queries), List.of(chunks));
    }

    private HeadroomRow headroom() {
        return new CapacityQueries(site.queries).headroom().getFirst();
    }

    private Finding finding(final HealthCode code) {
        return site.diagnosis().findings().stream()
                .filter(finding -> finding.code() == code)
                .findFirst()
                .orElseThrow(() -> new AssertionError(site.health()));
    }

    private String status() {
        return flat(StatusPage.page(site.queries, Observation.of(site.queries, List.of()))
                .text(OutputStyle.PLAIN));
    }

    private static String flat(final String text) {
        return text.replaceAll("\\s+", " ");
    }
}

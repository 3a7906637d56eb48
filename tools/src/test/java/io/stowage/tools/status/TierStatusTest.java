package io.stowage.tools.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.common.status.DrainAssessment;
import io.stowage.common.status.StatusPage;
import io.stowage.common.status.StatusSnapshot;
import io.stowage.common.text.Json;
import io.stowage.common.text.OutputStyle;
import io.stowage.common.text.Page;
import io.stowage.server.health.Fleet;
import io.stowage.server.health.Observation;
import io.stowage.tools.Cli;
import io.stowage.tools.pool.PoolList;
import io.stowage.tools.status.AllStatesTest.Site;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/**
 * Tests the status and health text for tiers and locality. Six nodes have one chunk each, with 1,000 GiB of CAPACITY
 * and 100 GiB of PERFORMANCE.
 */
class TierStatusTest {
    private static final long GIB = 1L << 30;
    private static final int NODES = 6;
    private static final String SURVIVAL =
            "'chunks':{'two':300},'nodes':{'two':300},'bricks':{'two':300},'racks':{'two':300},'zones':{'none':300}";

    private final Site site = new Site(NODES, 1000 * GIB);
    private int version;

    @BeforeEach
    void connect() {
        site.run("{'command':'setConfig','key':'TOPOLOGY_STABLE_MS','value':0}");
        site.run("{'command':'connectEm','em':21,'incarnation':1}");
    }

    @AfterEach
    void close() {
        site.close();
    }

    @Test
    void shouldShowTheUsableSpaceThatDeterminesTheSinkMode() {
        site.run("{'command':'setConfig','key':'REBUILD_HEADROOM','value':2}");
        reportUsage(100, 77, 0);

        assertThat(status()).contains("PERFORMANCE: 77.0 % allocated (84.0 % of the usable space); sink mode FAST");
        assertThat(json().at("/tiers/1/usableBytes").longValue() / GIB).isEqualTo(550);
    }

    @Test
    void shouldOmitTiersAndLocalityIfUnused() {
        assertThat(status()).doesNotContain(" tier ", "locality");
        assertThat(new StatusSnapshot(site.queries, List.of()).tiers()).isEmpty();
    }

    @Test
    void shouldShowFillModeBacklogAndLocality() {
        reportUsage(100, 62, 10);
        reportSpread("'local':276,'remote':24,'localityWaiting':20,'localityRefused':4", "'sinkBytes':" + 12 * GIB);

        assertThat(status())
                .contains(
                        "tier pool default, CAPACITY: 10.0 % allocated; move mode LOW",
                        "tier pool default, PERFORMANCE: 72.0 % allocated, 10.0 % pinned; sink mode NORMAL, elevation stopped; 12 GiB waiting to sink",
                        "locality pool default, CAPACITY: 92.0 % of 300 attached extents with a local replica; 20 moves waiting, 4 refused (moving)");
        assertThat(json().at("/tiers/0/locality/remote").intValue()).isEqualTo(24);
        assertThat(json().at("/tiers/1/mode").stringValue()).isEqualTo("NORMAL");
        assertThat(json().at("/tiers/1/tiering/sinkBytes").longValue()).isEqualTo(12 * GIB);
        assertThat(health()).doesNotContain("_BLOCKED");
        final Observation observation = observe();
        assertThat(PoolList.of(
                                Fleet.of(site.queries),
                                observation.headroom(),
                                observation.safety(),
                                observation.tiers())
                        .text(new OutputStyle(false, 250)))
                .contains("SINK", "NORMAL");
        final StatusSnapshot snapshot = new StatusSnapshot(site.queries, List.of());
        assertThat(snapshot.tiers().toString())
                .contains("72.0 % allocated", "sink mode NORMAL", "12 GiB waiting to sink");
        assertThat(snapshot.locality())
                .singleElement()
                .satisfies(tile -> assertThat(tile).containsEntry("headline", "92.0 %"));
    }

    @Test
    void shouldSuggestAForcedDrainOnlyIfTheOtherTierRemains() {
        reportUsage(100, 62, 0);
        final Fleet fleet = Fleet.of(site.queries);

        assertThat(DrainAssessment.of(site.queries, fleet, List.of(1, 2, 3))
                        .shortfall()
                        .orElseThrow())
                .contains("A forced drain moves extents to the CAPACITY tier");
        assertThat(DrainAssessment.of(site.queries, fleet, List.of(1, 2, 3, 4, 5, 6))
                        .shortfall()
                        .orElseThrow())
                .doesNotContain("forced");
    }

    @Test
    void shouldReportBlockedSinksPinsAndLocalityMoves() {
        reportUsage(100, 35, 50);
        reportSpread("'local':1,'remote':4,'localityRefused':4", "'sinksRefused':3,'pinsRefused':1");
        assertThat(health())
                .contains(
                        "SINK_BLOCKED: 3 extents in pool default cannot sink",
                        "the CAPACITY tier is 10.0 % allocated",
                        "PIN_BLOCKED: 1 extent in pool default cannot be pinned",
                        "50.0 % pinned",
                        "LOCALITY_BLOCKED: 4 extents in pool default cannot get a local replica: all moves are refused");

        reportUsage(800, 35, 50);
        reportSpread("'local':1,'remote':4,'localityWaiting':4", "'sinkBytes':0");
        assertThat(health())
                .contains("the tier is too full for locality moves", "raise LOCALITY_LOAD_PPM")
                .doesNotContain("SINK_BLOCKED", "PIN_BLOCKED");
    }

    @Test
    void shouldNameTheSurvivalRuleAsACauseOfBlockedSinksAndPins() {
        reportUsage(100, 35, 50);
        reportSpread("'local':1", "'sinksRefused':3,'pinsRefused':1");
        assertThat(health()).doesNotContain("SURVIVE_LOSS_OF");

        site.run("{'command':'setConfig','key':'SURVIVE_LOSS_OF','value':1}");
        reportSpread("'local':1", "'sinksRefused':3,'pinsRefused':1");

        assertThat(health())
                .contains(
                        "or free space there; SURVIVE_LOSS_OF also refuses a layout that would not survive the loss of a node",
                        "in maintenance; SURVIVE_LOSS_OF also refuses");
    }

    @Test
    void shouldShowNoFigureOfAnOutdatedOrIncompleteReport() {
        reportUsage(100, 62, 10);
        reportSpread("'local':276,'remote':24", "'sinkBytes':" + 12 * GIB + ",'sinksRefused':3");
        site.run("{'command':'connectEm','em':22,'incarnation':1}");
        site.run("{'command':'reportSpace','em':22,'version':1,'rows':[%s,%s]}"
                .formatted(row(1, "CAPACITY", "NORMAL", 1), row(1, "PERFORMANCE", "NORMAL", 1)));

        assertThat(status())
                .contains(
                        "bytes waiting to sink not known, at least 3 sinks refused",
                        "locality pool default, CAPACITY: not known: no current report from extent manager 22")
                .doesNotContain("92.0 %", "12 GiB waiting");
        assertThat(json().at("/tiers/0/locality").isNull()).isTrue();
        assertThat(json().at("/tiers/1/tiering").isNull()).isTrue();
        assertThat(health()).contains("SINK_BLOCKED: at least 3 extents");

        site.run("{'command':'moveNode','node':1,'zone':'z','rack':'r2'}");
        assertThat(status()).contains("sink mode NORMAL").doesNotContain("refused", "locality");
    }

    /**
     * Reports the same usage for every chunk, in GiB: {@code capacity} on the CAPACITY tier, and {@code normal} and
     * {@code pinned} on the PERFORMANCE tier.
     */
    private void reportUsage(final int capacity, final int normal, final int pinned) {
        for (int chunk = 1; chunk <= NODES; chunk++) {
            site.run(
                    "{'command':'keepAlive','chunk':%d,'fence':'last','tiers':{'CAPACITY':{'total':%d},'PERFORMANCE':{'total':%d}}}"
                            .formatted(chunk, 1000 * GIB, 100 * GIB));
        }
        final String rows = IntStream.rangeClosed(1, NODES)
                .mapToObj(chunk -> String.join(
                        ",",
                        row(chunk, "CAPACITY", "NORMAL", capacity),
                        row(chunk, "PERFORMANCE", "NORMAL", normal),
                        row(chunk, "PERFORMANCE", "PRIORITIZED", pinned)))
                .collect(Collectors.joining(","));
        site.run("{'command':'reportSpace','em':21,'version':%d,'widths':[3],'rows':[%s]}".formatted(++version, rows));
        site.runUnchecked("{'tick':1000}");
    }

    private static String row(final int chunk, final String tier, final String priority, final int gib) {
        return "{'chunk':%d,'tier':'%s','provision':'THICK','priority':'%s','segments':%d,'bytes':%d}"
                .formatted(chunk, tier, priority, gib, gib * GIB);
    }

    private void reportSpread(final String capacity, final String performance) {
        site.run(
                "{'command':'reportSpread','em':21,'safetyVersion':%d,'rows':[{'tier':'CAPACITY',%s,%s},{'tier':'PERFORMANCE',%s,%s}]}"
                        .formatted(
                                site.reply("{'command':'chunks'}")
                                        .get("safetyVersion")
                                        .longValue(),
                                SURVIVAL,
                                capacity,
                                SURVIVAL,
                                performance));
    }

    private Observation observe() {
        return Observation.of(site.queries, List.of());
    }

    private Page page() {
        return StatusPage.page(site.queries, observe());
    }

    private String status() {
        return page().text(OutputStyle.PLAIN).replaceAll("\\s+", " ");
    }

    private JsonNode json() {
        return Cli.parse(Json.page(page().json()));
    }

    private String health() {
        return site.health().replaceAll("\\s+", " ");
    }
}

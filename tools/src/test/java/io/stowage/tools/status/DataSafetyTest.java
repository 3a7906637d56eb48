package io.stowage.tools.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.client.blocking.internal.CapacityQueries;
import io.stowage.common.status.BalancePage;
import io.stowage.common.status.Recovery;
import io.stowage.common.status.StatusPage;
import io.stowage.common.text.Json;
import io.stowage.common.text.OutputStyle;
import io.stowage.common.text.Page;
import io.stowage.planner.WhatIf;
import io.stowage.server.health.DataSafety;
import io.stowage.server.health.Fleet;
import io.stowage.server.health.Observation;
import io.stowage.server.health.SurvivalText;
import io.stowage.tools.Cli;
import io.stowage.tools.em.EmCommand;
import io.stowage.tools.pool.PoolList;
import io.stowage.tools.rebalance.BalancePreview;
import io.stowage.tools.status.AllStatesTest.Site;
import io.stowage.tools.top.Rates;
import io.stowage.tools.top.TopPage;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/**
 * Tests how the commands show which failures the data survives. The cluster has nine nodes with one chunk each in three
 * racks, and extent manager 21 has 300 extents of 3 replicas.
 */
class DataSafetyTest {
    private static final long GIB = 1L << 30;
    private static final int NODES = 9;
    private static final String REPLICAS =
            "'chunks':{'two':300},'nodes':{'two':300},'bricks':{'two':300},'zones':{'none':300}";
    private static final String WELL_SPREAD = REPLICAS + ",'racks':{'two':300}";
    private static final String POORLY_SPREAD = REPLICAS + ",'racks':{'none':9,'one':149,'two':142}";

    private final Site site = new Site(NODES, 1000 * GIB);
    private int version;

    @BeforeEach
    void fill() {
        placeInRacks(3);
        site.run("{'command':'connectEm','em':21,'incarnation':1}");
        reportSegments(21, 100, 100, 100, 100, 100, 100, 100, 100, 100);
    }

    @AfterEach
    void close() {
        site.close();
    }

    @Test
    void shouldNotSayRebuildingWhileNoCopyMayStart() {
        reportSpread(WELL_SPREAD + ",'degraded':76,'rebuilds':76");
        assertThat(SurvivalText.statement(observe().safety().pools().getFirst()))
                .contains("76 extents degraded, rebuilding");

        site.run("{'command':'setConfig','key':'REPOSITION_LIMIT_PER_CHUNK','value':0}");
        assertThat(SurvivalText.statement(observe().safety().pools().getFirst()))
                .contains("76 extents degraded, rebuild blocked");
    }

    @Test
    void shouldShowSurvivalSeparatelyFromRebuildSpace() {
        reportSpread(WELL_SPREAD);
        advanceTime(20);

        assertThat(status())
                .contains("survives any 2 nodes or 2 racks at once (reported 20 s ago) rebuild free space suffices for")
                .contains("6 nodes or 6 chunks, each rebuilt before the next fails")
                .doesNotContain("can lose", "stop lock");
        assertThat(statusJson().at("/survival/0/survives"))
                .isEqualTo(Cli.parse("{\"chunks\":2,\"nodes\":2,\"bricks\":2,\"racks\":2,\"zones\":0}"));
        assertThat(statusJson().at("/headroom/0/losableNodes").intValue()).isEqualTo(6);
        assertThat(top()).contains("survives any 2 nodes or 2 racks at once", "rebuild free space suffices for");
        assertThat(pools()).contains("SURVIVES", "2 nodes or 2 racks");
        assertThat(site.health()).isEqualTo("OK");
    }

    @Test
    void shouldSayWhetherPoorSpreadIsRepaired() {
        reportSpread(POORLY_SPREAD + ",'movesWaiting':158");
        assertThat(status())
                .contains(
                        "any 2 nodes at once; no rack failure: 9 extents depend on one rack (repair waits for a stable topology;");
        assertThat(health())
                .startsWith("WARN SPREAD_POOR: 158 extents")
                .contains("9 extents depend on one rack", "TOPOLOGY_STABLE_MS");

        advanceTime(310);
        reportSpread(POORLY_SPREAD + ",'movesWaiting':150,'movesRefused':8,'movesDone':40");
        assertThat(health()).contains("158 extents", "; repairing", "need capacity in another failure domain");
        assertThat(rebalance()).contains("spread repairing: 40 moves done, 150 extents waiting, 8 refused");
        assertThat(json(BalancePage.of(site.queries))
                        .at("/pools/0/spread/movesDone")
                        .intValue())
                .isEqualTo(40);

        reportSpread(POORLY_SPREAD + ",'movesRefused':8");
        assertThat(health()).contains("8 extents", "repair is refused", "need capacity in another failure domain");

        site.run("{'command':'pauseRebalance','on':true}");
        assertThat(health()).contains("repair is paused", "stowage rebalance resume");
    }

    @Test
    void shouldShowTheSurvivalRuleAndTheDataThatDoesNotMeetIt() {
        reportSpread(WELL_SPREAD);
        assertThat(status()).doesNotContain("must survive");

        requireRackSurvival();
        assertThat(status())
                .contains("rule must survive the loss of a rack; whether all data meets this rule is not known");

        reportSpread(WELL_SPREAD + ",'survivalRule':'RACK','ruleUnmet':0");
        assertThat(status()).contains("rule must survive the loss of a rack; all data meets this rule");
        assertThat(site.health()).isEqualTo("OK");

        advanceTime(310);
        reportSpread(POORLY_SPREAD + ",'survivalRule':'RACK','ruleUnmet':7,'movesWaiting':158");
        assertThat(status()).contains("rack; 7 extents do not meet this rule");
        assertThat(statusJson().at("/survival/0/rule").stringValue()).isEqualTo("RACK");
        assertThat(statusJson().at("/survival/0/ruleUnmet").intValue()).isEqualTo(7);
        assertThat(health())
                .contains("WARN SURVIVAL_RULE_UNMET: 7 extents do not meet SURVIVE_LOSS_OF in pool default")
                .contains("spread repair moves these extents first");

        reportSpread(POORLY_SPREAD + ",'survivalRule':'RACK','ruleUnmet':7");
        assertThat(health()).contains("no move can repair them now", "bring back any rack that is down");

        reportSpread(POORLY_SPREAD + ",'survivalRule':'RACK','ruleUnmet':7,'degraded':7");
        assertThat(health()).contains("stale segments are refreshed once their chunks are up");
    }

    @Test
    void shouldJudgeTheRuleBySurvivalCountsIfAnExtentManagerDoesNotCountIt() {
        requireRackSurvival();

        reportSpread(POORLY_SPREAD);
        assertThat(health()).contains("SURVIVAL_RULE_UNMET: 9 extents do not meet");

        reportSpread(POORLY_SPREAD + ",'survivalRule':'NODE','ruleUnmet':0,'degraded':4");
        assertThat(health()).contains("SURVIVAL_RULE_UNMET: at least 5 extents do not meet");

        reportSpread(POORLY_SPREAD + ",'degraded':40");
        assertThat(health()).doesNotContain("SURVIVAL_RULE_UNMET");
        assertThat(status()).contains("rack; not known for up to 9 degraded extents");
    }

    private void requireRackSurvival() {
        site.run("{'command':'setConfig','key':'SURVIVE_LOSS_OF','value':3}");
    }

    @Test
    void shouldShowSurvivalAsUnknownWithoutACurrentReport() {
        reportSpread(WELL_SPREAD);
        site.run("{'command':'moveNode','node':1,'zone':'z','rack':'r2'}");

        assertThat(status()).contains("survives not known: no current report from extent manager 21 (outdated");
        assertThat(statusJson().at("/survival/0/survives").isNull()).isTrue();
        assertThat(statusJson().at("/spreadUnreported/0/state").stringValue()).isEqualTo("OUTDATED");
        assertThat(health()).startsWith("WARN SPREAD_UNKNOWN").contains("extent manager 21: outdated");
        assertThat(pools()).contains("not known");
        assertThat(rebalance()).contains("spread not known").doesNotContain("no repair is due");

        reportSpread(WELL_SPREAD);
        site.run("{'command':'setConfig','key':'CHUNK_SESSION_TIMEOUT_MS','value':600000}");
        site.runUnchecked("{'tick':60000,'step':5000}");
        assertThat(status()).contains("not known: no current report from extent manager 21 (unresponsive)");
        assertThat(health()).contains("WARN EM_SILENT", "causes SPREAD_UNKNOWN");
    }

    @Test
    void shouldShowOnlyKnownRisksIfAnExtentManagerDoesNotReportSpread() {
        site.run("{'command':'connectEm','em':22,'incarnation':1}");
        reportSegments(22, 1, 1, 1);
        reportSpread(WELL_SPREAD);
        assertThat(status())
                .contains("survives not known", "22 (does not report spread")
                .doesNotContain("at once");
        assertThat(site.health()).isEqualTo("OK");

        reportSpread(POORLY_SPREAD + ",'movesWaiting':158");
        assertThat(status())
                .contains("by the current reports, no rack failure: 9 extents depend on one rack")
                .doesNotContain("at once");
        assertThat(health()).contains("SPREAD_POOR: at least 158 extents");
    }

    @Test
    void shouldReportUnreadableExtentsThatFreeSpaceCannotRestore() {
        final String few = "{'none':5,'two':295}";
        reportSpread(
                "'chunks':%s,'nodes':%<s,'bricks':%<s,'racks':{'none':7,'two':293},'zones':{'none':300},'unreadable':2,'degraded':7"
                        .formatted(few));

        assertThat(health()).startsWith("ERROR DATA_UNREADABLE: 2 extents cannot be read");
        assertThat(status())
                .contains(
                        "survives no failure: 2 extents cannot be read now, 3 extents depend on one chunk, 5 on one rack (7 extents degraded;")
                .contains("rebuild free space cannot restore extents that survive no failure");
    }

    @Test
    void shouldMentionASingleRackOnce() {
        placeInRacks(1);
        reportSpread(REPLICAS + ",'racks':{'none':300}");

        assertThat(status())
                .contains("survives any 2 nodes at once; the cluster has only one rack (reported")
                .doesNotContain("depend");
        assertThat(site.health()).isEqualTo("OK");
    }

    @Test
    void shouldExplainCappedCountsAndShowDifferingChunkAndBrickCounts() {
        reportSpread(
                "'chunks':{'more':300},'nodes':{'two':300},'bricks':{'one':300},'racks':{'one':300},'zones':{'none':300}");

        assertThat(status()).contains("any 3 chunks, 2 nodes, 1 brick or 1 rack at once (3 means 3 or more;");
    }

    @Test
    void shouldOmitSurvivalForAPoolWithoutExtents() {
        reportSegments(21);

        assertThat(status()).doesNotContain("survives");
        assertThat(statusJson().at("/survival/0/survives").isNull()).isTrue();
    }

    @Test
    void shouldShowSpreadCountsOfAPoolWithoutEligibleChunks() {
        IntStream.rangeClosed(1, NODES)
                .forEach(
                        node -> site.run("{'command':'maintenance','node':%d,'on':true,'force':true}".formatted(node)));
        reportSpread(POORLY_SPREAD);

        assertThat(status()).contains("9 extents depend on one rack");
    }

    @Test
    void shouldListTheStateOfEachSpreadReport() {
        site.run("{'command':'connectEm','em':22,'incarnation':1}");
        reportSpread(WELL_SPREAD);
        advanceTime(10);

        final Page list = EmCommand.listing(site.queries, site.queries.ems());
        assertThat(list.text(new OutputStyle(false, 200))).contains("SPREAD REPORT", "CURRENT", "NO_DATA");
        assertThat(json(list).at("/0/spreadReportAgeMs").longValue()).isEqualTo(10_000);
    }

    @Test
    void shouldShowTheStopLock() {
        reportSegments(21);
        site.run("{'command':'checkStop','owner':7,'durationMs':600000,'mode':'HOLD','holder':'ann','nodes':[1,4]}");

        assertThat(status()).contains("stop lock held by ann for another 10 min", "keeps 2 nodes in maintenance");
        assertThat(statusJson().at("/stopLock/leftMs").longValue()).isBetween(590_000L, 600_000L);
    }

    @Test
    void shouldNotReportAWaitingBalanceAsStuck() {
        reportSegments(21, 300, 300, 300);
        advanceTime(900, POORLY_SPREAD + ",'movesWaiting':158");
        assertThat(rebalance()).contains("WAITS_FOR_SPREAD: it waits until poor spread is repaired");
        assertThat(health()).doesNotContain("BALANCE_STUCK");

        advanceTime(900, WELL_SPREAD + ",'rebuilds':4");
        assertThat(rebalance())
                .contains("WAITS_FOR_RECOVERY: it waits until the rebuilds", "BALANCE_WAITS_FOR_RECOVERY");
        assertThat(health()).doesNotContain("BALANCE_STUCK");
    }

    @Test
    void shouldNotPreviewARebuildThatReportsDisprove() {
        reportSegments(21, 300, 300, 300);
        reportSpread(WELL_SPREAD);
        assertThat(json(BalancePreview.of(site.queries, false))
                        .at("/0/losableAfter/racks")
                        .intValue())
                .isPositive();

        reportSpread(POORLY_SPREAD);
        assertThat(json(BalancePreview.of(site.queries, false))
                        .at("/0/losableAfter/racks")
                        .intValue())
                .isZero();
    }

    @Test
    void shouldWarnIfReportsContradictAPlansAssumedSpread() {
        reportSpread(WELL_SPREAD);
        assertThat(planOfLostRack().at("/whatIf/verdict").stringValue()).doesNotContain("may lose more");

        reportSpread(POORLY_SPREAD + ",'movesWaiting':158");
        final JsonNode plan = planOfLostRack();
        assertThat(plan.at("/whatIf/verdict").stringValue()).contains("may lose more", "9 extents depend on one rack");
        assertThat(plan.at("/today/0/assumedSpread"))
                .isEqualTo(Cli.parse("{\"nodes\":9,\"racks\":3,\"zones\":1,\"contradicted\":true}"));
        assertThat(plan.at("/today/0/losable/racks").intValue()).isZero();
    }

    private JsonNode planOfLostRack() {
        return Cli.parse(Json.page(WhatIf.of("", "", "r1", "").evaluate(site.queries, "")));
    }

    private void placeInRacks(final int racks) {
        IntStream.rangeClosed(1, NODES)
                .forEach(node -> site.run("{'command':'moveNode','node':%d,'zone':'z','rack':'r%d'}"
                        .formatted(node, 1 + (node - 1) % racks)));
    }

    /** Sends a space report with {@code segments[i]} segments of 1 GiB on chunk {@code i + 1}. */
    private void reportSegments(final int em, final int... segments) {
        final String rows = IntStream.range(0, segments.length)
                .mapToObj(i -> "{'chunk':%d,'tier':'CAPACITY','provision':'THICK','segments':%d,'bytes':%d}"
                        .formatted(i + 1, segments[i], segments[i] * GIB))
                .collect(Collectors.joining(","));
        site.run("{'command':'reportSpace','em':%d,'version':%d,'widths':[3],'rows':[%s]}"
                .formatted(em, ++version, rows));
    }

    private void reportSpread(final String counts) {
        final long safetyVersion =
                site.reply("{'command':'chunks'}").get("safetyVersion").longValue();
        site.run("{'command':'reportSpread','em':21,'safetyVersion':%d,'rows':[{'tier':'CAPACITY',%s}]}"
                .formatted(safetyVersion, counts));
    }

    private void advanceTime(final int seconds, final String counts) {
        for (int passed = 0; passed < seconds; passed += 60) {
            reportSpread(counts);
            advanceTime(60);
        }
    }

    private void advanceTime(final int seconds) {
        for (int passed = 0; passed < seconds; passed += 10) {
            site.runUnchecked("{'tick':10000,'step':5000}");
            IntStream.rangeClosed(1, NODES).forEach(chunk -> site.keepAlive(chunk, 1000 * GIB, false));
            site.run("{'command':'emHeartbeat','em':21,'takesMoves':true}");
        }
    }

    private Observation observe() {
        return Observation.of(site.queries, List.of());
    }

    private String status() {
        return flat(StatusPage.page(site.queries, observe()).text(OutputStyle.PLAIN));
    }

    private JsonNode statusJson() {
        return json(StatusPage.page(site.queries, observe()));
    }

    private String top() {
        final Observation observation = observe().withFleet(site.queries);
        return flat(new TopPage(
                        observation,
                        Rates.between(observation.status(), observation.status()),
                        observation.status(),
                        Recovery.of(site.queries, observation))
                .text(new OutputStyle(false, 80), 24));
    }

    private String pools() {
        return PoolList.of(
                        Fleet.of(site.queries),
                        new CapacityQueries(site.queries).headroom(),
                        DataSafety.of(site.queries),
                        observe().tiers())
                .text(new OutputStyle(false, 200));
    }

    private String rebalance() {
        return flat(BalancePage.of(site.queries).text(OutputStyle.PLAIN));
    }

    private String health() {
        return flat(site.health());
    }

    private static JsonNode json(final Page page) {
        return Cli.parse(Json.page(page.json()));
    }

    private static String flat(final String text) {
        return text.replaceAll("\\s+", " ");
    }
}

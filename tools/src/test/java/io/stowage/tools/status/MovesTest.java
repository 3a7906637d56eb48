package io.stowage.tools.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.common.status.BalancePage;
import io.stowage.common.status.DrainAssessment;
import io.stowage.common.status.FleetSearch;
import io.stowage.common.text.Json;
import io.stowage.common.text.OutputStyle;
import io.stowage.common.text.Page;
import io.stowage.server.health.Fleet;
import io.stowage.tools.Cli;
import io.stowage.tools.node.stop.StopCheck;
import io.stowage.tools.node.stop.StopCheck.Answer;
import io.stowage.tools.rebalance.BalancePreview;
import io.stowage.tools.status.AllStatesTest.Site;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests the status and health text for balancing, drains and stop checks. Chunk n is on node n in rack n, and extent
 * manager 21 has 1 GiB extents of 3 replicas.
 */
class MovesTest {
    private static final long GIB = 1L << 30;
    private static final String MOVE =
            "{'command':'reserveForReposition','em':21,'version':%d,'kind':'MIGRATE','takesSlots':true,'items':"
                    + "[{'tier':'CAPACITY','provision':'THICK','replicas':3,'segmentBytes':1073741824,'sources':%s,'replace':%d,'forBalance':%b}]}";

    private final Site site = new Site(5, 1000 * GIB);
    private int version;
    private String widths = "[3]";
    private String heartbeat = "'takesMoves':true";

    @BeforeEach
    void connect() {
        site.run("{'command':'connectEm','em':21,'incarnation':1}");
    }

    @AfterEach
    void close() {
        site.close();
    }

    @Test
    void shouldPreviewAndFollowABalance() {
        reportSegments(500, 500, 500, 0, 0);
        assertThat(preview())
                .contains("TOPOLOGY_CHANGING", "to move 600 GiB", "0.0 % to 50.0 % now, 30.0 % afterwards")
                .contains(
                        "1 n1:10201 500 GiB 50.0 % 30.0 % 200 GiB - SHARES",
                        "now and afterwards free space suffices for 2 racks");

        advanceTime(400);
        site.run(MOVE.formatted(version + 1, "[1,2,3]", 1, true));
        version++;
        reportSegments(499, 500, 500, 1, 0);

        assertThat(status()).contains("RUNNING", "1 GiB of 600 GiB moved", "migrate LOW");
        assertThat(site.health()).isEqualTo("OK");
    }

    @Test
    void shouldReportAStuckBalanceUnlessItIsPaused() {
        reportSegments(500, 500, 500, 0, 0);
        advanceTime(400);
        site.runUnchecked(MOVE.formatted(version + 1, "[1,4,5]", 1, true));
        advanceTime(400);

        assertThat(flat(site.health()))
                .contains("BALANCE_STUCK", "nothing has moved for", "chunk 1 (n1:10201): 1 move refused");
        assertThat(status()).contains("BLOCKED", "refused 1 move off n1: the destinations share a failure domain");

        site.run("{'command':'pauseRebalance','on':true}");
        assertThat(site.health()).isEqualTo("OK");
        assertThat(status()).contains("PAUSED", "stowage rebalance resume");
    }

    @Test
    void shouldNameExtentManagersWithoutMoveSupportOnceTheTopologyIsStable() {
        heartbeat = "'takesMoves':false";
        reportSegments(500, 500, 500, 0, 0);
        assertThat(site.health()).isEqualTo("OK");

        advanceTime(400);

        assertThat(flat(site.health()))
                .contains("BALANCE_STUCK", "extent manager 21: does not support moves, holds 1.5 TiB");
        assertThat(status()).contains("NO_MOVERS", "not moved extent manager 21: does not support moves");
    }

    @Test
    void shouldNameTheRackThatSpreadKeepsEmptier() {
        for (int node = 4; node <= 5; node++) {
            site.run("{'command':'moveNode','node':%d,'zone':'z','rack':'r3'}".formatted(node));
        }
        reportSegments(600, 600, 600, 0, 0);

        assertThat(preview())
                .contains("rack z/r3 ends at 20.0 %, not 36.0 %: it is too large", "rack z/r1 ends at 60.0 %");
    }

    @Test
    void shouldPreviewRebuildableLossesBeforeAndAfterBalancing() {
        for (int chunk = 2; chunk <= 5; chunk++) {
            site.keepAlive(chunk, 2000 * GIB, false);
        }
        site.keepAlive(1, 4000 * GIB, false);
        reportSegments(100, 2000, 2000, 2000, 1860);

        assertThat(preview())
                .contains(
                        "rebuild now free space suffices for 1 rack", "afterwards not even one chunk could be rebuilt");
    }

    @Test
    void shouldJudgeTheSlotsOfADrainByItsPool() {
        reportSegments(100, 100, 100, 100, 100);
        site.run("{'command':'removeChunk','chunk':1}");
        site.run("{'command':'setPoolConfig','pool':1,'key':'MOVE_SLOTS_PER_CHUNK','value':0}");
        assertThat(flat(site.health()))
                .contains("21 gets no slots", "'stowage config reset MOVE_SLOTS_PER_CHUNK --pool default'");

        site.run("{'command':'setConfig','key':'MOVE_SLOTS_PER_CHUNK','value':0}");
        assertThat(flat(site.health())).contains("'stowage config set MOVE_SLOTS_PER_CHUNK 8 --pool default'");

        site.run("{'command':'setPoolConfig','pool':1,'key':'MOVE_SLOTS_PER_CHUNK','value':8}");
        assertThat(flat(site.health())).doesNotContain("no slots");
    }

    @Test
    void shouldExplainWhyADrainIsStalled() {
        reportSegments(100, 100, 100, 100, 100);
        site.run("{'command':'removeChunk','chunk':1}");
        site.run("{'command':'setConfig','key':'MOVE_SLOTS_PER_CHUNK','value':0}");
        assertThat(flat(site.health()))
                .contains("REMOVAL_STUCK", "21 gets no slots", "config reset MOVE_SLOTS_PER_CHUNK");

        site.run("{'command':'setConfig','key':'MOVE_SLOTS_PER_CHUNK','value':8}");
        site.run(MOVE.formatted(version + 1, "[1,2,3]", 1, false));
        assertThat(site.health()).startsWith("WARN CHUNK_REMOVING");
        advanceTime(310);
        assertThat(flat(site.health()))
                .contains("REMOVAL_STUCK", "none moved for 5 min", "is copying, but reports no progress");

        heartbeat += ",'failingSegments':3,'failingChunk':4";
        version++;
        reportSegments(60, 110, 110, 110, 110);
        assertThat(status())
                .contains(
                        "progress 40 GiB of 100 GiB moved",
                        "extent manager 21 has copies that keep failing; check its log");
    }

    @Test
    void shouldReportADrainThatLacksFreeSpace() {
        reportSegments(990, 990, 990, 990, 990);
        site.run("{'command':'removeChunk','chunk':1}");
        site.runUnchecked(MOVE.formatted(version + 1, "[1,2,3]", 1, false));

        assertThat(flat(site.health()))
                .contains("REMOVAL_STUCK", "extent manager 21 finds no free space", "add a disk or a node");
        assertThat(status())
                .contains(
                        "feasible no: the chunks that stay in pool default (CAPACITY tier) lack free space for 990 GiB");
    }

    @Test
    void shouldReportUnknownFeasibilityForADrainThatBarelyFits() {
        reportSegments(792, 792, 792, 792, 792);
        site.run("{'command':'removeChunk','chunk':1}");

        assertThat(status())
                .contains("feasible not known: the chunks that stay in pool default (CAPACITY tier) may lack up to");
    }

    @Test
    void shouldReportThatADrainWaitsForAnotherNodeInItsRack() {
        threeRacks();
        reportSegments(100, 100, 100, 100, 200);
        site.run("{'command':'removeChunk','chunk':1}");
        site.run("{'command':'maintenance','node':2,'on':true,'force':true}");
        site.runUnchecked(MOVE.formatted(version + 1, "[1,3,5]", 1, false));

        assertThat(flat(site.health()))
                .contains("REMOVAL_STUCK", "extent manager 21 waits to keep the spread", "end their maintenance");
        assertThat(status()).contains("waits to keep the spread", "in maintenance, unresponsive or starting");
    }

    @Test
    void shouldWarnOfADrainWhoseRackLacksTheFreeSpace() {
        threeRacks();
        reportSegments(460, 460, 460, 460, 920);
        final String warning =
                "extents of 3 segments will be less spread: the racks or zones of these chunks lack about 20 GiB of free space";

        assertThat(DrainAssessment.of(site.queries, Fleet.of(site.queries), List.of(1))
                        .warnings())
                .singleElement()
                .asString()
                .contains(warning);
        site.run("{'command':'removeChunk','chunk':1}");
        assertThat(status()).contains("spread " + warning);
    }

    private void threeRacks() {
        site.run("{'command':'moveNode','node':2,'zone':'z','rack':'r1'}");
        site.run("{'command':'moveNode','node':4,'zone':'z','rack':'r3'}");
    }

    @Test
    void shouldAnswerAStopCheckNotKnownIfAnExtentShrankToOneSegment() {
        reportSegments(100, 100, 100, 100, 0);
        widths = "[1,3]";
        reportSegments(100, 100, 99, 99, 0);

        assertNotKnown(checkStop(1), "a single segment");
    }

    @Test
    void shouldApproveAStopOnlyIfItIsKnownToBeSafe() {
        reportSegments(100, 100, 100, 100, 0);
        assertThat(checkStop(1).answer()).isEqualTo(Answer.YES);
        assertThat(checkStop(1, 5).answer()).isEqualTo(Answer.YES);
        assertNotKnown(checkStop(1, 2), "2 of these nodes hold data");
        assertThat(checkStop(1, 2, 3).answer()).isEqualTo(Answer.NO);
        assertThat(checkStop(1, 2, 3).reasons().getFirst()).contains("at least 134 extents, and only 100 segments");

        site.run("{'command':'maintenance','node':2,'on':true,'force':true}");
        assertNotKnown(checkStop(1), "n2:10201");
        assertThat(checkStop(2).answer()).isEqualTo(Answer.YES);
        site.run("{'command':'maintenance','node':2,'on':false}");

        site.run("{'command':'emHeartbeat','em':21}");
        assertNotKnown(checkStop(1), "may be too old");

        heartbeat +=
                ",'missingAtRisk':1,'missingOneLeft':0,'missingMoreLeft':0,'waitingForSlot':0,'waitingForSpace':0,'slotsNeeded':2";
        advanceTime(5);
        assertNotKnown(checkStop(1), "has missing or stale segments");
        assertThat(checkStop(5).answer()).isEqualTo(Answer.YES);
    }

    @Test
    void shouldAnswerAStopCheckNotKnownForSingleSegmentsOrMissingReports() {
        site.report(++version, 1, 2, 3);
        advanceTime(5);
        assertNotKnown(checkStop(1), "has not reported the width of");

        site.run(
                "{'command':'reserveForAllocation','em':21,'version':2,'items':[{'tier':'CAPACITY','provision':'THICK','replicas':3},"
                        + "{'tier':'CAPACITY','provision':'THICK','replicas':1}]}");
        assertNotKnown(checkStop(1), "a single segment");

        heartbeat = "";
        advanceTime(40);
        assertNotKnown(checkStop(1), "is unresponsive");
    }

    private static void assertNotKnown(final StopCheck check, final String why) {
        assertThat(check.answer()).isEqualTo(Answer.NOT_KNOWN);
        assertThat(check.reasons()).singleElement().asString().contains(why);
        assertThat(check.emsToQuery()).containsExactly(21);
    }

    private StopCheck checkStop(final Integer... nodes) {
        final Fleet fleet = Fleet.of(site.queries);
        return new StopCheck(
                site.queries,
                fleet,
                Stream.of(nodes).map(node -> FleetSearch.chunk(fleet, node)).toList());
    }

    /**
     * Sends a space report with {@code segments[i]} segments of 1 GiB on chunk {@code i + 1}, followed by a heartbeat.
     */
    private void reportSegments(final int... segments) {
        final String rows = IntStream.range(0, segments.length)
                .filter(i -> segments[i] > 0)
                .mapToObj(i -> "{'chunk':%d,'tier':'CAPACITY','provision':'THICK','segments':%d,'bytes':%d}"
                        .formatted(i + 1, segments[i], segments[i] * GIB))
                .collect(Collectors.joining(","));
        site.run("{'command':'reportSpace','em':21,'version':%d,'widths':%s,'rows':[%s]}"
                .formatted(++version, widths, rows));
        site.run("{'command':'emHeartbeat','em':21," + heartbeat + '}');
    }

    /**
     * Advances time in steps of 10 s. After each step, sends the chunks' keepalives and, unless {@code heartbeat} is
     * empty, the extent manager's heartbeat.
     */
    private void advanceTime(final int seconds) {
        for (int passed = 0; passed < seconds; passed += 10) {
            site.runUnchecked("{'tick':10000,'step':5000}");
            IntStream.rangeClosed(1, 5).forEach(chunk -> site.keepAlive(chunk, 1000 * GIB, false));
            if (!heartbeat.isEmpty()) {
                site.run("{'command':'emHeartbeat','em':21," + heartbeat + '}');
            }
        }
    }

    private String status() {
        return renderWithin80Columns(BalancePage.of(site.queries));
    }

    private String preview() {
        return renderWithin80Columns(BalancePreview.of(site.queries, false));
    }

    private static String renderWithin80Columns(final Page page) {
        final String text = page.text(OutputStyle.PLAIN);
        assertThat(text.lines()).allMatch(line -> line.length() <= 80);
        assertThat(Cli.parse(Json.page(page.json()))).isNotEmpty();
        return flat(text);
    }

    private static String flat(final String text) {
        return text.replaceAll("\\s+", " ");
    }
}

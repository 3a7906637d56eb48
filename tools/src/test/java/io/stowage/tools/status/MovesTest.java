package io.stowage.tools.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.common.status.BalancePage;
import io.stowage.common.status.DrainContract;
import io.stowage.common.status.FleetSearch;
import io.stowage.common.text.Json;
import io.stowage.common.text.Look;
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
        holds(500, 500, 500, 0, 0);
        assertThat(preview())
                .contains("TOPOLOGY_CHANGING", "to move 600 GiB", "0.0 % to 50.0 % now, 30.0 % afterwards")
                .contains(
                        "1 n1:10201 500 GiB 50.0 % 30.0 % 200 GiB - SHARES",
                        "now and afterwards free space suffices for 2 racks");

        pass(400);
        site.run(MOVE.formatted(version + 1, "[1,2,3]", 1, true));
        version++;
        holds(499, 500, 500, 1, 0);

        assertThat(status()).contains("RUNNING", "1 GiB of 600 GiB moved", "migrate LOW");
        assertThat(site.health()).isEqualTo("OK");
    }

    @Test
    void shouldFindABalanceThatMovesNothingUnlessItIsPaused() {
        holds(500, 500, 500, 0, 0);
        pass(400);
        site.ask(MOVE.formatted(version + 1, "[1,4,5]", 1, true));
        pass(400);

        assertThat(flat(site.health()))
                .contains("BALANCE_STUCK", "nothing has moved for", "chunk 1 (n1:10201): 1 move refused");
        assertThat(status()).contains("BLOCKED", "refused 1 move off n1: the destinations share a failure domain");

        site.run("{'command':'pauseRebalance','on':true}");
        assertThat(site.health()).isEqualTo("OK");
        assertThat(status()).contains("PAUSED", "stowage rebalance resume");
    }

    @Test
    void shouldNameWhoTakesNoMovesOnceTheTopologyIsStable() {
        heartbeat = "'takesMoves':false";
        holds(500, 500, 500, 0, 0);
        assertThat(site.health()).isEqualTo("OK");

        pass(400);

        assertThat(flat(site.health()))
                .contains("BALANCE_STUCK", "extent manager 21: does not support moves, holds 1.5 TiB");
        assertThat(status()).contains("NO_MOVERS", "not moved extent manager 21: does not support moves");
    }

    @Test
    void shouldNameTheRackThatSpreadKeepsEmptier() {
        for (int node = 4; node <= 5; node++) {
            site.run("{'command':'moveNode','node':%d,'zone':'z','rack':'r3'}".formatted(node));
        }
        holds(600, 600, 600, 0, 0);

        assertThat(preview())
                .contains("rack z/r3 ends at 20.0 %, not 36.0 %: it is too large", "rack z/r1 ends at 60.0 %");
    }

    @Test
    void shouldTellWhatMayBeLostNowAndAfterwards() {
        for (int chunk = 2; chunk <= 5; chunk++) {
            site.keepAlive(chunk, 2000 * GIB, false);
        }
        site.keepAlive(1, 4000 * GIB, false);
        holds(100, 2000, 2000, 2000, 1860);

        assertThat(preview())
                .contains(
                        "rebuild now free space suffices for 1 rack", "afterwards not even one chunk could be rebuilt");
    }

    @Test
    void shouldSayWhyADrainStandsStill() {
        holds(100, 100, 100, 100, 100);
        site.run("{'command':'removeChunk','chunk':1}");
        site.run("{'command':'setConfig','key':'MOVE_SLOTS_PER_CHUNK','value':0}");
        assertThat(flat(site.health()))
                .contains("REMOVAL_STUCK", "21 gets no slots", "config reset MOVE_SLOTS_PER_CHUNK");

        site.run("{'command':'setConfig','key':'MOVE_SLOTS_PER_CHUNK','value':8}");
        site.run(MOVE.formatted(version + 1, "[1,2,3]", 1, false));
        assertThat(site.health()).startsWith("WARN CHUNK_REMOVING");
        pass(310);
        assertThat(flat(site.health()))
                .contains("REMOVAL_STUCK", "none moved for 5 min", "is copying, but reports no progress");

        heartbeat += ",'failingSegments':3,'failingChunk':4";
        version++;
        holds(60, 110, 110, 110, 110);
        assertThat(status())
                .contains(
                        "progress 40 GiB of 100 GiB moved",
                        "extent manager 21 has copies that keep failing; check its log");
    }

    @Test
    void shouldTellOfADrainThatFindsNoRoom() {
        holds(990, 990, 990, 990, 990);
        site.run("{'command':'removeChunk','chunk':1}");
        site.ask(MOVE.formatted(version + 1, "[1,2,3]", 1, false));

        assertThat(flat(site.health()))
                .contains("REMOVAL_STUCK", "extent manager 21 finds no free space", "add a disk or a node");
        assertThat(status())
                .contains(
                        "feasible no: the chunks that stay in pool default (CAPACITY tier) lack free space for 990 GiB");
    }

    @Test
    void shouldSayThatTheEndOfADrainToTheLimitIsNotKnown() {
        holds(792, 792, 792, 792, 792);
        site.run("{'command':'removeChunk','chunk':1}");

        assertThat(status())
                .contains("feasible not known: the chunks that stay in pool default (CAPACITY tier) may lack up to");
    }

    @Test
    void shouldSayThatADrainWaitsForItsRackNeighbour() {
        threeRacks();
        holds(100, 100, 100, 100, 200);
        site.run("{'command':'removeChunk','chunk':1}");
        site.run("{'command':'maintenance','node':2,'on':true}");
        site.ask(MOVE.formatted(version + 1, "[1,3,5]", 1, false));

        assertThat(flat(site.health()))
                .contains("REMOVAL_STUCK", "extent manager 21 waits to keep the spread", "end their maintenance");
        assertThat(status()).contains("waits to keep the spread", "in maintenance, unresponsive or starting");
    }

    @Test
    void shouldWarnOfADrainWhoseRackLacksTheFreeSpace() {
        threeRacks();
        holds(460, 460, 460, 460, 920);
        final String warning =
                "extents of 3 segments will be less spread: the racks or zones of these chunks lack about 20 GiB of free space";

        assertThat(DrainContract.of(site.queries, Fleet.of(site.queries), List.of(1))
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
    void shouldNotKnowAStopWhereAnExtentWasCutDownToOneSegment() {
        holds(100, 100, 100, 100, 0);
        widths = "[1,3]";
        holds(100, 100, 99, 99, 0);

        assertNotKnown(stop(1), "a single segment");
    }

    @Test
    void shouldSayYesToAStopOnlyWhereItIsKnown() {
        holds(100, 100, 100, 100, 0);
        assertThat(stop(1).answer()).isEqualTo(Answer.YES);
        assertThat(stop(1, 5).answer()).isEqualTo(Answer.YES);
        assertNotKnown(stop(1, 2), "2 of these nodes hold data");
        assertThat(stop(1, 2, 3).answer()).isEqualTo(Answer.NO);
        assertThat(stop(1, 2, 3).reasons().getFirst()).contains("at least 134 extents, and only 100 segments");

        site.run("{'command':'maintenance','node':2,'on':true}");
        assertNotKnown(stop(1), "n2:10201");
        assertThat(stop(2).answer()).isEqualTo(Answer.YES);
        site.run("{'command':'maintenance','node':2,'on':false}");

        site.run("{'command':'emHeartbeat','em':21}");
        assertNotKnown(stop(1), "may be too old");

        heartbeat +=
                ",'missingAtRisk':1,'missingOneLeft':0,'missingMoreLeft':0,'waitingForSlot':0,'waitingForSpace':0,'slotsNeeded':2";
        pass(5);
        assertNotKnown(stop(1), "has missing or stale segments");
        assertThat(stop(5).answer()).isEqualTo(Answer.YES);
    }

    @Test
    void shouldNotKnowWhereAnExtentMayHaveOneSegmentOrNobodyHasTold() {
        site.report(++version, 1, 2, 3);
        pass(5);
        assertNotKnown(stop(1), "has not reported the width of");

        site.run(
                "{'command':'reserveForAllocation','em':21,'version':2,'items':[{'tier':'CAPACITY','provision':'THICK','replicas':3},"
                        + "{'tier':'CAPACITY','provision':'THICK','replicas':1}]}");
        assertNotKnown(stop(1), "a single segment");

        heartbeat = "";
        pass(40);
        assertNotKnown(stop(1), "is unresponsive");
    }

    private static void assertNotKnown(final StopCheck check, final String why) {
        assertThat(check.answer()).isEqualTo(Answer.NOT_KNOWN);
        assertThat(check.reasons()).singleElement().asString().contains(why);
        assertThat(check.toAsk()).containsExactly(21);
    }

    private StopCheck stop(final Integer... nodes) {
        final Fleet fleet = Fleet.of(site.queries);
        return new StopCheck(
                site.queries,
                fleet,
                Stream.of(nodes).map(node -> FleetSearch.chunk(fleet, node)).toList());
    }

    /**
     * Sends a space report with {@code segments[i]} segments of 1 GiB on chunk {@code i + 1}, followed by a heartbeat.
     */
    private void holds(final int... segments) {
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
    private void pass(final int seconds) {
        for (int passed = 0; passed < seconds; passed += 10) {
            site.ask("{'tick':10000,'step':5000}");
            IntStream.rangeClosed(1, 5).forEach(chunk -> site.keepAlive(chunk, 1000 * GIB, false));
            if (!heartbeat.isEmpty()) {
                site.run("{'command':'emHeartbeat','em':21," + heartbeat + '}');
            }
        }
    }

    private String status() {
        return narrow(BalancePage.of(site.queries));
    }

    private String preview() {
        return narrow(BalancePreview.of(site.queries, false));
    }

    private static String narrow(final Page page) {
        final String text = page.text(Look.PLAIN);
        assertThat(text.lines()).allMatch(line -> line.length() <= 80);
        assertThat(Cli.parse(Json.page(page.json()))).isNotEmpty();
        return flat(text);
    }

    private static String flat(final String text) {
        return text.replaceAll("\\s+", " ");
    }
}

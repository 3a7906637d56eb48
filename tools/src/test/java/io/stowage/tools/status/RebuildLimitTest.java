package io.stowage.tools.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.client.blocking.RebuildLimitRow;
import io.stowage.codecs.RebuildLimit;
import io.stowage.common.status.Recovery;
import io.stowage.common.text.Json;
import io.stowage.engine.state.Limits;
import io.stowage.server.health.Observation;
import io.stowage.tools.Cli;
import io.stowage.tools.status.AllStatesTest.Site;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/**
 * Tests what Stowage says about the rebuild of an extent manager that sends the heartbeats of version 0.7, which hold no
 * limit. The cluster has six nodes with one chunk each, and the first is lost.
 */
class RebuildLimitTest {
    private static final int NODES = 6;
    private static final long MIB = 1L << 20;
    private static final int UNLIMITED = Integer.MAX_VALUE;
    private static final int LONGER_THAN_THE_WARNING_TAKES = 150;
    private static final String WARNING = "RECOVERY_SLOTS_IDLE";

    private record Running(long number, int endSecond) {}

    private final Site site = new Site(new Limits(32, 32, 2, 256, 4, 256, 256, 256));
    private final Deque<Running> running = new ArrayDeque<>();
    private final int[] linkMegabits = new int[NODES + 1];
    private long segmentBytes = 64 * MIB;
    private int copySeconds = 10;
    private int maxCopies = 16;
    private boolean takesSlots = true;
    private String heartbeatExtras = "";
    private int missing = 2_000;
    private int second;

    @BeforeEach
    void loseAChunk() {
        for (int id = 1; id <= NODES; id++) {
            site.run("{'command':'registerNode','name':'n%d','dataIp':'10.0.0.%<d','zone':'z','rack':'r%<d'}"
                    .formatted(id));
            site.run("{'command':'registerChunk','ip':'10.0.0.%d','port':10201}".formatted(id));
            keepAlive(id);
        }
        site.run("{'command':'connectEm','em':21,'incarnation':1}");
        site.run("{'command':'reportSpace','em':21,'version':1,'rows':[{'chunk':1,'tier':'CAPACITY',"
                + "'provision':'THICK','segments':1,'bytes':%d}]}".formatted(segmentBytes));
        for (int i = 0; i < 20; i++) {
            tick();
        }
        site.run("{'command':'declareLost','chunk':1}");
    }

    @AfterEach
    void close() {
        site.close();
    }

    @Test
    void shouldGiveTheLimitOfAReleasedKeeperAsTheLikelyCause() {
        rebuildFor(110);
        assertThat(site.recovery())
                .contains("limit     probably the own limit of extent manager 21: 16 copies at once")
                .doesNotContain(WARNING);

        rebuildFor(20);
        assertThat(site.health()).contains(WARNING, "probably at its own limit on copies for 2 min", "maxCopies");
        assertEstimateCovers(missing * 10_000L / 16);
    }

    @Test
    void shouldGiveTheCauseAndItsRemedyInTheJsonOfTheQuery() {
        rebuildFor(20);

        final JsonNode row = site.reply("{'command':'ems'}").at("/rows/0");
        assertThat(row.get("rebuildLimit").stringValue()).isEqualTo("LIKELY_COPY_LIMIT");
        assertThat(row.get("rebuildRemedy").stringValue()).isEqualTo(limit().remedy());
    }

    @Test
    void shouldWarnAboutAnExtentManagerThatRequestsNothing() {
        rebuildFor(20);
        maxCopies = 0;
        rebuildFor(LONGER_THAN_THE_WARNING_TAKES);

        assertThat(limit().limit()).isEqualTo(RebuildLimit.NOT_REQUESTED);
        assertThat(site.recovery()).contains(WARNING, "time left not known while an extent manager requests no copies");
    }

    @Test
    void shouldNotWarnAboutAReleasedKeeperThatBacksOff() {
        maxCopies = 0;
        heartbeatExtras = ",'failingSegments':2000,'failingChunk':2";
        rebuildFor(LONGER_THAN_THE_WARNING_TAKES);

        assertThat(limit().limit()).isEqualTo(RebuildLimit.POSTPONED);
        assertThat(site.health()).doesNotContain(WARNING);
    }

    @Test
    void shouldNotWarnAboutAnAdaptivePace() {
        heartbeatExtras = ",'copyLimitKind':'ADAPTIVE','copyLimit':16,'postponed':0";
        rebuildFor(LONGER_THAN_THE_WARNING_TAKES);

        assertThat(site.recovery())
                .contains("the adaptive pace of extent manager 21: 16 copies at once")
                .doesNotContain(WARNING);
        assertThat(status().get("mostMs").longValue()).isGreaterThan(missing * 10_000L / 16);
    }

    @Test
    void shouldNameNoCauseForCopiesWithoutSlots() {
        takesSlots = false;
        rebuildFor(LONGER_THAN_THE_WARNING_TAKES);

        assertThat(limit().limit()).isEqualTo(RebuildLimit.UNDETERMINED);
        assertThat(site.recovery()).doesNotContain("remedy  ", WARNING);
    }

    @Test
    void shouldNameNoCauseForAnUnresponsiveExtentManager() {
        rebuildFor(LONGER_THAN_THE_WARNING_TAKES);
        for (int i = 0; i < 40; i++) {
            tick();
        }

        assertThat(limit().limit()).isEqualTo(RebuildLimit.UNDETERMINED);
        assertThat(site.health()).contains("EM_SILENT").doesNotContain(WARNING);
    }

    @Test
    void shouldObserveARestartedExtentManagerAnew() {
        rebuildFor(LONGER_THAN_THE_WARNING_TAKES);
        assertThat(site.health()).contains(WARNING);

        site.run("{'command':'connectEm','em':21,'incarnation':2}");

        assertThat(site.health()).doesNotContain(WARNING);
    }

    @Test
    void shouldNameTheLinksIfTheServerRefusesForThem() {
        Arrays.fill(linkMegabits, 100);
        maxCopies = UNLIMITED;
        copySeconds = 25;
        rebuildFor(LONGER_THAN_THE_WARNING_TAKES);

        assertThat(limit().limit()).isEqualTo(RebuildLimit.NODE_LINK);
        assertThat(site.recovery())
                .contains("limit     the nodes' links, for example on n", "if the links are saturated")
                .doesNotContain(WARNING, "unknown speed");
        assertEstimateCovers(msAtTheRateOfTheNext(200));
    }

    /** Each node sends about 3 copies of 256 MiB in 7 s, which is what 1 Gb/s allows. The server would allow 12. */
    @Test
    void shouldNameTheLinksIfAFewCopiesFillThem() {
        Arrays.fill(linkMegabits, 1_000);
        segmentBytes = 256 * MIB;
        copySeconds = 7;
        rebuildFor(LONGER_THAN_THE_WARNING_TAKES);

        assertThat(limit().limit()).isEqualTo(RebuildLimit.NODE_LINK);
        assertThat(site.health()).doesNotContain(WARNING);
        assertEstimateCovers(missing * 7_000L / 16);
    }

    @Test
    void shouldWarnIfTheLinksAreFastEnoughForMoreCopies() {
        Arrays.fill(linkMegabits, 10_000);
        segmentBytes = 256 * MIB;
        copySeconds = 7;
        rebuildFor(LONGER_THAN_THE_WARNING_TAKES);

        assertThat(site.health()).contains(WARNING);
    }

    /** Each copy fills a link, but three of the five nodes are idle in each direction. */
    @Test
    void shouldWarnIfMoreCopiesWouldUseIdleLinks() {
        Arrays.fill(linkMegabits, 1_000);
        segmentBytes = 256 * MIB;
        copySeconds = 2;
        maxCopies = 2;
        rebuildFor(LONGER_THAN_THE_WARNING_TAKES);

        assertThat(site.health()).contains(WARNING);
    }

    @Test
    void shouldNameTheCapAndFollowItsChanges() {
        copySeconds = 1;
        cap(20 * MIB);
        rebuildFor(LONGER_THAN_THE_WARNING_TAKES);

        assertThat(limit().limit()).isEqualTo(RebuildLimit.RATE_CAP);
        assertThat(site.recovery())
                .contains(
                        "the operator's cap of 20 MiB/s on each node", "raise or reset COPY_BYTES_PER_SECOND_PER_NODE")
                .doesNotContain(WARNING);
        assertEstimateCovers(msAtTheRateOfTheNext(100));

        cap(5 * MIB);
        rebuildFor(2);
        assertThat(site.recovery()).contains("time left not known until the rate under the cap has been measured");
        rebuildFor(90);
        assertEstimateCovers(msAtTheRateOfTheNext(200));
    }

    @Test
    void shouldNameTheNodesOfUnknownSpeed() {
        linkMegabits[2] = 10_000;
        linkMegabits[3] = 10_000;
        linkMegabits[4] = 10;
        rebuildFor(2);

        assertThat(site.recovery())
                .contains("links     3 nodes of unknown speed, limited only by disk slots and the cap: n4, n5, n6");
        assertThat(status().get("nodesOfUnknownSpeed").findValuesAsString("name"))
                .containsExactly("n4", "n5", "n6");
    }

    private void cap(final long bytesPerSecond) {
        site.run("{'command':'setConfig','key':'COPY_BYTES_PER_SECOND_PER_NODE','value':%d}".formatted(bytesPerSecond));
    }

    /** Goes on rebuilding, and returns how long the segments that are then missing take at that rate. */
    private long msAtTheRateOfTheNext(final int seconds) {
        final int before = missing;
        rebuildFor(seconds);
        return missing * 1_000L * seconds / (before - missing);
    }

    private void assertEstimateCovers(final long expectedMs) {
        final JsonNode status = status();
        final long leastMs = status.get("leastMs").longValue();
        final long mostMs = status.get("mostMs").longValue();
        assertThat(expectedMs).isBetween(leastMs, mostMs);
        assertThat(mostMs).as("the estimate is narrow").isLessThan(2 * leastMs);
    }

    private RebuildLimitRow limit() {
        return site.queries.rebuildLimits().getFirst();
    }

    private JsonNode status() {
        return Cli.parse(Json.page(Recovery.of(site.queries, Observation.ofPast(site.queries))
                .page(site.diagnosis())
                .json()));
    }

    private void rebuildFor(final int seconds) {
        for (int i = 0; i < seconds; i++) {
            tick();
            while (!running.isEmpty() && running.getFirst().endSecond <= second) {
                final long number = running.removeFirst().number;
                if (takesSlots) {
                    site.run("{'command':'endRepositions','em':21,'version':0,'ended':[{'first':%d,'last':%<d}]}"
                            .formatted(number));
                }
                missing--;
            }
            boolean isRefused = false;
            while (running.size() < maxCopies && !isRefused) {
                isRefused = !startCopy();
            }
            site.run("{'command':'emHeartbeat','em':21,'missingOneLeft':%d,'waitingForSlot':%d,'slotsNeeded':%d%s}"
                    .formatted(missing, isRefused ? missing - running.size() : 0, 2 * missing, heartbeatExtras));
        }
    }

    /** Requests the rebuild of a segment of each pair of neighbouring sources in turn, until one is granted. */
    private boolean startCopy() {
        for (int i = 0; i < NODES - 1; i++) {
            final int pair = missing - running.size() + i;
            final JsonNode item = site.reply(
                            ("{'command':'reserveForReposition','em':21,'version':2,'kind':'RECOVER','takesSlots':%b,"
                                            + "'items':[{'tier':'CAPACITY','provision':'THICK','replicas':3,"
                                            + "'segmentBytes':%d,'sources':[%d,%d],'replace':1,'redundancyLeft':1}]}")
                                    .formatted(
                                            takesSlots,
                                            segmentBytes,
                                            2 + pair % (NODES - 1),
                                            2 + (pair + 1) % (NODES - 1)))
                    .at("/items/0");
            if (item.get("result").stringValue().equals("OK")) {
                running.add(new Running(item.path("reposition").asLong(0), second + copySeconds));
                return true;
            }
            assertThat(item.get("result").stringValue()).isEqualTo("NO_SLOT");
        }
        return false;
    }

    private void tick() {
        site.runUnchecked("{'tick':1000}");
        second++;
        for (int id = 2; id <= NODES; id++) {
            keepAlive(id);
        }
    }

    private void keepAlive(final int chunk) {
        site.run(("{'command':'keepAlive','chunk':%d,'fence':'last','linkMegabits':%d,'linkBestMegabits':%<d,"
                        + "'tiers':{'CAPACITY':{'total':%d}}}")
                .formatted(chunk, linkMegabits[chunk], 4_000_000 * MIB));
    }
}

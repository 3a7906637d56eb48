package io.stowage.tools.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.client.blocking.BlockingQueries;
import io.stowage.client.blocking.ChunkRow;
import io.stowage.client.blocking.internal.HoldingRow;
import io.stowage.client.blocking.internal.ManagerQueries;
import io.stowage.codecs.AdminState;
import io.stowage.codecs.CommandHeaderEncoder;
import io.stowage.codecs.Health;
import io.stowage.codecs.Isolation;
import io.stowage.codecs.MessageHeaderEncoder;
import io.stowage.codecs.Role;
import io.stowage.common.status.HealthText;
import io.stowage.common.status.Recovery;
import io.stowage.common.text.OutputStyle;
import io.stowage.engine.state.Limits;
import io.stowage.scenario.EngineTarget;
import io.stowage.scenario.ScenarioRunner;
import io.stowage.server.health.Diagnosis;
import io.stowage.server.health.Finding;
import io.stowage.server.health.HealthCode;
import io.stowage.server.health.Level;
import io.stowage.server.health.Observation;
import io.stowage.tools.Cli;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/**
 * Tests the health findings of a real engine for every combination of chunk, node and extent manager state. Only the
 * healthy combinations may be reported as OK.
 */
class AllStatesTest {
    private static final long MIB = 1 << 20;
    private static final long TIB = 1L << 40;
    private static final int EM = 21;

    /**
     * The state of the extent manager. {@code RESPONSIVE} and {@code UNRESPONSIVE} have reported a segment on chunk 1;
     * {@code RESERVATION_ONLY} has only a reservation there, as after {@code stowage alloc}.
     */
    enum ManagerState {
        NONE,
        RESPONSIVE,
        UNRESPONSIVE,
        UNRESPONSIVE_AND_EMPTY,
        RESERVATION_ONLY
    }

    @Test
    void shouldReportOkOnlyForHealthyStates() {
        for (final Health health : EnumSet.complementOf(EnumSet.of(Health.SBE_UNKNOWN, Health.NULL_VAL))) {
            for (final Isolation isolation :
                    EnumSet.complementOf(EnumSet.of(Isolation.SBE_UNKNOWN, Isolation.NULL_VAL))) {
                for (final AdminState admin : EnumSet.complementOf(
                        EnumSet.of(AdminState.SBE_UNKNOWN, AdminState.NULL_VAL, AdminState.REMOVED))) {
                    for (final ManagerState manager : ManagerState.values()) {
                        // Nothing can be reserved on a chunk that has never sent a keepalive.
                        if (health != Health.INITIALIZING || manager != ManagerState.RESERVATION_ONLY) {
                            check(health, isolation, admin, manager);
                        }
                    }
                }
            }
        }
    }

    private static void check(
            final Health health, final Isolation isolation, final AdminState admin, final ManagerState manager) {
        try (Site site = new Site(6, TIB, health != Health.INITIALIZING).with(health, isolation, admin, manager)) {
            final ChunkRow chunk = site.queries.chunks().getFirst();
            assertThat(List.<Object>of(chunk.health(), chunk.isolation(), chunk.adminState()))
                    .containsExactly(health, isolation, admin);

            final Diagnosis diagnosis = site.diagnosis();
            assertThat(diagnosis.findings())
                    .as("%s, %s, %s, extent manager %s", health, isolation, admin, manager)
                    .extracting(Finding::code)
                    .containsExactlyInAnyOrderElementsOf(expected(health, isolation, admin, manager));
            assertThat(diagnosis.level() == Level.OK)
                    .isEqualTo(health == Health.HEALTHY
                            && isolation == Isolation.NONE
                            && admin == AdminState.IN_USE
                            && manager != ManagerState.UNRESPONSIVE);
            final String recovery = site.recovery();
            for (final Finding finding : diagnosis.findings()) {
                assertThat(finding.hint()).doesNotContainPattern("\\b(CHUNK|NODE|EM)\\b");
                assertThat(recovery).contains(finding.code().name());
                assertThat(site.health()).containsOnlyOnce(" " + finding.text());
            }
        }
    }

    private static Set<HealthCode> expected(
            final Health health, final Isolation isolation, final AdminState admin, final ManagerState manager) {
        final Set<HealthCode> codes = EnumSet.noneOf(HealthCode.class);
        final boolean hasSegment = manager == ManagerState.RESPONSIVE || manager == ManagerState.UNRESPONSIVE;
        switch (health) {
            case INITIALIZING -> codes.add(HealthCode.CHUNK_UNHEARD);
            case WARNING -> codes.add(HealthCode.CHUNK_FAULTY);
            case DISCONNECTED ->
                codes.add(isolation == Isolation.MAINTENANCE ? HealthCode.MAINTENANCE : HealthCode.CHUNK_SILENT);
            case LOST -> codes.add(HealthCode.CHUNK_LOST);
            default -> {}
        }
        if (isolation == Isolation.MAINTENANCE && health != Health.DISCONNECTED) {
            codes.add(HealthCode.NODE_MAINTENANCE);
        }
        if (isolation == Isolation.SUBHEALTH && admin == AdminState.IN_USE) {
            codes.add(HealthCode.CHUNK_ISOLATED);
        }
        if (admin == AdminState.REMOVING && !hasSegment && manager != ManagerState.RESERVATION_ONLY) {
            codes.add(HealthCode.CHUNK_EMPTIED);
        } else if (admin == AdminState.REMOVING && health != Health.LOST) {
            codes.add(HealthCode.REMOVAL_STUCK);
        }
        if (health == Health.LOST && hasSegment) {
            codes.add(HealthCode.SEGMENT_MISSING);
        }
        if (manager == ManagerState.UNRESPONSIVE) {
            codes.add(HealthCode.EM_SILENT);
        }
        return codes;
    }

    @Test
    void shouldGuideTheOperatorFromALostChunkToItsRemoval() {
        try (Site site =
                new Site(6, TIB).with(Health.LOST, Isolation.NONE, AdminState.IN_USE, ManagerState.UNRESPONSIVE)) {
            assertThat(site.recovery())
                    .startsWith(
                            "missing   1 segment; extent manager 21 has been unresponsive for 40 s, so nothing rebuilds it\n");
            assertThat(site.health())
                    .contains("CHUNK_LOST: 1 chunk lost: 1 segment not rebuilt yet", "-> start it;")
                    .doesNotContain("stowage node remove");

            site.run("{'command':'emHeartbeat','em':21}");
            assertThat(site.recovery())
                    .startsWith("missing   1 segment; no extent manager has reported that it is rebuilding it\n")
                    .contains("time left not known until an extent manager starts rebuilding");

            site.run("{'command':'emHeartbeat','em':21,'missingAtRisk':1,'missingOneLeft':0,'missingMoreLeft':0,"
                    + "'waitingForSlot':0,'waitingForSpace':0,'slotsNeeded':2}");
            assertThat(site.recovery()).startsWith("missing   1 segment: 1 of extents with no redundancy left\n");

            site.report(2, 2);
            site.run("{'command':'emHeartbeat','em':21,'missingAtRisk':0,'missingOneLeft':0,'missingMoreLeft':0,"
                    + "'waitingForSlot':0,'waitingForSpace':0,'slotsNeeded':0}");
            assertThat(site.recovery()).startsWith("missing   nothing\n");
            assertThat(site.health())
                    .startsWith("WARN CHUNK_LOST: 1 chunk lost: no segment is missing")
                    .contains("'stowage node remove n1'");
        }
    }

    @Test
    void shouldJudgeTheSlotsOfARebuildByItsPool() {
        try (Site site =
                new Site(6, TIB).with(Health.LOST, Isolation.NONE, AdminState.IN_USE, ManagerState.RESPONSIVE)) {
            site.run("{'command':'createPool','name':'other'}");
            site.run("{'command':'setPoolConfig','pool':2,'key':'REPOSITION_LIMIT_PER_CHUNK','value':0}");
            assertThat(site.health()).doesNotContain("blocked");

            site.run("{'command':'setPoolConfig','pool':1,'key':'REPOSITION_LIMIT_PER_CHUNK','value':0}");
            assertThat(site.health().replaceAll("\\s+", " "))
                    .contains(
                            "the rebuild is blocked: REPOSITION_LIMIT_PER_CHUNK is 0 in pool default",
                            "'stowage config reset REPOSITION_LIMIT_PER_CHUNK --pool default'")
                    .doesNotContain("pool other");

            site.run("{'command':'setConfig','key':'REPOSITION_LIMIT_PER_CHUNK','value':0}");
            site.run("{'command':'setPoolConfig','pool':1,'key':'REPOSITION_LIMIT_PER_CHUNK','value':3}");
            assertThat(site.health()).doesNotContain("blocked");
            assertThat(site.recovery()).contains("of 15 slots");
        }
    }

    @Test
    void shouldNameTheSettingThatBlocksARebuild() {
        try (Site site =
                new Site(6, TIB).with(Health.LOST, Isolation.NONE, AdminState.IN_USE, ManagerState.RESPONSIVE)) {
            assertThat(site.health()).doesNotContain("blocked");

            site.run("{'command':'setConfig','key':'REPOSITION_LIMIT_PER_CHUNK','value':0}");
            assertThat(site.health())
                    .contains(
                            "WARN RECOVERY_BLOCKED: the rebuild is blocked: REPOSITION_LIMIT_PER_CHUNK is 0",
                            "'stowage config reset REPOSITION_LIMIT_PER_CHUNK'");

            site.report(2, 2);
            assertThat(site.health()).as("nothing is left to rebuild").doesNotContain("blocked");
        }
    }

    @Test
    void shouldNotSayThatNoSegmentIsMissingWhileOthersAre() {
        try (Site site =
                new Site(6, TIB).with(Health.LOST, Isolation.NONE, AdminState.IN_USE, ManagerState.RESPONSIVE)) {
            site.report(2, 2);
            site.run("{'command':'emHeartbeat','em':21,'missingAtRisk':0,'missingOneLeft':4,'missingMoreLeft':0,"
                    + "'waitingForSlot':0,'waitingForSpace':0,'slotsNeeded':8}");

            assertThat(site.health())
                    .contains("1 chunk lost: no segment is left there", "4 segments to be rebuilt")
                    .doesNotContain("no segment is missing");
        }
    }

    @Test
    void shouldNameTheOwnerOfAManualReservationOnALostChunk() {
        try (Site site =
                new Site(6, TIB).with(Health.LOST, Isolation.NONE, AdminState.IN_USE, ManagerState.RESERVATION_ONLY)) {
            assertThat(site.health()).contains("256 MiB still reserved there", "'stowage em remove 21'");
        }
    }

    @Test
    void shouldDistinguishARunningRemovalFromAStuckOne() {
        try (Site site =
                new Site(6, TIB).with(Health.HEALTHY, Isolation.NONE, AdminState.REMOVING, ManagerState.RESPONSIVE)) {
            assertThat(site.health())
                    .contains("1 chunk being removed: 1 segment left; extent manager 21 is not copying");

            site.run("{'command':'reserveForReposition','em':21,'version':2,'kind':'MIGRATE','takesSlots':true,'items':"
                    + "[{'tier':'CAPACITY','provision':'THICK','replicas':1,'sources':[1],'replace':1}]}");
            assertThat(site.health()).startsWith("WARN CHUNK_REMOVING: 1 chunk being removed: 1 segment left\n");
        }
    }

    @Test
    void shouldShowAnUnresponsiveExtentManagerAndItsConsequencesAsOneItem() {
        try (Site site =
                new Site(6, TIB).with(Health.HEALTHY, Isolation.NONE, AdminState.REMOVING, ManagerState.UNRESPONSIVE)) {
            assertThat(site.health().lines().filter(line -> !line.startsWith(" ")))
                    .singleElement()
                    .asString()
                    .startsWith("WARN EM_SILENT");
            assertThat(site.health()).contains("\n    causes REMOVAL_STUCK: ").doesNotContain("cancel-removal");
            assertThat(HealthText.of(site.diagnosis(), Integer.MAX_VALUE, false))
                    .contains("cancel-removal");
            assertThat(site.recovery()).contains("(causes REMOVAL_STUCK)").doesNotContain("REMOVAL_STUCK:");
            assertThat(String.valueOf(site.diagnosis().page().get("findings")))
                    .contains("code=REMOVAL_STUCK", "code=EM_SILENT");

            site.run("{'command':'emHeartbeat','em':21}");
            assertThat(site.health()).startsWith("WARN REMOVAL_STUCK");
        }
    }

    @Test
    void shouldGroupMissingSegmentsOnlyUnderACauseOfAllOfThem() {
        try (Site site =
                new Site(6, TIB).with(Health.LOST, Isolation.NONE, AdminState.IN_USE, ManagerState.RESPONSIVE)) {
            assertThat(site.health()).startsWith("WARN CHUNK_LOST").contains("causes SEGMENT_MISSING");

            site.run("{'command':'emHeartbeat','em':21,'missingAtRisk':0,'missingOneLeft':2,'missingMoreLeft':0,"
                    + "'waitingForSlot':0,'waitingForSpace':0,'slotsNeeded':4}");
            assertThat(site.health()).contains("WARN SEGMENT_MISSING").doesNotContain("causes");
        }
    }

    /**
     * With this many space rows, the engine looks up those of the lost and the draining chunk instead of scanning them
     * all.
     */
    @Test
    void shouldCountLostAndDrainingSegmentsAmongManyRows() {
        try (Site site =
                new Site(20, TIB).with(Health.LOST, Isolation.NONE, AdminState.IN_USE, ManagerState.RESPONSIVE)) {
            site.report(2, IntStream.rangeClosed(1, 20).toArray());
            site.run("{'command':'removeChunk','chunk':2}");

            assertThat(new ManagerQueries(site.queries).holdings())
                    .containsExactly(new HoldingRow(EM, true, 20 * 256 * MIB, 1, 1, 0));
        }
    }

    @Test
    void shouldSayThatNoExtentFits() {
        try (Site site = new Site(4, 260 * MIB)) {
            assertThat(site.health())
                    .startsWith(
                            "ERROR CHUNK_TOO_SMALL: 4 chunks in which no extent of 256 MiB fits: new data is refused")
                    .contains("chunk 1 (n1:10201): 260 MiB, of which new data leaves 5.0 % free")
                    .doesNotContain("POOL_FULL");

            site.run("{'command':'setConfig','key':'EXTENT_BYTES','value':33554432}");
            assertThat(site.health()).isEqualTo("OK");

            site.keepAlive(1, 0, false);
            assertThat(site.health())
                    .startsWith("WARN CHUNK_TOO_SMALL: 1 chunk")
                    .contains("offers no space");
        }
    }

    @Test
    void shouldReportAChunkThatShrankBelowItsDataInAnEmptyPool() {
        try (Site site =
                new Site(6, TIB).with(Health.HEALTHY, Isolation.NONE, AdminState.IN_USE, ManagerState.RESPONSIVE)) {
            site.run("{'command':'setConfig','key':'EXTENT_BYTES','value':33554432}");
            site.report(2, 1, 2, 3, 4, 5, 6);

            site.keepAlive(1, 256 * MIB, false);
            assertThat(site.health()).doesNotContain("CHUNK_OVERFULL");

            site.keepAlive(1, 100 * MIB, false);
            assertThat(site.health())
                    .contains("WARN CHUNK_OVERFULL: 1 chunk with more space allocated than available")
                    .contains("chunk 1 (n1:10201): 156 MiB more than the 100 MiB of its CAPACITY tier");

            site.keepAlive(1, TIB, false);
            assertThat(site.health()).doesNotContain("CHUNK_OVERFULL");
        }
    }

    @Test
    void shouldReportAPoolFullIfNoChunkHasSpaceForAnExtent() {
        try (Site site = new Site(6, 500 * MIB)
                .with(Health.HEALTHY, Isolation.NONE, AdminState.IN_USE, ManagerState.RESPONSIVE)) {
            site.report(2, 1, 2, 3, 4, 5, 6);

            assertThat(site.health()).startsWith("ERROR POOL_FULL").contains("too few nodes have space for an extent");
        }
    }

    @Test
    void shouldNotSuggestFreeingSpaceIfChunksAreOnlyUnavailable() {
        try (Site site = new Site(5, TIB)) {
            site.run("{'command':'connectEm','em':21,'incarnation':1}");
            site.run(
                    "{'command':'reserveForAllocation','em':21,'version':1,'items':[{'tier':'CAPACITY','provision':'THICK','replicas':3}]}");
            for (int node = 1; node <= 3; node++) {
                site.run("{'command':'maintenance','node':%d,'on':true,'force':true}".formatted(node));
            }

            assertThat(site.diagnosis().findings())
                    .filteredOn(finding -> finding.code() == HealthCode.POOL_FULL)
                    .singleElement()
                    .satisfies(
                            finding -> assertThat(finding.summary()).endsWith("too many of its chunks are unavailable"))
                    .satisfies(finding -> assertThat(finding.hint()).startsWith("the disks are not full: bring back"));
        }
    }

    /**
     * A test cluster with one chunk per node, on an engine that runs in the calling thread. Its scenario lines may use
     * single quotes in place of double quotes.
     */
    static final class Site implements AutoCloseable {
        private final EngineTarget engine;
        private final ScenarioRunner runner;
        final BlockingQueries queries = BlockingQueries.over(this::ask);
        private final int chunks;
        private final long bytes;

        Site(final int chunks, final long bytes) {
            this(chunks, bytes, true);
        }

        Site(final int chunks, final long bytes, final boolean firstSendsKeepalive) {
            this(new Limits(32, 32, 2, 64, 4, 64, 64, 64), chunks, bytes, firstSendsKeepalive);
        }

        /** Creates a cluster without chunks. */
        Site(final Limits limits) {
            this(limits, 0, 0, true);
        }

        private Site(final Limits limits, final int chunks, final long bytes, final boolean firstSendsKeepalive) {
            engine = new EngineTarget(limits, false);
            runner = new ScenarioRunner(engine);
            this.chunks = chunks;
            this.bytes = bytes;
            for (int id = 1; id <= chunks; id++) {
                run("{'command':'registerNode','name':'n%d','dataIp':'10.0.0.%<d','zone':'z','rack':'r%<d'}"
                        .formatted(id));
                run("{'command':'registerChunk','ip':'10.0.0.%d','port':10201}".formatted(id));
                if (id > 1 || firstSendsKeepalive) {
                    keepAlive(id, bytes, false);
                }
            }
        }

        DirectBuffer ask(final MutableDirectBuffer frame, final int length) {
            new CommandHeaderEncoder()
                    .wrap(frame, MessageHeaderEncoder.ENCODED_LENGTH)
                    .clusterHigh(engine.clusterHigh())
                    .clusterLow(engine.clusterLow())
                    .role(Role.OPERATOR);
            return engine.exchange(frame, length);
        }

        Site with(final Health health, final Isolation isolation, final AdminState admin, final ManagerState manager) {
            if (manager != ManagerState.NONE) {
                run("{'command':'connectEm','em':21,'incarnation':1}");
            }
            switch (manager) {
                case RESPONSIVE, UNRESPONSIVE -> report(1, 1);
                case UNRESPONSIVE_AND_EMPTY -> report(1);
                case RESERVATION_ONLY ->
                    run("{'command':'reserveForAllocation','em':21,'version':1,'items':"
                            + "[{'tier':'CAPACITY','provision':'THICK','replicas':1,'exclude':[2,3,4,5,6]}]}");
                default -> {}
            }
            final boolean isUnresponsive = health != Health.HEALTHY && health != Health.WARNING;
            if (health == Health.INITIALIZING) {
                run("{'command':'setConfig','key':'CHUNK_SESSION_TIMEOUT_MS','value':60000}");
            }
            for (int round = 0; round < 4; round++) {
                runner.runLine("{\"tick\":10000,\"step\":5000}");
                for (int id = isUnresponsive ? 2 : 1; id <= chunks; id++) {
                    keepAlive(id, bytes, id == 1 && health == Health.WARNING);
                }
            }
            if (manager == ManagerState.RESPONSIVE) {
                run("{'command':'emHeartbeat','em':21}");
            }
            if (health == Health.LOST) {
                run("{'command':'declareLost','chunk':1}");
            }
            if (isolation != Isolation.NONE) {
                run(
                        isolation == Isolation.MAINTENANCE
                                ? "{'command':'maintenance','node':1,'on':true,'force':true}"
                                : "{'command':'isolate','chunk':1,'on':true}");
            }
            if (admin == AdminState.REMOVING) {
                run("{'command':'removeChunk','chunk':1}");
            }
            return this;
        }

        /** Runs a scenario line and returns its reply. */
        JsonNode reply(final String line) {
            return Cli.parse(runner.runLine(line.replace('\'', '"')));
        }

        void keepAlive(final int chunk, final long total, final boolean warning) {
            run("{'command':'keepAlive','chunk':%d,'fence':'last','warning':%b,'tiers':{'CAPACITY':{'total':%d}}}"
                    .formatted(chunk, warning, total));
        }

        /** Sends a space report with one 256 MiB segment on each of the given chunks. */
        void report(final int version, final int... chunkIds) {
            final String rows = IntStream.of(chunkIds)
                    .mapToObj(
                            chunk -> "{'chunk':" + chunk
                                    + ",'tier':'CAPACITY','provision':'THICK','priority':'NORMAL','segments':1,'bytes':268435456}")
                    .collect(Collectors.joining(","));
            run("{'command':'reportSpace','em':21,'version':%d,'rows':[%s]}".formatted(version, rows));
        }

        /** Runs a scenario line without checking its result. */
        String runUnchecked(final String line) {
            return runner.runLine(line.replace('\'', '"'));
        }

        void run(final String command) {
            runUnchecked(command);
            runner.runLine("{\"expect\":{\"result\":\"OK\"}}");
        }

        /** Returns the findings except CLOCKS_DIFFER, because the engine runs on a simulated clock. */
        Diagnosis diagnosis() {
            return new Diagnosis(Diagnosis.of(Observation.of(queries, List.of())).findings().stream()
                    .filter(finding -> finding.code() != HealthCode.CLOCKS_DIFFER)
                    .toList());
        }

        String health() {
            return HealthText.of(diagnosis(), 5, false);
        }

        String recovery() {
            return Recovery.of(queries, Observation.of(queries, List.of()))
                    .page(diagnosis())
                    .text(OutputStyle.PLAIN);
        }

        @Override
        public void close() {
            engine.close();
        }
    }
}

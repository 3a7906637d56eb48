package io.stowage.common.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.client.blocking.ChunkRow;
import io.stowage.client.blocking.ClusterStatus;
import io.stowage.client.blocking.Licence;
import io.stowage.client.blocking.NodeRow;
import io.stowage.client.blocking.internal.HeadroomRow;
import io.stowage.client.blocking.internal.LossRow;
import io.stowage.client.blocking.internal.ObstacleRow;
import io.stowage.client.blocking.internal.RecoveryRow;
import io.stowage.client.blocking.internal.SilentChunk;
import io.stowage.client.blocking.internal.SteeringStatus;
import io.stowage.client.blocking.internal.TroubleRow;
import io.stowage.client.internal.access.MemberAnswer;
import io.stowage.codecs.AdminState;
import io.stowage.codecs.ApplicationCall;
import io.stowage.codecs.FailureDomain;
import io.stowage.codecs.Health;
import io.stowage.codecs.Isolation;
import io.stowage.codecs.PolicyObstacle;
import io.stowage.codecs.Reason;
import io.stowage.codecs.Role;
import io.stowage.codecs.SilenceHold;
import io.stowage.codecs.Tier;
import io.stowage.codecs.TroubleKind;
import io.stowage.codecs.wire.MemberStatus;
import io.stowage.server.health.Concern;
import io.stowage.server.health.DataSafety;
import io.stowage.server.health.Diagnosis;
import io.stowage.server.health.ExtentSize;
import io.stowage.server.health.Finding;
import io.stowage.server.health.Fleet;
import io.stowage.server.health.HealthCode;
import io.stowage.server.health.Holdings;
import io.stowage.server.health.Level;
import io.stowage.server.health.Moves;
import io.stowage.server.health.Observation;
import io.stowage.server.health.SettingText;
import io.stowage.server.health.SurvivalSpace;
import io.stowage.server.health.UnresponsiveFindings;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests the health findings for a cluster: their severity, affected components, deadlines and remedies. */
class DiagnosisTest {
    private static final long NOW_MS = 1_800_000_000_000L;
    private static final long TIB = 1L << 40;
    private static final SteeringStatus STEERING = new SteeringStatus(0, 0, 0, 0, 0, 0, 0, 0);

    /** The inputs of a diagnosis. They describe a healthy cluster until a test changes a field. */
    private static final class DiagnosisInputs {
        private ClusterStatus status = status(9, 9, 0);
        private long clockSkewMs;
        private List<HeadroomRow> headroom = headroomRows(TIB, 5 * TIB);
        private List<LossRow> losses = List.of();
        private List<SilentChunk> unresponsive = List.of();
        private List<Integer> emsWithMissingReports = List.of();
        private List<TroubleRow> faults = List.of();
        private List<MemberAnswer> members = List.of();
        private List<MemberStatus> memberStatus = List.of();
        private SteeringStatus steering = STEERING;
        private List<RecoveryRow> recovery = List.of();
        private List<ObstacleRow> obstacles = List.of();
        private Holdings holdings = Holdings.NONE;
        private Fleet fleet = Fleet.NONE;

        private Diagnosis diagnosis() {
            return Diagnosis.of(new Observation(
                    status,
                    clockSkewMs,
                    Licence.UNLIMITED,
                    headroom,
                    losses,
                    unresponsive,
                    emsWithMissingReports,
                    faults,
                    members,
                    memberStatus,
                    steering,
                    recovery,
                    List.of(),
                    obstacles,
                    holdings,
                    new ExtentSize(256 << 20, 50_000),
                    true,
                    SettingText.NONE,
                    List.of(),
                    List.of(),
                    SurvivalSpace.NONE,
                    Moves.NONE,
                    DataSafety.NONE,
                    List.of(),
                    List.of(),
                    fleet));
        }
    }

    private final DiagnosisInputs inputs = new DiagnosisInputs();

    @Test
    void shouldNameEachMemberWithAFault() {
        inputs.memberStatus = List.of(
                new MemberStatus(0, true, 9, 64, 29_000, TIB, 256, 900_000, false, NOW_MS, false, 0, true),
                new MemberStatus(1, true, 9, 0, 0, 255, 256, 3_000_000, true, 0, false, NOW_MS, true),
                new MemberStatus(2, false, 1, 8, 30_000, 0, 256, 100, false, NOW_MS, true, 0, true));

        assertThat(inputs.diagnosis().findings())
                .map(each -> each.code() + " "
                        + each.concerns().stream().map(Concern::id).toList())
                .containsExactly(
                        "SERVER_DISK_FULL [1, 2]",
                        "MEMBER_DISK_SLOW [1]",
                        "MEMBER_LAGGING [2]",
                        "CERTIFICATE_NAME_MISMATCH [2]",
                        "ENTRIES_MAY_BE_LOST [1]");
    }

    @Test
    void shouldNameTheClientsThatHoldTheFeatureLevel() {
        inputs.faults = List.of(
                new TroubleRow(TroubleKind.CLIENT_OUTDATED, 6, Reason.NONE, Role.EXTENT_MANAGER.value(), 2, "", 0, ""),
                new TroubleRow(
                        TroubleKind.CLIENT_OUTDATED, 7, Reason.NONE, Role.CHUNK.value(), 2, "", 0, "n1 at 10.0.0.1"));

        assertThat(inputs.diagnosis().findings()).singleElement().satisfies(finding -> {
            assertThat(finding.text())
                    .isEqualTo(
                            "CLIENT_OUTDATED: feature level 9 waits for the upgrade of chunk n1 at 10.0.0.1 (version 0.7) and 1 other client");
            assertThat(finding.concerns()).map(Concern::name).containsExactly("chunk n1 at 10.0.0.1", "extent manager");
        });
    }

    @Test
    void shouldFindNothingInAHealthyClusterWithHeadroom() {
        assertThat(inputs.diagnosis().level()).isEqualTo(Level.OK);
        assertThat(inputs.diagnosis().findings()).isEmpty();
        assertThat(HealthText.of(inputs.diagnosis(), 5, false)).isEqualTo("OK");
    }

    @Test
    void shouldListARefusedReportBeforeMissingReports() {
        inputs.faults =
                List.of(new TroubleRow(TroubleKind.REPORT_REFUSED, 7, Reason.UNKNOWN_CHUNK_IN_ROW, 0, 4, "", 0, ""));
        assertThat(inputs.diagnosis().level()).isEqualTo(Level.WARN);

        inputs.emsWithMissingReports = List.of(7);
        assertThat(HealthText.of(inputs.diagnosis(), 5, false))
                .startsWith("ERROR REPORT_REFUSED: the reports of 1 extent manager are refused")
                .contains("extent manager 7: has segments on chunk 4, which is not known", "--id CHUNK")
                .contains("extent manager 7: is running, but its report is refused");
    }

    @Test
    void shouldReportMissingAndDuplicateDisks() {
        inputs.faults = List.of(
                new TroubleRow(TroubleKind.DISK_GONE, 2, Reason.NONE, 0, 0, "", 0, "no directory /d\n\u001b[2J"),
                new TroubleRow(TroubleKind.REGISTRATION_REFUSED, 3, Reason.CHUNK_ELSEWHERE, 0, 3, "10.0.0.9", 7, ""));

        assertThat(HealthText.of(inputs.diagnosis(), 5, false))
                .contains("WARN DISK_GONE: 1 chunk without its disk", "chunk 2: no directory /d??[2J")
                .contains("WARN CHUNK_DUPLICATE", "chunk 3: refused at 10.0.0.9:7");
    }

    @Test
    void shouldReportStaleGoneAndUnknownSegments() {
        inputs.faults = List.of(
                new TroubleRow(TroubleKind.SEGMENTS_STALE, 7, Reason.NONE, 3, 40, "", 0, ""),
                new TroubleRow(TroubleKind.SEGMENTS_STALE, 8, Reason.NONE, 2, 2, "", 0, ""),
                new TroubleRow(TroubleKind.SEGMENTS_GONE, 7, Reason.NONE, 2, 1, "", 0, ""),
                new TroubleRow(TroubleKind.SEGMENTS_UNKNOWN, 7, Reason.NONE, 1, 98, "", 0, ""));

        assertThat(HealthText.of(inputs.diagnosis(), 5, false))
                .contains("ERROR SEGMENTS_GONE: 1 segment gone", "extent manager 7: 1 segment on chunk 2")
                .contains("WARN SEGMENTS_STALE: 42 segments", "extent manager 7: 40 segments, most on chunk 3")
                .contains("WARN SEGMENTS_UNKNOWN: 98 segments on the disks but in no extent table, not deleted");
    }

    @Test
    void shouldNameExampleExtents() {
        inputs.faults = List.of(
                new TroubleRow(TroubleKind.SEGMENTS_GONE, 7, Reason.NONE, 2, 1, "", 0, "5"),
                new TroubleRow(TroubleKind.SHARDS_DIFFER, 7, Reason.NONE, 0, 4, "", 0, "8, 9"),
                new TroubleRow(TroubleKind.REFRESH_UNPROTECTED, 7, Reason.NONE, 0, 1, "", 0, ""),
                new TroubleRow(TroubleKind.DISKS_UNLISTED, 7, Reason.NONE, 3, 2, "", 0, ""),
                new TroubleRow(TroubleKind.BLOCKS_DAMAGED, 7, Reason.NONE, 6, 12, "", 0, "4"),
                new TroubleRow(TroubleKind.SBE_UNKNOWN, 7, Reason.SBE_UNKNOWN, 0, 1, "", 0, ""));

        assertThat(HealthText.of(inputs.diagnosis(), 5, false))
                .contains("WARN BLOCKS_DAMAGED: 12 replicas", "affecting chunk 6; for example extent 4")
                .contains("on chunk 2; for example extent 5")
                .contains("ERROR SHARDS_DIFFER", "4 extents; for example extents 8, 9")
                .contains("WARN REFRESH_UNPROTECTED: 1 extent", "WARN DISKS_UNLISTED: 2", "affecting chunk 3");
    }

    @Test
    void shouldNameFailingCallsAndUnappliedPolicies() {
        inputs.faults = List.of(
                new TroubleRow(TroubleKind.CALLS_FAILING, 7, Reason.NONE, ApplicationCall.SAVE.value(), 40, "", 0, ""),
                new TroubleRow(TroubleKind.CALLS_FAILING, 8, Reason.NONE, 200, 1, "", 0, ""),
                new TroubleRow(
                        TroubleKind.POLICY_NOT_APPLIED,
                        7,
                        Reason.NONE,
                        PolicyObstacle.FEATURE_LEVEL.value(),
                        3,
                        "",
                        0,
                        ""));

        assertThat(HealthText.of(inputs.diagnosis(), 5, false))
                .contains("WARN CALLS_FAILING", "extent manager 7: cannot save extent 40", "unknown kind 200")
                .contains("WARN POLICY_NOT_APPLIED: the policy of 3 extents is not applied", "upgrade.level");
    }

    @Test
    void shouldNameTheLimitsThatAreNear() {
        inputs.faults = List.of(
                new TroubleRow(TroubleKind.LIMIT_NEAR, 0, Reason.NONE, 10, 8, "", 0, "limits.nodes"),
                new TroubleRow(TroubleKind.LIMIT_NEAR, 0, Reason.NONE, 4, 4, "", 0, "limits.pools"));

        assertThat(HealthText.of(inputs.diagnosis(), 5, false))
                .contains("LIMIT_NEAR: limits.nodes is nearly reached: 8 of 10", "limits.pools is reached: 4 of 4");
    }

    @Test
    void shouldWarnBeforeAPoolIsFull() {
        inputs.headroom = headroomRows(9 * TIB, TIB);
        assertThat(inputs.diagnosis().findings())
                .containsExactly(new Finding(
                        HealthCode.POOL_NEARLY_FULL,
                        Level.WARN,
                        "pool default, CAPACITY, takes only 1 TiB of new data",
                        List.of(new Concern("pool", 1, "default, CAPACITY", "9 of 10 TiB usable, 90.0 %; 10 TiB raw")),
                        "add chunks, or free space; 'stowage plan --add 1 disk to each node' shows the effect of more disks."
                                + " New nodes are fully usable only once 'stowage rebalance status' shows the pool as even. To get below 85 %, it needs about 602 GiB more disk capacity, or 512 GiB less"
                                + " data, including replicas"));

        inputs.headroom = headroomRows(9 * TIB, 0);
        assertThat(inputs.diagnosis().findings())
                .extracting(Finding::text)
                .containsExactly("POOL_FULL: pool default, CAPACITY, takes no new data");
        assertThat(inputs.diagnosis().level()).isEqualTo(Level.ERROR);
    }

    @Test
    void shouldWarnOfALossThatCannotBeFullyRebuilt() {
        inputs.losses = List.of(loss(4 * TIB, TIB, 3 * TIB));

        assertThat(HealthText.of(inputs.diagnosis(), 5, false)).isEqualTo("""
                WARN REBUILD_IMPOSSIBLE: pool default, CAPACITY, could not rebuild all that may be lost
                    pool 1 (default, CAPACITY): if chunk 1 is lost, about 25 % of it can be rebuilt; 3 TiB more on other nodes would allow a full rebuild
                    -> add chunks on other nodes, or free space; 'stowage status' shows what can be rebuilt""");
    }

    @Test
    void shouldNotWarnOfASiteThatIsTooSmallToRebuildAnything() {
        inputs.headroom = headroomRows(3 * TIB, 2 * TIB, 3);
        inputs.losses = List.of(loss(TIB, 0, 3 * TIB));

        assertThat(inputs.diagnosis().findings()).isEmpty();
    }

    /** Four nodes can rebuild after a loss. With one node lost, the other three cannot, which deserves a warning. */
    @Test
    void shouldWarnIfALostNodeLeavesTooFewForARebuild() {
        inputs.headroom = headroomRows(3 * TIB, 2 * TIB, 3);
        inputs.losses = List.of(loss(TIB, 0, 3 * TIB));
        inputs.fleet = new Fleet(
                IntStream.rangeClosed(1, 4)
                        .mapToObj(id -> chunk(id, id, id == 4 ? Health.LOST : Health.HEALTHY, Isolation.NONE))
                        .toList(),
                List.of(),
                List.of());

        assertThat(inputs.diagnosis().findings())
                .extracting(Finding::code)
                .containsExactly(HealthCode.CHUNK_LOST, HealthCode.REBUILD_IMPOSSIBLE);
    }

    @Test
    void shouldCountSegmentsOnLostChunksWithoutKnowingTheirOwners() {
        inputs.fleet = new Fleet(List.of(chunk(2, Health.LOST, Isolation.NONE)), List.of(), List.of());
        inputs.holdings = new Holdings(List.of(), Map.of(2, new Holdings.Contents(5, 0)), Set.of());

        assertThat(inputs.diagnosis().findings())
                .extracting(Finding::text)
                .contains(
                        "SEGMENT_MISSING: 5 segments to be rebuilt; no extent manager has reported that it is rebuilding them");
    }

    @Test
    void shouldNotCallALostChunkEmptyWhileReportsAreAwaited() {
        inputs.fleet = new Fleet(List.of(chunk(2, Health.LOST, Isolation.NONE)), List.of(), List.of());
        inputs.emsWithMissingReports = List.of(7);

        assertThat(HealthText.of(inputs.diagnosis(), 5, false))
                .contains("1 chunk lost: the contents are not known")
                .doesNotContain("chunk remove");
    }

    @Test
    void shouldReportWhenUnresponsiveChunksWillBeDeclaredLost() {
        inputs.status = status(9, 6, 3);
        inputs.unresponsive = List.of(
                new SilentChunk(3, 1, SilenceHold.MASS_FAILURE, NOW_MS + 1_500_000),
                new SilentChunk(4, 1, SilenceHold.MASS_FAILURE, NOW_MS + 1_500_000),
                new SilentChunk(5, 1, SilenceHold.NONE, NOW_MS + 60_000),
                new SilentChunk(7, 2, SilenceHold.MAINTENANCE, 0));

        assertThat(inputs.diagnosis().findings())
                .extracting(Finding::text)
                .containsExactly(
                        "CHUNK_SILENT: 1 chunk unresponsive, declared lost in 1 min 0 s (2027-01-15T08:01:00Z)",
                        "MASS_FAILURE: 2 chunks unresponsive at once, declared lost in 25 min 0 s (2027-01-15T08:25:00Z)",
                        "MAINTENANCE: 1 chunk unresponsive in maintenance, declared lost only by an operator");
    }

    @Test
    void shouldNameFaultyAndIsolatedChunks() {
        inputs.fleet = new Fleet(
                List.of(
                        chunk(1, Health.HEALTHY, Isolation.NONE),
                        chunk(3, Health.WARNING, Isolation.NONE),
                        chunk(4, Health.HEALTHY, Isolation.SUBHEALTH),
                        chunk(5, Health.HEALTHY, Isolation.SUBHEALTH),
                        chunk(6, Health.HEALTHY, Isolation.MAINTENANCE)),
                List.of(new NodeRow(1, "n1", "10.0.0.1", "z1", "r1", "", 6, false, 0)),
                List.of());

        assertThat(HealthText.of(inputs.diagnosis(), 1, false)).isEqualTo("""
                WARN CHUNK_FAULTY: 1 chunk reporting an error
                    chunk 3 (n1:10203)
                    -> check the storage daemon's log and the disk; 'stowage chunk replace 3' if the disk is failing
                WARN CHUNK_ISOLATED: 2 chunks isolated: they receive no new data
                    chunk 4 (n1:10204)
                    and 1 more; --all names them
                    -> 'stowage chunk peers 4' shows the paths; 'stowage chunk isolate 4 off' ends the isolation; likewise for the others""");
        assertThat(HealthText.of(inputs.diagnosis(), Integer.MAX_VALUE, true))
                .startsWith("\033[33mWARN\033[0m CHUNK_FAULTY")
                .contains("chunk 5 (n1:10205)")
                .doesNotContain("more", "chunk 6");
    }

    @Test
    void shouldNameExtentManagersWithMissingReports() {
        inputs.emsWithMissingReports = List.of(11, 12);

        assertThat(inputs.diagnosis().level()).isEqualTo(Level.ERROR);
        assertThat(inputs.diagnosis().findings().getFirst().concerns())
                .extracting(Concern::text)
                .containsExactly("extent manager 11", "extent manager 12");
    }

    @Test
    void shouldReportUnresponsiveMembersAndRemainingFaultTolerance() {
        assertThat(diagnoseMembers(3, 3).findings()).isEmpty();
        assertThat(diagnoseMembers(5, 4).findings())
                .containsExactly(Finding.of(
                        HealthCode.MEMBER_SILENT,
                        "1 member of 5 unresponsive; the cluster can lose 1 more",
                        List.of(Concern.of("member", 4, "host4:5710"))));
        assertThat(diagnoseMembers(3, 2).findings().getFirst().summary())
                .isEqualTo("1 member of 3 unresponsive; the cluster stops if it loses one more");
        assertThat(diagnoseMembers(3, 1).level()).isEqualTo(Level.ERROR);
    }

    @Test
    void shouldNotReportALostMajorityIfMembersRunButDoNotRespond() {
        final List<MemberAnswer> noAnswers = Stream.of(0, 1, 2)
                .map(id -> new MemberAnswer(id, "host" + id + ":5710", MemberAnswer.NONE, MemberAnswer.NONE))
                .toList();

        assertThat(UnresponsiveFindings.ofAll(noAnswers, Set.of(0, 1), "", "no answer")
                        .findings())
                .map(finding -> finding.level() + " " + finding.text())
                .containsExactly(
                        "error NO_ANSWER: no answer",
                        "warn MEMBER_SILENT: 1 member of 3 unresponsive; the cluster stops if it loses one more");
    }

    @Test
    void shouldReportMissingSegmentsAndADegradedNetwork() {
        inputs.steering = new SteeringStatus(4, 900, 3, 12, 0, 0, 0, 0);
        inputs.recovery = List.of(
                new RecoveryRow(1, 4, 2, 1_000, 0, 5, 0, 2_004, 0, 0),
                new RecoveryRow(2, 0, 0, 300, 0, 0, 300, 600, 0, 0));

        assertThat(inputs.diagnosis().findings())
                .extracting(Finding::text)
                .containsExactly(
                        "SEGMENT_MISSING: 1,302 segments to be rebuilt, 2 of extents with no redundancy left",
                        "NETWORK_POOR: 3 nodes with a degraded network, too many to isolate: the fault is in the network between them",
                        "UPLINK_POOR: 12 nodes in racks that other racks can barely reach");
    }

    @Test
    void shouldReportAStuckRecovery() {
        inputs.recovery = List.of(new RecoveryRow(2, 0, 0, 300, 0, 0, 300, 600, 0, 0));

        assertThat(inputs.diagnosis().findings())
                .extracting(Finding::code)
                .containsExactly(HealthCode.SEGMENT_MISSING, HealthCode.RECOVERY_STUCK);
    }

    @Test
    void shouldReportARebuildThatWaitsForSpaceReportsUnderItsCause() {
        inputs.recovery = List.of(new RecoveryRow(2, 0, 0, 300, 0, 0, 0, 600, 0, 0));
        inputs.emsWithMissingReports = List.of(3);

        assertThat(inputs.diagnosis().problems().getFirst().consequences())
                .extracting(Finding::text)
                .containsExactly("RECOVERY_BLOCKED: the rebuild is blocked: some extent managers have not reported");
    }

    @Test
    void shouldReportDataLoss() {
        inputs.obstacles = List.of(new ObstacleRow(2, 3, 0, 0), new ObstacleRow(4, 0, 60_000, 0));
        assertThat(inputs.diagnosis().level()).isEqualTo(Level.ERROR);
        assertThat(inputs.diagnosis().findings())
                .extracting(Finding::text)
                .containsExactly("DATA_LOST: data is lost: 3 segments cannot be rebuilt from what is left");

        // An extent manager that reports no count of lost segments is detected by its refused rebuild request.
        inputs.faults = List.of(new TroubleRow(TroubleKind.DATA_LOST, 5, Reason.SOURCES_LOST, 4, 3, "", 0, ""));
        assertThat(inputs.diagnosis().findings())
                .extracting(Finding::text)
                .containsExactly("DATA_LOST: data is lost: at least 4 segments cannot be rebuilt from what is left");
    }

    @Test
    void shouldReportADegradedNodeThatIsNotIsolated() {
        inputs.faults = List.of(new TroubleRow(TroubleKind.NODE_NEEDED, 5, Reason.NONE, 0, 0, "", 0, ""));

        assertThat(inputs.diagnosis().findings()).extracting(Finding::code).containsExactly(HealthCode.NODE_POOR);
    }

    @Test
    void shouldReportClockSkew() {
        inputs.clockSkewMs = 9_000;
        assertThat(inputs.diagnosis().findings()).isEmpty();

        inputs.clockSkewMs = 90_000;
        assertThat(inputs.diagnosis().findings())
                .extracting(Finding::text)
                .containsExactly("CLOCKS_DIFFER: the clocks of the cluster and of this machine are 1 min 30 s apart");
    }

    /** With a full disk the server journals no ticks, so the cluster's time falls behind. */
    @Test
    void shouldReportAFullDiskInsteadOfClockSkew() {
        inputs.clockSkewMs = 90_000;
        inputs.faults = List.of(new TroubleRow(
                TroubleKind.SERVER_DISK_FULL, -1, Reason.DISK_FULL, 256 << 20, 200 << 20, "", 0, "/data"));

        assertThat(inputs.diagnosis().findings())
                .extracting(Finding::code)
                .containsExactly(HealthCode.SERVER_DISK_FULL);
        assertThat(inputs.diagnosis().level()).isEqualTo(Level.ERROR);
    }

    /** Diagnoses a cluster of {@code count} members, of which only the first {@code responding} respond. */
    private Diagnosis diagnoseMembers(final int count, final int responding) {
        inputs.members = IntStream.range(0, count)
                .mapToObj(member -> new MemberAnswer(
                        member,
                        "host" + member + ":5710",
                        member < responding ? 0 : MemberAnswer.NONE,
                        MemberAnswer.NONE))
                .toList();
        return inputs.diagnosis();
    }

    private static LossRow loss(final long heldBytes, final long rebuiltBytes, final long missingBytes) {
        return new LossRow(heldBytes, rebuiltBytes, missingBytes, 1, 3, FailureDomain.CHUNK, 1, Tier.CAPACITY);
    }

    private static ChunkRow chunk(final int id, final Health health, final Isolation isolation) {
        return chunk(id, 1, health, isolation);
    }

    private static ChunkRow chunk(final int id, final int node, final Health health, final Isolation isolation) {
        return new ChunkRow(
                id, node, 1, "10.0.0.1", 10_200 + id, AdminState.IN_USE, health, isolation, 1, NOW_MS, TIB, 0, 0, 0, 0);
    }

    private static ClusterStatus status(final int chunks, final int eligible, final int disconnected) {
        return new ClusterStatus(
                new UUID(1, 1),
                1,
                NOW_MS,
                1,
                1,
                1,
                true,
                9 * TIB,
                TIB,
                0,
                0,
                3,
                chunks,
                eligible,
                eligible,
                disconnected,
                0,
                0,
                0,
                1,
                1,
                1,
                3);
    }

    private static List<HeadroomRow> headroomRows(final long allocatedBytes, final long newBytes) {
        return headroomRows(allocatedBytes, newBytes, 9);
    }

    private static List<HeadroomRow> headroomRows(final long allocatedBytes, final long newBytes, final int nodes) {
        return List.of(new HeadroomRow(
                allocatedBytes + newBytes,
                allocatedBytes,
                newBytes,
                0,
                newBytes,
                1,
                nodes,
                nodes,
                nodes,
                nodes,
                1,
                2,
                1,
                1,
                1,
                0,
                Tier.CAPACITY,
                FailureDomain.CHUNK,
                FailureDomain.CHUNK,
                "default"));
    }
}

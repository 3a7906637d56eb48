package io.stowage.engine;

import static io.stowage.engine.SafetyFixture.EM;
import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.codecs.BooleanType;
import io.stowage.codecs.CheckStopEncoder;
import io.stowage.codecs.CheckStopReplyDecoder;
import io.stowage.codecs.CompleteRemovalEncoder;
import io.stowage.codecs.RaiseChunkIdsEncoder;
import io.stowage.codecs.Reason;
import io.stowage.codecs.RemoveChunkEncoder;
import io.stowage.codecs.ReportFindingsEncoder;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.Role;
import io.stowage.codecs.StopAnswer;
import io.stowage.codecs.TroubleKind;
import io.stowage.engine.state.FeatureLevel;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests that segments which no extent table accounts for block removals and stop checks. */
class UnexplainedSegmentsTest {
    private static final int LAST = Integer.MAX_VALUE;

    private SafetyFixture fixture = new SafetyFixture();

    @AfterEach
    void close() {
        fixture.close();
    }

    @Test
    void shouldFollowRandomRangesLikeASetOfMarks() {
        final long seed = Long.getLong("tests.seed", System.nanoTime());
        final Random random = new Random(seed);
        final List<Set<Integer>> model = List.of(new HashSet<>(), new HashSet<>());
        fixture.connectEm(2, 1);
        for (int round = 0; round < 500; round++) {
            final int em = 1 + random.nextInt(2);
            final int from = 1 + random.nextInt(6);
            final int to = random.nextInt(from, 7);
            final Map<Integer, Integer> rows = new HashMap<>(Map.of(999, 1));
            for (int chunk = from; chunk <= to; chunk++) {
                switch (random.nextInt(4)) {
                    case 0 -> {
                        rows.put(chunk, 3);
                        model.get(em - 1).add(chunk);
                    }
                    case 1 -> rows.put(chunk, 0);
                    default -> model.get(em - 1).remove(chunk);
                }
            }
            report(em, BooleanType.FALSE, from, to, rows);
            assertThat(fixture.unexplainedChunks())
                    .as("seed %d", seed)
                    .hasSameElementsAs(model.stream().flatMap(Set::stream).toList());
        }
    }

    @Test
    void shouldKeepMarksAcrossRestartsUntilTheManagerIsRemoved() {
        report(EM, BooleanType.FALSE, 1, LAST, Map.of(2, 1));
        report(EM, BooleanType.FALSE, 0, 0, Map.of());
        fixture.restartFromSnapshot();
        fixture.connectEm(EM, 2);
        fixture.heartbeat(
                EM, beat -> beat.unknownSegments(1).unknownChunk(2).header().incarnation(2));
        fixture.heartbeat(EM, beat -> beat.header().incarnation(2));
        assertThat(fixture.unexplainedChunks()).containsExactly(2);

        fixture.removeEm(EM);
        fixture.connectEm(EM, 1);
        assertThat(fixture.unexplainedChunks()).isEmpty();
    }

    @Test
    void shouldUseTheHeartbeatOfAnOlderClient() {
        fixture.heartbeat(EM, beat -> beat.unknownSegments(4).unknownChunk(3));
        assertThat(fixture.unexplainedChunks()).containsExactly(3);
        fixture.heartbeat(EM, beat -> beat.unknownSegments(1).unknownChunk(5));
        assertThat(fixture.unexplainedChunks()).containsExactly(5);
        fixture.heartbeat(EM, _ -> {});
        assertThat(fixture.unexplainedChunks()).isEmpty();

        report(EM, BooleanType.FALSE, 1, LAST, Map.of());
        fixture.heartbeat(EM, beat -> beat.unknownSegments(1).unknownChunk(5));
        assertThat(fixture.unexplainedChunks()).isEmpty();
    }

    @Test
    void shouldNotCompleteARemovalByTheTotalsOfABackup() {
        drainChunk6();
        fixture.apply(
                0,
                buffer -> new RaiseChunkIdsEncoder()
                        .wrapAndApplyHeader(buffer, 0, fixture.headerEncoder)
                        .firstNewChunk(100)
                        .encodedLength());

        assertThat(completeRemoval(BooleanType.FALSE)).isEqualTo(Reason.REPORTS_MISSING);
        assertThat(completeRemoval(BooleanType.TRUE)).isEqualTo(Reason.NONE);
    }

    @Test
    void shouldCompleteARemovalOnlyWithTheOverride() {
        drainChunk6();
        report(EM, BooleanType.TRUE, 0, 0, Map.of());
        report(EM, BooleanType.FALSE, 1, 3, Map.of());
        assertThat(completeRemoval(BooleanType.FALSE)).isEqualTo(Reason.LISTING_DISKS);
        report(EM, BooleanType.FALSE, 4, LAST, Map.of(6, 1));
        assertThat(completeRemoval(BooleanType.FALSE)).isEqualTo(Reason.UNEXPLAINED_SEGMENTS);

        assertThat(completeRemoval(BooleanType.TRUE)).isEqualTo(Reason.NONE);
        fixture.addChunk(7, "r1");
        assertThat(fixture.unexplainedChunks()).as("the reused row").isEmpty();
    }

    @Test
    void shouldNotWaitForTheListingOfAnUnresponsiveOrReplacedProcess() {
        drainChunk6();
        fixture.connectEm(2, 1);
        report(2, BooleanType.TRUE, 0, 0, Map.of());
        fixture.tick(120_000);
        report(EM, BooleanType.TRUE, 0, 0, Map.of());
        fixture.connectEm(EM, 2);

        assertThat(completeRemoval(BooleanType.FALSE)).isEqualTo(Reason.NONE);
    }

    @Test
    void shouldNotAnswerYesForAMarkedChunk() {
        drainChunk6();
        fixture.heartbeat(EM, _ -> {});
        report(EM, BooleanType.TRUE, 0, 0, Map.of());
        assertThat(answer(2, BooleanType.FALSE)).isEqualTo(StopAnswer.PENDING);
        report(EM, BooleanType.FALSE, 1, LAST, Map.of(1, 1, 6, 1));

        assertThat(answer(2, BooleanType.FALSE)).isEqualTo(StopAnswer.YES);
        assertThat(answer(6, BooleanType.FALSE)).as("no totals").isEqualTo(StopAnswer.NOT_KNOWN);
        assertThat(fixture.local.reply(new CheckStopReplyDecoder()).ems().next().unexplainedChunk())
                .isEqualTo(6);
        assertThat(answer(1, BooleanType.FALSE)).as("inferred").isEqualTo(StopAnswer.NOT_KNOWN);
        fixture.reportSpread(_ -> {});
        assertThat(answer(1, BooleanType.FALSE)).as("counted").isEqualTo(StopAnswer.NOT_KNOWN);
        assertThat(answer(1, BooleanType.TRUE)).isEqualTo(StopAnswer.YES);
        assertThat(checkStop(Role.SERVICE_MANAGER, 1, BooleanType.TRUE)).isEqualTo(ResultCode.NOT_AUTHORISED);
        fixture.reportSpread(fixture.safetyVersion(), 1, _ -> {});
        assertThat(answer(1, BooleanType.FALSE)).isEqualTo(StopAnswer.NO);
        assertThat(answer(1, BooleanType.TRUE)).isEqualTo(StopAnswer.NO);
    }

    @Test
    void shouldListFindingsWithExamplesWhileTheyAreReported() {
        final ReportFindingsEncoder report = fixture.local.begin(new ReportFindingsEncoder(), fixture.em(EM, 1));
        report.unexplainedCount(0);
        final ReportFindingsEncoder.FindingsEncoder findings = report.findingsCount(2);
        findings.next().kind(TroubleKind.SHARDS_DIFFER).affected(9).chunk(2);
        findings.next().kind(TroubleKind.SERVER_DISK_FULL).affected(1).chunk(1);
        final ReportFindingsEncoder.ExamplesEncoder examples = report.examplesCount(6);
        examples.next().kind(TroubleKind.NULL_VAL).extent(1);
        examples.next().kind(TroubleKind.SEGMENTS_GONE).extent(-7);
        List.of(0, 1, 2, 3)
                .forEach(id -> examples.next().kind(TroubleKind.SHARDS_DIFFER).extent(id));
        fixture.local.submit(report.encodedLength());
        fixture.heartbeat(EM, beat -> beat.goneSegments(1).goneChunk(4));
        assertThat(fixture.faults()).containsExactly("SHARDS_DIFFER 1 2 9 0, 1, 2", "SEGMENTS_GONE 1 4 1 -7");

        report(EM, BooleanType.FALSE, 0, 0, Map.of());
        assertThat(fixture.faults()).containsExactly("SEGMENTS_GONE 1 4 1");
    }

    @Test
    void shouldMarkNothingAtLevel5() {
        fixture.close();
        fixture = new SafetyFixture(FeatureLevel.V0_5);
        drainChunk6();
        fixture.heartbeat(EM, beat -> beat.unknownSegments(1).unknownChunk(6));
        report(EM, BooleanType.TRUE, 1, LAST, Map.of(6, 1));

        assertThat(fixture.reason()).isEqualTo(Reason.NOT_AVAILABLE);
        assertThat(checkStop(Role.SERVICE_MANAGER, 6, BooleanType.TRUE)).isEqualTo(ResultCode.OK);
        assertThat(completeRemoval(BooleanType.FALSE)).isEqualTo(Reason.NONE);
    }

    private void drainChunk6() {
        fixture.reportSegments(2, 12, 12, 12, 12, 12);
        fixture.sendChunkCommand(RemoveChunkEncoder.TEMPLATE_ID, 6);
    }

    private Reason completeRemoval(final BooleanType override) {
        fixture.local.submit(fixture.local
                .begin(new CompleteRemovalEncoder(), fixture.operator())
                .chunk(6)
                .ignoreUnexplained(override)
                .encodedLength());
        return fixture.reason();
    }

    private StopAnswer answer(final int node, final BooleanType override) {
        fixture.local.require(checkStop(Role.OPERATOR, node, override));
        return fixture.local.reply(new CheckStopReplyDecoder()).answer();
    }

    private ResultCode checkStop(final Role role, final int node, final BooleanType override) {
        final CheckStopEncoder check = fixture.local
                .begin(new CheckStopEncoder(), fixture.sender(role, 0, 0))
                .owner(1)
                .durationMs(60_000)
                .ignoreUnexplained(override);
        check.nodesCount(1).next().node(node);
        return fixture.local.submit(check.encodedLength());
    }

    private void report(
            final int em,
            final BooleanType isListing,
            final int from,
            final int to,
            final Map<Integer, Integer> segments) {
        final ReportFindingsEncoder report = fixture.local
                .begin(new ReportFindingsEncoder(), fixture.em(em, 1))
                .listingDisks(isListing)
                .unexplainedFrom(from)
                .unexplainedTo(to);
        final ReportFindingsEncoder.UnexplainedEncoder rows = report.unexplainedCount(segments.size());
        segments.forEach((chunk, count) -> rows.next().chunk(chunk).segments(count));
        report.findingsCount(0);
        report.examplesCount(0);
        fixture.local.submit(report.encodedLength());
    }
}

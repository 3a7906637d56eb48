package io.stowage.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.codecs.AcceptLossEncoder;
import io.stowage.codecs.BooleanType;
import io.stowage.codecs.CheckStopEncoder;
import io.stowage.codecs.CheckStopReplyDecoder;
import io.stowage.codecs.CompleteRemovalEncoder;
import io.stowage.codecs.ConfigKey;
import io.stowage.codecs.ConnectEmEncoder;
import io.stowage.codecs.EmHeartbeatEncoder;
import io.stowage.codecs.EmHeartbeatReplyDecoder;
import io.stowage.codecs.Provision;
import io.stowage.codecs.RaiseChunkIdsEncoder;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.StopAnswer;
import io.stowage.codecs.TableState;
import io.stowage.codecs.wire.SpaceRowsWriter;
import io.stowage.codecs.wire.TableVersions;
import io.stowage.engine.local.LocalEngine;
import io.stowage.engine.local.Sender;
import io.stowage.engine.state.FeatureLevel;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the check of a restarted extent manager's first report. It begins with ten segments on each of six chunks. */
class IncompleteTableTest {
    private static final int EM = SafetyFixture.EM;
    private static final long CLOCK_INCARNATION = 1_800_000_000_000L;

    private SafetyFixture fixture = new SafetyFixture();
    private long incarnation = 1;
    private long version = 1;

    @AfterEach
    void close() {
        fixture.engine.verify();
        fixture.close();
    }

    @Test
    void shouldHoldTheChunksOfAnEmptyTableUntilTheRightOneIsBack() {
        restartWith();
        fixture.restartFromSnapshot();

        assertThat(fixture.faults()).containsExactly("TABLE_INCOMPLETE 1 6 60");
        assertThat(remove(6)).isEqualTo(Reason.UNEXPLAINED_SEGMENTS);
        assertThat(mayStop(1)).isEqualTo(StopAnswer.NOT_KNOWN);

        restartWith(10, 10, 10, 10, 10, 10);
        assertThat(fixture.faults()).isEmpty();
        report(12, 12, 12, 12, 12);
        assertThat(remove(6)).isEqualTo(Reason.NONE);
    }

    @Test
    void shouldHoldOnlyTheChunksThatLackSegments() {
        restartWith(10, 40, 10, 10, 3);

        assertThat(held()).containsExactly(5, 6);
        assertThat(fixture.faults()).containsExactly("TABLE_INCOMPLETE 1 2 17");
    }

    @Test
    void shouldNotMissTheDeletedSegmentsThatAnOldTableListed() {
        restartWith(40, 10, 10);
        restartWith(10, 10, 10, 10, 10, 10);

        assertThat(held()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"true, true", "true, false", "false, true", "false, false"})
    void shouldNeverCountNewGrants(final boolean reportsBeforeAllocating, final boolean reportsAfterwards) {
        restart();
        if (reportsBeforeAllocating) {
            report();
        }
        allocateOnEachChunk(10);
        if (reportsAfterwards) {
            report(10, 10, 10, 10, 10, 10);
        }

        restartWith(10, 10, 10, 10, 10, 10);

        assertThat(fixture.faults()).containsExactly("TABLE_INCOMPLETE 1 6 60");
    }

    @Test
    void shouldHoldWhatWasWrittenWithTheWrongTableOnceTheRightOneIsBack() {
        restartWith();
        allocateOnEachChunk(3);
        report(3, 3, 3, 3, 3, 3);

        restartWith(10, 10, 10, 10, 10, 10);

        assertThat(fixture.faults()).containsExactly("TABLE_INCOMPLETE 1 6 18");
    }

    @Test
    void shouldNotCountGrantsThatARestoredServerHasForgotten() {
        restartWith();
        fixture.apply(
                0,
                buffer -> new RaiseChunkIdsEncoder()
                        .wrapAndApplyHeader(buffer, 0, fixture.headerEncoder)
                        .firstNewChunk(100)
                        .encodedLength());

        restartWith(10, 10, 10, 10, 10, 10);

        assertThat(held()).hasSize(6);
    }

    @Test
    void shouldNotTolerateAnEmptyTableHoweverSmallTheLoss() {
        report(1);
        restartWith();
        allocateOnEachChunk(1);
        restartWith(1, 1, 1, 1, 1, 1);

        assertThat(held()).containsExactly(1);
    }

    @Test
    void shouldNotApproveAStopBeforeTheFirstReport() {
        restart();
        final EmHeartbeatEncoder heartbeat =
                fixture.local.begin(new EmHeartbeatEncoder(), sender()).takesMoves(BooleanType.TRUE);
        heartbeat.quotasCount(0);
        heartbeat.unusableCount(0);
        fixture.local.require(fixture.local.submit(heartbeat.encodedLength()));

        assertThat(fixture.local.reply(new EmHeartbeatReplyDecoder()).reportWanted())
                .isEqualTo(BooleanType.TRUE);
        assertThat(mayStop(1)).isEqualTo(StopAnswer.PENDING);
        report(10, 10, 10, 10, 10, 10);
        assertThat(mayStop(1)).isEqualTo(StopAnswer.YES);
    }

    @Test
    void shouldNoticeARestartThatRepeatsACounter() {
        fixture.connectEm(EM, incarnation);
        report();

        assertThat(held()).hasSize(6);
    }

    @Test
    void shouldNoticeARestartThatDoesNotConnect() {
        fixture.restartFromSnapshot();
        incarnation++;
        report();

        assertThat(held()).hasSize(6);
    }

    @Test
    void shouldLetARunningProcessDeleteAnyAmountDuringAFailover() {
        connect(message -> message.reconnects(BooleanType.TRUE));
        report(10, 10, 10);
        incarnation = CLOCK_INCARNATION;
        restartWith(10, 10, 10);
        connect(_ -> {});
        report();

        assertThat(held()).isEmpty();
    }

    @Test
    void shouldTrustAProvenTable() {
        restartOnTable(1);
        report(10, 10, 10, 10, 10, 10);
        restartOnTable(2);
        report();

        assertThat(held()).isEmpty();
    }

    @Test
    void shouldNotTrustATableThatWasRecordedBeforeItsFirstReport() {
        restartOnTable(1);
        restartOnTable(2);
        report();
        assertThat(held()).hasSize(6);

        restartOnTable(3);
        report(10, 10, 10, 10, 10, 10);
        assertThat(held()).as("after a rebuild of the table").isEmpty();
    }

    @Test
    void shouldLetAnOperatorAcceptOnlyTheCurrentLoss() {
        restartWith(10, 10, 10);
        restartWith();

        assertThat(acceptLoss(EM + 1, 60)).isEqualTo(ResultCode.UNKNOWN_EM);
        assertThat(acceptLoss(EM, 30)).isEqualTo(ResultCode.CONFLICT);
        assertThat(held()).hasSize(6);
        assertThat(acceptLoss(EM, 60)).isEqualTo(ResultCode.OK);
        assertThat(remove(6)).isEqualTo(Reason.NONE);
    }

    @Test
    void shouldForgetRemovedChunksAndExtentManagers() {
        restartWith();
        remove(6);
        fixture.local.require(fixture.local.submit(fixture.local
                .begin(new CompleteRemovalEncoder(), fixture.operator())
                .chunk(6)
                .ignoreUnexplained(BooleanType.TRUE)
                .encodedLength()));
        fixture.addChunk(7, "r1");
        assertThat(held()).containsExactly(1, 2, 3, 4, 5);

        fixture.local.require(fixture.removeEm(EM));
        restartWith();
        assertThat(held()).isEmpty();
    }

    @Test
    void shouldCheckOnlyRestartsFromLevel7On() {
        fixture.close();
        fixture = new SafetyFixture(FeatureLevel.V0_6);
        restartWith(10, 10, 10, 10);
        assertThat(acceptLoss(EM, 0)).isEqualTo(ResultCode.CONFLICT);
        fixture.local.raiseLevel(FeatureLevel.V0_7);
        report(10, 10);
        assertThat(held()).isEmpty();

        restartWith();
        assertThat(held()).containsExactly(1, 2);
    }

    @Test
    void shouldUseTheConfiguredTolerance() {
        fixture.setConfig(ConfigKey.RESTART_LOSS_TOLERANCE, 0);
        restartWith(10, 10, 10, 10, 10, 9);

        assertThat(held()).containsExactly(6);
    }

    /** The ordinary case, and the first gap: a table that is only a little too old looks the same. */
    @Test
    void shouldTakeALossWithinTheToleranceForADeletion() {
        restartWith(10, 10, 10, 10, 4);

        assertThat(remove(6)).isEqualTo(Reason.NONE);
    }

    /** The second gap: the old table has other extents, but as many on each chunk. */
    @Test
    void shouldNotNoticeAnOldTableWithTheSameTotals() {
        report();
        allocateOnEachChunk(10);
        report(10, 10, 10, 10, 10, 10);

        restartWith(10, 10, 10, 10, 10, 10);
        report(12, 12, 12, 12, 12);

        assertThat(remove(6)).isEqualTo(Reason.NONE);
    }

    /** The third gap: a grant that was never reported looks like one whose reply was lost. */
    @Test
    void shouldNotNoticeTheLossOfUnreportedGrants() {
        allocateOnEachChunk(10);
        restartWith(10, 10, 10, 10, 10, 10);

        assertThat(held()).isEmpty();
    }

    /** A false alarm: the wrong process may have stored its grants, so totals do not prove that the old segments are back. */
    @Test
    void shouldStillHoldIfUnreportedGrantsExplainTheReturnedSegments() {
        restartWith();
        allocateOnEachChunk(10);
        restartWith(10, 10, 10, 10, 10, 10);

        assertThat(fixture.faults()).containsExactly("TABLE_INCOMPLETE 1 6 60");
        assertThat(acceptLoss(EM, 60)).isEqualTo(ResultCode.OK);
        assertThat(held()).isEmpty();
    }

    private Sender sender() {
        return fixture.em(EM, incarnation);
    }

    private void connect(final Consumer<ConnectEmEncoder> fields) {
        final ConnectEmEncoder connect = fixture.local.begin(new ConnectEmEncoder(), sender());
        fields.accept(connect);
        fixture.local.require(fixture.local.submit(connect.encodedLength()));
    }

    private void restart() {
        incarnation++;
        connect(_ -> {});
    }

    private void restartOnTable(final long changes) {
        incarnation++;
        connect(message -> message.tableState(TableState.IDENTIFIED)
                .tableSender(EM)
                .tableId(77)
                .tableVersion(TableVersions.of(changes, 1)));
    }

    private void restartWith(final int... segments) {
        restart();
        report(segments);
    }

    /** Reports the segments of chunks 1, 2 and so on. */
    private void report(final int... segments) {
        final LocalEngine local = fixture.local;
        local.require(local.reportBegin(sender(), ++version));
        final SpaceRowsWriter rows = local.reportRows(sender(), version);
        long checksum = 0;
        for (int i = 0; i < segments.length; i++) {
            checksum += rows.row(i + 1, 0, segments[i], segments[i] * EngineFixture.EXTENT, 0, 0);
        }
        local.require(local.submit(rows.encodedLength()));
        local.require(local.reportEnd(sender(), version, segments.length, checksum));
    }

    private void allocateOnEachChunk(final int segments) {
        fixture.local.require(fixture.reserve(EM, incarnation, version, Provision.THICK, 6, segments, false));
    }

    private ResultCode acceptLoss(final int em, final long segments) {
        return fixture.local.submit(fixture.local
                .begin(new AcceptLossEncoder(), fixture.operator())
                .em(em)
                .segments(segments)
                .encodedLength());
    }

    private Reason remove(final int chunk) {
        fixture.local.removeChunk(fixture.operator(), chunk);
        fixture.local.completeRemoval(fixture.operator(), chunk, false);
        return fixture.reason();
    }

    private StopAnswer mayStop(final int node) {
        final CheckStopEncoder check = fixture.local
                .begin(new CheckStopEncoder(), fixture.operator())
                .owner(1)
                .durationMs(60_000);
        check.nodesCount(1).next().node(node);
        fixture.local.require(fixture.local.submit(check.encodedLength()));
        return fixture.local.reply(new CheckStopReplyDecoder()).answer();
    }

    private List<Integer> held() {
        return fixture.unexplainedChunks();
    }
}

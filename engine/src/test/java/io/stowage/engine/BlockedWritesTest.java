package io.stowage.engine;

import static io.stowage.engine.SafetyFixture.EM;
import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.codecs.BooleanType;
import io.stowage.codecs.CheckStopEncoder;
import io.stowage.codecs.CheckStopReplyDecoder;
import io.stowage.codecs.ChunksReplyDecoder;
import io.stowage.codecs.Isolation;
import io.stowage.codecs.MaintenanceEncoder;
import io.stowage.codecs.MessageHeaderEncoder;
import io.stowage.codecs.Provision;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ReportSpreadEncoder;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.Role;
import io.stowage.codecs.StopAnswer;
import io.stowage.codecs.StopBasis;
import io.stowage.codecs.StopMode;
import io.stowage.engine.EngineFixture.Row;
import io.stowage.engine.state.FeatureLevel;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests that neither a stop check nor maintenance approves a stop that blocks writes. */
class BlockedWritesTest {
    private static final long NOT_COUNTED = ReportSpreadEncoder.ChecksEncoder.unwritableNullValue();
    private static final long HOUR_MS = 3_600_000;

    private SafetyFixture fixture = new SafetyFixture();

    @AfterEach
    void close() {
        fixture.close();
    }

    @Test
    void shouldRefuseAStopBelowTheWriteQuorumUnlessItIsAllowed() {
        checkStop(false);
        answerChecks(3, 3);

        assertThat(checkStop(false)).isEqualTo(StopAnswer.NO);
        assertThat(evidence().unwritable()).isEqualTo(3);
        assertThat(checkStop(true)).isEqualTo(StopAnswer.YES);

        answerChecks(3, 0);
        assertThat(checkStop(false)).isEqualTo(StopAnswer.YES);
    }

    @ParameterizedTest
    @CsvSource({"3, 0, YES", "3, 1, NOT_KNOWN", "2, 1, YES"})
    void shouldJudgeAManagerThatCountsNoWritesByItsLastCopies(
            final int width, final int lastCopies, final StopAnswer expected) {
        final Row row = new Row(1, Provision.THICK, 10, 10 * EngineFixture.EXTENT);
        fixture.reportBegin(EM, 2);
        fixture.reportRows(EM, 2, row);
        fixture.local.require(fixture.reportEnd(EM, 2, 1, EngineFixture.checksum(row), 1L << width));
        checkStop(false);
        answerChecks(lastCopies, NOT_COUNTED);

        assertThat(checkStop(false)).isEqualTo(expected);
        assertThat(evidence().basis())
                .isEqualTo(expected == StopAnswer.YES ? StopBasis.COUNTED : StopBasis.WRITES_NOT_COUNTED);
        assertThat(checkStop(true)).isEqualTo(StopAnswer.YES);
    }

    @Test
    void shouldNotTrustAnOlderManagerThatHasUnreadableExtents() {
        checkStop(true);
        answerChecks(0, NOT_COUNTED, 1);
        assertThat(checkStop(true)).isEqualTo(StopAnswer.NOT_KNOWN);

        answerChecks(0, 0, 1);
        assertThat(checkStop(true)).isEqualTo(StopAnswer.YES);
    }

    @Test
    void shouldNotTrustLastCopiesOfAManagerWithFiveReplicas() {
        fixture.local.require(fixture.reserve(EM, 2, Provision.THICK, 5, 1));
        checkStop(false);
        answerChecks(0, NOT_COUNTED);

        assertThat(checkStop(false)).isEqualTo(StopAnswer.NOT_KNOWN);
    }

    @ParameterizedTest
    @EnumSource(names = {"OPERATOR", "SERVICE_MANAGER"})
    void shouldStartMaintenanceOnlyAfterAYes(final Role role) {
        answerChecks(0, 0);
        assertThat(startMaintenance(role, 1)).isEqualTo(ResultCode.NOT_READY);
        assertThat(fixture.reason()).isEqualTo(Reason.STOP_CHECK_PENDING);
        answerChecks(2, 2);
        assertThat(startMaintenance(role, 1)).isEqualTo(ResultCode.CONFLICT);
        assertThat(fixture.reason()).isEqualTo(Reason.STOP_UNSAFE);
        assertThat(fixture.commandReply().found()).isEqualTo(2);
        assertThat(inMaintenance()).isEmpty();

        assertThat(startMaintenance(role, 1)).isEqualTo(ResultCode.NOT_READY);
        answerChecks(0, 0);
        assertThat(startMaintenance(role, 1)).isEqualTo(ResultCode.OK);
        assertThat(inMaintenance()).containsExactly(1);
        assertThat(startMaintenance(role, 1)).as("a repetition").isEqualTo(ResultCode.OK);
        fixture.chunks().rows().forEach(row -> assertThat(row.stopping()).isZero());
    }

    @Test
    void shouldNotApproveTwoNodesThatEachRelyOnTheOther() {
        answerChecks(0, 0);
        startMaintenance(Role.OPERATOR, 1);
        startMaintenance(Role.OPERATOR, 3);
        answerChecks(0, 0);

        assertThat(startMaintenance(Role.OPERATOR, 1)).isEqualTo(ResultCode.OK);
        assertThat(startMaintenance(Role.OPERATOR, 3)).isEqualTo(ResultCode.NOT_READY);
    }

    @Test
    void shouldRefuseMaintenanceIfAManagerDoesNotAnswer() {
        answerChecks(0, 0);
        startMaintenance(Role.OPERATOR, 1);
        fixture.tick(30_000);

        assertThat(startMaintenance(Role.OPERATOR, 1)).isEqualTo(ResultCode.CONFLICT);
        assertThat(fixture.reason()).isEqualTo(Reason.STOP_NOT_KNOWN);
        assertThat(fixture.commandReply().expected()).isEqualTo(EM);
    }

    @Test
    void shouldEndMaintenanceAfterAnHourAlsoForAClientThatIsNotChecked() {
        final int length = maintenance(Role.OPERATOR, 1);
        new MessageHeaderEncoder().wrap(fixture.local.buffer(), 0).version(8);
        fixture.local.require(fixture.local.submit(length));

        fixture.tick(HOUR_MS - 1);
        assertThat(inMaintenance()).containsExactly(1);
        fixture.tick(1);
        assertThat(inMaintenance()).isEmpty();
    }

    @Test
    void shouldKeepTheRulesOfLevel8() {
        fixture.close();
        fixture = new SafetyFixture(FeatureLevel.V0_8);
        checkStop(false);
        answerChecks(3, 3);

        assertThat(checkStop(false)).isEqualTo(StopAnswer.YES);
        assertThat(startMaintenance(Role.OPERATOR, 1)).isEqualTo(ResultCode.OK);
        fixture.tick(HOUR_MS);
        assertThat(inMaintenance()).containsExactly(1);
    }

    private StopAnswer checkStop(final boolean allowsBlockedWrites) {
        final CheckStopEncoder command = fixture.local
                .begin(new CheckStopEncoder(), fixture.operator())
                .owner(1)
                .mode(StopMode.CHECK)
                .allowBlockedWrites(allowsBlockedWrites ? BooleanType.TRUE : BooleanType.FALSE)
                .durationMs(60_000);
        command.nodesCount(1).next().node(1);
        fixture.local.require(fixture.local.submit(command.encodedLength()));
        return fixture.local.reply(new CheckStopReplyDecoder()).answer();
    }

    private CheckStopReplyDecoder.EmsDecoder evidence() {
        return fixture.local.reply(new CheckStopReplyDecoder()).ems().next();
    }

    /** Gives the same counts for the first two checks without a lock. */
    private void answerChecks(final long lastCopies, final long unwritable) {
        answerChecks(lastCopies, unwritable, 0);
    }

    private void answerChecks(final long lastCopies, final long unwritable, final long unreadableNow) {
        final long version = fixture.safetyVersion();
        fixture.local.buffer().setMemory(0, 1_024, (byte) 0);
        final ReportSpreadEncoder report = fixture.local
                .begin(new ReportSpreadEncoder(), fixture.em(EM, 1))
                .safetyVersion(version);
        report.rowsCount(1).next().unreadable(unreadableNow);
        final ReportSpreadEncoder.ChecksEncoder checks = report.checksCount(2);
        for (short check = 1; check <= 2; check++) {
            checks.next()
                    .check(check)
                    .example(0)
                    .unreadable(0)
                    .unverified(0)
                    .lastCopy(lastCopies)
                    .unwritable(unwritable);
        }
        fixture.local.require(fixture.local.submit(report.encodedLength()));
    }

    private int maintenance(final Role role, final int node) {
        return fixture.local
                .begin(new MaintenanceEncoder(), fixture.sender(role, 0, 0))
                .node(node)
                .on(BooleanType.TRUE)
                .encodedLength();
    }

    private ResultCode startMaintenance(final Role role, final int node) {
        return fixture.local.submit(maintenance(role, node));
    }

    private List<Integer> inMaintenance() {
        final List<Integer> chunks = new ArrayList<>();
        for (final ChunksReplyDecoder.RowsDecoder row : fixture.chunks().rows()) {
            if (row.isolation() == Isolation.MAINTENANCE) {
                chunks.add((int) row.chunk());
            }
        }
        return chunks;
    }
}

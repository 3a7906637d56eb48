package io.stowage.engine;

import static io.stowage.engine.EngineFixture.EXTENT;
import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.codecs.BooleanType;
import io.stowage.codecs.ConfigKey;
import io.stowage.codecs.ConnectEmEncoder;
import io.stowage.codecs.MessageHeaderEncoder;
import io.stowage.codecs.Provision;
import io.stowage.codecs.RaiseChunkIdsEncoder;
import io.stowage.codecs.Reason;
import io.stowage.codecs.RepositionKind;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.Role;
import io.stowage.codecs.wire.Blank;
import io.stowage.engine.EngineFixture.Row;
import io.stowage.engine.state.FeatureLevel;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** After a restore, reservations wait for the space reports. */
class RestoreWaitTest {
    private EngineFixture fixture = restored(FeatureLevel.NEWEST);

    /** Returns a restored engine in which extent managers 1 and 2 reported before the backup, and 3 only connected. */
    private static EngineFixture restored(final int level) {
        final EngineFixture fixture = new EngineFixture(level);
        fixture.setConfig(ConfigKey.CHUNK_SESSION_TIMEOUT_MS, 3_600_000);
        fixture.healthyChunk(1, 100 * EXTENT);
        for (int em = 1; em <= 3; em++) {
            fixture.connectEm(em, 1);
        }
        fixture.report(1, 1);
        fixture.report(2, 1);
        restore(fixture);
        return fixture;
    }

    private static void restore(final EngineFixture fixture) {
        final UnsafeBuffer frame =
                new UnsafeBuffer(new byte[MessageHeaderEncoder.ENCODED_LENGTH + RaiseChunkIdsEncoder.BLOCK_LENGTH]);
        new RaiseChunkIdsEncoder()
                .wrapAndApplyHeader(frame, 0, new MessageHeaderEncoder())
                .firstNewChunk(1_000);
        fixture.local.apply(0, frame, frame.capacity());
    }

    @AfterEach
    void close() {
        fixture.close();
    }

    private ResultCode reserve() {
        return fixture.reserve(1, 5, Provision.THICK, 1, 1);
    }

    private void advanceSeconds(final int seconds) {
        for (int i = 0; i < seconds; i++) {
            fixture.local.tick(1_000);
        }
    }

    @Test
    void shouldGrantNothingUntilAllHaveReported() {
        fixture.report(1, 2);

        assertThat(reserve()).isEqualTo(ResultCode.NOT_READY);
        assertThat(fixture.reason()).isEqualTo(Reason.REPORTS_MISSING);
        assertThat(fixture.commandReply().found()).isEqualTo(1);
        assertThat(fixture.reposition(1, 5, RepositionKind.RECOVER, Provision.THICK, 9, 1))
                .isEqualTo(ResultCode.NOT_READY);

        fixture.report(2, 2, new Row(1, Provision.THICK, 94, 94 * EXTENT));
        assertThat(reserve()).isEqualTo(ResultCode.OK);
        assertThat(reserve()).isEqualTo(ResultCode.NO_SPACE);
    }

    private void reconnect(final int em, final long acceptedVersion) {
        fixture.send(buffer -> {
            final ConnectEmEncoder message = Blank.message(new ConnectEmEncoder(), buffer, fixture.headerEncoder);
            fixture.header(message.header(), Role.EXTENT_MANAGER, em, 1);
            return message.reconnects(BooleanType.TRUE)
                    .acceptedVersion(acceptedVersion)
                    .encodedLength();
        });
    }

    @Test
    void shouldWaitForAllReportsIfAnAcceptedOneIsMissing() {
        fixture.report(1, 2);
        fixture.report(2, 2);
        reconnect(1, 2);
        assertThat(reserve()).as("after an ordinary restart").isEqualTo(ResultCode.OK);

        reconnect(1, 3);
        fixture.report(1, 4);
        assertThat(reserve()).as("after a rollback").isEqualTo(ResultCode.NOT_READY);

        reconnect(2, 9);
        fixture.report(2, 10, new Row(1, Provision.THICK, 95, 95 * EXTENT));
        assertThat(reserve()).as("the second witness starts no new wait").isEqualTo(ResultCode.NO_SPACE);
    }

    @Test
    void shouldWaitForALateReportWithoutALimit() {
        fixture.report(1, 2);
        assertThat(reserve()).isEqualTo(ResultCode.NOT_READY);
        advanceSeconds(600);
        assertThat(reserve()).isEqualTo(ResultCode.NOT_READY);

        fixture.report(2, 2, new Row(1, Provision.THICK, 95, 95 * EXTENT));
        assertThat(reserve()).isEqualTo(ResultCode.NO_SPACE);
    }

    @Test
    void shouldNotWaitForAFirstReportLongAfterTheRestore() {
        fixture.connectEm(1, 1);
        fixture.report(1, 2);
        fixture.report(2, 2);
        advanceSeconds(60);

        fixture.reportBegin(3, 7);

        assertThat(reserve()).isEqualTo(ResultCode.OK);
    }

    @ParameterizedTest
    @CsvSource({"59, NOT_READY", "60, OK"})
    void shouldDropTheLimitAtLevel9OnlyForAWaitThatStillLasts(final int seconds, final ResultCode result) {
        fixture.close();
        fixture = restored(FeatureLevel.V0_8);
        fixture.connectEm(1, 1);
        advanceSeconds(seconds);

        fixture.local.raiseLevel(FeatureLevel.V0_9);
        advanceSeconds(100);

        assertThat(reserve()).isEqualTo(result);
    }

    @Test
    void shouldCountTheWaitFromTheFirstConnectionWithoutDowntime() {
        fixture.setConfig(ConfigKey.RESTORE_WAIT_MS, 60_000);
        advanceSeconds(100);
        fixture.connectEm(1, 1);
        advanceSeconds(30);
        fixture.local.tick(600_000);
        fixture.connectEm(1, 1);
        advanceSeconds(29);
        assertThat(reserve()).isEqualTo(ResultCode.NOT_READY);

        advanceSeconds(1);
        assertThat(reserve()).isEqualTo(ResultCode.OK);

        restore(fixture);
        assertThat(reserve()).isEqualTo(ResultCode.NOT_READY);
        advanceSeconds(60);
        assertThat(reserve()).isEqualTo(ResultCode.OK);
    }

    @Test
    void shouldLetAnOperatorEndOrExtendTheWait() {
        fixture.report(1, 2);
        fixture.setConfig(ConfigKey.RESTORE_WAIT_MS, 0);
        assertThat(reserve()).isEqualTo(ResultCode.OK);

        advanceSeconds(100);
        fixture.setConfig(ConfigKey.RESTORE_WAIT_MS, 200_000);
        assertThat(reserve()).isEqualTo(ResultCode.NOT_READY);

        fixture.removeEm(2);
        assertThat(reserve()).isEqualTo(ResultCode.OK);
    }

    @Test
    void shouldWaitForAFirstReportThatHasBegun() {
        fixture.report(1, 2);
        fixture.report(2, 2);
        fixture.reportBegin(3, 7);
        assertThat(reserve()).isEqualTo(ResultCode.NOT_READY);

        fixture.report(3, 8);
        fixture.reportBegin(3, 9);
        assertThat(reserve()).isEqualTo(ResultCode.OK);
    }

    @Test
    void shouldNotWaitBelowLevel5() {
        fixture.close();
        fixture = restored(FeatureLevel.V0_4);

        assertThat(reserve()).isEqualTo(ResultCode.OK);
    }
}

package io.stowage.engine;

import static io.stowage.engine.EngineFixture.EXTENT;
import static io.stowage.engine.EngineFixture.GIB;
import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.codecs.BooleanType;
import io.stowage.codecs.ConnectEmReplyDecoder;
import io.stowage.codecs.Provision;
import io.stowage.codecs.Reason;
import io.stowage.codecs.RepositionKind;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.Role;
import io.stowage.codecs.StartAfreshEncoder;
import io.stowage.engine.EngineFixture.Row;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * Tests that after {@code StartAfresh}, which rebuilds a lost state from its clients, the engine grants no space until
 * every extent manager has reported.
 */
class StartAfreshTest {
    private final EngineFixture fixture = new EngineFixture();

    @AfterEach
    void verifyAndClose() {
        fixture.close();
    }

    @Test
    void shouldGrantNothingUntilEachExtentManagerHasReported() {
        startAfresh(1, 2);
        final int chunk = fixture.healthyChunk(1, 100 * GIB);

        assertThat(fixture.connectEm(1, 5)).isEqualTo(ResultCode.OK);
        assertThat(isReportWanted()).isTrue();
        final long hash = fixture.engine.stateHash();
        assertThat(fixture.reserve(1, 5, 1, Provision.THICK, 1, 1, false)).isEqualTo(ResultCode.NOT_READY);
        assertThat(fixture.reason()).isEqualTo(Reason.REPORTS_MISSING);
        assertThat(fixture.commandReply().expected()).isEqualTo(2);
        assertThat(fixture.commandReply().found()).isEqualTo(2);
        assertThat(fixture.engine.stateHash()).isEqualTo(hash);

        fixture.connectEm(2, 1);
        fixture.report(2, 3, new Row(chunk, Provision.THIN, 1, EXTENT));
        assertThat(fixture.reserve(2, 3, Provision.THICK, 1, 1)).isEqualTo(ResultCode.NOT_READY);
        assertThat(fixture.reposition(2, 3, RepositionKind.RECOVER, Provision.THICK, 9, chunk))
                .isEqualTo(ResultCode.NOT_READY);
        assertThat(fixture.commandReply().found()).isEqualTo(1);
        assertThat(fixture.space(chunk).thinNewFresh()).isEqualTo(EXTENT);

        assertThat(fixture.removeEm(1)).isEqualTo(ResultCode.OK);
        assertThat(fixture.reserve(2, 3, Provision.THICK, 1, 1)).isEqualTo(ResultCode.OK);
    }

    @Test
    void shouldAlsoWaitForUnlistedExtentManagersThatConnect() {
        startAfresh(1);
        final int chunk = fixture.healthyChunk(1, 100 * GIB);
        fixture.connectEm(1, 1);
        fixture.connectEm(7, 1);

        fixture.report(1, 1, new Row(chunk, Provision.THICK, 1, EXTENT));
        assertThat(fixture.reserve(1, 1, Provision.THICK, 1, 1)).isEqualTo(ResultCode.NOT_READY);
        fixture.report(7, 1);

        assertThat(fixture.reserve(1, 1, Provision.THICK, 1, 1)).isEqualTo(ResultCode.OK);
        fixture.connectEm(8, 1);
        assertThat(fixture.reserve(8, 1, Provision.THICK, 1, 1)).isEqualTo(ResultCode.OK);
    }

    @Test
    void shouldStartOnlyAnEmptyStateAfresh() {
        fixture.connectEm(1, 1);
        final long hash = fixture.engine.stateHash();

        startAfresh(1, 2);

        assertThat(fixture.result()).isEqualTo(ResultCode.CONFLICT);
        assertThat(fixture.reason()).isEqualTo(Reason.NOT_EMPTY);
        assertThat(fixture.engine.stateHash()).isEqualTo(hash);
    }

    @Test
    void shouldStopWaitingForRemovedExtentManagers() {
        startAfresh(1, 2, 3);

        fixture.removeEm(1);
        fixture.removeEm(2);
        fixture.engine.verify();
        fixture.removeEm(3);

        fixture.connectEm(4, 1);
        fixture.healthyChunk(1, 100 * GIB);
        assertThat(fixture.reserve(4, 1, Provision.THICK, 1, 1)).isEqualTo(ResultCode.OK);
    }

    @Test
    void shouldLetChunksKeepTheirIds() {
        startAfresh(1);

        assertThat(register("10.0.0.7", 7)).isEqualTo(7);
        assertThat(register("10.0.0.8", 0)).isEqualTo(1_000);
        assertThat(fixture.registerChunk("10.0.0.9", 10_000, Role.CHUNK, 7, 1))
                .as("an ID is never reused")
                .isEqualTo(ResultCode.CONFLICT);
        assertThat(register("10.0.0.3", 3)).isEqualTo(3);
        assertThat(register("10.0.0.4", 5_000)).as("of a later state").isEqualTo(5_000);
        assertThat(register("10.0.0.5", 0)).isEqualTo(1_001);
    }

    private int register(final String ip, final int storedId) {
        fixture.registerChunk(ip, 10_000, Role.CHUNK, storedId, 1);
        return fixture.chunk();
    }

    private void startAfresh(final int... ems) {
        fixture.apply(0, buffer -> {
            final StartAfreshEncoder encoder =
                    new StartAfreshEncoder().wrapAndApplyHeader(buffer, 0, fixture.headerEncoder);
            encoder.firstNewChunk(1_000);
            final StartAfreshEncoder.EmsEncoder each = encoder.emsCount(ems.length);
            for (final int em : ems) {
                each.next().em(em);
            }
            return encoder.encodedLength();
        });
    }

    private boolean isReportWanted() {
        return new ConnectEmReplyDecoder()
                        .wrapAndApplyHeader(fixture.reply, 0, fixture.headerDecoder)
                        .reportWanted()
                == BooleanType.TRUE;
    }
}

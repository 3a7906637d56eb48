package io.stowage.engine;

import static io.stowage.engine.EngineFixture.EXTENT;
import static io.stowage.engine.EngineFixture.GIB;
import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.codecs.Provision;
import io.stowage.codecs.ResultCode;
import io.stowage.engine.EngineFixture.Change;
import io.stowage.engine.EngineFixture.Row;
import io.stowage.engine.command.ReplySink;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.engine.state.Limits;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.junit.jupiter.api.Test;

/** Tests that a duplicate delta or free command gets the same reply as the original and changes nothing. */
class DuplicateFilterTest {
    private static final int SESSION = 7;
    private static final Change REMOVED = new Change(1, Provision.THICK, -1, -EXTENT, 0, 0);

    @Test
    void shouldCountADeltaOnce() {
        try (EngineFixture fixture = withFourSegments()) {
            assertThat(fixture.delta(1, 1, REMOVED)).isEqualTo(ResultCode.OK);
            final long before = fixture.engine.stateHash();

            resendLast(fixture);

            assertThat(fixture.result()).isEqualTo(ResultCode.OK);
            assertThat(fixture.engine.stateHash()).isEqualTo(before);
            assertThat(fixture.space(1).thick()).isEqualTo(3 * EXTENT);
        }
    }

    @Test
    void shouldApplySeparateDeltasWithEqualContent() {
        try (EngineFixture fixture = withFourSegments()) {
            fixture.delta(1, 1, REMOVED);
            fixture.delta(1, 1, REMOVED);

            assertThat(fixture.space(1).thick()).isEqualTo(2 * EXTENT);
        }
    }

    @Test
    void shouldDetectDuplicatesOfPipelinedDeltas() {
        try (EngineFixture fixture = withFourSegments()) {
            fixture.delta(1, 1, REMOVED);
            fixture.delta(1, 1, REMOVED);
            fixture.delta(1, 1, REMOVED);
            final List<LoggedEngine.Entry> sent =
                    List.copyOf(fixture.log.subList(fixture.log.size() - 3, fixture.log.size()));

            sent.forEach(entry -> fixture.applyFrame(SESSION, entry.frame()));

            assertThat(fixture.space(1).thick()).isEqualTo(EXTENT);
        }
    }

    @Test
    void shouldReevaluateARefusedDelta() {
        try (EngineFixture fixture = withFourSegments()) {
            final Change tooMany = new Change(1, Provision.THICK, -5, -5 * EXTENT, 0, 0);
            assertThat(fixture.delta(1, 1, tooMany)).isEqualTo(ResultCode.LEDGER_MISMATCH);

            resendLast(fixture);

            assertThat(fixture.result()).isEqualTo(ResultCode.LEDGER_MISMATCH);
        }
    }

    @Test
    void shouldApplyAFreeOnce() {
        try (EngineFixture fixture = withFourSegments()) {
            fixture.reserve(1, 2, Provision.THICK, 1, 2);
            final int chunk = fixture.grantedChunks().getFirst();
            assertThat(fixture.free(1, 2, Provision.THICK, EXTENT, chunk)).isEqualTo(ResultCode.OK);

            resendLast(fixture);

            assertThat(fixture.result()).isEqualTo(ResultCode.OK);
            assertThat(fixture.space(1).thickPending()).isEqualTo(EXTENT);
        }
    }

    @Test
    void shouldDetectADuplicateAfterARestart() {
        try (EngineFixture fixture = withFourSegments();
                Engine restarted = new Engine(Limits.small())) {
            fixture.delta(1, 1, REMOVED);
            final DirectBuffer delta = fixture.log.getLast().frame();
            final ExpandableArrayBuffer snapshot = new ExpandableArrayBuffer();
            final int[] length = {0};
            fixture.engine.snapshot((buffer, offset, count) -> {
                snapshot.putBytes(length[0], buffer, offset, count);
                length[0] += count;
            });

            restarted.load(new org.agrona.concurrent.UnsafeBuffer(snapshot, 0, length[0]), 0, length[0]);
            restarted.onEntry(
                    restarted.position() + 1_000, fixture.local.nowMs(), 1, delta, 0, delta.capacity(), ReplySink.NONE);

            assertThat(restarted.stateHash()).isEqualTo(fixture.engine.stateHash());
        }
    }

    /** A new process may restart its correlation IDs with the same incarnation. */
    @Test
    void shouldForgetTheCommandsOfARemovedExtentManager() {
        try (EngineFixture fixture = withFourSegments()) {
            fixture.delta(1, 1, REMOVED);
            final DirectBuffer delta = fixture.log.getLast().frame();
            fixture.removeEm(1);
            fixture.connectEm(1, 1);
            fixture.report(1, 1, new Row(1, Provision.THICK, 4, 4 * EXTENT));

            fixture.applyFrame(SESSION, delta);

            assertThat(fixture.space(1).thick()).isEqualTo(3 * EXTENT);
        }
    }

    @Test
    void shouldApplyADuplicateAtLevel1() {
        try (EngineFixture fixture = withFourSegments(FeatureLevel.V0_1)) {
            fixture.delta(1, 1, REMOVED);

            resendLast(fixture);

            assertThat(fixture.space(1).thick()).isEqualTo(2 * EXTENT);
        }
    }

    private static EngineFixture withFourSegments() {
        return withFourSegments(FeatureLevel.NEWEST);
    }

    private static EngineFixture withFourSegments(final int level) {
        final EngineFixture fixture = new EngineFixture(level);
        fixture.healthyChunk(1, 20 * GIB);
        fixture.connectEm(1, 1);
        fixture.report(1, 1, new Row(1, Provision.THICK, 4, 4 * EXTENT));
        return fixture;
    }

    /** Resends the last frame in the same session. */
    private static void resendLast(final EngineFixture fixture) {
        fixture.applyFrame(SESSION, fixture.log.getLast().frame());
    }
}

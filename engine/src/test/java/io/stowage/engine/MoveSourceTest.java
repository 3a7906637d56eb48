package io.stowage.engine;

import static io.stowage.engine.SafetyFixture.EM;
import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.codecs.BooleanType;
import io.stowage.codecs.ConfigKey;
import io.stowage.codecs.RemoveChunkEncoder;
import io.stowage.codecs.RepositionKind;
import io.stowage.codecs.ReserveForRepositionReplyDecoder;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.Role;
import io.stowage.codecs.wire.ReserveForRepositionWriter;
import io.stowage.engine.state.FeatureLevel;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests that the move of a replica reads its own chunk on request. */
class MoveSourceTest {
    private SafetyFixture fixture = new SafetyFixture();

    @AfterEach
    void close() {
        fixture.close();
    }

    @Test
    void shouldTakeTheSlotOfTheOriginal() {
        fixture.maintenance(1, true);

        assertThat(move(BooleanType.FALSE).source()).isEqualTo(3);
        assertThat(move(BooleanType.TRUE).source()).isEqualTo(1);
        assertThat(fixture.repositioned().ranked().count()).isEqualTo(2);
        assertThat(fixture.chunks().rows().next().slots()).isEqualTo(1);
    }

    @Test
    void shouldWaitForABusyOriginalAlthoughASiblingIsFree() {
        fixture.setConfig(ConfigKey.REPOSITION_LIMIT_PER_CHUNK, 1);

        assertThat(move(BooleanType.TRUE).source()).isEqualTo(1);
        assertThat(move(BooleanType.TRUE).result()).isEqualTo(ResultCode.NO_SLOT);
        assertThat(move(BooleanType.FALSE).source()).isEqualTo(3);
    }

    @Test
    void shouldReadASiblingIfTheOriginalIsUnresponsive() {
        fixture.setConfig(ConfigKey.CHUNK_SESSION_TIMEOUT_MS, 10_000);
        fixture.tick(8_000);
        for (int chunk = 2; chunk <= 6; chunk++) {
            fixture.keepAlive(chunk, 1, -1, 100 * EngineFixture.EXTENT, 0);
        }
        fixture.tick(8_000);

        assertThat(move(BooleanType.TRUE).source()).isEqualTo(3);
    }

    @Test
    void shouldIgnoreTheFlagAtLevel5() {
        fixture.close();
        fixture = new SafetyFixture(FeatureLevel.V0_5);
        fixture.maintenance(1, true);

        assertThat(move(BooleanType.TRUE).source()).isEqualTo(3);
    }

    /** Requests a move off chunk 1, whose extent has another replica on chunk 3. */
    private ReserveForRepositionReplyDecoder.ItemsDecoder move(final BooleanType readsOriginal) {
        fixture.sendChunkCommand(RemoveChunkEncoder.TEMPLATE_ID, 1);
        final ReserveForRepositionWriter request = new ReserveForRepositionWriter();
        fixture.send(buffer -> {
            fixture.header(request.wrap(buffer, 2, RepositionKind.MIGRATE), Role.EXTENT_MANAGER, EM, 1);
            request.takeSlots();
            request.item(0, 1).replicas((short) 2).readsOriginal(readsOriginal);
            request.source(3);
            return request.encodedLength();
        });
        return fixture.repositioned();
    }
}

package io.stowage.engine;

import static io.stowage.engine.EngineFixture.GIB;
import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.codecs.RepositionKind;
import io.stowage.codecs.ResultCode;
import io.stowage.engine.SpaceCommandSender.Item;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests the destination of a reposition that prefers a nearly full chunk, as a rebuild in place does. There are five
 * chunks on separate nodes; the first and fifth share a zone.
 */
class RebuildInPlaceTest {
    private static final int EM = 1;

    private final EngineFixture fixture = new EngineFixture();
    private final SpaceCommandSender commands = new SpaceCommandSender(fixture);

    @BeforeEach
    void fiveChunks() {
        for (int i = 1; i <= 5; i++) {
            fixture.healthyChunk(i, 100 * GIB);
        }
        fixture.connectEm(EM, 1);
        fixture.keepAlive(5, 1, -1, 100 * GIB, 93 * GIB);
    }

    @AfterEach
    void verifyAndClose() {
        fixture.close();
    }

    @Test
    void shouldRebuildInPlaceUpToTheSpaceLimitForRebuilds() {
        assertThat(destination(RepositionKind.MIGRATE, 2, 3)).isNotEqualTo(5);
        for (int i = 0; i < 6; i++) {
            assertThat(destination(RepositionKind.RECOVER, 2, 3)).isEqualTo(5);
        }
        assertThat(destination(RepositionKind.RECOVER, 2, 3)).isNotEqualTo(5);
    }

    @Test
    void shouldRebuildElsewhereOnlyIfBetterSpreadIsAvailable() {
        assertThat(destination(RepositionKind.RECOVER, 1, 2, 3)).isEqualTo(4);

        fixture.maintenance(4, true);

        assertThat(destination(RepositionKind.RECOVER, 1, 2, 3)).isEqualTo(5);
    }

    private int destination(final RepositionKind kind, final int... sources) {
        final Item item = new Item(0);
        item.replicas = sources.length + 1;
        item.bytes = GIB;
        item.prefer = 5;
        item.replace = kind == RepositionKind.MIGRATE ? 4 : 0;
        item.existing = sources;
        assertThat(commands.reposition(EM, 1, 1, kind, item)).isEqualTo(ResultCode.OK);
        return commands.moved().getFirst().destination();
    }
}

package io.stowage.engine;

import static io.stowage.engine.EngineFixture.GIB;
import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.codecs.ConfigKey;
import io.stowage.codecs.LeaseOwnerHintDecoder;
import io.stowage.codecs.LeaseOwnerQueryEncoder;
import io.stowage.codecs.LeaseOwnerReplyDecoder;
import io.stowage.codecs.Role;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests the ranking of lease owner candidates: isolated chunks come last, unresponsive ones are omitted, and ties keep
 * the request's order.
 */
class LeaseOwnerTest {
    private final EngineFixture fixture = new EngineFixture();

    @BeforeEach
    void fourChunks() {
        for (int i = 1; i <= 4; i++) {
            fixture.healthyChunk(i, 100 * GIB);
        }
    }

    @AfterEach
    void verifyAndClose() {
        fixture.close();
    }

    private List<Integer> owners(final int... chunks) {
        fixture.query(buffer -> {
            final var query = new LeaseOwnerQueryEncoder().wrapAndApplyHeader(buffer, 0, fixture.headerEncoder);
            fixture.header(query.header(), Role.EXTENT_MANAGER, 1, 1);
            final var segments = query.segmentsCount(chunks.length);
            for (final int chunk : chunks) {
                segments.next().chunk(chunk);
            }
            return query.encodedLength();
        });
        final List<Integer> ranked = new ArrayList<>();
        new LeaseOwnerReplyDecoder()
                .wrapAndApplyHeader(fixture.reply, 0, fixture.headerDecoder)
                .ranked()
                .forEach(each -> ranked.add((int) each.chunk()));
        return ranked;
    }

    @Test
    void shouldKeepRequestOrderOnTies() {
        assertThat(owners(3, 1, 2)).containsExactly(3, 1, 2);
    }

    @Test
    void shouldRankIsolatedChunksLastAndOmitUnresponsiveOnes() {
        fixture.maintenance(3, true);
        assertThat(owners(3, 1, 99, 2)).containsExactly(1, 2, 3);
        assertThat(fixture.events).contains(LeaseOwnerHintDecoder.TEMPLATE_ID);

        fixture.setConfig(ConfigKey.CHUNK_SESSION_TIMEOUT_MS, 2_000);
        fixture.tick(1_500);
        fixture.keepAlive(1, 1, -1, 100 * GIB, 0);
        fixture.tick(1_500);
        assertThat(owners(3, 1, 2)).containsExactly(1);
    }
}

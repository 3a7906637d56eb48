package io.stowage.tools.alloc;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.client.blocking.Funnel;
import io.stowage.codecs.Reason;
import io.stowage.codecs.Tier;
import io.stowage.server.health.Fleet;
import org.junit.jupiter.api.Test;

class MissingChunksTest {
    @Test
    void shouldSayThatNodesAreMissingAndNotChunks() {
        final MissingChunks missing = missing(new Funnel(6, 6, 6, 6, 6, 6, 4, 0), false);

        assertThat(missing.why("with room"))
                .isEqualTo(
                        "an extent needs 3 nodes with room; 4 chunks have it, on too few nodes; out of space: 2 chunks");
        assertThat(missing.remedy(Reason.TOO_FEW_DOMAINS))
                .startsWith("add nodes")
                .endsWith("MIN_SPREAD CHUNK");
    }

    @Test
    void shouldNameExclusionsAsTheCause() {
        final MissingChunks missing = missing(new Funnel(3, 3, 3, 3, 3, 3, 3, 0), true);

        assertThat(missing.why("with room")).contains("3 chunks have it, but too many are excluded");
        assertThat(missing.remedy(Reason.TOO_FEW_DOMAINS)).contains("exclude fewer");
    }

    private static MissingChunks missing(final Funnel funnel, final boolean hasExclusions) {
        return new MissingChunks(Fleet.NONE, 1, Tier.CAPACITY, funnel, 3, true, hasExclusions);
    }
}

package io.stowage.common.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.codecs.ConfigKey;
import io.stowage.codecs.Tier;
import io.stowage.server.health.ThinSpace;
import org.junit.jupiter.api.Test;

class ThinSpaceTest {
    private static final long GIB = 1L << 30;

    @Test
    void shouldMentionTheLimitOnlyIfItsFigureLooksSmaller() {
        final ThinSpace thin =
                new ThinSpace(1, Tier.CAPACITY, ConfigKey.THIN_WATERMARK_PPM, 900_000, 0, 10 * GIB, 10 * GIB);

        assertThat(thin.caveat(10 * GIB + (1 << 20))).isEmpty();
        assertThat(thin.caveat(11 * GIB).orElseThrow())
                .startsWith("but only 10")
                .endsWith("(THIN_WATERMARK_PPM)");
    }
}

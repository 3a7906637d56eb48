package io.stowage.common.status;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/** Checks that free space is rounded down for display. */
class FreeSpaceRoundingTest {
    private static final long GIB = 1L << 30;

    @Test
    void shouldRoundDown() {
        assertThat(List.of(0L, 24 * GIB - 1, 24 * GIB, 200 * GIB - 1))
                .map(FreeSpace::roundedDown)
                .containsExactly("0 B", "23.9 GiB", "24 GiB", "199 GiB");
    }
}

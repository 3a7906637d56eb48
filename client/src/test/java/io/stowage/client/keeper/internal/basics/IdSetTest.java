package io.stowage.client.keeper.internal.basics;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashSet;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class IdSetTest {
    private static final int RANGE = 2_000;

    @ParameterizedTest
    @ValueSource(longs = {0, -RANGE / 2, Long.MIN_VALUE, Long.MAX_VALUE - RANGE / 2})
    void shouldHoldExactlyTheIdsThatWereAdded(final long first) {
        final Random random = new Random(first);
        final IdSet ids = new IdSet();
        final Set<Long> expected = new HashSet<>();
        for (int next = 0; next < RANGE; next += random.nextInt(4) == 0 ? random.nextInt(5) : 1) {
            final long id = first + (random.nextInt(10) == 0 ? random.nextInt(next + 1) : next);
            ids.add(id);
            expected.add(id);
        }

        for (int offset = -2; offset < RANGE + 2; offset++) {
            assertThat(ids.contains(first + offset))
                    .as("%d", first + offset)
                    .isEqualTo(expected.contains(first + offset));
        }
    }
}

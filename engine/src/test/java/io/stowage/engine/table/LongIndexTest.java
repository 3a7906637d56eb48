package io.stowage.engine.table;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares {@link LongIndex} with a hash map. */
class LongIndexTest {
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10})
    void shouldMatchAHashMap(final long seed) {
        final SplittableRandom random = new SplittableRandom(seed);
        final int capacity = random.nextInt(1, 200);
        // Few distinct keys, so that probe sequences often merge and are split again by removals.
        final int keys = capacity * 2;
        final Map<Long, Integer> model = new HashMap<>();
        try (TableMemory memory = new TableMemory()) {
            final LongIndex index = new LongIndex(memory, capacity);
            for (int i = 0; i < 20_000; i++) {
                final long key = random.nextInt(keys) * (seed % 2 == 0 ? 1L : 1L << 40);
                if (model.containsKey(key)) {
                    if (random.nextBoolean()) {
                        index.remove(key, model.get(key));
                        model.remove(key);
                    }
                } else if (model.size() < capacity) {
                    index.add(key, i);
                    model.put(key, i);
                }
                final long probe = random.nextInt(keys) * (seed % 2 == 0 ? 1L : 1L << 40);
                assertThat(index.find(probe)).isEqualTo(model.getOrDefault(probe, RowTable.NONE));
            }
            index.clear();
            model.keySet().forEach(key -> assertThat(index.find(key)).isEqualTo(RowTable.NONE));
        }
    }
}

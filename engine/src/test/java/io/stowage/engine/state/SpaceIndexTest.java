package io.stowage.engine.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.engine.table.RowTable;
import io.stowage.engine.table.TableMemory;
import java.util.HashMap;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares {@link SpaceIndex} with a hash map. */
class SpaceIndexTest {
    private static final int CLASSES = 8;
    private static final int MAX_ROWS = 20_000_000;

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10})
    void shouldMatchAHashMap(final long seed) {
        final SplittableRandom random = new SplittableRandom(seed);
        final int capacity = random.nextInt(1, 200);
        // Few distinct keys, so that probe sequences often merge and are split again by removals.
        final int chunks = 1 + capacity / 4;
        final Map<Long, Integer> model = new HashMap<>();
        try (TableMemory memory = new TableMemory()) {
            final SpaceIndex index = new SpaceIndex(memory, capacity);
            for (int row = 0; row < 20_000; row++) {
                final long key = anyKey(random, chunks);
                if (model.containsKey(key)) {
                    if (random.nextBoolean()) {
                        index.remove(key);
                        model.remove(key);
                    }
                } else if (model.size() < capacity) {
                    index.add(key, row);
                    model.put(key, row);
                }
                final long probe = anyKey(random, chunks);
                assertThat(index.find(probe)).isEqualTo(model.getOrDefault(probe, RowTable.NONE));
            }
            index.clear();
            model.keySet().forEach(key -> assertThat(index.find(key)).isEqualTo(RowTable.NONE));
        }
    }

    private static long anyKey(final SplittableRandom random, final int chunks) {
        return SpaceIndex.key(random.nextInt(2), random.nextInt(2), random.nextInt(chunks), random.nextInt(2));
    }

    @Test
    void shouldDistinguishTheLargestKeyFromItsNeighbours() {
        final int em = Limits.MAX_EXTENT_MANAGERS - 1;
        final int slot = Limits.VERSIONS_IN_FLIGHT - 1;
        final int chunk = Limits.MAX_CHUNKS - 1;
        final int spaceClass = CLASSES - 1;
        try (TableMemory memory = new TableMemory()) {
            final SpaceIndex index = new SpaceIndex(memory, 8);

            index.add(SpaceIndex.key(em, slot, chunk, spaceClass), MAX_ROWS - 1);

            assertThat(index.find(SpaceIndex.key(em, slot, chunk, spaceClass))).isEqualTo(MAX_ROWS - 1);
            assertThat(index.find(SpaceIndex.key(em - 1, slot, chunk, spaceClass)))
                    .isEqualTo(RowTable.NONE);
            assertThat(index.find(SpaceIndex.key(em, slot - 1, chunk, spaceClass)))
                    .isEqualTo(RowTable.NONE);
            assertThat(index.find(SpaceIndex.key(em, slot, chunk - 1, spaceClass)))
                    .isEqualTo(RowTable.NONE);
            assertThat(index.find(SpaceIndex.key(em, slot, chunk, spaceClass - 1)))
                    .isEqualTo(RowTable.NONE);
            assertThat(index.find(0)).isEqualTo(RowTable.NONE);
        }
    }
}

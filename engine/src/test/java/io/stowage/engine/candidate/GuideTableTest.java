package io.stowage.engine.candidate;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.engine.state.Limits;
import io.stowage.engine.table.TableMemory;
import java.util.Arrays;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class GuideTableTest {
    private static final int MAX_WEIGHT = (int) (Limits.MAX_BYTES >> CandidateBlocks.MIB_SHIFT);

    @Test
    void shouldFindEachPositionByItsFirstAndLastWeight() {
        for (long seed = 0; seed < 300; seed++) {
            final SplittableRandom random = new SplittableRandom(seed);
            final int[] weights = new int[random.nextInt(1, 60)];
            final int sparseness = random.nextInt(1, 10);
            final int maxBits = random.nextInt(1, 29);
            Arrays.setAll(weights, i -> random.nextInt(sparseness) > 0 ? 0 : 1 << random.nextInt(maxBits));
            weights[random.nextInt(weights.length)]++;

            assertThat(countWrongLookups(weights)).as("seed %d", seed).isZero();
        }
    }

    @Test
    void shouldSupportTheMaximumChunkCountAndSize() {
        final int[] weights = new int[Limits.MAX_CHUNKS];
        Arrays.fill(weights, MAX_WEIGHT);

        assertThat(countWrongLookups(weights)).isZero();
    }

    private static int countWrongLookups(final int[] weights) {
        try (TableMemory memory = new TableMemory()) {
            final GuideTable table = new GuideTable(memory, weights.length);
            table.add(0, 7);
            table.finishBuild();
            table.clear();
            for (int position = 0; position < weights.length; position++) {
                table.add(position, weights[position]);
            }
            table.finishBuild();

            int wrong = 0;
            long before = 0;
            for (int position = 0; position < weights.length; before += weights[position++]) {
                if (weights[position] > 0) {
                    wrong += table.find(before) == position ? 0 : 1;
                    wrong += table.find(before + weights[position] - 1) == position ? 0 : 1;
                }
            }
            return wrong;
        }
    }
}

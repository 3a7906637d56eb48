package io.stowage.client.keeper.internal.table;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.TreeSet;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ExtentsByChunkTest {
    private final ExtentsByChunk index = new ExtentsByChunk();
    private final TreeSet<Long> model = new TreeSet<>();

    private void change(final long id, final boolean adds) {
        // This chunk shares a cache entry with chunk 1.
        index.add(1 + (1 << 20), id + 1);
        if (adds) {
            index.add(1, id);
            model.add(id);
        } else {
            index.remove(1, id);
            model.remove(id);
        }
    }

    @ParameterizedTest(name = "seed {0}")
    @ValueSource(ints = {1, 2, 3})
    void shouldVisitEachUnchangedExtentOnceDuringChanges(final int seed) {
        final Random random = new Random(seed);
        change(Long.MIN_VALUE, true);
        change(Long.MAX_VALUE, seed == 1);
        for (long id = 0; id < 1_000; id++) {
            change(id, true);
        }
        for (final int addPercent : new int[] {90, 90, 50, 10, 0, 0, 0, 50}) {
            for (int i = 0; i < 10_000; i++) {
                change(random.nextLong(-3_000, 3_000), random.nextInt(100) < addPercent);
            }
            final List<Long> snapshot = new ArrayList<>();
            index.walk(1).forEachRemaining(page -> Arrays.stream(page).forEach(snapshot::add));
            assertThat(snapshot).isEqualTo(List.copyOf(model));
            final TreeSet<Long> around = new TreeSet<>();
            index.walkFromVaryingPage(1)
                    .forEachRemaining(page -> Arrays.stream(page).forEach(around::add));
            assertThat(List.copyOf(around)).isEqualTo(snapshot);

            final TreeSet<Long> unchanged = new TreeSet<>(model);
            final List<Long> walked = new ArrayList<>();
            index.walk(1).forEachRemaining(page -> {
                assertThat(page.length).isLessThanOrEqualTo(ExtentsByChunk.PAGE_SIZE);
                Arrays.stream(page).forEach(walked::add);
                for (int i = 0; i < 200; i++) {
                    final long id = random.nextLong(-3_000, 3_000);
                    change(id, random.nextBoolean());
                    unchanged.remove(id);
                }
            });
            assertThat(walked).isSorted().doesNotHaveDuplicates();
            assertThat(new TreeSet<>(walked).containsAll(unchanged)).isTrue();
        }
        assertThat(index.walk(2).next()).isEmpty();
    }
}

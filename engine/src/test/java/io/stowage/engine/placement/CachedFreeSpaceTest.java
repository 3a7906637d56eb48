package io.stowage.engine.placement;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.engine.state.Limits;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that cached free-space totals change no decision: an engine that recomputes them for every request, as after a
 * restart, grants the same chunks.
 */
@Tag("sized")
class CachedFreeSpaceTest {
    private static final int SITES = Boolean.getBoolean("tests.long") ? 150 : 40;
    private static final int STEPS = 120;
    private static final long EXTENT_BYTES = 64L << 20;
    private static final Limits LIMITS = new Limits(256, 256, 4, 1_024, 2, 1 << 12, 1 << 9, 1 << 17);

    @ParameterizedTest
    @ValueSource(longs = {0, 1_000, 2_000, 3_000})
    void shouldGrantTheSameWithAndWithoutTheCache(final long firstSeed) {
        for (long seed = firstSeed; seed < firstSeed + SITES; seed++) {
            try (PlacementFixture cached = site(seed);
                    PlacementFixture uncached = site(seed)) {
                compare(seed, cached, uncached);
            }
        }
    }

    private static PlacementFixture site(final long seed) {
        final SplittableRandom random = new SplittableRandom(seed);
        final PlacementFixture fixture = new PlacementFixture(LIMITS, seed).atTheNewestLevel();
        fixture.set(SettingCodes.EXTENT_BYTES, EXTENT_BYTES);
        fixture.set(SettingCodes.REBUILD_HEADROOM, random.nextInt(1, 3));
        StrandedSpaceTest.build(fixture, random, random.nextInt(2, 5));
        return fixture;
    }

    private static void compare(final long seed, final PlacementFixture cached, final PlacementFixture uncached) {
        final SplittableRandom random = new SplittableRandom(seed);
        final List<Integer> chunks =
                cached.chunksByNode().stream().flatMap(List::stream).toList();
        final List<AllocationOutcome> granted = new ArrayList<>();
        for (int step = 0; step < STEPS; step++) {
            if (random.nextInt(8) == 0) {
                final int chunk = chunks.get(random.nextInt(chunks.size()));
                final boolean on = random.nextBoolean();
                cached.isolate(chunk, on);
                uncached.isolate(chunk, on);
            } else if (random.nextInt(3) == 0 && !granted.isEmpty()) {
                final AllocationOutcome gone = granted.remove(random.nextInt(granted.size()));
                cached.free(gone);
                uncached.free(gone);
            } else {
                final AllocationSpec wanted = AllocationSpec.replicas(random.nextInt(2, 4), 1)
                        .sized(EXTENT_BYTES)
                        .times(random.nextInt(1, 12));
                // Applying a setting invalidates the cached totals.
                uncached.set(SettingCodes.EXTENT_BYTES, EXTENT_BYTES);
                final AllocationOutcome outcome = cached.reserve(wanted);
                assertThat(uncached.reserve(wanted).chunks())
                        .as("seed %d, step %d", seed, step)
                        .isEqualTo(outcome.chunks());
                if (outcome.extents() > 0) {
                    granted.add(outcome);
                }
            }
        }
    }
}

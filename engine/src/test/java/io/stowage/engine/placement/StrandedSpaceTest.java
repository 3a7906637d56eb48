package io.stowage.engine.placement;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.engine.state.FeatureLevel;
import io.stowage.engine.state.Limits;
import io.stowage.engine.state.SpaceClass;
import java.util.Arrays;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that no space is stranded: clusters of unequal nodes accept the theoretical maximum of extents, whether
 * requested singly or in batches.
 */
class StrandedSpaceTest {
    private static final int SITES = 60;
    private static final long EXTENT_BYTES = 64L << 20;
    private static final int HEADROOM_PPM = 10_000;
    private static final int MAX_SEGMENTS_PER_REQUEST = 1 << 12;
    private static final Limits LIMITS = new Limits(256, 256, 4, 1_024, 2, 1 << 12, 1 << 9, 1 << 17);
    private static final int[][] KINDS = {{2, 0}, {3, 0}, {3, 0}, {4, 2}, {8, 3}};

    @ParameterizedTest
    @ValueSource(longs = {0, 1_000, 2_000, 3_000, 4_000})
    void shouldPlaceAsManyExtentsAsFit(final long firstSeed) {
        for (long seed = firstSeed; seed < firstSeed + SITES; seed++) {
            fill(seed, false);
            fill(seed, true);
        }
    }

    private static void fill(final long seed, final boolean isBatched) {
        final SplittableRandom random = new SplittableRandom(seed);
        final int[] kind = KINDS[random.nextInt(KINDS.length)];
        final int width = kind[0] + kind[1];
        // From level 9 on, an erasure code gives up space rather than depend on the zone with the largest nodes.
        final int level = kind[1] == 0 ? FeatureLevel.NEWEST : FeatureLevel.V0_8;
        try (PlacementFixture fixture = new PlacementFixture(LIMITS, seed).at(level)) {
            fixture.set(SettingCodes.EXTENT_BYTES, EXTENT_BYTES);
            fixture.set(SettingCodes.REBUILD_HEADROOM, 0);
            fixture.set(SettingCodes.HEADROOM_NEW_PPM, HEADROOM_PPM);
            fixture.set(SettingCodes.HEADROOM_PROTECT_PPM, 0);
            final long[] freeSegments = build(fixture, random, width);
            final long maxExtents = maxExtents(freeSegments, width);
            final AllocationSpec replicas = AllocationSpec.replicas(width, 1);
            final AllocationSpec one = (kind[1] == 0 ? replicas : replicas.coded(kind[0], kind[1])).sized(EXTENT_BYTES);
            final String site = "seed %d, width %d, rooms %s".formatted(seed, width, Arrays.toString(freeSegments));
            if (isBatched) {
                long placed = 0;
                while (placed < maxExtents) {
                    final long next = Math.min(maxExtents - placed, MAX_SEGMENTS_PER_REQUEST / width);
                    final AllocationOutcome outcome = fixture.reserve(one.times(next));
                    assertThat(outcome.extents())
                            .as("%s, after %d", site, placed)
                            .isEqualTo(next);
                    placed += next;
                }
            } else {
                for (long placed = 0; placed < maxExtents; placed++) {
                    assertThat(fixture.reserve(one).extents())
                            .as("%s, after %d of %d", site, placed, maxExtents)
                            .isEqualTo(1);
                }
            }
            assertThat(fixture.reserve(one).extents()).as(site).isZero();
        }
    }

    /** With strict spread, the maximum depends on the sizes of zones instead of nodes. */
    @ParameterizedTest
    @ValueSource(longs = {0, 1_000})
    void shouldPlaceAsManyAsFitWithStrictSpread(final long firstSeed) {
        for (long seed = firstSeed; seed < firstSeed + SITES; seed++) {
            final SplittableRandom random = new SplittableRandom(seed);
            final int width = random.nextInt(2, 5);
            final long[] freeSegments = new long[width + random.nextInt(4)];
            try (PlacementFixture fixture = new PlacementFixture(LIMITS, seed).atTheNewestLevel()) {
                fixture.set(SettingCodes.EXTENT_BYTES, EXTENT_BYTES);
                fixture.set(SettingCodes.REBUILD_HEADROOM, 0);
                fixture.set(SettingCodes.HEADROOM_NEW_PPM, 0);
                int node = 0;
                for (int zone = 0; zone < freeSegments.length; zone++) {
                    for (int each = random.nextInt(1, 4); each > 0; each--) {
                        final int extents = random.nextInt(1, 60);
                        fixture.chunk(++node, "z" + zone, "r" + node, extents * EXTENT_BYTES);
                        freeSegments[zone] += extents;
                    }
                }
                final AllocationSpec one =
                        AllocationSpec.replicas(width, 1).sized(EXTENT_BYTES).withPartialAndStrict(false, true);
                long placed = 0;
                while (fixture.reserve(one).extents() == 1) {
                    placed++;
                }
                assertThat(placed)
                        .as("seed %d, width %d, zones %s", seed, width, Arrays.toString(freeSegments))
                        .isEqualTo(maxExtents(freeSegments, width));
            }
        }
    }

    /** Builds a random cluster of at least {@code width} nodes, and returns how many segments fit on each. */
    static long[] build(final PlacementFixture fixture, final SplittableRandom random, final int width) {
        final int nodes = width + random.nextInt(random.nextInt(4) == 0 ? 60 : 8);
        final int zones = random.nextInt(1, 8);
        final int unit = random.nextInt(1, 12);
        final int maxChunks = random.nextInt(1, 5);
        final long[] freeSegments = new long[nodes];
        for (int node = 0; node < nodes; node++) {
            fixture.registerNode(node + 1, "z" + node % zones, "r" + node % 3, "");
            final int size = random.nextInt(3) == 0 ? random.nextInt(1, 21) : 1;
            for (int each = random.nextInt(1, maxChunks + 1); each > 0; each--) {
                final int chunk = fixture.registerChunk(node + 1, each, "");
                final long capacity = (long) size * unit * EXTENT_BYTES + random.nextLong(EXTENT_BYTES);
                fixture.keepAlive(chunk, -1, Map.of(SpaceClass.CAPACITY, new long[] {capacity, 0}), false);
                freeSegments[node] += (capacity - capacity * HEADROOM_PPM / 1_000_000) / EXTENT_BYTES;
            }
        }
        return freeSegments;
    }

    static long maxExtents(final long[] freeSegments, final int width) {
        long most = 0;
        while (true) {
            final long next = most + 1;
            long sum = 0;
            for (final long free : freeSegments) {
                sum += Math.min(free, next);
            }
            if (sum < next * width) {
                return most;
            }
            most = next;
        }
    }
}

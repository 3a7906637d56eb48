package io.stowage.engine.placement;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.engine.candidate.RebuildHeadroom.Level;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.engine.state.Limits;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests the rebuild guarantee of feature level 2. Random clusters are filled until the headroom stops allocation. Then
 * each chunk or node fails in turn, and all its segments must get a rebuild destination.
 */
class LegacyRebuildGuaranteeTest {
    private static final int SITES = 40;
    private static final long EXTENT_BYTES = 64L << 20;
    private static final int HEADROOM_PPM = 10_000;
    private static final Limits LIMITS = new Limits(256, 256, 4, 1_024, 2, 1 << 12, 1 << 9, 1 << 17);
    private static final int[][] KINDS = {{2, 0}, {3, 0}, {3, 0}, {4, 2}, {8, 3}};

    @ParameterizedTest
    @ValueSource(longs = {0, 1_000, 2_000, 3_000, 4_000})
    void shouldRebuildAnySingleLostChunkOrNode(final long firstSeed) {
        int losses = 0;
        for (long seed = firstSeed; seed < firstSeed + SITES; seed++) {
            losses += loseEach(seed);
        }
        assertThat(losses).isGreaterThan(SITES);
    }

    private static int loseEach(final long seed) {
        final SplittableRandom random = new SplittableRandom(seed);
        final int[] kind = KINDS[random.nextInt(KINDS.length)];
        final int width = kind[0] + kind[1];
        final Level level = random.nextBoolean() ? Level.CHUNK : Level.NODE;
        try (PlacementFixture fixture = new PlacementFixture(LIMITS, seed).at(FeatureLevel.V0_2)) {
            fixture.set(SettingCodes.EXTENT_BYTES, EXTENT_BYTES);
            fixture.set(SettingCodes.REBUILD_HEADROOM, level.ordinal());
            fixture.set(SettingCodes.HEADROOM_NEW_PPM, HEADROOM_PPM);
            fixture.set(SettingCodes.HEADROOM_PROTECT_PPM, HEADROOM_PPM);
            final long[] freeSegments = StrandedSpaceTest.build(fixture, random, width);
            if (freeSegments.length == width) {
                // Without a spare node no rebuild is possible, so no headroom is kept.
                return 0;
            }
            final AllocationSpec replicas = AllocationSpec.replicas(width, 1);
            final AllocationSpec one = (kind[1] == 0 ? replicas : replicas.coded(kind[0], kind[1])).sized(EXTENT_BYTES);
            final List<List<Integer>> extents = new ArrayList<>();
            final AllocationSpec some = one.times(1 + random.nextInt(100));
            for (AllocationOutcome next = fixture.reserve(some); next.extents() > 0; next = fixture.reserve(some)) {
                for (int from = 0; from < next.chunks().size(); from += width) {
                    extents.add(next.chunks().subList(from, from + width));
                }
            }
            Collections.shuffle(extents, new Random(seed));
            final List<List<Integer>> domains = level == Level.NODE
                    ? fixture.chunksByNode()
                    : fixture.chunksByNode().stream()
                            .flatMap(List::stream)
                            .map(List::of)
                            .toList();
            for (final List<Integer> lost : domains) {
                assertThat(countRefusedRebuilds(fixture, one, extents, lost))
                        .as(
                                "seed %d, %s %s, width %d, rooms %s",
                                seed, level, lost, width, Arrays.toString(freeSegments))
                        .isZero();
            }
            return domains.size();
        }
    }

    /**
     * Isolates the lost chunks and returns how many of their segments get no rebuild destination. Undoes both
     * afterwards.
     */
    private static int countRefusedRebuilds(
            final PlacementFixture fixture,
            final AllocationSpec one,
            final List<List<Integer>> extents,
            final List<Integer> lost) {
        lost.forEach(chunk -> fixture.isolate(chunk, true));
        final List<Integer> destinations = new ArrayList<>();
        for (final List<Integer> extent : extents) {
            extent.stream()
                    .filter(lost::contains)
                    .forEach(chunk -> destinations.add(fixture.rebuild(one, chunk, extent)));
        }
        final int requested = destinations.size();
        destinations.removeIf(chunk -> chunk == 0);
        fixture.freeDestinations(one, destinations);
        lost.forEach(chunk -> fixture.isolate(chunk, false));
        return requested - destinations.size();
    }
}

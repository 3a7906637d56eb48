package io.stowage.engine.placement;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.codecs.ConfigKey;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.SurvivalRule;
import io.stowage.model.placement.Level;
import io.stowage.model.placement.SurvivalRules;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Fills random sites with unequal racks under the survival rule, and compares the result with the free space that was
 * shown, and with the best possible packing. {@code docs/internals/placement.md} has the printed figures.
 */
@Tag("sized")
class SurvivalPackingTest {
    private static final int SITES = Boolean.getBoolean("tests.long") ? 500 : 25;
    private static final long EXTENT = 256L << 20;
    private static final int BATCH = 1_000;

    @ParameterizedTest(name = "{0}+{1}")
    @CsvSource({"1,1", "1,2", "4,2", "8,3"})
    void shouldFillTheFreeSpaceThatWasShown(final int data, final int parity) {
        final AllocationSpec extent = layout(data, parity);
        final List<Double> shownShares = new ArrayList<>();
        final List<Double> filledShares = new ArrayList<>();
        for (long seed = 0; shownShares.size() < SITES; seed++) {
            try (PlacementFixture site = site(seed, extent)) {
                // The first grant tells the engine the layout.
                if (site.reserve(extent).result() != ResultCode.OK) {
                    continue;
                }
                final ClusterState before = new ClusterReader(site).read();
                final SurvivalRules rules =
                        new SurvivalRules(before.model(), extent.model(before.settings()), Level.RACK, data);
                final double best = (double) rules.bestPacking(parity);
                final double shown =
                        (double) site.newBytes() / (extent.segments() * extent.segmentBytes(before.settings()));

                final long filled = fill(site, extent);

                assertThat((double) filled).as("seed %d", seed).isBetween(0.99 * shown, best);
                assertThat(site.newBytes()).as("seed %d", seed).isZero();
                shownShares.add(shown / best);
                filledShares.add(filled / best);
            }
        }
        System.out.printf("%d+%d: shown %s; filled %s%n", data, parity, summary(shownShares), summary(filledShares));
    }

    /** A change of a setting discards what the engine has cached, as a restart does. */
    @Test
    void shouldDecideAlikeWithAndWithoutItsCache() {
        for (long seed = 0; seed < SITES; seed++) {
            final AllocationSpec extent =
                    seed % 2 == 0 ? layout(1, 2) : layout(2, 2).sized(EXTENT);
            try (PlacementFixture cached = site(seed, extent);
                    PlacementFixture fresh = site(seed, extent)) {
                List<Integer> chunks;
                do {
                    fresh.set(ConfigKey.HIGH_WATER_PPM.value(), 800_000);
                    fresh.set(ConfigKey.HIGH_WATER_PPM.value(), 900_000);
                    chunks = fresh.reserve(extent.times(7)).chunks();
                    assertThat(cached.reserve(extent.times(7)).chunks())
                            .as("seed %d", seed)
                            .isEqualTo(chunks);
                } while (!chunks.isEmpty());
            }
        }
    }

    /** Otherwise a keeper would replace its stock for ever. */
    @Test
    void shouldAcceptAPrefetchedPlacementThatItHasJustGranted() {
        for (long seed = 0; seed < SITES; seed++) {
            final AllocationSpec extent =
                    seed % 2 == 0 ? layout(1, 2) : layout(4, 2).sized(EXTENT);
            try (PlacementFixture site = site(seed, extent)) {
                int granted = 0;
                int rejected = 0;
                List<Integer> chunks = site.reserve(extent).chunks();
                while (!chunks.isEmpty()) {
                    granted++;
                    rejected += site.rejected(extent, EXTENT, chunks).size();
                    site.reserve(extent.times(4));
                    chunks = site.reserve(extent).chunks();
                }
                // Only a grant that has itself taken a chunk beyond the high-water mark may be rejected.
                assertThat(rejected)
                        .as("seed %d, %d granted", seed, granted)
                        .isLessThanOrEqualTo(
                                new ClusterReader(site).read().chunks().size() / 2);
            }
        }
    }

    private static AllocationSpec layout(final int data, final int parity) {
        return data == 1
                ? AllocationSpec.replicas(1 + parity, 1)
                : AllocationSpec.replicas(0, 1).coded(data, parity);
    }

    /**
     * Builds the fewest racks that the layout needs, and up to four more. A rack has three to eight nodes of one or two
     * disks. Disks have one of two sizes, of which one is twice the other. A third of the sites have two zones.
     */
    private static PlacementFixture site(final long seed, final AllocationSpec extent) {
        final SplittableRandom random = new SplittableRandom(seed);
        final PlacementFixture site = new PlacementFixture(PlacementFixture.SMALL_LIMITS, seed).atTheNewestLevel();
        site.set(ConfigKey.REBUILD_HEADROOM.value(), 0);
        site.set(ConfigKey.SURVIVE_LOSS_OF.value(), SurvivalRule.RACK.value());
        final int tolerance = extent.segments() - Math.max(1, extent.data());
        final int racks = Math.ceilDiv(extent.segments(), tolerance) + random.nextInt(5);
        final int zones = random.nextInt(3) == 0 ? 2 : 1;
        int node = 0;
        for (int rack = 0; rack < racks; rack++) {
            for (int left = random.nextInt(3, 9); left > 0; left--) {
                site.chunk(++node, "z" + rack % zones, "r" + rack, (40 * EXTENT) << random.nextInt(2));
                if (random.nextBoolean()) {
                    final long[] disk = {(40 * EXTENT) << random.nextInt(2), 0};
                    site.keepAlive(site.registerChunk(node, 2, ""), -1, Map.of(0, disk), false);
                }
            }
        }
        return site;
    }

    private static long fill(final PlacementFixture site, final AllocationSpec extent) {
        long filled = 0;
        for (long granted = BATCH; granted == BATCH; filled += granted) {
            granted = site.reserve(extent.times(BATCH)).extents();
        }
        return filled;
    }

    private static String summary(final List<Double> shares) {
        final List<Double> sorted = shares.stream().sorted().toList();
        return "mean %.1f %%, median %.1f %%, least %.1f %%"
                .formatted(
                        100
                                * sorted.stream()
                                        .mapToDouble(Double::doubleValue)
                                        .average()
                                        .orElseThrow(),
                        100 * sorted.get(sorted.size() / 2),
                        100 * sorted.getFirst());
    }
}

package io.stowage.engine.placement;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.engine.candidate.RebuildHeadroom.Level;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.engine.state.Limits;
import io.stowage.engine.state.SpaceClass;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests on random clusters that the rebuild headroom does not stop new data needlessly. Adding capacity never reduces
 * what can be allocated. Losing a node stops allocation only if at most the configured share is free. A cluster that
 * accepts data at an older feature level still does after an upgrade. Available space is measured by allocating it.
 */
class NewDataInvariantsTest {
    private static final int SITES = 60;
    private static final long EXTENT_BYTES = 64L << 20;
    private static final int HEADROOM_PPM = 10_000;
    private static final long TENTH_PPM = 100_000;
    private static final int MAX_EXTENTS = 2_000;
    private static final Limits LIMITS = new Limits(256, 256, 4, 1_024, 2, 1 << 12, 1 << 9, 1 << 17);
    private static final int[][] KINDS = {{2, 0}, {3, 0}, {3, 0}, {4, 2}, {8, 3}};

    /** A random cluster that can grow, and that tracks the sizes of its chunks. */
    private static final class Site implements AutoCloseable {
        private final String name;
        private final SplittableRandom random;
        private final PlacementFixture fixture;
        private final List<AllocationSpec> kinds = new ArrayList<>();
        private final List<Integer> chunks = new ArrayList<>();
        private final List<Long> sizes = new ArrayList<>();
        private final Level level;
        private int nodes;
        private int ports;

        Site(final long seed, final int featureLevel, final int kindCount) {
            random = new SplittableRandom(seed);
            fixture = new PlacementFixture(LIMITS, seed);
            level = Level.of(random.nextInt(3) > 0 ? 1 : random.nextInt(2, 5));
            name = "seed " + seed + ", " + level;
            if (featureLevel > FeatureLevel.V0_1) {
                fixture.at(featureLevel);
            }
            fixture.set(SettingCodes.EXTENT_BYTES, EXTENT_BYTES);
            fixture.set(SettingCodes.HEADROOM_NEW_PPM, HEADROOM_PPM);
            fixture.set(SettingCodes.HEADROOM_PROTECT_PPM, HEADROOM_PPM);
            fixture.set(SettingCodes.REBUILD_HEADROOM, level.ordinal());
            int widest = 0;
            for (int i = 0; i < kindCount; i++) {
                final int[] kind = KINDS[random.nextInt(KINDS.length)];
                final AllocationSpec replicas = AllocationSpec.replicas(kind[0] + kind[1], 1);
                kinds.add((kind[1] == 0 ? replicas : replicas.coded(kind[0], kind[1])).sized(EXTENT_BYTES));
                widest = Math.max(widest, kind[0] + kind[1]);
            }
            for (int count = widest + random.nextInt(6); nodes < count; ) {
                addNode();
            }
        }

        void addNode() {
            nodes++;
            fixture.registerNode(nodes, "z" + random.nextInt(3), "r" + random.nextInt(2), "");
            for (int each = random.nextInt(1, 4); each > 0; each--) {
                addChunk(nodes);
            }
        }

        void addChunk(final int node) {
            chunks.add(fixture.registerChunk(node, ++ports, ""));
            sizes.add(0L);
            // Some chunks start with size 0, like a disk that is not attached yet.
            grow(chunks.size() - 1, random.nextInt(12) == 0 ? 0 : size());
        }

        private long size() {
            return (random.nextInt(3) == 0 ? random.nextInt(1, 100) : 20) * EXTENT_BYTES;
        }

        void grow(final int index, final long bytes) {
            sizes.set(index, sizes.get(index) + bytes);
            fixture.keepAlive(
                    chunks.get(index), -1, Map.of(SpaceClass.CAPACITY, new long[] {sizes.get(index), 0}), false);
        }

        /** Allocates a random share of the available space, cycling through the kinds of extent. */
        void fill() {
            final long wanted = allocatableExtents(kinds.getFirst()) * random.nextInt(10, 101) / 100;
            for (long placed = 0; placed < wanted; placed++) {
                fixture.reserve(kinds.get((int) (placed % kinds.size())));
            }
        }

        /** Returns how many extents of the given kind fit, by allocating them and freeing them again. */
        long allocatableExtents(final AllocationSpec kind) {
            final List<AllocationOutcome> granted = new ArrayList<>();
            long total = 0;
            for (AllocationOutcome next = fixture.reserve(kind.times(MAX_EXTENTS));
                    next.extents() > 0;
                    next = fixture.reserve(kind.times(MAX_EXTENTS))) {
                total += next.extents();
                granted.add(next);
            }
            granted.forEach(fixture::free);
            return total;
        }

        long totalBytes() {
            return sizes.stream().mapToLong(Long::longValue).sum();
        }

        @Override
        public void close() {
            fixture.engine.verify();
            fixture.close();
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 1_000, 2_000, 3_000})
    void shouldGrantNoLessAfterCapacityIsAdded(final long firstSeed) {
        for (long seed = firstSeed; seed < firstSeed + SITES; seed++) {
            try (Site site = new Site(seed, FeatureLevel.V0_8, 1 + (int) (seed % 2))) {
                final AllocationSpec kind = site.kinds.getLast();
                // From level 9 on, an erasure code gives up space once a new node lets it survive a zone.
                if (kind.data() == 0) {
                    site.fixture.atTheNewestLevel();
                }
                site.fill();
                long before = site.allocatableExtents(kind);
                for (int step = 0; step < 4; step++) {
                    switch (site.random.nextInt(3)) {
                        case 0 -> site.addNode();
                        case 1 -> site.addChunk(site.random.nextInt(1, site.nodes + 1));
                        default -> site.grow(site.random.nextInt(site.chunks.size()), site.size());
                    }
                    final long now = site.allocatableExtents(kind);
                    assertThat(now).as("%s, step %d", site.name, step).isGreaterThanOrEqualTo(before);
                    before = now;
                }
            }
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 1_000, 2_000, 3_000})
    void shouldRefuseAfterALossOnlyIfAtMostTheConfiguredShareIsFree(final long firstSeed) {
        int stopped = 0;
        for (long seed = firstSeed; seed < firstSeed + SITES; seed++) {
            try (Site site = new Site(seed, FeatureLevel.NEWEST, 1)) {
                site.fixture.set(SettingCodes.REBUILD_HEADROOM_MAX_PPM, TENTH_PPM);
                site.fill();
                final AllocationSpec kind = site.kinds.getFirst();
                final int lost = site.random.nextInt(site.nodes) + 1;
                if (site.random.nextBoolean()) {
                    site.fixture.startMaintenance(lost);
                } else {
                    site.fixture.chunksByNode().get(lost - 1).forEach(site.fixture::remove);
                }
                if (site.allocatableExtents(kind) == 0) {
                    stopped++;
                    site.fixture.set(SettingCodes.REBUILD_HEADROOM, 0);
                    assertThat(site.allocatableExtents(kind)
                                    * site.kinds.getFirst().segments()
                                    * EXTENT_BYTES)
                            .as("%s without node %d", site.name, lost)
                            .isLessThanOrEqualTo(
                                    site.totalBytes() * TENTH_PPM / 1_000_000 + kind.segments() * EXTENT_BYTES);
                }
            }
        }
        assertThat(stopped).as("sites that were full").isPositive();
    }

    @ParameterizedTest
    @ValueSource(ints = {FeatureLevel.V0_1, FeatureLevel.V0_2})
    void shouldStillAcceptNewDataAfterAnUpgrade(final int released) {
        for (long seed = 0; seed < 4 * SITES; seed++) {
            try (Site site = new Site(seed, released, 1)) {
                site.fill();
                final AllocationSpec kind = site.kinds.getFirst();
                final long before = site.allocatableExtents(kind);

                site.fixture.at(FeatureLevel.NEWEST);

                if (before > 0) {
                    assertThat(site.allocatableExtents(kind)).as(site.name).isPositive();
                }
            }
        }
    }
}

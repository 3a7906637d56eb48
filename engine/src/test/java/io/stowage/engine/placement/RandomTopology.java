package io.stowage.engine.placement;

import io.stowage.engine.state.SpaceClass;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;

/**
 * Builds a small random cluster with irregular failure domains, sizes, usage and chunk states, by sending commands to
 * an engine.
 */
final class RandomTopology {
    /** The distribution of chunk sizes. */
    private enum Sizes {
        EQUAL,
        ONE_TWO_FOUR,
        ONE_HUGE,
        BELOW_AN_EXTENT
    }

    /** The distribution of used space. */
    private enum Fill {
        NONE,
        RANDOM,
        ALL_BUT_ONE,
        ALMOST
    }

    private static final Fill[] FILLS = {
        Fill.NONE, Fill.NONE, Fill.RANDOM, Fill.RANDOM, Fill.RANDOM, Fill.RANDOM, Fill.ALL_BUT_ONE, Fill.ALMOST
    };
    private static final long GRAIN = 256 << 10;
    private static final String[] POOLS = {"", "second", "third"};

    private final PlacementFixture fixture;
    private final SplittableRandom random;
    private final long extent;
    private final List<Integer> nodes = new ArrayList<>();
    private final List<Integer> chunks = new ArrayList<>();
    private final Map<Integer, Map<Integer, long[]>> alive = new TreeMap<>();
    private int nodeNumber;

    private RandomTopology(final PlacementFixture fixture, final SplittableRandom random) {
        this.fixture = fixture;
        this.random = random;
        extent = random.nextBoolean() ? 64L << 20 : 256L << 20;
    }

    static void build(final PlacementFixture fixture, final SplittableRandom random) {
        final RandomTopology topology = new RandomTopology(fixture, random);
        topology.configure();
        topology.registerChunks();
        topology.sendKeepAlives();
        topology.fill();
        topology.injectFaults();
    }

    private void configure() {
        fixture.set(SettingCodes.EXTENT_BYTES, extent);
        fixture.set(SettingCodes.HEADROOM_NEW_PPM, oneOf(10_000, 50_000, 100_000));
        fixture.set(SettingCodes.HEADROOM_PROTECT_PPM, oneOf(0, 10_000));
        fixture.set(SettingCodes.THIN_WATERMARK_PPM, oneOf(500_000, 900_000, 1_000_000));
        fixture.set(SettingCodes.OVERSUBSCRIPTION_PPM, oneOf(1_000_000, 1_500_000, 3_000_000));
        fixture.set(SettingCodes.PRIORITIZED_SHARE_PPM, oneOf(200_000, 500_000, 1_000_000));
        fixture.set(SettingCodes.MIN_SPREAD, oneOf(1, 1, 1, 0));
        fixture.set(SettingCodes.CHUNK_SESSION_TIMEOUT_MS, 100);
        fixture.set(SettingCodes.HIGH_WATER_PPM, oneOf(500_000, 850_000, 900_000, 1_000_000));
        fixture.set(SettingCodes.LOCALITY_LOAD_PPM, oneOf(300_000, 700_000, 1_000_000));
        fixture.set(SettingCodes.THIN_AMPLE_PPM, oneOf(100_000, 600_000, 1_000_000));
        fixture.set(SettingCodes.REBUILD_HEADROOM, oneOf(0, 0, 0, 0, 0, 0, 0, 0, 1, 2, 3, 4));
        fixture.set(SettingCodes.PLACEMENT_CHOICES, oneOf(1, 2, 2, 8));
    }

    private void registerChunks() {
        final int pools = (int) oneOf(1, 1, 1, 2, 3);
        for (int i = 1; i < pools; i++) {
            fixture.createPool(POOLS[i]);
        }
        final int zones = (int) oneOf(1, 1, 2, 3, 4, 7);
        final int maxRacks = random.nextInt(1, 5);
        final int maxNodes = random.nextInt(1, 5);
        final int maxChunks = (int) oneOf(1, 1, 2, 4);
        final boolean bricks = random.nextInt(3) == 0;
        for (int zone = 0; zone < zones; zone++) {
            final int racks = random.nextInt(1, maxRacks + 1);
            for (int rack = 0; rack < racks && chunks.size() < 60; rack++) {
                final boolean isEmpty = random.nextInt(8) == 0;
                final boolean isLarge = random.nextInt(12) == 0;
                final int count = isLarge ? random.nextInt(10, 20) : random.nextInt(1, maxNodes + 1);
                for (int node = 0; node < count; node++) {
                    final String brick = bricks && random.nextBoolean() ? "b" + random.nextInt(3) : "";
                    nodes.add(fixture.registerNode(++nodeNumber, "z" + zone, "r" + rack, brick));
                    for (int port = isEmpty ? 0 : random.nextInt(1, maxChunks + 1); port > 0; port--) {
                        chunks.add(fixture.registerChunk(nodeNumber, port, POOLS[random.nextInt(pools)]));
                    }
                }
            }
        }
    }

    /**
     * Sends the first keepalives, which set the chunks' tiers. A few chunks never send one, and some become
     * unresponsive afterwards.
     */
    private void sendKeepAlives() {
        final Sizes sizes = Sizes.values()[random.nextInt(Sizes.values().length)];
        final boolean twoTiers = random.nextBoolean();
        final int huge = random.nextInt(1 + chunks.size());
        final boolean someAreUnresponsive = random.nextInt(4) == 0;
        for (int i = 0; i < chunks.size(); i++) {
            final Map<Integer, long[]> tiers = new TreeMap<>();
            tiers.put(SpaceClass.CAPACITY, new long[] {capacity(sizes, i == huge), 0});
            if (twoTiers && random.nextInt(4) > 0) {
                tiers.put(SpaceClass.PERFORMANCE, new long[] {capacity(sizes, false), 0});
                if (random.nextInt(8) == 0) {
                    tiers.remove(SpaceClass.CAPACITY);
                }
            }
            if (random.nextInt(16) > 0) {
                alive.put(chunks.get(i), tiers);
                fixture.keepAlive(chunks.get(i), -1, tiers, false);
            }
        }
        fixture.tick(200);
        if (someAreUnresponsive) {
            fixture.tick(200);
            alive.keySet().removeIf(chunk -> random.nextInt(4) == 0);
        }
        alive.forEach((chunk, tiers) -> fixture.keepAlive(chunk, -1, tiers, false, runningOn(chunk)));
    }

    private static int runningOn(final int chunk) {
        return chunk % 3;
    }

    private long capacity(final Sizes sizes, final boolean isHuge) {
        final long usual = random.nextInt(8, 12) * extent;
        return switch (sizes) {
            case EQUAL -> 10 * extent;
            case ONE_TWO_FOUR -> (10 * extent) << random.nextInt(3);
            case ONE_HUGE -> isHuge ? 100 * extent : usual;
            case BELOW_AN_EXTENT -> random.nextInt(3) == 0 ? usual : random.nextInt(1, 8) * extent / 6 / GRAIN * GRAIN;
        };
    }

    private void fill() {
        final Fill fill = FILLS[random.nextInt(FILLS.length)];
        final List<PlacementFixture.Row> rows = new ArrayList<>();
        final int spared = chunks.isEmpty() ? 0 : chunks.get(random.nextInt(chunks.size()));
        for (final Map.Entry<Integer, Map<Integer, long[]>> each : alive.entrySet()) {
            for (final Map.Entry<Integer, long[]> tier : each.getValue().entrySet()) {
                final long capacity = tier.getValue()[0];
                final long bytes = filled(fill, capacity, each.getKey() == spared) / GRAIN * GRAIN;
                if (bytes > 0) {
                    addRows(rows, each.getKey(), tier.getKey(), bytes);
                }
            }
        }
        if (!rows.isEmpty()) {
            fixture.report(rows);
            measureThin();
        }
    }

    private long filled(final Fill fill, final long capacity, final boolean isSpared) {
        return switch (fill) {
            case NONE -> 0;
            case RANDOM -> capacity * random.nextInt(100) / 100;
            case ALL_BUT_ONE -> isSpared ? 0 : capacity;
            case ALMOST -> Math.max(0, capacity - capacity / 20 - random.nextInt(9) * extent / 4);
        };
    }

    private void addRows(final List<PlacementFixture.Row> rows, final int chunk, final int tier, final long bytes) {
        final int roll = random.nextInt(6);
        if (roll == 0 && bytes / 2 > 0) {
            rows.add(new PlacementFixture.Row(chunk, SpaceClass.of(tier, 0, 1), bytes / 2));
            rows.add(new PlacementFixture.Row(chunk, SpaceClass.of(tier, 0, 0), bytes - bytes / 2));
        } else if (roll == 1) {
            rows.add(new PlacementFixture.Row(chunk, SpaceClass.of(tier, 1, 0), bytes));
            rows.add(new PlacementFixture.Row(chunk, SpaceClass.of(tier, 0, 0), bytes / 2 + 1));
        } else {
            rows.add(new PlacementFixture.Row(chunk, SpaceClass.of(tier, 0, 0), bytes));
        }
    }

    /**
     * Makes about three quarters of the live chunks report almost no used thin space, so that the nominal and allocated
     * sizes of thin segments differ widely.
     */
    private void measureThin() {
        alive.forEach((chunk, tiers) -> {
            tiers.values().forEach(figures -> figures[1] = random.nextInt(3) * GRAIN);
            if (random.nextInt(4) > 0) {
                final long fence = fixture.keepAlive(chunk, -1, tiers, false);
                fixture.keepAlive(chunk, fence, tiers, false, runningOn(chunk));
            }
        });
    }

    private void injectFaults() {
        final boolean allIsolated = random.nextInt(40) == 0;
        final boolean hasFaults = random.nextInt(2) == 0;
        for (final int chunk : chunks) {
            final int roll = random.nextInt(40);
            if (allIsolated || (hasFaults && roll < 3)) {
                fixture.isolate(chunk);
            } else if (hasFaults && roll < 6) {
                fixture.remove(chunk);
            } else if (hasFaults && roll < 8 && alive.containsKey(chunk)) {
                fixture.keepAlive(chunk, -1, alive.get(chunk), true);
            }
        }
        if (hasFaults && random.nextInt(3) == 0 && !nodes.isEmpty()) {
            fixture.startMaintenance(nodes.get(random.nextInt(nodes.size())));
        }
    }

    private long oneOf(final long... values) {
        return values[random.nextInt(values.length)];
    }
}

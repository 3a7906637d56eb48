package io.stowage.sim.protocol;

import io.stowage.client.space.ExtentSettings;
import io.stowage.client.space.ReserveRequest;
import io.stowage.client.space.SpaceClass;
import io.stowage.client.space.internal.RepositionRequest;
import io.stowage.codecs.Priority;
import io.stowage.codecs.Provision;
import io.stowage.codecs.Purpose;
import io.stowage.codecs.RepositionKind;
import io.stowage.codecs.Tier;
import io.stowage.sim.simulation.ExtentTable;
import io.stowage.sim.simulation.Segment;
import io.stowage.sim.simulation.SimulationOptions;
import io.stowage.sim.simulation.World;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Generates the extent managers' random requests. They mix many request options, and deliberately ask for more space
 * than exists.
 */
final class Workload {
    private static final long NS_PER_MS = 1_000_000;
    private static final long MIB = 1L << 20;
    private static final int MAX_ITEMS = 3;

    /** The ID of the pool that the simulated operator creates and moves chunks into. */
    private static final int SECOND_POOL = 2;

    private final World world;
    private final int chunks;
    private final int comfortableSegments;
    private final Supplier<Set<Integer>> zones;

    Workload(final World world, final SimulationOptions options, final Supplier<Set<Integer>> zones) {
        this.world = world;
        this.zones = zones;
        chunks = options.chunks();
        comfortableSegments = options.chunks() * 30 / options.ems();
    }

    ExtentSettings settings() {
        return new ExtentSettings()
                .requestTimeoutNs(1_500 * NS_PER_MS)
                .reportIntervalNs(2_500 * NS_PER_MS)
                .heartbeatIntervalNs(500 * NS_PER_MS)
                .retryDelayNs(50 * NS_PER_MS)
                .maxRetryDelayNs(400 * NS_PER_MS)
                .maxRequestsInFlight(12)
                .maxItemsPerRequest(MAX_ITEMS)
                .maxRowsPerMessage(4);
    }

    /**
     * Returns the probability, in 1,000, of deleting a segment in one step. It rises from 100 to 900 with the number of
     * {@code segments} that the extent manager holds.
     */
    int dropPerMille(final int segments) {
        return Math.min(900, 100 + 500 * segments / comfortableSegments);
    }

    /** Fills an allocation request with random items, and returns a summary of each. */
    List<RequestedItem> fill(final ReserveRequest request, final List<Segment> table) {
        final List<RequestedItem> items = new ArrayList<>();
        for (int left = 1 + world.below(MAX_ITEMS); left > 0; left--) {
            final int spaceClass = SpaceClass.of(
                    world.chance(700) ? Tier.CAPACITY : Tier.PERFORMANCE,
                    world.chance(500) ? Provision.THICK : Provision.THIN,
                    world.chance(750) ? Priority.NORMAL : Priority.PRIORITIZED);
            items.add(new RequestedItem(spaceClass, fillItem(request, spaceClass, table)));
        }
        return items;
    }

    /**
     * Clears {@code request}, fills it with up to three random segments to move or rebuild, and returns them. The list
     * may be empty, because destinations of running copies are skipped.
     */
    List<Segment> fill(final RepositionRequest request, final ExtentTable table) {
        request.clear(world.chance(500) ? RepositionKind.MIGRATE : RepositionKind.RECOVER);
        final List<Segment> moved = new ArrayList<>();
        for (int left = 1 + world.below(MAX_ITEMS); left > 0; left--) {
            final Segment segment = table.pickToDrop();
            if (!segment.isRx() && !moved.contains(segment)) {
                fillItem(request, segment, table);
                moved.add(segment);
            }
        }
        return moved;
    }

    private void fillItem(final RepositionRequest request, final Segment segment, final ExtentTable table) {
        request.item(segment.spaceClass(), segment.chunk).segmentBytes(segment.bytes);
        if (world.chance(200)) {
            request.erasureCode(2, 1);
        } else {
            request.replicas(2 + world.below(2));
        }
        for (int sources = world.below(3); sources > 0; sources--) {
            request.source(table.any().chunk);
        }
        if (world.chance(200)) {
            request.prefer(1 + world.below(chunks));
        }
        while (world.chance(150)) {
            request.exclude(1 + world.below(chunks));
        }
    }

    /**
     * Adds a random item to the request, and returns the resulting number of segments per extent, or 0 for temporary
     * replicas.
     */
    private int fillItem(final ReserveRequest request, final int spaceClass, final List<Segment> table) {
        final boolean isNew = world.chance(850);
        int width;
        request.item(spaceClass, isNew ? Purpose.NEW : Purpose.TEMPORARY, 1 + world.below(3));
        if (world.chance(120)) {
            final int data = 2 + world.below(2);
            request.erasureCode(data, 1);
            width = data + 1;
        } else {
            width = 1 + world.below(3);
            request.replicas(width);
        }
        if (world.chance(100)) {
            request.pool(SECOND_POOL);
        }
        if (world.chance(300)) {
            request.segmentBytes(world.between(1, 512) * MIB / 2);
        }
        if (world.chance(200)) {
            request.partial(true);
        }
        if (world.chance(150)) {
            request.strictSpread(true);
        }
        if (world.chance(150)) {
            request.preferZone(anyZone());
        }
        if (world.chance(200)) {
            request.prefer(1 + world.below(chunks));
        }
        while (world.chance(150)) {
            request.exclude(1 + world.below(chunks));
        }
        if (!table.isEmpty() && world.chance(150)) {
            request.existing(table.get(world.below(table.size())).chunk);
            width++;
        }
        return isNew ? width : 0;
    }

    /** Returns a random zone ID, occasionally one that does not exist. */
    private int anyZone() {
        final List<Integer> known = List.copyOf(zones.get());
        return known.isEmpty() || world.chance(50) ? 60_000 : known.get(world.below(known.size()));
    }
}

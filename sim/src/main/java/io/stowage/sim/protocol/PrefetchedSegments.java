package io.stowage.sim.protocol;

import io.stowage.client.space.ExtentLedger;
import io.stowage.client.space.internal.SpaceAccess;
import io.stowage.sim.simulation.ExtentTable;
import io.stowage.sim.simulation.Segment;
import io.stowage.sim.simulation.World;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * The prefetched segments of a simulated extent manager, which are lost when its process ends. The engine must count
 * each one like a grant until it is used or dropped.
 */
final class PrefetchedSegments {
    private final World world;
    private final InFlightGrants grants;
    private final List<Segment> segments = new ArrayList<>();

    PrefetchedSegments(final World world, final InFlightGrants grants) {
        this.world = world;
        this.grants = grants;
    }

    boolean isEmpty() {
        return segments.isEmpty();
    }

    void add(final Segment segment) {
        segments.add(segment);
        if (!segment.isForgotten()) {
            grants.add(segment);
        }
    }

    void forEachCounted(final Consumer<Segment> consumer) {
        segments.stream().filter(segment -> !segment.isForgotten()).forEach(consumer);
    }

    /**
     * Moves a random segment that was reserved in advance into the extent table, and updates the SDK's usage totals in
     * {@code ledger}. This needs no server session.
     */
    void useAny(final ExtentLedger ledger, final ExtentTable table) {
        final Segment segment = removeAny();
        SpaceAccess.INSTANCE.usePrefetched(ledger, segment.chunk, segment.spaceClass(), segment.bytes);
        segment.takenFromStock(ledger.version());
        table.add(segment);
    }

    void dropAny(final ExtentLedger ledger) {
        final Segment segment = removeAny();
        SpaceAccess.INSTANCE.dropPrefetched(ledger, segment.chunk, segment.spaceClass(), segment.bytes);
    }

    void dropAll(final ExtentLedger ledger) {
        while (!isEmpty()) {
            dropAny(ledger);
        }
    }

    /**
     * Marks all prefetched segments as discarded by the engine, so that the checks no longer expect it to count them.
     */
    void markForgotten() {
        forEachCounted(grants::ended);
        segments.forEach(segment -> segment.forgotten(true));
    }

    /** Discards all segments, as a crash of the process does. */
    void clear() {
        forEachCounted(grants::ended);
        segments.clear();
    }

    private Segment removeAny() {
        final Segment segment = segments.remove(world.below(segments.size()));
        if (!segment.isForgotten()) {
            grants.ended(segment);
        }
        return segment;
    }
}

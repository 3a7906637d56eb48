package io.stowage.sim.protocol;

import io.stowage.client.space.SpaceClass;
import io.stowage.sim.simulation.Segment;
import io.stowage.sim.simulation.TouchedChunks;
import java.util.HashMap;
import java.util.Map;

/**
 * Tracks the nominal bytes, by chunk and space class, that the engine has granted but that are not yet in an extent
 * table: grants to open requests, and prefetched segments.
 */
final class InFlightGrants {
    /** The number of space classes. */
    static final int CLASSES = SpaceClass.COUNT;

    private final Map<Integer, long[]> bytes = new HashMap<>();
    private final TouchedChunks touched;

    InFlightGrants(final TouchedChunks touched) {
        this.touched = touched;
    }

    void add(final Segment segment) {
        change(segment, segment.bytes);
    }

    /**
     * Subtracts a segment from the bytes that are granted but not yet in an extent table, because it was stored,
     * released or lost.
     */
    void ended(final Segment segment) {
        change(segment, -segment.bytes);
    }

    /** Returns a copy of the bytes granted on a chunk but not yet in an extent table, indexed by space class. */
    long[] on(final int chunk) {
        return bytes.getOrDefault(chunk, new long[CLASSES]).clone();
    }

    private void change(final Segment segment, final long change) {
        bytes.computeIfAbsent(segment.chunk, absent -> new long[CLASSES])[segment.spaceClass()] += change;
        touched.add(segment.chunk);
    }
}

package io.stowage.sim.simulation;

import java.util.ArrayList;
import java.util.List;

/**
 * The extent table of one simulated extent manager, which survives its crashes. Adding or removing a segment also
 * updates the simulated disk.
 */
final class ExtentTable {
    private final World world;
    private final SimulatedFleet fleet;
    private final List<Segment> segments = new ArrayList<>();

    ExtentTable(final World world, final SimulatedFleet fleet) {
        this.world = world;
        this.fleet = fleet;
    }

    List<Segment> segments() {
        return segments;
    }

    boolean isEmpty() {
        return segments.isEmpty();
    }

    int size() {
        return segments.size();
    }

    /** Returns the extent widths in use as a bit set: bit n is set if some extent has n segments. */
    long widths() {
        return segments.stream()
                .filter(segment -> segment.width() > 0)
                .mapToLong(segment -> 1L << segment.width())
                .reduce(0, (some, more) -> some | more);
    }

    boolean holds(final Segment segment) {
        return segments.contains(segment);
    }

    Segment any() {
        return segments.get(world.below(segments.size()));
    }

    /** Returns whether any segment is the destination of a running copy. */
    boolean isCopying() {
        return segments.stream().anyMatch(Segment::isRx);
    }

    /**
     * Fills a copy's thin destination with as many bytes as the source holds, and returns false if the disk lacks the
     * space. A thick destination needs no filling, and always returns true.
     */
    boolean copyOver(final Segment source, final Segment destination) {
        return !destination.isThin()
                || fleet.disk(destination.chunk).fill(destination, source.isThin() ? source.usedBytes() : source.bytes);
    }

    /**
     * Returns this table's segments that are on {@code chunk} and that the engine has discarded from its accounting.
     * Empty while a daemon still has that chunk ID.
     */
    List<Segment> lostWith(final int chunk) {
        return fleet.isGone(chunk)
                ? segments.stream()
                        .filter(segment -> segment.chunk == chunk && segment.isForgotten())
                        .toList()
                : List.of();
    }

    void add(final Segment segment) {
        world.touched.add(segment.chunk);
        segments.add(segment);
        fleet.disk(segment.chunk).put(segment);
    }

    void remove(final Segment segment) {
        world.touched.add(segment.chunk);
        segments.remove(segment);
        fleet.disk(segment.chunk).remove(segment);
    }

    /** Deletes all segments from the table and the disks. */
    void clear() {
        List.copyOf(segments).forEach(this::remove);
    }

    void markFromEarlierIncarnation() {
        segments.forEach(Segment::markFromEarlierIncarnation);
    }

    /** Marks all segments as no longer counted by the engine. */
    void markForgotten() {
        segments.forEach(segment -> segment.forgotten(true));
    }

    /**
     * Marks the segments that a space report includes, those granted under a lower report version, as counted by the
     * engine again.
     */
    void reported(final long version) {
        for (final Segment segment : segments) {
            if (segment.isForgotten() && segment.version() < version) {
                segment.forgotten(false);
                world.touched.add(segment.chunk);
            }
        }
    }

    /** Picks a random segment to delete, preferring those on draining chunks. */
    Segment pickToDrop() {
        Segment chosen = segments.get(world.below(segments.size()));
        for (int tries = 0; tries < 8 && !fleet.chunk(chosen.chunk).isDraining(); tries++) {
            chosen = segments.get(world.below(segments.size()));
        }
        return chosen;
    }
}

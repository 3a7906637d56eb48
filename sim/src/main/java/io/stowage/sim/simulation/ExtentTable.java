package io.stowage.sim.simulation;

import java.util.ArrayList;
import java.util.List;

/**
 * The extent table of one simulated extent manager, which survives its crashes. Adding or removing a segment also
 * updates the simulated disk.
 */
public final class ExtentTable {
    private final World world;
    private final SimulatedFleet fleet;
    private final List<Segment> segments = new ArrayList<>();

    public ExtentTable(final World world, final SimulatedFleet fleet) {
        this.world = world;
        this.fleet = fleet;
    }

    public List<Segment> segments() {
        return segments;
    }

    public boolean isEmpty() {
        return segments.isEmpty();
    }

    public int size() {
        return segments.size();
    }

    /** Returns the extent widths in use as a bit set: bit n is set if some extent has n segments. */
    public long widths() {
        return segments.stream()
                .filter(segment -> segment.width() > 0)
                .mapToLong(segment -> 1L << segment.width())
                .reduce(0, (some, more) -> some | more);
    }

    public boolean holds(final Segment segment) {
        return segments.contains(segment);
    }

    public Segment any() {
        return segments.get(world.below(segments.size()));
    }

    /** Returns whether any segment is the destination of a running copy. */
    public boolean isCopying() {
        return segments.stream().anyMatch(Segment::isRx);
    }

    /**
     * Fills a copy's thin destination with as many bytes as the source holds, and returns false if the disk lacks the
     * space. A thick destination needs no filling, and always returns true.
     */
    public boolean copyOver(final Segment source, final Segment destination) {
        return !destination.isThin()
                || fleet.disk(destination.chunk).fill(destination, source.isThin() ? source.usedBytes() : source.bytes);
    }

    /**
     * Returns this table's segments that are on {@code chunk} and that the engine has discarded from its accounting.
     * Empty while a daemon still has that chunk ID.
     */
    public List<Segment> lostWith(final int chunk) {
        return fleet.isGone(chunk)
                ? segments.stream()
                        .filter(segment -> segment.chunk == chunk && segment.isForgotten())
                        .toList()
                : List.of();
    }

    public void add(final Segment segment) {
        world.touched.add(segment.chunk);
        segments.add(segment);
        fleet.disk(segment.chunk).put(segment);
    }

    public void remove(final Segment segment) {
        world.touched.add(segment.chunk);
        segments.remove(segment);
        fleet.disk(segment.chunk).remove(segment);
    }

    /** Deletes all segments from the table and the disks. */
    public void clear() {
        List.copyOf(segments).forEach(this::remove);
    }

    public void markFromEarlierIncarnation() {
        segments.forEach(Segment::markFromEarlierIncarnation);
    }

    /** Marks all segments as no longer counted by the engine. */
    public void markForgotten() {
        segments.forEach(segment -> segment.forgotten(true));
    }

    /**
     * Marks the segments that a space report includes, those granted under a lower report version, as counted by the
     * engine again.
     */
    public void reported(final long version) {
        for (final Segment segment : segments) {
            if (segment.isForgotten() && segment.version() < version) {
                segment.forgotten(false);
                world.touched.add(segment.chunk);
            }
        }
    }

    /** Picks a random segment to delete, preferring those on draining chunks. */
    public Segment pickToDrop() {
        Segment chosen = segments.get(world.below(segments.size()));
        for (int tries = 0; tries < 8 && !fleet.chunk(chosen.chunk).isDraining(); tries++) {
            chosen = segments.get(world.below(segments.size()));
        }
        return chosen;
    }
}

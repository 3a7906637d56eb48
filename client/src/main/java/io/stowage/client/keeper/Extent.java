package io.stowage.client.keeper;

import java.util.List;

/**
 * An entry of the {@link ExtentTable}.
 *
 * @param id chosen by the application and never reused.
 * @param kind the space class, size and resiliency.
 * @param generation the minimum generation of every segment that is not stale. The application increases it after
 *     writes. 0 means that nothing was written, so the segments need not exist on the disks yet.
 * @param segments the segments in shard order; a segment keeps its index when it moves.
 */
public record Extent(long id, ExtentKind kind, long generation, List<Segment> segments) {
    /**
     * Creates an extent with an immutable copy of the segment list.
     *
     * @throws IllegalArgumentException if the number of segments differs from that of the kind.
     */
    public Extent {
        segments = List.copyOf(segments);
        if (segments.size() != kind.segments()) {
            throw new IllegalArgumentException(
                    "extent " + id + " has " + segments.size() + " segments, but its kind has " + kind.segments());
        }
    }

    /** {@return ids of the chunks whose segments are not stale: those to read and write} */
    public List<Integer> currentChunks() {
        return segments.stream()
                .filter(segment -> !segment.isStale())
                .map(Segment::chunk)
                .toList();
    }

    /**
     * Finds the segment on a chunk, stale or not.
     *
     * @param chunk the chunk id.
     * @return the segment's index, or -1 if the chunk has none.
     */
    public int indexOf(final int chunk) {
        for (int i = 0; i < segments.size(); i++) {
            if (segments.get(i).chunk() == chunk) {
                return i;
            }
        }
        return -1;
    }

    /**
     * Returns a copy of this extent with a new generation, to record a write.
     *
     * @param written the generation that its current segments have now.
     * @return the copy.
     */
    public Extent withGeneration(final long written) {
        return new Extent(id, kind, written, segments);
    }
}

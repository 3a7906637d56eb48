package io.stowage.engine.candidate;

/** Segments of one size and class, each with the chunk of a pool that was chosen for it and where that stands in the order. */
public final class PlacedSegments {
    private final int[] chunks;
    private final int[] positions;
    private int pool;
    private int spaceClass;
    private long bytes;

    /**
     * Takes the memory.
     *
     * @param capacity segments at most.
     */
    public PlacedSegments(final int capacity) {
        chunks = new int[capacity];
        positions = new int[capacity];
    }

    /** Says what the segments to come are like. */
    public void reset(final int poolRow, final int classCode, final long segmentBytes) {
        pool = poolRow;
        spaceClass = classCode;
        bytes = segmentBytes;
    }

    /** Puts a segment on a chunk. */
    public void set(final int i, final int chunk, final int position) {
        chunks[i] = chunk;
        positions[i] = position;
    }

    /** {@return row of the chunk of a segment} */
    public int chunk(final int i) {
        return chunks[i];
    }

    /** {@return position of that chunk in the order} */
    public int position(final int i) {
        return positions[i];
    }

    /** {@return row of the pool} */
    public int pool() {
        return pool;
    }

    /** {@return space class} */
    public int spaceClass() {
        return spaceClass;
    }

    /** {@return nominal size of each segment} */
    public long bytes() {
        return bytes;
    }
}

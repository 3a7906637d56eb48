package io.stowage.engine.candidate;

/**
 * A reusable list of the chunks chosen for segments of one pool, size and space class, with their topology positions.
 */
public final class PlacedSegments {
    private final int[] chunks;
    private final int[] positions;
    private int pool;
    private int spaceClass;
    private long bytes;

    /** Creates a list for up to {@code capacity} segments. */
    public PlacedSegments(final int capacity) {
        chunks = new int[capacity];
        positions = new int[capacity];
    }

    /** Sets the pool, space class and size of the segments to be added. */
    public void reset(final int poolRow, final int classCode, final long segmentBytes) {
        pool = poolRow;
        spaceClass = classCode;
        bytes = segmentBytes;
    }

    /** Records the chunk row and topology position chosen for segment {@code i}. */
    public void set(final int i, final int chunk, final int position) {
        chunks[i] = chunk;
        positions[i] = position;
    }

    /** {@return the chunk row of segment {@code i}} */
    public int chunk(final int i) {
        return chunks[i];
    }

    /** {@return the topology position of the chunk of segment {@code i}} */
    public int position(final int i) {
        return positions[i];
    }

    /** {@return the pool's index in the pool table} */
    public int pool() {
        return pool;
    }

    public int spaceClass() {
        return spaceClass;
    }

    /** {@return the size of each segment when fully written} */
    public long bytes() {
        return bytes;
    }
}

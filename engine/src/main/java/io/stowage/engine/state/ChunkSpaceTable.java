package io.stowage.engine.state;

import io.stowage.engine.table.Invariant;
import io.stowage.engine.table.RowTable;
import io.stowage.engine.table.TableMemory;
import java.util.List;

/**
 * Stores the capacity and space counters ({@link Term}) of each chunk, with the same row numbers as the chunk table.
 * The values that a reservation changes are in a separate {@link ReservedSpaceTable} per tier. A row has 128 bytes per
 * tier, by byte offset:
 *
 * <pre>
 *   0  total bytes
 *   8  failed bytes
 *  16  seal: the log position that a measurement must reach to cover THIN_NEW_AGING
 *  24  session of the latest measurement, in the first tier only
 *  32  the counters THICK_RX to THIN_NOMINAL, each 8 bytes for NORMAL, then 8 for PRIORITIZED
 * </pre>
 *
 * From feature level 4 on, each tier's PREFETCHED counter follows after both tiers. The allocated totals are updated
 * with each counter, so reads and updates are O(1).
 */
public final class ChunkSpaceTable extends RowTable {
    private static final int TERM_STRIDE = SpaceClass.PRIORITIES * Long.BYTES;
    private static final int TOTAL = 0;
    private static final int FAILED = TOTAL + Long.BYTES;
    private static final int SEAL = FAILED + Long.BYTES;
    private static final int SESSION = SEAL + Long.BYTES;
    private static final int OTHERS = SESSION + Long.BYTES;
    private static final int TIER_STRIDE = OTHERS + (Term.PREFETCHED - ReservedSpaceTable.TERMS) * TERM_STRIDE;
    private static final int PREFETCHED = SpaceClass.TIERS * TIER_STRIDE;
    private static final int[] ROW_LENGTHS = {
        PREFETCHED, PREFETCHED, PREFETCHED, PREFETCHED + SpaceClass.TIERS * TERM_STRIDE
    };

    private final ReservedSpaceTable[] reserved = new ReservedSpaceTable[SpaceClass.TIERS];

    /** Allocates the table for up to {@code capacity} chunks. */
    public ChunkSpaceTable(final TableMemory memory, final int capacity) {
        super(memory, "chunkSpace", ROW_LENGTHS, capacity);
        for (int i = 0; i < reserved.length; i++) {
            reserved[i] = new ReservedSpaceTable(memory, "reservedSpace" + i, capacity);
        }
    }

    /** {@return the {@link ReservedSpaceTable} of each tier} */
    public List<RowTable> parts() {
        return List.of(reserved);
    }

    public int create() {
        final int row = allocateRow();
        for (final ReservedSpaceTable part : reserved) {
            Invariant.check(part.create() == row, "the tables of a chunk's space run in step");
        }
        return row;
    }

    public void remove(final int chunk) {
        for (final ReservedSpaceTable part : reserved) {
            part.remove(chunk);
        }
        freeRow(chunk);
    }

    /** Returns the total capacity that the chunk reported, in bytes. */
    public long total(final int chunk, final int tier) {
        return buffer.getLong(tierOffset(chunk, tier) + TOTAL);
    }

    /** Returns the failed capacity that the chunk reported, in bytes. */
    public long failed(final int chunk, final int tier) {
        return buffer.getLong(tierOffset(chunk, tier) + FAILED);
    }

    /** Returns the valid capacity in bytes: total minus failed. */
    public long capacity(final int chunk, final int tier) {
        final int offset = tierOffset(chunk, tier);
        return buffer.getLong(offset + TOTAL) - buffer.getLong(offset + FAILED);
    }

    public void capacity(final int chunk, final int tier, final long total, final long failed) {
        final int offset = tierOffset(chunk, tier);
        buffer.putLong(offset + TOTAL, total);
        buffer.putLong(offset + FAILED, failed);
    }

    public long seal(final int chunk, final int tier) {
        return buffer.getLong(tierOffset(chunk, tier) + SEAL);
    }

    public void seal(final int chunk, final int tier, final long position) {
        buffer.putLong(tierOffset(chunk, tier) + SEAL, position);
    }

    public long session(final int chunk) {
        return buffer.getLong(tierOffset(chunk, 0) + SESSION);
    }

    public void session(final int chunk, final long sessionId) {
        buffer.putLong(tierOffset(chunk, 0) + SESSION, sessionId);
    }

    /**
     * Returns the bytes that count as used on the chunk's tier, including reservations, summed over both priorities.
     */
    public long allocated(final int chunk, final int tier) {
        return reserved[tier].allocated(chunk);
    }

    /** Returns the allocated bytes, excluding space reserved in advance for future extents. */
    public long withoutPrefetched(final int chunk, final int tier) {
        return allocated(chunk, tier) - term(chunk, tier, Term.PREFETCHED);
    }

    /** Returns the bytes of one priority that count as used on the chunk's tier, including reservations. */
    public long allocated(final int chunk, final int tier, final int priority) {
        return reserved[tier].allocated(chunk, priority);
    }

    /** Returns one of the chunk's space counters ({@link Term}) for one priority, in bytes. */
    public long term(final int chunk, final int tier, final int priority, final int term) {
        return term < ReservedSpaceTable.TERMS
                ? reserved[tier].term(chunk, priority, term)
                : buffer.getLong(termOffset(chunk, tier, priority, term));
    }

    /** Returns one of the chunk's space counters ({@link Term}) in bytes, summed over both priorities. */
    public long term(final int chunk, final int tier, final int term) {
        return term(chunk, tier, 0, term) + term(chunk, tier, 1, term);
    }

    public long add(final int chunk, final int tier, final int priority, final int term, final long delta) {
        final ReservedSpaceTable part = reserved[tier];
        final long value;
        if (term < ReservedSpaceTable.TERMS) {
            value = part.add(chunk, priority, term, delta);
        } else {
            final int offset = termOffset(chunk, tier, priority, term);
            value = buffer.getLong(offset) + delta;
            buffer.putLong(offset, value);
        }
        if (term != Term.THIN_NOMINAL) {
            part.addAllocated(chunk, priority, delta);
        }
        return value;
    }

    private int tierOffset(final int chunk, final int tier) {
        return offset(chunk) + tier * TIER_STRIDE;
    }

    private int termOffset(final int chunk, final int tier, final int priority, final int term) {
        if (term == Term.PREFETCHED) {
            return offset(chunk) + PREFETCHED + tier * TERM_STRIDE + priority * Long.BYTES;
        }
        return tierOffset(chunk, tier)
                + OTHERS
                + (term - ReservedSpaceTable.TERMS) * TERM_STRIDE
                + priority * Long.BYTES;
    }
}

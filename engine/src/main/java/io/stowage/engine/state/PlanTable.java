package io.stowage.engine.state;

import io.stowage.engine.table.RowTable;
import io.stowage.engine.table.TableMemory;

/**
 * Stores each chunk's part of the latest balance plan, and the progress of its moves and drain. Rows match those of the
 * chunk table, and are created on first write. A row has these 8-byte fields, in enum order:
 *
 * <pre>
 *  the OfChunk fields
 *  the OfTier fields of CAPACITY, then of PERFORMANCE
 *  from feature level 4 on, the Correction fields of CAPACITY, then of PERFORMANCE
 * </pre>
 */
public final class PlanTable extends RowTable {
    private static final int TIERS = OfChunk.values().length * Long.BYTES;
    private static final int TIER_STRIDE = OfTier.values().length * Long.BYTES;
    private static final int CORRECTIONS = TIERS + SpaceClass.TIERS * TIER_STRIDE;
    private static final int CORRECTION_STRIDE = Correction.values().length * Long.BYTES;
    private static final int STRIDE = CORRECTIONS + SpaceClass.TIERS * CORRECTION_STRIDE;

    /** Row length by feature level. The table was added at level 3. */
    private static final int[] ROW_LENGTHS = {0, 0, CORRECTIONS, STRIDE};

    /**
     * The per-chunk, per-tier fields that adjust a rebalancing plan: an accepted deviation from the computed target,
     * whether the chunk sends or receives, and whether it frees space for a drain.
     */
    public enum Correction {
        /**
         * The chunk's load minus its computed target, in bytes, when balance ended by accepting the loads as they were.
         */
        OFFSET,
        /** 1 if the chunk sends data during the current rebalancing, -1 if it receives data, or 0 if undecided. */
        DIRECTION,
        /**
         * Whether the latest plan moves data off this chunk to free space for the segments of other, draining chunks.
         */
        FREES_SPACE
    }

    public enum OfChunk {
        IS_LEFT_OUT,
        /** The number of refused moves off the chunk. */
        REFUSALS,
        REFUSED_RESULT,
        REFUSED_REASON
    }

    /** The fields per chunk and tier. Times are milliseconds of log time without Stowage's own pauses. */
    public enum OfTier {
        /** The {@link ChunkLoads load} below which the chunk receives moves, usually at or near its target. */
        TARGET,
        /** The unwritten share of the chunk's nominal bytes. */
        SPARSE_PPM,
        /** The unwritten share of the nominal thin bytes in the chunk's pool. */
        THIN_SPARSE_PPM,
        /** Nominal bytes of granted moves off the chunk that no report or delta has confirmed. */
        LEAVING,
        /**
         * Nominal bytes of older unconfirmed moves off the chunk, taken over from {@link #LEAVING}. They are presumed
         * failed at the next expiry.
         */
        LEAVING_AGED,
        /** Nominal bytes of moves off the chunk that this plan divides among the extent managers. */
        OUT,
        /** Nominal bytes that should move off the chunk in this plan and are not granted yet. */
        OUT_LEFT,
        /** Nominal bytes on the chunk of the extent managers that accept moves. */
        HOLDINGS,
        /**
         * Nominal bytes on the chunk whose extent managers have already been assigned their moves in this plan; part of
         * {@link #HOLDINGS}.
         */
        WALKED,
        /** Nominal bytes of moves off the chunk that this plan has assigned to extent managers so far. */
        GIVEN,
        /** When the chunk's drain began, or 0 if it is not REMOVING. */
        DRAIN_SINCE,
        /** The chunk's nominal bytes when its drain began. */
        DRAIN_BYTES,
        /** When the drain last made progress. */
        DRAINED_AT
    }

    /** Allocates the table for up to {@code capacity} chunks. */
    public PlanTable(final TableMemory memory, final int capacity) {
        super(memory, "plan", ROW_LENGTHS, capacity);
    }

    public long get(final int chunk, final OfChunk field) {
        return buffer.getLong(offset(chunk) + field.ordinal() * Long.BYTES);
    }

    public long get(final int chunk, final int tier, final OfTier field) {
        return buffer.getLong(at(chunk, tier, field));
    }

    public void set(final int chunk, final OfChunk field, final long value) {
        ensureRow(chunk);
        buffer.putLong(offset(chunk) + field.ordinal() * Long.BYTES, value);
    }

    public void set(final int chunk, final int tier, final OfTier field, final long value) {
        ensureRow(chunk);
        buffer.putLong(at(chunk, tier, field), value);
    }

    public long get(final int chunk, final int tier, final Correction field) {
        return buffer.getLong(at(chunk, tier, field));
    }

    public void set(final int chunk, final int tier, final Correction field, final long value) {
        ensureRow(chunk);
        buffer.putLong(at(chunk, tier, field), value);
    }

    public void add(final int chunk, final int tier, final OfTier field, final long delta) {
        set(chunk, tier, field, get(chunk, tier, field) + delta);
    }

    /**
     * Returns the bytes, as if fully written, of the segments whose move off the chunk's tier was granted and has
     * neither been reported as finished nor expired.
     */
    public long leaving(final int chunk, final int tier) {
        return get(chunk, tier, OfTier.LEAVING) + get(chunk, tier, OfTier.LEAVING_AGED);
    }

    /** Clears the row of a removed chunk. */
    public void clearRow(final int chunk) {
        if (chunk < highWater()) {
            buffer.setMemory(offset(chunk), STRIDE, (byte) 0);
        }
    }

    /** Drops trailing rows of removed chunks, so that at most {@code chunks} remain. */
    public void trimTo(final int chunks) {
        while (highWater() > chunks) {
            dropLast();
        }
    }

    private void ensureRow(final int chunk) {
        while (chunk >= highWater()) {
            allocateRow();
        }
    }

    private int at(final int chunk, final int tier, final Correction field) {
        return offset(chunk) + CORRECTIONS + tier * CORRECTION_STRIDE + field.ordinal() * Long.BYTES;
    }

    private int at(final int chunk, final int tier, final OfTier field) {
        return offset(chunk) + TIERS + tier * TIER_STRIDE + field.ordinal() * Long.BYTES;
    }
}

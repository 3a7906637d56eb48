package io.stowage.engine.state;

import io.stowage.engine.table.RowTable;
import io.stowage.engine.table.TableMemory;

/**
 * What the newest plan wants of each chunk, and how far its moves are. A row has the number of its chunk's row, and is there once something was set.
 *
 * <pre>
 *  8 bytes a field, in the order of the enums:   OfChunk | OfTier of CAPACITY | OfTier of PERFORMANCE
 *  from level 4 on:                              Correction of CAPACITY | Correction of PERFORMANCE
 * </pre>
 */
public final class PlanTable extends RowTable {
    private static final int TIERS = OfChunk.values().length * Long.BYTES;
    private static final int TIER_STRIDE = OfTier.values().length * Long.BYTES;
    private static final int CORRECTIONS = TIERS + SpaceClass.TIERS * TIER_STRIDE;
    private static final int CORRECTION_STRIDE = Correction.values().length * Long.BYTES;
    private static final int STRIDE = CORRECTIONS + SpaceClass.TIERS * CORRECTION_STRIDE;

    /** The table came with the third level of the rules. */
    private static final int[] ROW_LENGTHS = {0, 0, CORRECTIONS, STRIDE};

    /** Where the plan departs from what sums say of a chunk. */
    public enum Correction {
        /** What it held beyond its target when no move was left, bytes; negative: less. */
        OFFSET,
        /** 1: it gives in this run; -1: it gains; 0: not decided. */
        DIRECTION,
        /** Whether what leaves it frees space for a drain. */
        FREES_SPACE
    }

    public enum OfChunk {
        IS_LEFT_OUT,
        /** Moves off it that were refused. */
        REFUSALS,
        REFUSED_RESULT,
        REFUSED_REASON
    }

    /** Times are milliseconds of the clock without Stowage's own pauses. */
    public enum OfTier {
        /** The {@link ChunkLoads load} below which it gains by moves: its target, or near that. */
        TARGET,
        /** Of its segments, the share of nominal bytes that is not stored, parts per million. */
        SPARSE_PPM,
        /** The same of the thin segments of its pool. */
        THIN_SPARSE_PPM,
        /** Nominal bytes of moves off it that were granted, and that no report or delta has confirmed. */
        LEAVING,
        /** The same of older ones, which are forgotten next: they have failed. */
        LEAVING_AGED,
        /** Nominal bytes that this plan shares out among the extent managers. */
        OUT,
        /** Nominal bytes that should leave by this plan, and have not been granted. */
        OUT_LEFT,
        /** Nominal bytes of the extent managers among which these are shared. */
        HOLDINGS,
        /** Holdings of those that have got their share. */
        WALKED,
        /** Their shares. */
        GIVEN,
        /** When its removal began; 0: it is not REMOVING. */
        DRAIN_SINCE,
        /** Nominal bytes that it had then. */
        DRAIN_BYTES,
        /** When something last left it since. */
        DRAINED_AT
    }

    /** Takes the memory for so many chunks. */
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
        reach(chunk);
        buffer.putLong(offset(chunk) + field.ordinal() * Long.BYTES, value);
    }

    public void set(final int chunk, final int tier, final OfTier field, final long value) {
        reach(chunk);
        buffer.putLong(at(chunk, tier, field), value);
    }

    public long get(final int chunk, final int tier, final Correction field) {
        return buffer.getLong(at(chunk, tier, field));
    }

    public void set(final int chunk, final int tier, final Correction field, final long value) {
        reach(chunk);
        buffer.putLong(at(chunk, tier, field), value);
    }

    public void add(final int chunk, final int tier, final OfTier field, final long delta) {
        set(chunk, tier, field, get(chunk, tier, field) + delta);
    }

    /** Nominal bytes that are on their way off a chunk. */
    public long leaving(final int chunk, final int tier) {
        return get(chunk, tier, OfTier.LEAVING) + get(chunk, tier, OfTier.LEAVING_AGED);
    }

    /** A chunk goes. */
    public void forgetChunk(final int chunk) {
        if (chunk < highWater()) {
            buffer.setMemory(offset(chunk), STRIDE, (byte) 0);
        }
    }

    /** Drops the rows of chunks that are gone, at the end. */
    public void trimTo(final int chunks) {
        while (highWater() > chunks) {
            dropLast();
        }
    }

    private void reach(final int chunk) {
        while (chunk >= highWater()) {
            take();
        }
    }

    private int at(final int chunk, final int tier, final Correction field) {
        return offset(chunk) + CORRECTIONS + tier * CORRECTION_STRIDE + field.ordinal() * Long.BYTES;
    }

    private int at(final int chunk, final int tier, final OfTier field) {
        return offset(chunk) + TIERS + tier * TIER_STRIDE + field.ordinal() * Long.BYTES;
    }
}

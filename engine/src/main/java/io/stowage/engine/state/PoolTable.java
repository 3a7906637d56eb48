package io.stowage.engine.state;

import io.stowage.engine.table.LongIndex;
import io.stowage.engine.table.RowTable;
import io.stowage.engine.table.TableMemory;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * Stores the pools, with their balance state and data movement modes. An extent stays within one pool. Row layout, by
 * byte offset:
 *
 * <pre>
 *   0 ID     4 chunk count     8 name, 64 bytes
 *  72 for each tier, 2 bytes each: the most segments per extent, then the fewest (0 if the same)
 *  80 from feature level 3 on: the {@link Run} fields of each tier, 8 bytes each
 *  then, from level 4 on: the {@link Feedback} fields of each tier, the {@link Mode}s, and elevateCorrection
 * </pre>
 *
 * <p>{@link Run} is the progress of balancing, {@link Feedback} holds the outcomes of requested moves, and
 * {@link #elevateCorrection} is the free space of the PERFORMANCE tier that cannot be used.
 */
public final class PoolTable extends RowTable {
    private static final int ID = 0;
    private static final int CHUNKS = ID + Integer.BYTES;
    private static final int NAME = CHUNKS + Integer.BYTES;
    private static final int WIDTH = NAME + Names.LENGTH;
    private static final int NARROWEST = Short.BYTES;
    private static final int RUNS = WIDTH + SpaceClass.TIERS * Integer.BYTES;
    private static final int RUN_STRIDE = Run.values().length * Long.BYTES;
    private static final int FEEDBACK = RUNS + SpaceClass.TIERS * RUN_STRIDE;
    private static final int FEEDBACK_STRIDE = Feedback.values().length * Long.BYTES;
    private static final int MODES = FEEDBACK + SpaceClass.TIERS * FEEDBACK_STRIDE;
    private static final int MODE_STRIDE = 2 * Long.BYTES;
    private static final int ELEVATE_CORRECTION = MODES + Mode.values().length * MODE_STRIDE;
    private static final int[] ROW_LENGTHS = {RUNS, RUNS, FEEDBACK, ELEVATE_CORRECTION + Long.BYTES};

    /**
     * The kinds of mode that control how a pool's data moves within and between tiers. For each, the pool stores the
     * current value, called its step, and when that last changed, in log time without Stowage's own pauses.
     */
    public enum Mode {
        /** The mode that orders moves within the CAPACITY tier, as a {@code MigrateStrategy} value. */
        MIGRATE_CAPACITY,
        MIGRATE_PERFORMANCE,
        /** How fast data sinks from the PERFORMANCE tier to the CAPACITY tier, as a {@code DrainMode} value. */
        DRAIN,
        /** Whether data may move up to the PERFORMANCE tier, encoded like {@link SteeringTable.Field#ELEVATE}. */
        ELEVATE;

        /**
         * Returns the constant for the tier's migration mode, which determines whether locality, topology or balance
         * moves take priority there.
         */
        public static Mode migrate(final int tier) {
            return tier == SpaceClass.CAPACITY ? MIGRATE_CAPACITY : MIGRATE_PERFORMANCE;
        }
    }

    /** The fields in which the planner tracks the outcomes of requested moves, per tier. */
    public enum Feedback {
        /**
         * A hash of the pool's chunks and their balance roles. The state of the fallback search for unreachable targets
         * is valid only while it is unchanged.
         */
        LAYOUT,
        /** Whether balance accepts any move to an emptier chunk, regardless of the targets. */
        IS_SEARCHING,
        /**
         * While balance accepts moves to any emptier chunk, how much emptier than the source the destination must
         * remain.
         */
        MARGIN_PPM,
        /**
         * When balance accepted the current loads as the targets, in milliseconds without Stowage's own pauses, or 0 if
         * it has not.
         */
        SETTLED_AT,
        /** Whether a balance move has been granted, or has waited for a slot, since the last plan. */
        HAS_PROGRESS,
        /** Whether a balance move has found no destination since the last plan. */
        HAS_REFUSAL,
        /** The number of consecutive balance plans with refused moves and no progress. */
        FRUITLESS_PLANS,
        /**
         * The number of consecutive balance plans in which thin data, once accepted as balanced, was moderately uneven.
         */
        UNEVEN_PLANS,
        /** The largest segment of a drain that found no destination since the last plan, nominal bytes. */
        UNPLACED_BYTES,
        /** Whether the last plan freed space for a drain. */
        IS_FREEING,
        /**
         * Whether a move that frees space for a drain has been granted, or has waited for a slot, since the last plan.
         */
        HAS_FREED,
        /** Whether moves that free space for a drain may reduce the spread. */
        MAY_LOWER_SPREAD
    }

    /** The fields that track the progress of the current rebalancing of a pool's tier, which may span many plans. */
    public enum Run {
        IS_RUNNING,
        /**
         * When rebalancing started, in milliseconds of the balance clock, which stops while balance is paused or
         * outside its window.
         */
        SINCE,
        /** When rebalancing last made progress, on the same clock as {@link #SINCE}. */
        MOVED_AT,
        /** The stored bytes moved since rebalancing started. */
        MOVED_BYTES,
        /** When old unconfirmed moves were last expired, in milliseconds without Stowage's own pauses. */
        AGED_AT
    }

    private final LongIndex byId;

    /** Allocates the table for up to {@code capacity} pools. */
    public PoolTable(final TableMemory memory, final int capacity) {
        super(memory, "pools", ROW_LENGTHS, capacity);
        byId = new LongIndex(memory, capacity);
    }

    /** Returns the row of the pool with this ID, or {@link #NONE}. */
    public int findById(final int id) {
        return byId.find(id);
    }

    /**
     * Returns the row of the pool with this name, or {@link #NONE}. Pools are few, so the search is linear.
     *
     * @param trimsSpaces whether to ignore surrounding spaces if there is no exact match.
     */
    public int findByName(final DirectBuffer name, final int nameOffset, final boolean trimsSpaces) {
        int alike = NONE;
        for (int row = highWater() - 1; row >= 0; row--) {
            if (isUsed(row) && Names.equal(bytes, offset(row) + NAME, name, nameOffset)) {
                return row;
            }
            if (trimsSpaces && isUsed(row) && Names.equalTrimmed(bytes, offset(row) + NAME, name, nameOffset)) {
                alike = row;
            }
        }
        return alike;
    }

    /** Returns the row of a pool whose name matches, ignoring spaces and letter case, or {@link #NONE}. */
    public int findSimilar(final DirectBuffer name, final int nameOffset) {
        for (int row = 0; row < highWater(); row++) {
            if (isUsed(row) && Names.areSimilar(bytes, offset(row) + NAME, name, nameOffset)) {
                return row;
            }
        }
        return NONE;
    }

    public int create(final int id, final DirectBuffer name, final int nameOffset) {
        final int row = allocateRow();
        buffer.putInt(offset(row) + ID, id);
        buffer.putBytes(offset(row) + NAME, name, nameOffset, Names.LENGTH);
        byId.add(id, row);
        return row;
    }

    public void remove(final int row) {
        byId.remove(id(row), row);
        freeRow(row);
    }

    public void rebuildIndex() {
        byId.clear();
        for (int row = 0; row < highWater(); row++) {
            if (isUsed(row)) {
                byId.add(id(row), row);
            }
        }
    }

    /** Returns whether the row holds a pool. */
    public boolean isUsed(final int row) {
        return buffer.getByte(offset(row) + NAME) != 0;
    }

    public int id(final int row) {
        return buffer.getInt(offset(row) + ID);
    }

    /** Returns the number of chunks in the pool. */
    public int chunks(final int row) {
        return buffer.getInt(offset(row) + CHUNKS);
    }

    public void addChunks(final int row, final int delta) {
        buffer.putInt(offset(row) + CHUNKS, chunks(row) + delta);
    }

    /**
     * Returns the most segments per extent granted in the pool's tier while the cluster was at feature level 1 or 2,
     * not counting temporary replicas, or 0 if none.
     */
    public int width(final int row, final int tier) {
        return buffer.getShort(offset(row) + WIDTH + tier * Integer.BYTES);
    }

    public void width(final int row, final int tier, final int width) {
        buffer.putShort(offset(row) + WIDTH + tier * Integer.BYTES, (short) width);
    }

    /**
     * Returns the fewest segments per extent granted in the pool's tier while the cluster was at feature level 2,
     * ignoring single-segment extents. If no minimum is stored, returns the maximum, {@link #width(int, int)}.
     */
    public int narrowest(final int row, final int tier) {
        final int narrowest = buffer.getShort(offset(row) + WIDTH + tier * Integer.BYTES + NARROWEST);
        return narrowest == 0 ? width(row, tier) : narrowest;
    }

    public void narrowest(final int row, final int tier, final int width) {
        buffer.putShort(offset(row) + WIDTH + tier * Integer.BYTES + NARROWEST, (short)
                (width == width(row, tier) ? 0 : width));
    }

    public long run(final int row, final int tier, final Run field) {
        return buffer.getLong(offset(row) + RUNS + tier * RUN_STRIDE + field.ordinal() * Long.BYTES);
    }

    public void run(final int row, final int tier, final Run field, final long value) {
        buffer.putLong(offset(row) + RUNS + tier * RUN_STRIDE + field.ordinal() * Long.BYTES, value);
    }

    public long feedback(final int row, final int tier, final Feedback field) {
        return buffer.getLong(offset(row) + FEEDBACK + tier * FEEDBACK_STRIDE + field.ordinal() * Long.BYTES);
    }

    public void feedback(final int row, final int tier, final Feedback field, final long value) {
        buffer.putLong(offset(row) + FEEDBACK + tier * FEEDBACK_STRIDE + field.ordinal() * Long.BYTES, value);
    }

    public boolean is(final int row, final int tier, final Feedback field) {
        return feedback(row, tier, field) != 0;
    }

    public void set(final int row, final int tier, final Feedback field, final boolean value) {
        feedback(row, tier, field, value ? 1 : 0);
    }

    public long step(final int row, final Mode mode) {
        return buffer.getLong(modeOffset(row, mode));
    }

    public long stepSinceMs(final int row, final Mode mode) {
        return buffer.getLong(modeOffset(row, mode) + Long.BYTES);
    }

    public void step(final int row, final Mode mode, final long step, final long sinceMs) {
        buffer.putLong(modeOffset(row, mode), step);
        buffer.putLong(modeOffset(row, mode) + Long.BYTES, sinceMs);
    }

    private int modeOffset(final int row, final Mode mode) {
        return offset(row) + MODES + mode.ordinal() * MODE_STRIDE;
    }

    /**
     * Returns the bytes to subtract from what the pool's PERFORMANCE tier can take within {@code ELEVATE_LOAD_PPM}, to
     * exclude lost and draining chunks and unusable capacity. May be negative if those chunks are fuller than that
     * limit. Updated on each tick.
     */
    public long elevateCorrection(final int row) {
        return buffer.getLong(offset(row) + ELEVATE_CORRECTION);
    }

    public void elevateCorrection(final int row, final long bytes) {
        buffer.putLong(offset(row) + ELEVATE_CORRECTION, bytes);
    }

    public void copyName(final int row, final MutableDirectBuffer target, final int offset) {
        target.putBytes(offset, bytes, offset(row) + NAME, Names.LENGTH);
    }
}

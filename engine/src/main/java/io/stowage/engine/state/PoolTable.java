package io.stowage.engine.state;

import io.stowage.engine.table.LongIndex;
import io.stowage.engine.table.RowTable;
import io.stowage.engine.table.TableMemory;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * Storage pools; an allocation happens inside one.
 *
 * <pre>
 *  0 id   4 chunks   8 name (64)   72 segments of the widest extent, a tier   74 of the narrowest; 0: as the widest
 *  from level 3 of the rules on: 80 the {@link Run} of each tier, 8 bytes a field
 *  from level 4 on: the {@link Feedback} of each tier, then the {@link Mode}s
 * </pre>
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

    /** The modes of a pool. Each has a step, and the time of its last change by the clock without pauses. */
    public enum Mode {
        /** The value of a {@code MigrateStrategy}. */
        MIGRATE_CAPACITY,
        MIGRATE_PERFORMANCE,
        /** The value of a {@code DrainMode}. */
        DRAIN,
        /** As in {@link SteeringTable.Field#ELEVATE}. */
        ELEVATE;

        /** The order of moves in a tier. */
        public static Mode migrate(final int tier) {
            return tier == SpaceClass.CAPACITY ? MIGRATE_CAPACITY : MIGRATE_PERFORMANCE;
        }
    }

    /** What the planner of a tier has learned from the moves that were asked for. */
    public enum Feedback {
        /** Hash of the chunks and their roles, for which it holds. */
        LAYOUT,
        /** Whether balance takes any move to an emptier chunk, whatever the targets. */
        IS_SEARCHING,
        /** So much emptier that chunk has to stay, parts per million. */
        MARGIN_PPM,
        /** When the search ended, by the clock without pauses; 0: it has not. */
        SETTLED_AT,
        /** Whether a move for balance was granted since the last plan, or waited for a slot. */
        HAS_PROGRESS,
        /** Whether one found no destination since. */
        HAS_REFUSAL,
        /** Plans in a row with refusals and no progress. */
        FRUITLESS_PLANS,
        /** Plans in a row in which thin data was uneven again, but not by much. */
        UNEVEN_PLANS,
        /** The largest segment of a drain that found no destination since the last plan, nominal bytes. */
        UNPLACED_BYTES,
        /** Whether the last plan freed space for a drain. */
        IS_FREEING,
        /** Whether such a move was granted since, or waited for a slot. */
        HAS_FREED,
        /** Whether such moves may lower the spread. */
        MAY_LOWER_SPREAD
    }

    /** How the balance of a tier goes. */
    public enum Run {
        IS_RUNNING,
        /** When it started, by the clock of balance, milliseconds. */
        SINCE,
        /** When something last moved, by the same clock. */
        MOVED_AT,
        /** Since it started, as stored. */
        MOVED_BYTES,
        /** When unconfirmed moves last aged, by the clock without pauses. */
        AGED_AT
    }

    private final LongIndex byId;

    /**
     * Takes the memory.
     *
     * @param capacity pools at most.
     */
    public PoolTable(final TableMemory memory, final int capacity) {
        super(memory, "pools", ROW_LENGTHS, capacity);
        byId = new LongIndex(memory, capacity);
    }

    /** Finds a pool: its row, or {@link #NONE}. */
    public int findById(final int id) {
        return byId.find(id);
    }

    /**
     * Finds a pool by name: pools are few, so their rows are compared one by one.
     *
     * @param isTyped whether it may have other blanks around it than the pool's, where none has just this name.
     * @return its row, or {@link #NONE}.
     */
    public int findByName(final DirectBuffer name, final int nameOffset, final boolean isTyped) {
        int alike = NONE;
        for (int row = highWater() - 1; row >= 0; row--) {
            if (isUsed(row) && Names.equal(buffer, offset(row) + NAME, name, nameOffset)) {
                return row;
            }
            if (isTyped && isUsed(row) && Names.equalTrimmed(buffer, offset(row) + NAME, name, nameOffset)) {
                alike = row;
            }
        }
        return alike;
    }

    /** A pool whose name differs in blanks and case alone. */
    public int findSimilar(final DirectBuffer name, final int nameOffset) {
        for (int row = 0; row < highWater(); row++) {
            if (isUsed(row) && Names.areSimilar(buffer, offset(row) + NAME, name, nameOffset)) {
                return row;
            }
        }
        return NONE;
    }

    public int create(final int id, final DirectBuffer name, final int nameOffset) {
        final int row = take();
        buffer.putInt(offset(row) + ID, id);
        buffer.putBytes(offset(row) + NAME, name, nameOffset, Names.LENGTH);
        byId.add(id, row);
        return row;
    }

    public void remove(final int row) {
        byId.remove(id(row), row);
        give(row);
    }

    /** Rebuilds what is derived from the rows. */
    public void rebuildIndex() {
        byId.clear();
        for (int row = 0; row < highWater(); row++) {
            if (isUsed(row)) {
                byId.add(id(row), row);
            }
        }
    }

    /** Whether a row holds a pool: false for a free row. */
    public boolean isUsed(final int row) {
        return buffer.getByte(offset(row) + NAME) != 0;
    }

    /** Id of a pool. */
    public int id(final int row) {
        return buffer.getInt(offset(row) + ID);
    }

    /** Chunks in a pool. */
    public int chunks(final int row) {
        return buffer.getInt(offset(row) + CHUNKS);
    }

    /**
     * Notes a chunk that came or went.
     *
     * @param delta 1 or -1.
     */
    public void addChunks(final int row, final int delta) {
        buffer.putInt(offset(row) + CHUNKS, chunks(row) + delta);
    }

    /** Segments of the widest extent that was ever granted: how many, temporary ones not counted; 0: none was granted. */
    public int width(final int row, final int tier) {
        return buffer.getShort(offset(row) + WIDTH + tier * Integer.BYTES);
    }

    /** Notes an extent that is wider than any before. */
    public void width(final int row, final int tier, final int width) {
        buffer.putShort(offset(row) + WIDTH + tier * Integer.BYTES, (short) width);
    }

    /**
     * Segments of the narrowest extent that was ever granted, those of a single segment not counted.
     *
     * @return how many; as many as the widest has where no other is known.
     */
    public int narrowest(final int row, final int tier) {
        final int narrowest = buffer.getShort(offset(row) + WIDTH + tier * Integer.BYTES + NARROWEST);
        return narrowest == 0 ? width(row, tier) : narrowest;
    }

    /** Notes the narrowest extent. */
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

    /** What lost and leaving chunks and unusable space contributed to the free space below {@code ELEVATE_LOAD_PPM} at the last tick, bytes. */
    public long elevateCorrection(final int row) {
        return buffer.getLong(offset(row) + ELEVATE_CORRECTION);
    }

    public void elevateCorrection(final int row, final long bytes) {
        buffer.putLong(offset(row) + ELEVATE_CORRECTION, bytes);
    }

    /** Writes a pool's name. */
    public void copyName(final int row, final MutableDirectBuffer target, final int offset) {
        target.putBytes(offset, buffer, offset(row) + NAME, Names.LENGTH);
    }
}

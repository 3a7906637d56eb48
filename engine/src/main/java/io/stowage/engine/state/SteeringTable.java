package io.stowage.engine.state;

import io.stowage.engine.table.RowTable;
import io.stowage.engine.table.TableMemory;

/**
 * Stores the cluster-wide state of rebalancing, the data movement modes and the {@link SafetyVersion} counter. Its
 * single row has 8 bytes per {@link Field}, and is created on first write.
 */
public final class SteeringTable extends RowTable {
    private static final int LENGTH_4 = (Field.ELEVATE_BOUND.ordinal() + 1) * Long.BYTES;

    /** Row length by feature level. The table was added at level 3. */
    private static final int[] ROW_LENGTHS = {
        0,
        0,
        Field.SAFETY_CHANGES.ordinal() * Long.BYTES,
        LENGTH_4,
        LENGTH_4,
        LENGTH_4,
        LENGTH_4,
        LENGTH_4,
        Field.values().length * Long.BYTES
    };

    /** The fields of the row. Times are milliseconds of log time without Stowage's own pauses. */
    public enum Field {
        /** The number of the latest complete balance plan. */
        PLAN,
        /** The pool and tier that the next tick will plan, or 0 if no plan is in progress. */
        CURSOR,
        PLANNED_AT,
        /** Whether the next tick should start a plan, for example after an operator's change. */
        IS_DUE,
        /** The number of eligible chunks at the last tick. */
        ELIGIBLE,
        /** Whether the number of eligible chunks has risen since the latest plan. */
        IS_ANY_BACK,
        /** Whether the latest plan calls for any move. */
        HAS_MOVES,
        TICK_AT,
        /** The balance clock: the total time for which balance has been neither paused nor outside its window. */
        OPEN_MS,
        WAS_OPEN,
        IS_PAUSED,
        START_MINUTE,
        END_MINUTE,
        DAYS,
        OFFSET_MINUTES,
        MIGRATE,
        MIGRATE_SINCE,
        DRAIN,
        DRAIN_SINCE,
        /** Whether data may move up to the PERFORMANCE tier: 0 if there is no such tier, 1 if allowed, 2 if stopped. */
        ELEVATE,
        ELEVATE_SINCE,
        /** From feature level 4 on: how often the {@link SafetyVersion} has risen. */
        SAFETY_CHANGES,
        REPORTS_VALID_FROM,
        /** A counter that increases when any pool's data movement modes change. */
        MODES_VERSION,
        /**
         * One plus the estimated number of further extents that fit into the PERFORMANCE tiers within ELEVATE_LOAD_PPM,
         * summed over the pools that allow moves up. It caps the concurrent moves up. 0 means no cap, because no pool
         * has that tier.
         */
        ELEVATE_BOUND,
        /** From feature level 9 on: whether {@code MIN_SPREAD = CHUNK} ends when enough nodes have joined. */
        IS_SPREAD_PROVISIONAL
    }

    public SteeringTable(final TableMemory memory) {
        super(memory, "steering", ROW_LENGTHS, 1);
    }

    public long get(final Field field) {
        return buffer.getLong(offset(0) + field.ordinal() * Long.BYTES);
    }

    public boolean is(final Field field) {
        return get(field) != 0;
    }

    public void set(final Field field, final long value) {
        if (count() == 0) {
            allocateRow();
        }
        buffer.putLong(offset(0) + field.ordinal() * Long.BYTES, value);
    }

    public void set(final Field field, final boolean value) {
        set(field, value ? 1 : 0);
    }
}

package io.stowage.engine.state;

import io.stowage.engine.table.RowTable;
import io.stowage.engine.table.TableMemory;

/** The one row of what steers the whole cluster: 8 bytes a field, in the order of the enum. It is there once something was set. */
public final class SteeringTable extends RowTable {
    /** The table came with feature level 3. */
    private static final int[] ROW_LENGTHS = {
        0, 0, Field.SAFETY_CHANGES.ordinal() * Long.BYTES, Field.values().length * Long.BYTES
    };

    /** Times are milliseconds of the clock without Stowage's own pauses. */
    public enum Field {
        /** Number of the newest plan that is whole. */
        PLAN,
        /** The pool and tier with which the next tick goes on; 0: no plan is being made. */
        CURSOR,
        PLANNED_AT,
        /** An operator has changed something: the next tick plans. */
        IS_DUE,
        /** Chunks that took segments at the last tick. */
        ELIGIBLE,
        /** One has come back since the newest plan. */
        IS_ANY_BACK,
        /** The newest plan wants anything moved. */
        HAS_MOVES,
        TICK_AT,
        /** For how long balance has been allowed in all: its own clock, which stands while it is paused or outside its window. */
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
        /** 0: there is no PERFORMANCE tier; 1: allowed; 2: stopped. */
        ELEVATE,
        ELEVATE_SINCE,
        /** From feature level 4 on: how often the {@link SafetyVersion} has risen. */
        SAFETY_CHANGES,
        REPORTS_VALID_FROM,
        /** How often the modes of a pool have changed. */
        MODES_VERSION,
        /** One more than the extents that may still be elevated in all pools; 0: no pool has a PERFORMANCE tier. */
        ELEVATE_BOUND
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
            take();
        }
        buffer.putLong(offset(0) + field.ordinal() * Long.BYTES, value);
    }

    public void set(final Field field, final boolean value) {
        set(field, value ? 1 : 0);
    }
}

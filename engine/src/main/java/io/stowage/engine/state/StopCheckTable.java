package io.stowage.engine.state;

import io.stowage.engine.table.RowTable;
import io.stowage.engine.table.TableMemory;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * Stores the active stop checks, each of which tests whether a set of nodes can be stopped safely. The row is the
 * check's number, and is created on first write. {@link StopNodeTable} has their nodes. Row layout:
 *
 * <pre>
 *   8 bytes for each {@link Field}, in enum order
 *  64 bytes for the holder's name
 * </pre>
 */
public final class StopCheckTable extends RowTable {
    /** The maximum number of concurrent checks, so that one byte holds a bit for each. */
    public static final int CHECKS = 8;

    /** The check number reserved for the stop lock, which lets only one operator at a time take nodes down. */
    public static final int LOCK = 0;

    /** The longest time for which one command keeps a check that has no lock. */
    public static final long MAX_CHECK_MS = 60_000;

    private static final int HOLDER = Field.values().length * Long.BYTES;
    private static final int STRIDE = HOLDER + Names.LENGTH;

    /** Row length by feature level. The table was added at level 4. */
    private static final int[] ROW_LENGTHS = {0, 0, 0, STRIDE};

    /** The fields of a check. Times are milliseconds of log time, like maintenance deadlines. */
    public enum Field {
        /** The owner's token, or 0 if the check is unused. */
        OWNER,
        DEADLINE,
        /** When the check got its current set of nodes, or began to keep them in maintenance. */
        REQUESTED_AT,
        /**
         * The lowest {@link SafetyVersion} (a counter of cluster changes) on which an extent manager's answer must be
         * based to count.
         */
        VALID_FROM,
        /** Whether the check keeps its nodes in maintenance. */
        IS_HOLDING,
        /**
         * Whether the operator that holds the stop lock has been answered YES (safe to stop) since the lock put its
         * nodes into maintenance. Cleared when that maintenance ends.
         */
        IS_CONFIRMED
    }

    public StopCheckTable(final TableMemory memory) {
        super(memory, "stopChecks", ROW_LENGTHS, CHECKS);
    }

    public long get(final int check, final Field field) {
        return buffer.getLong(offset(check) + field.ordinal() * Long.BYTES);
    }

    public boolean is(final int check, final Field field) {
        return get(check, field) != 0;
    }

    public void set(final int check, final Field field, final long value) {
        while (check >= highWater()) {
            allocateRow();
        }
        buffer.putLong(offset(check) + field.ordinal() * Long.BYTES, value);
    }

    /**
     * Sets the display name of the operator that owns a stop check (a test of whether nodes can be stopped safely). The
     * check must already have an owner.
     */
    public void holder(final int check, final DirectBuffer name, final int nameOffset) {
        buffer.putBytes(offset(check) + HOLDER, name, nameOffset, Names.LENGTH);
    }

    public void copyHolder(final int check, final MutableDirectBuffer target, final int targetOffset) {
        target.putBytes(targetOffset, bytes, offset(check) + HOLDER, Names.LENGTH);
    }

    /** {@return the number of an unused check other than the lock, or {@link #NONE}} */
    public int unused() {
        for (int check = LOCK + 1; check < CHECKS; check++) {
            if (!is(check, Field.OWNER)) {
                return check;
            }
        }
        return NONE;
    }

    public void free(final int check) {
        buffer.setMemory(offset(check), STRIDE, (byte) 0);
    }
}

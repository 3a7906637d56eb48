package io.stowage.engine.state;

import io.stowage.engine.table.RowTable;
import io.stowage.engine.table.TableMemory;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * The stop checks. A row has the number of its check, and exists once something was set; {@link StopNodeTable} has their sets.
 *
 * <pre>
 *  8 bytes for each {@link Field}, in the order of the enum | holder (64)
 * </pre>
 */
public final class StopCheckTable extends RowTable {
    /** Checks that can run at once: a bit each in one byte. */
    public static final int CHECKS = 8;

    /** The check that belongs to the stop lock. */
    public static final int LOCK = 0;

    private static final int HOLDER = Field.values().length * Long.BYTES;
    private static final int STRIDE = HOLDER + Names.LENGTH;

    /** The table came with feature level 4. */
    private static final int[] ROW_LENGTHS = {0, 0, 0, STRIDE};

    /** Times are milliseconds of the log's clock, as the end of a maintenance is. */
    public enum Field {
        /** 0: the check is free. */
        OWNER,
        DEADLINE,
        /** When it got its present set, or began to hold it. */
        ASKED_AT,
        /** Answers count if they rest on this safety version or a later one. */
        VALID_FROM,
        /** It keeps its nodes in maintenance. */
        IS_HOLDING,
        /** Its owner got yes while it held them. */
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
            take();
        }
        buffer.putLong(offset(check) + field.ordinal() * Long.BYTES, value);
    }

    /** Names the holder of a check that has an owner. */
    public void holder(final int check, final DirectBuffer name, final int nameOffset) {
        buffer.putBytes(offset(check) + HOLDER, name, nameOffset, Names.LENGTH);
    }

    public void copyHolder(final int check, final MutableDirectBuffer target, final int targetOffset) {
        target.putBytes(targetOffset, buffer, offset(check) + HOLDER, Names.LENGTH);
    }

    public void free(final int check) {
        buffer.setMemory(offset(check), STRIDE, (byte) 0);
    }
}

package io.stowage.engine.state;

import io.stowage.codecs.Ailment;
import io.stowage.codecs.KeepAliveDecoder;
import io.stowage.engine.table.RowTable;
import io.stowage.engine.table.TableMemory;

/**
 * What each chunk tells of its disk and link, and its health score. A row has the number of its chunk's row, and is there once something was told.
 *
 * <pre>
 *   0 name of the disk      16 4 bytes a field, in the order of the enum
 * </pre>
 */
public final class DiskTable extends RowTable {
    /** The score of a chunk that is well. */
    public static final int SOUND = 100;

    /** The highest {@link #urgency}. */
    public static final int MOST_URGENT = 2;

    public static final int NAME_LENGTH = KeepAliveDecoder.diskNameLength();

    /** The bit of {@link Field#WARNINGS} for reads or writes that fail. */
    public static final int IO_ERRORS = 1 << 7;

    private static final int STRIDE = lengthOf(Field.values().length);

    /** The table came with the third level of the rules, and the fields after {@link Field#PENALTY} with the fourth. */
    private static final int[] ROW_LENGTHS = {0, 0, lengthOf(Field.PENALTY.ordinal() + 1), STRIDE};

    /** Derived: while there are none, nobody reads a row to learn a score. */
    private int ailingCount;

    /** Up to {@link #WEAR_PERCENT} as in a keepalive. Zero means that nothing was told, and that all is well. */
    public enum Field {
        LATENCY_MICROS,
        MODEL,
        MEDIA_ERRORS,
        LINK_MEGABITS,
        LINK_BEST_MEGABITS,
        KELVIN,
        WARNINGS,
        SPARE_USED_PERCENT,
        WEAR_PERCENT,
        /** Whether anything was told. */
        IS_TOLD,
        /** Whether the latency or the temperature has changed in this period. */
        HAS_CHANGED,
        /** Periods for which its newest media error still counts. */
        ERROR_PERIODS,
        PEERS_LATENCY_MICROS,
        /** Periods in a row in which something was wrong. */
        BAD_PERIODS,
        /** Periods in a row in which it was hardly usable. */
        SEVERE_PERIODS,
        /** Good periods since the last bad one, while that matters. */
        GOOD_PERIODS,
        /** How often it has recovered lately. */
        RECOVERIES,
        /** Code of the schema's Ailment. */
        AILMENT,
        /** What its ailment would take off the score, were there no budget. */
        DESERVED_PENALTY,
        /** What is taken off. */
        PENALTY,
        /** The newest {@link #PEERS_LATENCY_MICROS} that was known. */
        LAST_PEERS_MICROS,
        /** Bits of {@link #WARNINGS} that count until a measurement refutes them. */
        UNREFUTED_WARNINGS,
        /** If the last change of its media errors was one more: 1 + the {@link #ERROR_PERIODS} before that. */
        PERIODS_BEFORE_ERROR
    }

    /** Takes the memory for so many chunks. */
    public DiskTable(final TableMemory memory, final int capacity) {
        super(memory, "disks", ROW_LENGTHS, capacity);
    }

    /** From 0 to {@link #SOUND}: the share of its capacity by which a chunk is weighed, percent. */
    public int score(final int chunk) {
        return ailingCount == 0 ? SOUND : SOUND - get(chunk, Field.PENALTY);
    }

    public boolean isAiling(final int chunk) {
        return score(chunk) != SOUND;
    }

    /** The order in which chunks with the score 0 are emptied, the highest first: failing with recent errors, failing, slow. */
    public int urgency(final int chunk) {
        if (get(chunk, Field.AILMENT) != Ailment.FAILING.value()) {
            return 0;
        }
        return get(chunk, Field.ERROR_PERIODS) > 0 ? MOST_URGENT : 1;
    }

    /** {@link Setting#DISK_HEALTH_SHARE_PPM} of so many chunks: at least one, unless it is 0. */
    public static long budget(final ConfigTable config, final int chunkCount) {
        final long ppm = config.value(Setting.DISK_HEALTH_SHARE_PPM);
        return ppm == 0 ? 0 : Math.max(1, ConfigTable.share(chunkCount, ppm));
    }

    /** Whether any score is lowered. */
    public boolean isAnyAiling() {
        return ailingCount > 0;
    }

    /** The capacity by which a chunk is drawn and compared, bytes. */
    public long weighed(final int chunk, final long capacityBytes) {
        return isAiling(chunk) ? capacityBytes / SOUND * score(chunk) : capacityBytes;
    }

    public int get(final int chunk, final Field field) {
        return buffer.getInt(at(chunk, field));
    }

    public void set(final int chunk, final Field field, final int value) {
        final int before = get(chunk, field);
        if (value != before) {
            reach(chunk);
            buffer.putInt(at(chunk, field), value);
            if (field == Field.PENALTY) {
                ailingCount += Integer.signum(value) - Integer.signum(before);
            }
        }
    }

    public byte name(final int chunk, final int index) {
        return buffer.getByte(offset(chunk) + index);
    }

    public void name(final int chunk, final int index, final byte value) {
        reach(chunk);
        buffer.putByte(offset(chunk) + index, value);
    }

    /** A chunk goes. */
    public void forget(final int chunk) {
        if (chunk < highWater()) {
            set(chunk, Field.PENALTY, 0);
            buffer.setMemory(offset(chunk), STRIDE, (byte) 0);
        }
    }

    /** Drops the rows of chunks that are gone, at the end. */
    public void trimTo(final int chunks) {
        while (highWater() > chunks) {
            dropLast();
        }
    }

    /** Rebuilds what is derived from the rows. */
    public void rebuildIndex() {
        ailingCount = 0;
        for (int chunk = 0; chunk < highWater(); chunk++) {
            ailingCount += Integer.signum(get(chunk, Field.PENALTY));
        }
    }

    private static int lengthOf(final int fields) {
        return NAME_LENGTH + Math.ceilDiv(fields, 2) * Long.BYTES;
    }

    private void reach(final int chunk) {
        while (chunk >= highWater()) {
            take();
        }
    }

    private int at(final int chunk, final Field field) {
        return offset(chunk) + NAME_LENGTH + field.ordinal() * Integer.BYTES;
    }
}

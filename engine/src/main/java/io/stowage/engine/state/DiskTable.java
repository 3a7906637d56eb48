package io.stowage.engine.state;

import io.stowage.codecs.Ailment;
import io.stowage.codecs.KeepAliveDecoder;
import io.stowage.engine.table.RowTable;
import io.stowage.engine.table.TableMemory;

/**
 * Stores each chunk's reported disk and link measurements, and its health score. Rows match those of the chunk table,
 * and are created on first write. Row layout, by byte offset:
 *
 * <pre>
 *   0  disk name
 *  16  4 bytes for each {@link Field}, in enum order
 * 112  the boot ID of its machine
 * </pre>
 */
public final class DiskTable extends RowTable {
    /** The health score of a disk without faults. */
    public static final int FULL_SCORE = 100;

    /** The highest {@link #urgency}. */
    public static final int MAX_URGENCY = 2;

    public static final int NAME_LENGTH = KeepAliveDecoder.diskNameLength();

    /** The bit of {@link Field#WARNINGS} for reads or writes that fail. */
    public static final int IO_ERRORS = 1 << 7;

    /** The position of a keepalive's extended warnings in {@link Field#WARNINGS}, from feature level 5 on. */
    public static final int EXTENDED_WARNINGS_SHIFT = Byte.SIZE;

    private static final int BOOT_ID = lengthOf(Field.values().length);
    private static final int STRIDE = BOOT_ID + Long.BYTES;

    /**
     * Row length by feature level. The table was added at level 3, the fields after {@link Field#PENALTY} at level 4,
     * and the boot ID at level 9.
     */
    private static final int[] ROW_LENGTHS = {
        0, 0, lengthOf(Field.PENALTY.ordinal() + 1), BOOT_ID, BOOT_ID, BOOT_ID, BOOT_ID, BOOT_ID, STRIDE
    };

    /** The derived number of chunks with a lowered score. While it is 0, {@link #score} reads no row. */
    private int degradedCount;

    /**
     * The fields of a row. Those up to {@link #WEAR_PERCENT} are copied from keepalives. Zero means not reported, or no
     * fault.
     */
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
        /** Whether the daemon reports any measurement. */
        IS_REPORTED,
        /** Whether the measurements have already been updated in this disk health evaluation period. */
        HAS_CHANGED,
        /** The remaining evaluation periods for which the latest media or I/O error lowers the health score. */
        ERROR_PERIODS,
        PEERS_LATENCY_MICROS,
        /** The number of consecutive evaluation periods in which the disk had a fault. */
        BAD_PERIODS,
        /** Consecutive periods in which the disk was severely slow. */
        SEVERE_PERIODS,
        /** Good periods since the last bad one, counted while the disk is degraded or recently recovered. */
        GOOD_PERIODS,
        /** The number of recent recoveries. Each doubles the good time needed for the next. */
        RECOVERIES,
        /** The disk's fault, as an {@code Ailment} code. */
        FAULT,
        /**
         * The health score reduction that the fault calls for. It may not take effect if too many disks have a lowered
         * score.
         */
        COMPUTED_PENALTY,
        /** The score reduction in effect. */
        PENALTY,
        /** The last non-zero {@link #PEERS_LATENCY_MICROS}. */
        LAST_PEERS_MICROS,
        /** Bits of {@link #WARNINGS} that count until a measurement refutes them. */
        UNREFUTED_WARNINGS,
        /**
         * If the media error count last rose by exactly one, the previous {@link #ERROR_PERIODS} plus 1; otherwise 0.
         */
        PERIODS_BEFORE_ERROR
    }

    /** Allocates the table for up to {@code capacity} chunks. */
    public DiskTable(final TableMemory memory, final int capacity) {
        super(memory, "disks", ROW_LENGTHS, capacity);
    }

    /**
     * Returns the health score, from 0 to {@link #FULL_SCORE}: the percentage of the chunk's capacity that counts in
     * placement.
     */
    public int score(final int chunk) {
        return degradedCount == 0 ? FULL_SCORE : FULL_SCORE - get(chunk, Field.PENALTY);
    }

    /** Returns whether the chunk reports any SMART value. */
    public boolean hasSmart(final int chunk) {
        return (get(chunk, Field.KELVIN)
                        | (get(chunk, Field.WARNINGS) & ~IO_ERRORS)
                        | get(chunk, Field.SPARE_USED_PERCENT)
                        | get(chunk, Field.WEAR_PERCENT)
                        | get(chunk, Field.MEDIA_ERRORS))
                != 0;
    }

    public boolean isDegraded(final int chunk) {
        return score(chunk) != FULL_SCORE;
    }

    /**
     * Returns the priority for moving all data off the chunk: 2 if its disk is failing and had recent errors, 1 if only
     * failing, otherwise 0. The caller uses it to rank chunks whose health score is 0.
     */
    public int urgency(final int chunk) {
        if (get(chunk, Field.FAULT) != Ailment.FAILING.value()) {
            return 0;
        }
        return get(chunk, Field.ERROR_PERIODS) > 0 ? MAX_URGENCY : 1;
    }

    /**
     * Returns how many of {@code chunkCount} chunks may have a lowered health score, or be emptied as failing, at once:
     * the share {@link Setting#DISK_HEALTH_SHARE_PPM}, but at least 1. Returns 0 if that setting is 0.
     */
    public static long budget(final ConfigTable config, final int chunkCount) {
        final long ppm = config.value(Setting.DISK_HEALTH_SHARE_PPM);
        return ppm == 0 ? 0 : Math.max(1, ConfigTable.share(chunkCount, ppm));
    }

    /** Returns whether any chunk's disk health score is below {@link #FULL_SCORE}. */
    public boolean isAnyDegraded() {
        return degradedCount > 0;
    }

    /** Returns a capacity scaled by the chunk's health score. */
    public long weightedCapacity(final int chunk, final long capacityBytes) {
        return isDegraded(chunk) ? capacityBytes / FULL_SCORE * score(chunk) : capacityBytes;
    }

    public int get(final int chunk, final Field field) {
        return buffer.getInt(at(chunk, field));
    }

    public void set(final int chunk, final Field field, final int value) {
        final int before = get(chunk, field);
        if (value != before) {
            ensureRow(chunk);
            buffer.putInt(at(chunk, field), value);
            if (field == Field.PENALTY) {
                degradedCount += Integer.signum(value) - Integer.signum(before);
            }
        }
    }

    public byte name(final int chunk, final int index) {
        return buffer.getByte(offset(chunk) + index);
    }

    public void name(final int chunk, final int index, final byte value) {
        ensureRow(chunk);
        buffer.putByte(offset(chunk) + index, value);
    }

    /** {@return the boot ID in the chunk's last keepalive, or 0} */
    public long bootId(final int chunk) {
        return buffer.getLong(offset(chunk) + BOOT_ID);
    }

    public void bootId(final int chunk, final long bootId) {
        ensureRow(chunk);
        buffer.putLong(offset(chunk) + BOOT_ID, bootId);
    }

    /** Clears the row of a removed chunk. */
    public void clearRow(final int chunk) {
        if (chunk < highWater()) {
            set(chunk, Field.PENALTY, 0);
            buffer.setMemory(offset(chunk), STRIDE, (byte) 0);
        }
    }

    /** Drops trailing rows of removed chunks, so that at most {@code chunks} remain. */
    public void trimTo(final int chunks) {
        while (highWater() > chunks) {
            dropLast();
        }
    }

    /** Recounts the chunks whose disk health score is lowered. */
    public void rebuildIndex() {
        degradedCount = 0;
        for (int chunk = 0; chunk < highWater(); chunk++) {
            degradedCount += Integer.signum(get(chunk, Field.PENALTY));
        }
    }

    private static int lengthOf(final int fields) {
        return NAME_LENGTH + Math.ceilDiv(fields, 2) * Long.BYTES;
    }

    private void ensureRow(final int chunk) {
        while (chunk >= highWater()) {
            allocateRow();
        }
    }

    private int at(final int chunk, final Field field) {
        return offset(chunk) + NAME_LENGTH + field.ordinal() * Integer.BYTES;
    }
}

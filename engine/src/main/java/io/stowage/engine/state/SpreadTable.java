package io.stowage.engine.state;

import io.stowage.engine.table.RowTable;
import io.stowage.engine.table.TableMemory;
import org.agrona.BitUtil;

/**
 * Stores each extent manager's latest spread report (how many failures its extents survive): one row for each pool and
 * tier in which it has extents. The table is small, and is searched row by row. Row layout, by byte offset:
 *
 * <pre>
 *    0 extent manager row      4 pool ID, or 0 in a free row      8 tier
 *   12 for each {@link Level}, the extents that survive 0, 1, 2, and 3 or more losses; 4 bytes each
 *   92 4 bytes for each {@link Count}
 *  144 bytes to be moved down to the CAPACITY tier
 *  152 the survival rule that the extent manager knew      156 the extents that do not meet it (both from level 8)
 * </pre>
 */
public final class SpreadTable extends RowTable {
    /** The number of counts per level: extents that survive the loss of 0, 1, 2, and 3 or more domains. */
    public static final int LOSSES = 4;

    private static final int EM = 0;
    private static final int POOL = EM + Integer.BYTES;
    private static final int TIER = POOL + Integer.BYTES;
    private static final int SURVIVAL = TIER + Integer.BYTES;
    private static final int COUNTS = SURVIVAL + Level.values().length * LOSSES * Integer.BYTES;
    private static final int SINK_BYTES = BitUtil.align(COUNTS + Count.values().length * Integer.BYTES, Long.BYTES);
    private static final int RULE = SINK_BYTES + Long.BYTES;
    private static final int RULE_UNMET = RULE + Integer.BYTES;
    private static final int STRIDE = RULE_UNMET + Integer.BYTES;

    /** Row length by feature level. The table was added at level 4. */
    private static final int[] ROW_LENGTHS = {0, 0, 0, RULE, RULE, RULE, RULE, STRIDE};

    /** Levels of failure domains. */
    public enum Level {
        CHUNK,
        NODE,
        BRICK,
        RACK,
        ZONE
    }

    /** The counters in a {@code ReportSpread} row other than the numbers of extents by failures survived. */
    public enum Count {
        UNREADABLE,
        DEGRADED,
        MOVES_WAITING,
        MOVES_REFUSED,
        MOVES_DONE,
        REBUILDS,
        LOCAL,
        REMOTE,
        LOCALITY_WAITING,
        LOCALITY_REFUSED,
        SINKS_REFUSED,
        PINS_REFUSED
    }

    public SpreadTable(final TableMemory memory, final int capacity) {
        super(memory, "spread", ROW_LENGTHS, capacity);
    }

    /** {@return a new row with all counts zero; the table must not be full} */
    public int create(final int em, final int poolId, final int tier) {
        final int row = allocateRow();
        buffer.putInt(offset(row) + EM, em);
        buffer.putInt(offset(row) + POOL, poolId);
        buffer.putInt(offset(row) + TIER, tier);
        return row;
    }

    /** Removes all rows of an extent manager. */
    public void removeAll(final int em) {
        for (int row = highWater() - 1; row >= 0; row--) {
            if (poolId(row) != 0 && em(row) == em) {
                freeRow(row);
            }
        }
    }

    public int em(final int row) {
        return buffer.getInt(offset(row) + EM);
    }

    public int poolId(final int row) {
        return buffer.getInt(offset(row) + POOL);
    }

    public int tier(final int row) {
        return buffer.getInt(offset(row) + TIER);
    }

    public long survival(final int row, final Level level, final int losses) {
        return Integer.toUnsignedLong(buffer.getInt(survivalOffset(row, level, losses)));
    }

    public void survival(final int row, final Level level, final int losses, final long extents) {
        buffer.putInt(survivalOffset(row, level, losses), (int) extents);
    }

    public long get(final int row, final Count count) {
        return Integer.toUnsignedLong(buffer.getInt(offset(row) + COUNTS + count.ordinal() * Integer.BYTES));
    }

    public void set(final int row, final Count count, final long value) {
        buffer.putInt(offset(row) + COUNTS + count.ordinal() * Integer.BYTES, (int) value);
    }

    public long sinkBytes(final int row) {
        return buffer.getLong(offset(row) + SINK_BYTES);
    }

    public void sinkBytes(final int row, final long bytes) {
        buffer.putLong(offset(row) + SINK_BYTES, bytes);
    }

    /** {@return the value of the survival rule for which {@link #ruleUnmet} was counted; 0 if it was not counted} */
    public int rule(final int row) {
        return buffer.getInt(offset(row) + RULE);
    }

    public long ruleUnmet(final int row) {
        return Integer.toUnsignedLong(buffer.getInt(offset(row) + RULE_UNMET));
    }

    public void ruleUnmet(final int row, final int rule, final long extents) {
        buffer.putInt(offset(row) + RULE, rule);
        buffer.putInt(offset(row) + RULE_UNMET, (int) extents);
    }

    private int survivalOffset(final int row, final Level level, final int losses) {
        return offset(row) + SURVIVAL + (level.ordinal() * LOSSES + losses) * Integer.BYTES;
    }
}

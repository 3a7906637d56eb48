package io.stowage.engine.state;

import io.stowage.engine.table.RowTable;
import io.stowage.engine.table.TableMemory;

/**
 * Which nodes belong to which stop check. A row has the number of its node's row, and exists once something was set.
 *
 * <pre>
 *  0 a bit for each check   8 for a node that the stop lock holds: the end of the maintenance that it has apart from that
 * </pre>
 */
public final class StopNodeTable extends RowTable {
    /** In place of the end of a maintenance: there is none. */
    public static final long NO_MAINTENANCE = -1;

    private static final int CHECKS = 0;
    private static final int OWN_MAINTENANCE = CHECKS + Long.BYTES;
    private static final int STRIDE = OWN_MAINTENANCE + Long.BYTES;

    /** The table came with feature level 4. */
    private static final int[] ROW_LENGTHS = {0, 0, 0, STRIDE};

    public StopNodeTable(final TableMemory memory, final int nodes) {
        super(memory, "stopNodes", ROW_LENGTHS, nodes);
    }

    /** {@return a bit for each check whose set has the node} */
    public int checks(final int node) {
        return buffer.getInt(offset(node) + CHECKS);
    }

    public boolean isIn(final int node, final int check) {
        return (checks(node) & (1 << check)) != 0;
    }

    /** {@return how many nodes the set of a check has} */
    public int size(final int check) {
        int size = 0;
        for (int node = 0; node < highWater(); node++) {
            size += isIn(node, check) ? 1 : 0;
        }
        return size;
    }

    public void add(final int node, final int check) {
        while (node >= highWater()) {
            take();
        }
        buffer.putInt(offset(node) + CHECKS, checks(node) | (1 << check));
    }

    public void remove(final int node, final int check) {
        buffer.putInt(offset(node) + CHECKS, checks(node) & ~(1 << check));
    }

    /** {@return milliseconds of the log's clock; 0: no end; or {@link #NO_MAINTENANCE}} */
    public long ownMaintenanceUntilMs(final int node) {
        return buffer.getLong(offset(node) + OWN_MAINTENANCE);
    }

    public void ownMaintenanceUntilMs(final int node, final long untilMs) {
        buffer.putLong(offset(node) + OWN_MAINTENANCE, untilMs);
    }

    /** A node is removed. */
    public void forget(final int node) {
        buffer.setMemory(offset(node), STRIDE, (byte) 0);
    }

    /** Drops the rows of removed nodes at the end. */
    public void trimTo(final int nodes) {
        while (highWater() > nodes) {
            dropLast();
        }
    }
}

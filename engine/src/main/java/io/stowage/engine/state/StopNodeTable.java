package io.stowage.engine.state;

import io.stowage.engine.table.RowTable;
import io.stowage.engine.table.TableMemory;

/**
 * Stores which nodes belong to which stop check (a test of whether they can be stopped safely). Rows match those of the
 * node table, and are created on first write. Row layout, by byte offset:
 *
 * <pre>
 *  0  one bit for each check that includes the node
 *  8  while the stop lock keeps the node in maintenance: the end of its independently set maintenance
 * </pre>
 */
public final class StopNodeTable extends RowTable {
    /** The end time stored for a node that is in maintenance only because of the stop lock. */
    public static final long NO_MAINTENANCE = -1;

    private static final int CHECKS = 0;
    private static final int OWN_MAINTENANCE = CHECKS + Long.BYTES;
    private static final int STRIDE = OWN_MAINTENANCE + Long.BYTES;

    /** Row length by feature level. The table was added at level 4. */
    private static final int[] ROW_LENGTHS = {0, 0, 0, STRIDE};

    public StopNodeTable(final TableMemory memory, final int nodes) {
        super(memory, "stopNodes", ROW_LENGTHS, nodes);
    }

    /**
     * {@return a mask with one bit for each stop check (a test of whether nodes can be stopped safely) that includes
     * the node}
     */
    public int checks(final int node) {
        return buffer.getInt(offset(node) + CHECKS);
    }

    public boolean isIn(final int node, final int check) {
        return (checks(node) & (1 << check)) != 0;
    }

    /** {@return the number of nodes that stop check number {@code check} tests for a safe shutdown} */
    public int size(final int check) {
        int size = 0;
        for (int node = 0; node < highWater(); node++) {
            size += isIn(node, check) ? 1 : 0;
        }
        return size;
    }

    public void add(final int node, final int check) {
        while (node >= highWater()) {
            allocateRow();
        }
        buffer.putInt(offset(node) + CHECKS, checks(node) | (1 << check));
    }

    public void remove(final int node, final int check) {
        buffer.putInt(offset(node) + CHECKS, checks(node) & ~(1 << check));
    }

    /**
     * Returns the log time at which the node's maintenance would end without the stop lock, which keeps nodes in
     * maintenance while an operator takes them down. 0 means no deadline, and {@link #NO_MAINTENANCE} that it is in
     * maintenance only because of the lock. Valid only while the lock holds the node.
     */
    public long ownMaintenanceUntilMs(final int node) {
        return buffer.getLong(offset(node) + OWN_MAINTENANCE);
    }

    public void ownMaintenanceUntilMs(final int node, final long untilMs) {
        buffer.putLong(offset(node) + OWN_MAINTENANCE, untilMs);
    }

    /** Clears the row of a removed node. */
    public void clearRow(final int node) {
        buffer.setMemory(offset(node), STRIDE, (byte) 0);
    }

    /** Drops trailing rows of removed nodes, so that at most {@code nodes} remain. */
    public void trimTo(final int nodes) {
        while (highWater() > nodes) {
            dropLast();
        }
    }
}

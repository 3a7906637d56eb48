package io.stowage.engine.state;

import io.stowage.engine.table.RowTable;
import io.stowage.engine.table.TableMemory;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * Stores the location that a node's daemon last reported, if the node has another one. Daemons do not repeat it after
 * the server restarts. Rows match those of the node table, and are created on first write. A row has the names of the
 * zone, the rack and the brick.
 */
public final class ReportedLocationTable extends RowTable {
    private static final int STRIDE = (DomainTable.BRICK + 1) * Names.LENGTH;

    /** Row length by feature level. The table was added at level 9. */
    private static final int[] ROW_LENGTHS = {0, 0, 0, 0, 0, 0, 0, 0, STRIDE};

    /** Allocates the table for up to {@code capacity} nodes. */
    public ReportedLocationTable(final TableMemory memory, final int capacity) {
        super(memory, "reportedLocations", ROW_LENGTHS, capacity);
    }

    /** Returns whether a location is stored for a node. */
    public boolean has(final int node) {
        return node < highWater() && !Names.isEmpty(bytes, offset(node));
    }

    /** Stores three consecutive names, of which the first must not be empty. */
    public void put(final int node, final DirectBuffer names, final int namesOffset) {
        while (node >= highWater()) {
            allocateRow();
        }
        buffer.putBytes(offset(node), names, namesOffset, STRIDE);
    }

    /** Copies the name at a {@link DomainTable} level. */
    public void copyName(final int node, final int level, final MutableDirectBuffer target, final int targetOffset) {
        target.putBytes(targetOffset, bytes, offset(node) + level * Names.LENGTH, Names.LENGTH);
    }

    public void clearRow(final int node) {
        if (node < highWater()) {
            buffer.setMemory(offset(node), STRIDE, (byte) 0);
        }
    }

    /** Drops trailing rows of removed nodes, so that at most {@code nodes} remain. */
    public void trimTo(final int nodes) {
        while (highWater() > nodes) {
            dropLast();
        }
    }
}

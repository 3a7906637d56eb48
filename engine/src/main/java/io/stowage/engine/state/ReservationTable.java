package io.stowage.engine.state;

import io.stowage.engine.table.TableMemory;

/**
 * Stores the reservations that no report covers yet: one row per extent manager, open space version (its report
 * counter), chunk and space class. The rows of a version are linked, so that a report can drop them together. The
 * fields that an allocation changes never span two cache lines. Row layout, by byte offset:
 *
 * <pre>
 *   0 extent manager row       4 version slot         8 chunk row          12 space class
 *  16 bytes of new segments   24 new segments        28 incoming copies    32 bytes of incoming copies
 *  40 next row + 1            44 previous row + 1
 * </pre>
 */
public final class ReservationTable extends LinkedRowTable {
    private static final int EM = 0;
    private static final int SLOT = EM + Integer.BYTES;
    private static final int CHUNK = SLOT + Integer.BYTES;
    private static final int CLASS = CHUNK + Integer.BYTES;
    private static final int BYTES = CLASS + Integer.BYTES;
    private static final int SEGMENTS = BYTES + Long.BYTES;
    private static final int RX_SEGMENTS = SEGMENTS + Integer.BYTES;
    private static final int RX_BYTES = RX_SEGMENTS + Integer.BYTES;
    private static final int LINKS = RX_BYTES + Long.BYTES;
    private static final int STRIDE = LINKS + LINKS_LENGTH;

    private final SpaceIndex byKey;

    /** Allocates the table for up to {@code capacity} rows. */
    public ReservationTable(final TableMemory memory, final int capacity) {
        super(memory, "reservations", STRIDE, capacity, LINKS);
        byKey = new SpaceIndex(memory, capacity);
    }

    public int find(final int em, final int slot, final int chunk, final int spaceClass) {
        return byKey.find(SpaceIndex.key(em, slot, chunk, spaceClass));
    }

    /**
     * Creates and returns an empty row in the extent manager's reservation group {@code slot}, linked before the
     * group's current {@code head}. The caller must store it as the new head.
     */
    public int create(final int em, final int slot, final int chunk, final int spaceClass, final int head) {
        final int row = allocateRow();
        final int offset = offset(row);
        buffer.putInt(offset + EM, em);
        buffer.putInt(offset + SLOT, slot);
        buffer.putInt(offset + CHUNK, chunk);
        buffer.putInt(offset + CLASS, spaceClass);
        link(row, head);
        byKey.add(SpaceIndex.key(em, slot, chunk, spaceClass), row);
        return row;
    }

    /**
     * Deletes a reservation row from the linked list that starts at {@code head}. Returns the list's head afterwards,
     * or {@link #NONE} if it is empty.
     */
    public int remove(final int row, final int head) {
        final int next = next(row);
        unlink(row);
        byKey.remove(SpaceIndex.key(
                buffer.getInt(offset(row) + EM), buffer.getInt(offset(row) + SLOT), chunk(row), spaceClass(row)));
        freeRow(row);
        return row == head ? next : head;
    }

    /** Compacts the table by moving rows into gaps, and updates their links. */
    public void pack(final ExtentManagerTable ems) {
        pack(row -> {
            if (relink(row)) {
                ems.firstReservation(buffer.getInt(offset(row) + EM), buffer.getInt(offset(row) + SLOT), row);
            }
        });
    }

    public void rebuildIndex(final ExtentManagerTable ems) {
        byKey.clear();
        for (int em = 0; em < ems.highWater(); em++) {
            for (int slot = 0; ems.isUsed(em) && slot < Limits.VERSIONS_IN_FLIGHT; slot++) {
                for (int row = ems.firstReservation(em, slot); row != NONE; row = next(row)) {
                    byKey.add(SpaceIndex.key(em, slot, chunk(row), spaceClass(row)), row);
                }
            }
        }
    }

    public int chunk(final int row) {
        return buffer.getInt(offset(row) + CHUNK);
    }

    public int spaceClass(final int row) {
        return buffer.getInt(offset(row) + CLASS);
    }

    public long bytes(final int row) {
        return buffer.getLong(offset(row) + BYTES);
    }

    /** Reads a row to bring it into the CPU cache. For {@link #NONE} it reads row 0, which avoids a branch. */
    public long touch(final int row) {
        return bytes(row & ~(row >> (Integer.SIZE - 1)));
    }

    public long rxBytes(final int row) {
        return buffer.getLong(offset(row) + RX_BYTES);
    }

    public int segments(final int row) {
        return buffer.getInt(offset(row) + SEGMENTS);
    }

    public int rxSegments(final int row) {
        return buffer.getInt(offset(row) + RX_SEGMENTS);
    }

    public void add(final int row, final long bytes, final int segments) {
        final int offset = offset(row);
        buffer.putLong(offset + BYTES, buffer.getLong(offset + BYTES) + bytes);
        buffer.putInt(offset + SEGMENTS, buffer.getInt(offset + SEGMENTS) + segments);
    }

    public void addRx(final int row, final long bytes, final int segments) {
        final int offset = offset(row);
        buffer.putLong(offset + RX_BYTES, buffer.getLong(offset + RX_BYTES) + bytes);
        buffer.putInt(offset + RX_SEGMENTS, buffer.getInt(offset + RX_SEGMENTS) + segments);
    }

    public boolean isEmpty(final int row) {
        return (bytes(row) | rxBytes(row) | segments(row) | rxSegments(row)) == 0;
    }
}

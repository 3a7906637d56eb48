package io.stowage.engine.state;

import io.stowage.engine.table.LongIndex;
import io.stowage.engine.table.RowTable;
import io.stowage.engine.table.TableMemory;

/**
 * Stores what each chunk reports about its file system, and the capacity that it offers there. Rows match those of the
 * chunk table, and are created on first write. Row layout, by byte offset:
 *
 * <pre>
 *   0 file system ID       8 available bytes     16 written bytes     24 divided by     28 in memory
 *  32 offered bytes, 8 for each tier
 * </pre>
 */
public final class FileSystemTable extends RowTable {
    /** The ID of a file system that is not known. */
    public static final long UNKNOWN = 0;

    private static final int ID = 0;
    private static final int AVAILABLE = ID + Long.BYTES;
    private static final int WRITTEN = AVAILABLE + Long.BYTES;
    private static final int DIVIDED_BY = WRITTEN + Long.BYTES;
    private static final int IN_MEMORY = DIVIDED_BY + Integer.BYTES;
    private static final int OFFERED = IN_MEMORY + Integer.BYTES;
    private static final int STRIDE = OFFERED + SpaceClass.TIERS * Long.BYTES;

    /** Row length by feature level. The table was added at level 9. */
    private static final int[] ROW_LENGTHS = {0, 0, 0, 0, 0, 0, 0, 0, STRIDE};

    private final LongIndex byId;

    /** Allocates the table for up to {@code capacity} chunks. */
    public FileSystemTable(final TableMemory memory, final int capacity) {
        super(memory, "fileSystems", ROW_LENGTHS, capacity);
        byId = new LongIndex(memory, capacity);
    }

    /** Returns the ID of the chunk's file system, or {@link #UNKNOWN}. */
    public long id(final int chunk) {
        return buffer.getLong(offset(chunk) + ID);
    }

    /** Returns how much all chunks on the file system may still write, as this chunk has measured it. */
    public long availableBytes(final int chunk) {
        return buffer.getLong(offset(chunk) + AVAILABLE);
    }

    public long writtenBytes(final int chunk) {
        return buffer.getLong(offset(chunk) + WRITTEN);
    }

    /** Returns a number that is equal for chunks whose daemon has divided the space among them; 0 if it has not. */
    public int dividedBy(final int chunk) {
        return buffer.getInt(offset(chunk) + DIVIDED_BY);
    }

    public boolean isInMemory(final int chunk) {
        return buffer.getInt(offset(chunk) + IN_MEMORY) != 0;
    }

    public void inMemory(final int chunk, final boolean isInMemory) {
        if (isInMemory != isInMemory(chunk)) {
            ensureRow(chunk);
            buffer.putInt(offset(chunk) + IN_MEMORY, isInMemory ? 1 : 0);
        }
    }

    /** Returns the tier's total size before the file system was divided; 0 if that is not known. */
    public long offeredBytes(final int chunk, final int tier) {
        return buffer.getLong(offset(chunk) + OFFERED + tier * Long.BYTES);
    }

    public void offeredBytes(final int chunk, final int tier, final long bytes) {
        buffer.putLong(offset(chunk) + OFFERED + tier * Long.BYTES, bytes);
    }

    /** Stores a chunk's figures. The ID must not be {@link #UNKNOWN}. */
    public void put(
            final int chunk, final long id, final long availableBytes, final long writtenBytes, final int dividedBy) {
        if (id != id(chunk)) {
            forget(chunk);
            ensureRow(chunk);
            buffer.putLong(offset(chunk) + ID, id);
            byId.add(id, chunk);
        }
        buffer.putLong(offset(chunk) + AVAILABLE, availableBytes);
        buffer.putLong(offset(chunk) + WRITTEN, writtenBytes);
        buffer.putInt(offset(chunk) + DIVIDED_BY, dividedBy);
    }

    /** Makes the chunk's file system unknown. */
    public void forget(final int chunk) {
        if (id(chunk) != UNKNOWN) {
            byId.remove(id(chunk), chunk);
            buffer.setMemory(offset(chunk), IN_MEMORY, (byte) 0);
            buffer.setMemory(offset(chunk) + OFFERED, STRIDE - OFFERED, (byte) 0);
        }
    }

    /**
     * Writes the rows of all chunks on a file system to {@code rows}, and returns their number. Their order differs
     * between members, so no decision may depend on it.
     */
    public int chunksOn(final long id, final int[] rows) {
        int count = 0;
        for (int slot = byId.firstSlot(id); slot != NONE; slot = byId.nextSlot(id, slot)) {
            rows[count++] = byId.row(slot);
        }
        return count;
    }

    /** Returns whether another chunk is known to be on the same file system. */
    public boolean isShared(final int chunk) {
        final long id = id(chunk);
        return id != UNKNOWN && byId.nextSlot(id, byId.firstSlot(id)) != NONE;
    }

    /** Returns how much of the chunk's offer does not count, because other chunks offer the same space. */
    public long withheldBytes(final int chunk, final ChunkSpaceTable space) {
        long bytes = 0;
        for (int tier = 0; tier < SpaceClass.TIERS; tier++) {
            bytes += Math.max(0, offeredBytes(chunk, tier) - space.total(chunk, tier));
        }
        return bytes;
    }

    /** Clears the row of a removed chunk. */
    public void clearRow(final int chunk) {
        forget(chunk);
        inMemory(chunk, false);
    }

    /** Drops trailing rows of removed chunks, so that at most {@code chunks} remain. */
    public void trimTo(final int chunks) {
        while (highWater() > chunks) {
            dropLast();
        }
    }

    public void rebuildIndex() {
        byId.clear();
        for (int chunk = 0; chunk < highWater(); chunk++) {
            if (id(chunk) != UNKNOWN) {
                byId.add(id(chunk), chunk);
            }
        }
    }

    private void ensureRow(final int chunk) {
        while (chunk >= highWater()) {
            allocateRow();
        }
    }
}

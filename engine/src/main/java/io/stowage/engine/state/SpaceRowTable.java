package io.stowage.engine.state;

import io.stowage.engine.state.ExtentManagerTable.Mover;
import io.stowage.engine.table.TableMemory;
import java.util.Arrays;

/**
 * Stores the space that extent managers have reported: one row per extent manager, chunk and space class, linked per
 * extent manager. Rx values count incoming copies. Row layout, by byte offset:
 *
 * <pre>
 *   0 extent manager row     4 chunk row      8 space class, packed with the {@link LocalBytes}
 *  16 next row + 1          20 previous row + 1
 *  24 bytes                 32 rx bytes      40 segments      44 rx segments
 *  only while a report is being applied:
 *  12 staged row + 1        48 reserved bytes that the report covers      56 the same for rx bytes
 *  from feature level 4 on:
 *  64 prefetched bytes      72 prefetched segments
 * </pre>
 */
public final class SpaceRowTable extends LinkedRowTable {
    private static final int EM = 0;
    private static final int CHUNK = EM + Integer.BYTES;
    private static final int CLASS = CHUNK + Integer.BYTES;
    private static final int STAGED = CLASS + Integer.BYTES;
    private static final int LINKS = STAGED + Integer.BYTES;
    private static final int BYTES = LINKS + LINKS_LENGTH;
    private static final int RX_BYTES = BYTES + Long.BYTES;
    private static final int SEGMENTS = RX_BYTES + Long.BYTES;
    private static final int RX_SEGMENTS = SEGMENTS + Integer.BYTES;
    private static final int DROPPED = RX_SEGMENTS + Integer.BYTES;
    private static final int DROPPED_RX = DROPPED + Long.BYTES;
    private static final int PREFETCHED_BYTES = DROPPED_RX + Long.BYTES;
    private static final int PREFETCHED_SEGMENTS = PREFETCHED_BYTES + Long.BYTES;
    private static final int[] ROW_LENGTHS = {
        PREFETCHED_BYTES, PREFETCHED_BYTES, PREFETCHED_BYTES, PREFETCHED_SEGMENTS + Long.BYTES
    };

    private final SpaceIndex byKey;
    private final long[] localSums;
    private final long[] prefetchedBytesByEm;
    private final long[] prefetchedSegmentsByEm;

    /** Allocates the table for up to {@code capacity} rows. */
    public SpaceRowTable(TableMemory memory, final int capacity, final int chunkCapacity, final int emCapacity) {
        super(memory, "spaceRows", ROW_LENGTHS, capacity, LINKS);
        byKey = new SpaceIndex(memory, capacity);
        localSums = new long[chunkCapacity * SpaceClass.TIERS];
        prefetchedBytesByEm = new long[emCapacity];
        prefetchedSegmentsByEm = new long[emCapacity];
    }

    public int find(final int em, final int chunk, final int spaceClass) {
        return byKey.find(key(em, chunk, spaceClass));
    }

    public int findOrCreate(final ExtentManagerTable ems, final int em, final int chunk, final int spaceClass) {
        final long key = key(em, chunk, spaceClass);
        final int found = byKey.find(key);
        if (found != NONE) {
            return found;
        }
        final int row = allocateRow();
        if (row == NONE) {
            return NONE;
        }
        final int offset = offset(row);
        buffer.putInt(offset + EM, em);
        buffer.putInt(offset + CHUNK, chunk);
        buffer.putInt(offset + CLASS, spaceClass);
        link(row, ems.firstSpaceRow(em));
        ems.firstSpaceRow(em, row);
        byKey.add(key, row);
        return row;
    }

    public void remove(final ExtentManagerTable ems, final int row) {
        if (ems.mover(em(row), Mover.NEXT_ROW) == row + 1) {
            ems.mover(em(row), Mover.NEXT_ROW, next(row) + 1L);
        }
        if (unlink(row)) {
            ems.firstSpaceRow(em(row), next(row));
        }
        byKey.remove(key(em(row), chunk(row), spaceClass(row)));
        deriveLocal(row, -1);
        freeRow(row);
    }

    /** Compacts the table by moving rows into gaps, and updates their links. */
    public void pack(final ExtentManagerTable ems) {
        for (int em = 0; em < ems.highWater(); em++) {
            // The row at its move cursor may be relocated. The next plan makes up for any moves not sent.
            ems.mover(em, Mover.NEXT_ROW, 0);
        }
        pack(row -> {
            if (relink(row)) {
                ems.firstSpaceRow(em(row), row);
            }
        });
    }

    /** Rebuilds the index and the derived totals from the rows. */
    public void rebuildIndex(final ExtentManagerTable ems, final ChunkTable chunks) {
        byKey.clear();
        Arrays.fill(localSums, 0);
        Arrays.fill(prefetchedBytesByEm, 0);
        Arrays.fill(prefetchedSegmentsByEm, 0);
        for (int em = 0; em < ems.highWater(); em++) {
            if (ems.isUsed(em)) {
                for (int row = ems.firstSpaceRow(em); row != NONE; row = next(row)) {
                    byKey.add(key(em, chunk(row), spaceClass(row)), row);
                    deriveLocal(row, 1);
                    derivePrefetched(row, 1);
                    chunks.deriveSegments(
                            chunk(row), SpaceClass.tier(spaceClass(row)), (long) segments(row) + rxSegments(row));
                }
            }
        }
    }

    /** Passes every row to the visitor, grouped by extent manager. */
    public void visit(final ExtentManagerTable ems, final ChunkTable chunks, final HoldingVisitor visitor) {
        for (int em = 0; em < ems.highWater(); em++) {
            if (ems.isUsed(em)) {
                for (int row = ems.firstSpaceRow(em); row != NONE; row = next(row)) {
                    visitor.onHolding(
                            ems.id(em),
                            chunks.id(chunk(row)),
                            spaceClass(row),
                            segments(row),
                            bytes(row),
                            rxSegments(row),
                            rxBytes(row));
                }
            }
        }
    }

    public int em(final int row) {
        return buffer.getInt(offset(row) + EM);
    }

    public int chunk(final int row) {
        return buffer.getInt(offset(row) + CHUNK);
    }

    public int spaceClass(final int row) {
        return LocalBytes.spaceClass(buffer.getInt(offset(row) + CLASS));
    }

    /**
     * Returns the part of the row's bytes that is in replicas on the node where their volume is attached, as of the
     * last full report and rounded up to whole MiB.
     */
    public long localBytes(final int row) {
        return LocalBytes.bytes(buffer.getInt(offset(row) + CLASS));
    }

    public void localBytes(final int row, final long bytes) {
        deriveLocal(row, -1);
        buffer.putInt(offset(row) + CLASS, LocalBytes.pack(spaceClass(row), bytes));
        deriveLocal(row, 1);
    }

    /**
     * Returns the bytes of replicas on a chunk's tier whose volumes are attached to its node. Only full reports refresh
     * it, so it may exceed what the chunk now holds.
     */
    public long localBytesOn(final int chunk, final int tier) {
        return localSums[chunk * SpaceClass.TIERS + tier];
    }

    private void deriveLocal(final int row, final int sign) {
        localSums[chunk(row) * SpaceClass.TIERS + SpaceClass.tier(spaceClass(row))] += sign * localBytes(row);
    }

    public long prefetchedBytes(final int row) {
        return buffer.getLong(offset(row) + PREFETCHED_BYTES);
    }

    public int prefetchedSegments(final int row) {
        return buffer.getInt(offset(row) + PREFETCHED_SEGMENTS);
    }

    public void prefetched(final int row, final long bytes, final int segments) {
        derivePrefetched(row, -1);
        buffer.putLong(offset(row) + PREFETCHED_BYTES, bytes);
        buffer.putInt(offset(row) + PREFETCHED_SEGMENTS, segments);
        derivePrefetched(row, 1);
    }

    /**
     * Returns the total bytes that an extent manager has reserved in advance for future extents, according to its last
     * full space report.
     */
    public long prefetchedBytesOf(final int em) {
        return prefetchedBytesByEm[em];
    }

    public long prefetchedSegmentsOf(final int em) {
        return prefetchedSegmentsByEm[em];
    }

    private void derivePrefetched(final int row, final long sign) {
        prefetchedBytesByEm[em(row)] += sign * prefetchedBytes(row);
        prefetchedSegmentsByEm[em(row)] += sign * prefetchedSegments(row);
    }

    public long bytes(final int row) {
        return buffer.getLong(offset(row) + BYTES);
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

    public void setCounts(
            final int row, final long bytes, final long rxBytes, final int segments, final int rxSegments) {
        final int offset = offset(row);
        buffer.putLong(offset + BYTES, bytes);
        buffer.putLong(offset + RX_BYTES, rxBytes);
        buffer.putInt(offset + SEGMENTS, segments);
        buffer.putInt(offset + RX_SEGMENTS, rxSegments);
    }

    public boolean hasCounts(final int row) {
        final int offset = offset(row);
        return (buffer.getLong(offset + BYTES)
                        | buffer.getLong(offset + RX_BYTES)
                        | buffer.getLong(offset + PREFETCHED_BYTES)
                        | buffer.getInt(offset + SEGMENTS)
                        | buffer.getInt(offset + RX_SEGMENTS))
                != 0;
    }

    public int staged(final int row) {
        return buffer.getInt(offset(row) + STAGED) - 1;
    }

    public void staged(final int row, final int stagedRow) {
        buffer.putInt(offset(row) + STAGED, stagedRow + 1);
    }

    public void addDropped(final int row, final long bytes, final long rxBytes) {
        final int offset = offset(row);
        buffer.putLong(offset + DROPPED, buffer.getLong(offset + DROPPED) + bytes);
        buffer.putLong(offset + DROPPED_RX, buffer.getLong(offset + DROPPED_RX) + rxBytes);
    }

    public long dropped(final int row) {
        return buffer.getLong(offset(row) + DROPPED);
    }

    public long droppedRx(final int row) {
        return buffer.getLong(offset(row) + DROPPED_RX);
    }

    public void clearDropped(final int row) {
        buffer.putLong(offset(row) + DROPPED, 0);
        buffer.putLong(offset(row) + DROPPED_RX, 0);
    }

    public static long key(final int em, final int chunk, final int spaceClass) {
        return SpaceIndex.key(em, 0, chunk, spaceClass);
    }
}

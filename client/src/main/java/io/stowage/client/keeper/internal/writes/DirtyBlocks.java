package io.stowage.client.keeper.internal.writes;

import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Tracks which blocks of an extent remain to be copied, and when writes must wait. Writes may dirty only one block for
 * every two that are copied, so the remainder shrinks however busy the extent is.
 */
final class DirtyBlocks {
    private static final int MAX_IN_FLIGHT = 4;

    /** With this many blocks left, writes wait until the copy ends. */
    private static final int FINAL_BLOCKS = 2;

    private static final int CREDITS_PER_DIRTIED_BLOCK = 2;

    /** What must be copied of one block, in bytes of the extent. */
    record Range(int block, long from, long to) {
        Range span(final Range other) {
            return new Range(block, Math.min(from, other.from), Math.max(to, other.to));
        }
    }

    private final long extentBytes;
    private final int blockBytes;
    private final int unitBytes;

    /** The dirty blocks that have been copied before. The others are copied whole. */
    private final Map<Integer, Range> rewritten = new HashMap<>();

    private final BitSet dirty = new BitSet();
    private final BitSet inFlight = new BitSet();

    /** The number of blocks that are dirty, in flight or both. */
    private int remaining;

    private int inFlightCount;
    private int cursor;
    private long credits = CREDITS_PER_DIRTIED_BLOCK * MAX_IN_FLIGHT;
    private boolean isFinal;

    /** A range that is copied again is a multiple of {@code unitBytes}. */
    DirtyBlocks(final long extentBytes, final int blockBytes, final int unitBytes) {
        if (blockBytes < 1 || Math.ceilDiv(extentBytes, blockBytes) >= Integer.MAX_VALUE) {
            throw new IllegalArgumentException(
                    "cannot copy " + extentBytes + " bytes in blocks of " + blockBytes + " bytes");
        }
        this.extentBytes = extentBytes;
        this.blockBytes = blockBytes;
        this.unitBytes = unitBytes;
        remaining = (int) Math.ceilDiv(extentBytes, blockBytes);
        dirty.set(0, remaining);
    }

    boolean admitsWrites() {
        return !isFinal && credits >= 0;
    }

    boolean isClean() {
        return remaining == 0;
    }

    void onWritten(final long offset, final long length) {
        final long end = length == 0 ? 0 : Math.ceilDiv(offset + length, blockBytes);
        for (int block = (int) (offset / blockBytes); block < end; block++) {
            final Range written =
                    partOf(block, offset - offset % unitBytes, Math.ceilDiv(offset + length, unitBytes) * unitBytes);
            if (dirty.get(block)) {
                rewritten.computeIfPresent(block, (_, earlier) -> earlier.span(written));
            } else {
                rewritten.put(block, written);
                dirty.set(block);
                remaining += inFlight.get(block) ? 0 : 1;
                credits -= CREDITS_PER_DIRTIED_BLOCK;
            }
        }
    }

    /**
     * Takes the next block to copy, or returns null if none can start. A block is never in flight twice, because the older
     * data could arrive last.
     */
    @Nullable
    Range take() {
        if (inFlightCount == Math.min(MAX_IN_FLIGHT, remaining)) {
            return null;
        }
        int block;
        do {
            block = dirty.nextSetBit(cursor);
            cursor = block + 1;
        } while (block < 0 || inFlight.get(block));
        dirty.clear(block);
        inFlight.set(block);
        inFlightCount++;
        final Range again = rewritten.remove(block);
        return again == null ? partOf(block, 0, extentBytes) : again;
    }

    void onCopied(final int block) {
        inFlight.clear(block);
        inFlightCount--;
        remaining -= dirty.get(block) ? 0 : 1;
        credits++;
        isFinal |= remaining <= FINAL_BLOCKS;
    }

    private Range partOf(final int block, final long from, final long to) {
        final long start = (long) block * blockBytes;
        return new Range(block, Math.max(from, start), Math.min(to, Math.min(start + blockBytes, extentBytes)));
    }
}

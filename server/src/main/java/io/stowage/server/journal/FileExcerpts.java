package io.stowage.server.journal;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import org.agrona.BitUtil;

/**
 * Writes the content of journal records with file writes rather than through the memory mapping; only the header word
 * uses the mapping. This is used without preallocated blocks, so that a full disk is an ordinary error. It is also used
 * when each batch is flushed, because a flush write-protects mapped pages and the next store faults.
 *
 * <p>Flushing a preallocated block for the first time also updates the file's metadata, which doubles the latency. The
 * following blocks are therefore occasionally zeroed and flushed with a batch, so that later batches avoid this.
 *
 * <p>File writes and the mapping share the page cache, so readers see the same data. Not thread-safe.
 */
final class FileExcerpts {
    private static final int PAGE_LENGTH = CycleWriter.PAGE_LENGTH;

    /**
     * The unit in which zeros are written for batches at least this long; shorter batches use one page. The kernel
     * caches each write as a unit, and flushes all of it for one dirty byte.
     */
    private static final int LONG_PIECE_LENGTH = 4 * PAGE_LENGTH;

    private static final long PIECES_AHEAD = 32;

    private final ByteBuffer zeros = ByteBuffer.allocateDirect(LONG_PIECE_LENGTH);
    private long zeroedEnd;

    /** Resets the state for a new file. */
    void begin() {
        zeroedEnd = 0;
    }

    /** Writes the buffer's remaining bytes after the header word of the journal record at the given offset. */
    void write(final FileChannel channel, final long offset, final ByteBuffer content) throws IOException {
        long next = offset + ExcerptCursor.WORD_LENGTH;
        while (content.hasRemaining()) {
            next += channel.write(content, next);
        }
    }

    /**
     * Zeroes some blocks after a journal record that is about to be flushed, unless they are zeroed already, so that
     * later flushes need no metadata update.
     *
     * @param preallocatedEnd the offset up to which the file's disk blocks are allocated.
     */
    void zeroAhead(final FileChannel channel, final long offset, final int length, final long preallocatedEnd)
            throws IOException {
        final long unused = CycleWriter.unusedFrom(offset + ExcerptCursor.WORD_LENGTH + length);
        if (unused > zeroedEnd) {
            final int piece = length < LONG_PIECE_LENGTH ? PAGE_LENGTH : LONG_PIECE_LENGTH;
            writeZeros(
                    channel,
                    Math.max(zeroedEnd, CycleWriter.unusedFrom(offset)),
                    Math.min(BitUtil.align(unused, piece) + PIECES_AHEAD * piece, preallocatedEnd),
                    piece);
        }
    }

    private void writeZeros(final FileChannel channel, final long from, final long end, final int piece)
            throws IOException {
        long offset = from;
        while (offset < end) {
            final long pieceEnd = Math.min(BitUtil.align(offset + 1, piece), end);
            zeros.clear().limit((int) (pieceEnd - offset));
            while (zeros.hasRemaining()) {
                offset += channel.write(zeros, offset);
            }
            zeroedEnd = offset;
        }
    }
}

package io.stowage.server.journal;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import org.agrona.BitUtil;

/**
 * Excerpts whose bytes go into the file by a write of their own; only the word that publishes them goes by the mapping. For files without blocks of the disk
 * ahead, because their lack is an ordinary error so; and for what is forced at once, because a page that a mapping made dirty is protected again by
 * each force, and costs a fault after it.
 *
 * <p>A block that was allotted but never written changes the file's metadata when it is forced, which is another write to the disk, as long
 * as the first. So now and then a batch that is forced has some blocks behind it filled with zeros and forced along with it, and those after it find
 * theirs written.
 *
 * <p>Writes and the mapping end in the same page cache: a reader of either sees the same. Single-threaded.
 */
final class FileExcerpts {
    private static final int PAGE_LENGTH = CycleWriter.PAGE_LENGTH;

    /**
     * What is written at once the kernel keeps at once, and forces all of it for a dirty byte: a page is best for batches that are
     * shorter than this, and this for others.
     */
    private static final int LONG_PIECE_LENGTH = 4 * PAGE_LENGTH;

    private static final long PIECES_AHEAD = 32;

    private final ByteBuffer zeros = ByteBuffer.allocateDirect(LONG_PIECE_LENGTH);
    private long zeroedEnd;

    /** Another file is written to from now on. */
    void begin() {
        zeroedEnd = 0;
    }

    /** Writes what remains in the buffer as the bytes of an excerpt. */
    void write(final FileChannel channel, final long offset, final ByteBuffer content) throws IOException {
        long next = offset + ExcerptCursor.WORD_LENGTH;
        while (content.hasRemaining()) {
            next += channel.write(content, next);
        }
    }

    /**
     * Fills blocks behind an excerpt that is to be forced with zeros, where there are none.
     *
     * @param allottedEnd offset up to which the file has blocks of the disk.
     */
    void zeroAhead(final FileChannel channel, final long offset, final int length, final long allottedEnd)
            throws IOException {
        final long unused = CycleWriter.unusedFrom(offset + ExcerptCursor.WORD_LENGTH + length);
        if (unused > zeroedEnd) {
            final int piece = length < LONG_PIECE_LENGTH ? PAGE_LENGTH : LONG_PIECE_LENGTH;
            writeZeros(
                    channel,
                    Math.max(zeroedEnd, CycleWriter.unusedFrom(offset)),
                    Math.min(BitUtil.align(unused, piece) + PIECES_AHEAD * piece, allottedEnd),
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

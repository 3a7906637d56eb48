package io.stowage.store;

import static io.stowage.client.keeper.SegmentStorage.BLOCK_BYTES;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The bytes that one write changes in a segment's file. Applying them does not depend on the file's content, so it also
 * repairs a write that was torn. In the journal, a record begins at a multiple of 4 KiB:
 *
 * <pre>
 * | CRC32C: 4 | length: 4 | cycle: 8 | own position: 8 | extent: 8 | chunk: 4 | pieces |
 * piece: | position: 8 | length: 4 | bytes |
 * </pre>
 */
record RedoRecord(SegmentName name, List<Piece> pieces) {
    private static final int LENGTH_OFFSET = 4;
    private static final int CYCLE_OFFSET = 8;
    private static final int POSITION_OFFSET = 16;
    private static final int NAME_OFFSET = 24;
    private static final int FIXED_BYTES = 36;
    private static final int PIECE_BYTES = Long.BYTES + Integer.BYTES;

    record Piece(long position, ByteBuffer bytes) {}

    /** Returns the most journal space that a write of this length can need, with its checksums and the header. */
    static long maxJournalBytes(final long dataBytes) {
        return Blocks.roundUp(dataBytes + dataBytes / 512 + SegmentLayout.HEADER_BYTES + 8 * BLOCK_BYTES);
    }

    /** Returns null unless a complete record of this cycle begins at the position. */
    static @Nullable RedoRecord read(final FileChannel journal, final long cycle, final long position)
            throws IOException {
        final ByteBuffer start = Blocks.read(journal, position, FIXED_BYTES);
        final int length = start.getInt(LENGTH_OFFSET);
        if (start.getLong(CYCLE_OFFSET) != cycle
                || start.getLong(POSITION_OFFSET) != position
                || length < FIXED_BYTES
                || length > journal.size() - position) {
            return null;
        }
        final ByteBuffer bytes = Blocks.read(journal, position, length);
        if (!Blocks.isSealed(bytes)) {
            return null;
        }
        final SegmentName name = new SegmentName(bytes.position(NAME_OFFSET).getLong(), bytes.getInt());
        final List<Piece> pieces = new ArrayList<>();
        while (bytes.hasRemaining()) {
            final long target = bytes.getLong();
            final int count = bytes.getInt();
            pieces.add(new Piece(target, bytes.slice(bytes.position(), count)));
            bytes.position(bytes.position() + count);
        }
        return new RedoRecord(name, pieces);
    }

    /** Writes whole blocks, so that the kernel need not read them first, and no block is shared with another record. */
    void write(final FileChannel journal, final long cycle, final long position) throws IOException {
        final ByteBuffer bytes = ByteBuffer.allocate(journalBytes())
                .position(LENGTH_OFFSET)
                .putInt(length())
                .putLong(cycle)
                .putLong(position)
                .putLong(name.extent())
                .putInt(name.chunk());
        for (final Piece piece : pieces) {
            bytes.putLong(piece.position).putInt(piece.bytes.limit()).put(piece.bytes.slice(0, piece.bytes.limit()));
        }
        Blocks.seal(bytes.slice(0, length()));
        Blocks.write(journal, position, bytes);
    }

    void applyTo(final FileChannel segment) throws IOException {
        for (final Piece piece : pieces) {
            Blocks.write(segment, piece.position, piece.bytes);
        }
    }

    int journalBytes() {
        return (int) Blocks.roundUp(length());
    }

    private int length() {
        int length = FIXED_BYTES;
        for (final Piece piece : pieces) {
            length += PIECE_BYTES + piece.bytes.limit();
        }
        return length;
    }
}

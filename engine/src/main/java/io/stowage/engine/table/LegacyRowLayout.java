package io.stowage.engine.table;

import java.nio.ByteOrder;
import net.openhft.hashing.Access;
import net.openhft.hashing.LongHashFunction;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Presents a table in the layout of an earlier feature level: the same header, followed by a prefix of each row. A
 * newer build thus computes the same hash as an older one, and writes snapshots that the older one can read.
 */
final class LegacyRowLayout extends Access<DirectBuffer> {
    private static final int PIECE_LENGTH = 64 << 10;

    private final int headerLength;
    private final int rowLength;
    private final int stride;

    /** Creates a view of the first {@code rowLength} bytes of rows that are {@code stride} bytes apart. */
    LegacyRowLayout(final int headerLength, final int rowLength, final int stride) {
        this.headerLength = headerLength;
        this.rowLength = rowLength;
        this.stride = stride;
    }

    long hash(final DirectBuffer table, final int offset, final int length, final long seed) {
        return LongHashFunction.xx3(seed).hash(table, this, offset, length);
    }

    /** Reads a table's bytes into the start of an array. */
    @FunctionalInterface
    interface Source {
        void read(int index, byte[] target, int length);
    }

    /** Reads the table once, from front to back. This also works if the rows are as long as the live ones. */
    void writeTo(final Source table, final int rows, final SnapshotSink sink) {
        final int rowsInPiece = Math.clamp(rows, 1, Math.ceilDiv(PIECE_LENGTH, stride));
        final byte[] piece = new byte[Math.max(headerLength, rowsInPiece * stride)];
        final UnsafeBuffer view = new UnsafeBuffer(piece);
        table.read(0, piece, headerLength);
        sink.onBytes(view, 0, headerLength);
        for (int first = 0; first < rows; first += rowsInPiece) {
            final int count = Math.min(rowsInPiece, rows - first);
            table.read(headerLength + first * stride, piece, count * stride);
            for (int row = 1; row < count && rowLength < stride; row++) {
                System.arraycopy(piece, row * stride, piece, row * rowLength, rowLength);
            }
            sink.onBytes(view, 0, count * rowLength);
        }
    }

    /**
     * Copies a header and {@code rows} rows, saved in an older and shorter layout, into {@code table}. The table must
     * be zeroed, because fields added since are not written.
     */
    void copy(final DirectBuffer source, final int offset, final int rows, final TableBuffer table) {
        table.putBytes(0, source, offset, headerLength);
        for (int row = 0; row < rows; row++) {
            table.putBytes(headerLength + row * stride, source, offset + headerLength + row * rowLength, rowLength);
        }
    }

    /**
     * Maps a byte offset in the older layout, whose rows are shorter, to the offset in the live table. No read crosses
     * a row, because reads are aligned and all lengths are multiples of 8.
     */
    private int tableOffset(final long offset) {
        if (offset < headerLength) {
            return (int) offset;
        }
        final int inRows = (int) offset - headerLength;
        return headerLength + inRows / rowLength * stride + inRows % rowLength;
    }

    @Override
    public long getLong(final DirectBuffer table, final long offset) {
        return table.getLong(tableOffset(offset), ByteOrder.LITTLE_ENDIAN);
    }

    @Override
    public int getInt(final DirectBuffer table, final long offset) {
        return table.getInt(tableOffset(offset), ByteOrder.LITTLE_ENDIAN);
    }

    @Override
    public long getUnsignedInt(final DirectBuffer table, final long offset) {
        return Integer.toUnsignedLong(getInt(table, offset));
    }

    @Override
    public int getByte(final DirectBuffer table, final long offset) {
        return table.getByte(tableOffset(offset));
    }

    @Override
    public ByteOrder byteOrder(final DirectBuffer table) {
        return ByteOrder.LITTLE_ENDIAN;
    }

    @Override
    protected Access<DirectBuffer> reverseAccess() {
        throw new UnsupportedOperationException("tables are little endian, as the machines that run them are");
    }
}

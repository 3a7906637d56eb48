package io.stowage.engine.table;

/** Corrupts values in tables, to test that the corruption is detected. */
public final class TableCorruption {
    private TableCorruption() {}

    /** Adds {@code change} to the {@code long} at the given byte offset of a row. */
    public static void addLong(final RowTable table, final int row, final int offset, final long change) {
        final int at = table.offset(row) + offset;
        table.buffer.putLong(at, table.buffer.getLong(at) + change);
    }

    /** Adds {@code change} to the {@code int} at the given byte offset of a row. */
    public static void addInt(final RowTable table, final int row, final int offset, final int change) {
        final int at = table.offset(row) + offset;
        table.buffer.putInt(at, table.buffer.getInt(at) + change);
    }
}

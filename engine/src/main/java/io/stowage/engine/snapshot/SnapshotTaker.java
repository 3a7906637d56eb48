package io.stowage.engine.snapshot;

import io.stowage.engine.state.Tables;
import io.stowage.engine.table.RowTable;
import io.stowage.engine.table.SnapshotSink;
import java.nio.ByteOrder;
import java.util.List;
import java.util.function.Consumer;
import org.agrona.concurrent.UnsafeBuffer;

/** Writes a snapshot of the tables to a sink; see {@link SnapshotLayout}. */
public final class SnapshotTaker {
    private final UnsafeBuffer header = new UnsafeBuffer(new byte[SnapshotLayout.HEADER_LENGTH]);

    private final boolean isHashed;

    /** Creates a writer. Unless {@code isHashed}, it leaves the hashes to {@link SnapshotHashes}. */
    public SnapshotTaker(final boolean isHashed) {
        this.isHashed = isHashed;
    }

    public void take(
            final Tables tables,
            final long position,
            final long timestampMs,
            final long commands,
            final SnapshotSink sink) {
        take(tables, position, timestampMs, commands, sink, table -> table.writeTo(sink, tables.cluster.level()));
    }

    /** Passes the headers to the sink, and each table to {@code rows} where its bytes belong. */
    void take(
            final Tables tables,
            final long position,
            final long timestampMs,
            final long commands,
            final SnapshotSink sink,
            final Consumer<RowTable> rows) {
        final int level = tables.cluster.level();
        final List<RowTable> saved = tables.savedAt(level);
        header.setMemory(0, SnapshotLayout.HEADER_LENGTH, (byte) 0);
        header.putLong(SnapshotLayout.MAGIC_OFFSET, SnapshotLayout.MAGIC, ByteOrder.LITTLE_ENDIAN);
        header.putInt(SnapshotLayout.VERSION_OFFSET, SnapshotLayout.format(level), ByteOrder.LITTLE_ENDIAN);
        header.putInt(SnapshotLayout.TABLES_OFFSET, saved.size(), ByteOrder.LITTLE_ENDIAN);
        header.putLong(SnapshotLayout.POSITION_OFFSET, position, ByteOrder.LITTLE_ENDIAN);
        header.putLong(SnapshotLayout.TIMESTAMP_OFFSET, timestampMs, ByteOrder.LITTLE_ENDIAN);
        header.putLong(SnapshotLayout.COMMANDS_OFFSET, commands, ByteOrder.LITTLE_ENDIAN);
        header.putLong(SnapshotLayout.STATE_HASH_OFFSET, isHashed ? tables.hash() : 0, ByteOrder.LITTLE_ENDIAN);
        header.putLong(
                SnapshotLayout.HEADER_HASH_OFFSET, SnapshotLayout.headerHash(header, 0), ByteOrder.LITTLE_ENDIAN);
        sink.onBytes(header, 0, SnapshotLayout.HEADER_LENGTH);
        for (final RowTable table : saved) {
            header.setMemory(0, SnapshotLayout.TABLE_HEADER_LENGTH, (byte) 0);
            header.putInt(SnapshotLayout.TABLE_LENGTH_OFFSET, table.usedLength(level), ByteOrder.LITTLE_ENDIAN);
            header.putLong(
                    SnapshotLayout.TABLE_HASH_OFFSET, isHashed ? table.hash(0, level) : 0, ByteOrder.LITTLE_ENDIAN);
            sink.onBytes(header, 0, SnapshotLayout.TABLE_HEADER_LENGTH);
            rows.accept(table);
        }
    }
}

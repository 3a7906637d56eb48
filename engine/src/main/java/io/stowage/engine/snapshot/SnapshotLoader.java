package io.stowage.engine.snapshot;

import io.stowage.engine.state.Limits;
import io.stowage.engine.state.Tables;
import io.stowage.engine.table.RowTable;
import io.stowage.engine.table.TooManyRowsException;
import java.nio.ByteOrder;
import org.agrona.DirectBuffer;

/**
 * Replaces the contents of the tables with a snapshot; see {@link SnapshotLayout}. A damaged snapshot causes an
 * exception, after which the tables must be discarded.
 */
public final class SnapshotLoader {
    private final DirectBuffer source;
    private final int offset;
    private final int length;

    public SnapshotLoader(final DirectBuffer source, final int offset, final int length) {
        this.source = source;
        this.offset = offset;
        this.length = length;
    }

    /**
     * Loads the snapshot. If it has more rows than the current limits allow, it is loaded into larger temporary tables
     * first, and must fit once its unused rows are dropped.
     */
    public void load(final Tables tables) {
        try {
            loadAsSaved(tables);
        } catch (final TooManyRowsException e) {
            try (Tables asSaved = new Tables(limits(tables))) {
                loadAsSaved(asSaved);
                tables.loadCompacted(asSaved);
            }
        }
    }

    private Limits limits(final Tables tables) {
        return new Limits(
                rows(tables, tables.nodes),
                rows(tables, tables.domains),
                rows(tables, tables.pools),
                rows(tables, tables.chunks),
                rows(tables, tables.openReports),
                rows(tables, tables.spaceRows),
                rows(tables, tables.stagedRows),
                rows(tables, tables.reservations));
    }

    private int rows(final Tables tables, final RowTable wanted) {
        final int level = SnapshotLayout.level(source, offset);
        int tableOffset = offset + SnapshotLayout.HEADER_LENGTH;
        for (final RowTable table : tables.savedAt(level)) {
            require(tableOffset + SnapshotLayout.TABLE_HEADER_LENGTH <= offset + length, "it is truncated");
            final int tableLength =
                    source.getInt(tableOffset + SnapshotLayout.TABLE_LENGTH_OFFSET, ByteOrder.LITTLE_ENDIAN);
            require(tableLength >= 0 && tableLength <= offset + length - tableOffset, "it is truncated");
            if (table.equals(wanted)) {
                return Math.max(1, table.rowsIn(tableLength, level));
            }
            tableOffset += SnapshotLayout.TABLE_HEADER_LENGTH + tableLength;
        }
        throw new IllegalArgumentException("no snapshot has table " + wanted.name());
    }

    private void loadAsSaved(final Tables tables) {
        checkHeader(tables);
        final int level = SnapshotLayout.level(source, offset);
        int tableOffset = offset + SnapshotLayout.HEADER_LENGTH;
        tables.all.forEach(RowTable::wipe);
        for (final RowTable table : tables.savedAt(level)) {
            require(tableOffset + SnapshotLayout.TABLE_HEADER_LENGTH <= offset + length, "it is truncated");
            final int tableLength =
                    source.getInt(tableOffset + SnapshotLayout.TABLE_LENGTH_OFFSET, ByteOrder.LITTLE_ENDIAN);
            final long hash = source.getLong(tableOffset + SnapshotLayout.TABLE_HASH_OFFSET, ByteOrder.LITTLE_ENDIAN);
            require(source.getInt(tableOffset + SnapshotLayout.TABLE_ZEROS_OFFSET) == 0, "a table's header is damaged");
            tableOffset += SnapshotLayout.TABLE_HEADER_LENGTH;
            require(tableLength >= 0 && tableLength <= offset + length - tableOffset, "it is truncated");
            table.copyFrom(source, tableOffset, tableLength, level);
            require(table.hash(0, level) == hash, "the bytes of table " + table.name() + " are damaged");
            tableOffset += tableLength;
        }
        require(tableOffset == offset + length, "it has trailing bytes");
        require(tables.cluster.level() == level, "its header and state have different feature levels");
        require(
                tables.hash() == source.getLong(offset + SnapshotLayout.STATE_HASH_OFFSET, ByteOrder.LITTLE_ENDIAN),
                "the state hash differs");
        tables.rebuildIndexes();
    }

    public long position() {
        return source.getLong(offset + SnapshotLayout.POSITION_OFFSET, ByteOrder.LITTLE_ENDIAN);
    }

    public long timestampMs() {
        return source.getLong(offset + SnapshotLayout.TIMESTAMP_OFFSET, ByteOrder.LITTLE_ENDIAN);
    }

    public long commands() {
        return source.getLong(offset + SnapshotLayout.COMMANDS_OFFSET, ByteOrder.LITTLE_ENDIAN);
    }

    private void checkHeader(final Tables tables) {
        require(length >= SnapshotLayout.HEADER_LENGTH, "it is truncated");
        require(
                source.getLong(offset + SnapshotLayout.MAGIC_OFFSET, ByteOrder.LITTLE_ENDIAN) == SnapshotLayout.MAGIC,
                "its magic number is wrong");
        final int level = SnapshotLayout.level(source, offset);
        final String levelFault = SnapshotLayout.levelFault(level);
        require(levelFault == null, String.valueOf(levelFault));
        require(
                source.getLong(offset + SnapshotLayout.HEADER_HASH_OFFSET, ByteOrder.LITTLE_ENDIAN)
                                == SnapshotLayout.headerHash(source, offset)
                        && source.getLong(offset + SnapshotLayout.ZEROS_OFFSET) == 0,
                "its header is damaged");
        require(
                source.getInt(offset + SnapshotLayout.TABLES_OFFSET, ByteOrder.LITTLE_ENDIAN)
                        == tables.savedAt(level).size(),
                "it has a different set of tables");
    }

    static void require(final boolean condition, final String fault) {
        if (!condition) {
            throw new IllegalArgumentException(
                    "the snapshot cannot be used: " + fault + "; use an older snapshot, or the journal from its start");
        }
    }
}

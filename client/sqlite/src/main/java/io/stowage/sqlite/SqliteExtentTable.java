package io.stowage.sqlite;

import io.stowage.client.keeper.Extent;
import io.stowage.client.keeper.ExtentPolicy;
import io.stowage.client.sql.SqlExtentTable;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.function.Function;

/** An extent table in a SQLite database on a local file system. {@link SqlExtentTable} describes its guarantees. */
public final class SqliteExtentTable extends SqlExtentTable {
    private SqliteExtentTable(final Database database, final int rememberedDeletions) throws IOException {
        super(database, rememberedDeletions);
    }

    /**
     * Opens or creates a table that remembers at least its last million deletions.
     *
     * @param directory the table's directory, which is created if necessary.
     * @return the table, which is locked until it is closed or the process ends.
     * @throws IOException if it is already open, or cannot be read or written.
     */
    public static SqliteExtentTable open(final Path directory) throws IOException {
        return open(directory, REMEMBERED_DELETIONS);
    }

    /**
     * Opens or creates a table.
     *
     * @param directory the table's directory, which is created if necessary.
     * @param rememberedDeletions how many of the latest deletions {@link #wasDeleted} knows at least. If a disk returns
     *     with a segment of a forgotten extent, the keeper reports that segment instead of deleting it.
     * @return the table, which is locked until it is closed or the process ends.
     * @throws IOException if it is already open, or cannot be read or written.
     */
    public static SqliteExtentTable open(final Path directory, final int rememberedDeletions) throws IOException {
        if (rememberedDeletions < 1) {
            throw new IllegalArgumentException(
                    "at least one deletion must be remembered, found " + rememberedDeletions);
        }
        return new SqliteExtentTable(Database.open(directory, true), rememberedDeletions);
    }

    /**
     * Opens a table like {@link #open(Path)}, but never creates one, so that a wrong path or a missing mount is noticed.
     *
     * @param directory the directory of a table or a backup.
     * @return the table, which is locked until it is closed or the process ends.
     * @throws NoSuchFileException if there is no table.
     * @throws IOException if it is already open, or cannot be read or written.
     */
    public static SqliteExtentTable openExisting(final Path directory) throws IOException {
        return new SqliteExtentTable(Database.open(directory, false), REMEMBERED_DELETIONS);
    }

    /**
     * Copies a snapshot of a table, which may be in use. Changes neither wait for the backup nor prolong it. Call it from
     * another thread or process than the keeper's, without the keeper's lock.
     *
     * @param directory the table's directory. If it is read-only, the target's file system needs space for two copies.
     * @param target a new directory, which appears once it is complete and flushed. It can be opened as a table.
     * @throws IOException if the target exists, there is no table, or the copy fails.
     */
    public static void backup(final Path directory, final Path target) throws IOException {
        new Backup(new TableFiles(directory)).writeTo(target.toAbsolutePath());
    }

    @Override
    public SqliteExtentTable policies(final Function<Extent, ExtentPolicy> source) {
        super.policies(source);
        return this;
    }
}

package io.stowage.sqlite;

import io.stowage.client.sql.internal.Statements;
import io.stowage.codecs.wire.DurableFiles;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.agrona.IoUtil;

/** Copies a snapshot of a table into a new directory, which appears only when it is complete. */
record Backup(TableFiles source) {
    void writeTo(final Path target) throws IOException {
        source.requireDatabase();
        final Path parent = target.getParent();
        if (parent == null || Files.exists(target, LinkOption.NOFOLLOW_LINKS)) {
            throw new FileAlreadyExistsException(
                    target.toString(), null, "already exists; a backup needs a new directory");
        }
        TableFiles.createDirectory(parent);
        final Path partial = Files.createTempDirectory(parent, ".partial-backup-");
        try {
            if (canBeOpenedInPlace()) {
                writeSnapshot(source, partial);
            } else {
                writeSnapshotOfCopy(partial);
            }
            DurableFiles.forceTree(partial);
            Files.move(partial, target);
            DurableFiles.forceDirectory(parent);
        } catch (final SQLException failure) {
            throw source.failure("write " + target + " from", failure);
        } finally {
            IoUtil.delete(partial.toFile(), true);
        }
    }

    /** Even to read, SQLite must find or create the log and its index. */
    private boolean canBeOpenedInPlace() {
        return Files.isWritable(source.directory()) || (Files.exists(source.log()) && Files.exists(source.logIndex()));
    }

    private static void writeSnapshot(final TableFiles table, final Path directory) throws SQLException, IOException {
        try (Connection connection = table.connect(false)) {
            // One read transaction. SQLite's backup API, used in steps, would restart after every commit.
            final Statements statements = () -> connection;
            statements.execute(
                    "VACUUM INTO ?", new TableFiles(directory).database().toString());
        }
    }

    /** SQLite's option "immutable" would save this copy, but it ignores the log. */
    private void writeSnapshotOfCopy(final Path directory) throws SQLException, IOException {
        final TableFiles copy = new TableFiles(Files.createDirectory(directory.resolve("copy")));
        try {
            copyFilesTo(copy);
            copy.requireOwnLog();
            writeSnapshot(copy, directory);
        } catch (final IOException failure) {
            throw source.failure("back up", failure);
        }
        IoUtil.delete(copy.directory().toFile(), false);
    }

    /** No lock keeps out a process that opens the table meanwhile, through a writable mount. */
    private void copyFilesTo(final TableFiles copy) throws IOException {
        final List<Object> before = sourceVersions();
        copyContents(source.database(), copy.database());
        if (!Files.notExists(source.log())) {
            copyContents(source.log(), copy.log());
        }
        if (!sourceVersions().equals(before)) {
            throw new IOException("it changed during the backup; try again");
        }
    }

    /** Leaves the permissions behind, so that the copy of a write-protected file is writable. */
    private static void copyContents(final Path from, final Path to) throws IOException {
        try (InputStream contents = Files.newInputStream(from)) {
            Files.copy(contents, to);
        }
    }

    private List<Object> sourceVersions() throws IOException {
        final List<Object> versions = new ArrayList<>();
        for (final Path file : List.of(source.database(), source.log(), source.logIndex())) {
            versions.add(
                    Files.notExists(file) ? "missing" : Files.readAttributes(file, "fileKey,size,lastModifiedTime"));
        }
        return versions;
    }
}

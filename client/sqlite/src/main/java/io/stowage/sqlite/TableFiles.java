package io.stowage.sqlite;

import io.stowage.client.sql.internal.Statements;
import io.stowage.codecs.wire.DurableFiles;
import io.stowage.codecs.wire.FileErrors;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Objects;
import org.sqlite.SQLiteConfig;
import org.sqlite.SQLiteJDBCLoader;

/** The database file and write-ahead log in a table's directory. They are opened or copied only if they are complete. */
record TableFiles(Path directory) {
    static final int FORMAT = 1;

    /** The application ID of a database file whose extents are all in its log. */
    static final int NEEDS_LOG = 1;

    static final int MAX_IDLE_LOG_BYTES = 8 << 20;

    private static final int WRITE_VERSION_OFFSET = 18;
    private static final int WRITE_VERSION_WAL = 2;

    Path database() {
        return directory.resolve("extents.db");
    }

    Path log() {
        return directory.resolve("extents.db-wal");
    }

    /** The index of the log, which all connections share. It exists while the table is open, and after a crash. */
    Path logIndex() {
        return directory.resolve("extents.db-shm");
    }

    /** Holds disk space for the next checkpoint, and no data. See {@link LogSpace}. */
    Path reserve() {
        return directory.resolve("reserve");
    }

    void requireDatabase() throws IOException {
        if (Files.isRegularFile(directory) || Files.notExists(database()) || Files.size(database()) == 0) {
            final String reason = "not the directory of an extent table; check path and mount, or rebuild a lost table";
            throw new NoSuchFileException(directory.toString(), null, reason);
        }
    }

    /** SQLite would apply an earlier table's log to a restored backup, and delete a log that has no database. */
    void requireOwnLog() throws IOException {
        if (log().toFile().length() > 0) {
            try (InputStream header =
                    Files.exists(database()) ? Files.newInputStream(database()) : InputStream.nullInputStream()) {
                if (header.skip(WRITE_VERSION_OFFSET) != WRITE_VERSION_OFFSET || header.read() != WRITE_VERSION_WAL) {
                    throw new IOException(log()
                            + " is the log of a database that was deleted or replaced; restore into a new directory");
                }
            }
        }
    }

    Connection connect(final boolean mayCreate) throws SQLException, IOException {
        final boolean hasLog = log().toFile().length() > 0;
        final SQLiteConfig config = new SQLiteConfig();
        config.setSynchronous(SQLiteConfig.SynchronousMode.FULL);
        config.enableFullSync(true);
        config.setJournalSizeLimit(MAX_IDLE_LOG_BYTES);
        config.setGetGeneratedKeys(false);
        final Connection connection = connect(config, database());
        try {
            final int format = pragma(() -> connection, "user_version");
            if (format > FORMAT) {
                throw new IOException(
                        this + " has format " + format + ", which needs a newer version of stowage-sqlite");
            }
            if (format == 0
                    ? !mayCreate || pragma(() -> connection, "page_count") > 0
                    : !hasLog && pragma(() -> connection, "application_id") == NEEDS_LOG) {
                throw new IOException(database() + " was copied without its write-ahead log, extents.db-wal, or is not"
                        + " an extent table; use a complete copy or a backup");
            }
            return connection;
        } catch (final SQLException | IOException failure) {
            connection.close();
            throw failure;
        }
    }

    static int pragma(final Statements database, final String name) throws SQLException {
        return database.query("PRAGMA " + name, row -> row.getInt(1)).getFirst();
    }

    static Connection connect(final SQLiteConfig config, final Path file) throws SQLException {
        try {
            SQLiteJDBCLoader.initialize();
        } catch (final Exception failure) {
            throw new SQLException(
                    "cannot load SQLite's native library from "
                            + System.getProperty("org.sqlite.tmpdir", System.getProperty("java.io.tmpdir"))
                            + "; if that directory is mounted noexec, full or not writable, set -Dorg.sqlite.tmpdir to another",
                    failure);
        }
        // A URI, because the driver gives a meaning to some characters in a plain name.
        return config.createConnection("jdbc:sqlite:" + file.toFile().toURI().toASCIIString());
    }

    static void createDirectory(final Path directory) throws IOException {
        final Path parent = directory.getParent();
        if (parent != null && !Files.isDirectory(directory)) {
            createDirectory(parent);
            Files.createDirectories(directory);
            DurableFiles.forceDirectory(parent);
        }
    }

    /** Returns a value that changes when an open file is deleted or replaced. */
    static Object key(final Path file) throws IOException {
        try {
            return Objects.requireNonNullElse(
                    Files.readAttributes(file, BasicFileAttributes.class).fileKey(), file);
        } catch (final NoSuchFileException missing) {
            return "missing";
        }
    }

    IOException failure(final String action, final Exception cause) {
        return new IOException("cannot " + action + " " + this + ": " + FileErrors.describe(cause), cause);
    }

    @Override
    public String toString() {
        return "the extent table in " + directory;
    }
}

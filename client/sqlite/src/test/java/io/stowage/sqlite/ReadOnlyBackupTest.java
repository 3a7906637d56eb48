package io.stowage.sqlite;

import static io.stowage.sqlite.TableWriter.extent;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.stowage.client.keeper.Extent;
import io.stowage.faults.Subprocess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests backups from a read-only mount, such as the snapshot of a volume. */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class ReadOnlyBackupTest {
    @TempDir
    private Path writable;

    /** Shows the same files as {@link #writable}. */
    @TempDir
    private Path readOnly;

    @TempDir
    private Path live;

    @TempDir
    private Path backups;

    @BeforeEach
    void mount() {
        assumeTrue(
                Subprocess.succeeds("mount", "--bind", "-o", "ro", writable.toString(), readOnly.toString()),
                "no right to mount");
    }

    @AfterEach
    void unmount() {
        // Lazily, because a process that another test forks may hold a descriptor for a moment.
        Subprocess.succeeds("umount", "--lazy", readOnly.toString());
    }

    @Test
    void shouldBackUpAClosedTable() throws IOException {
        try (var table = SqliteExtentTable.open(writable)) {
            table.save(extent(1, 1));
        }

        backUp();

        assertBackupHas(extent(1, 1));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldIncludeTheChangesInALeftoverLog(final boolean hasIndex) throws IOException {
        try (var table = SqliteExtentTable.open(live)) {
            table.save(extent(1, 1));
        }
        try (var table = SqliteExtentTable.openExisting(live)) {
            table.save(extent(1, 2));
            copy("extents.db");
            copy("extents.db-wal");
            if (hasIndex) {
                copy("extents.db-shm");
            }
        }

        backUp();

        assertBackupHas(extent(1, 2));
    }

    @Test
    void shouldRefuseADatabaseWhoseExtentsAreInAMissingLog() throws IOException {
        try (var table = SqliteExtentTable.open(live)) {
            table.save(extent(1, 1));
            copy("extents.db");
        }

        assertThatIOException()
                .isThrownBy(this::backUp)
                .withMessageContainingAll(readOnly.toString(), "without its write-ahead log");
        assertThat(backups).isEmptyDirectory();
    }

    @Test
    void shouldRefuseTheLogOfAnotherDatabase() throws IOException {
        try (var table = SqliteExtentTable.open(live)) {
            SqliteExtentTable.backup(live, writable.resolve("earlier"));
            table.save(extent(1, 1));
            copy("extents.db-wal");
        }
        Files.move(writable.resolve("earlier/extents.db"), writable.resolve("extents.db"));

        assertThatIOException().isThrownBy(this::backUp).withMessageContaining("deleted or replaced");
        assertThat(backups).isEmptyDirectory();
    }

    @Test
    void shouldFailIfTheTableChangesThroughAnotherMount() throws Exception {
        SqliteExtentTable.open(writable).close();
        SqliteExtentTable.open(live).close();
        // A pipe in place of the log holds the backup until the database has been replaced.
        final Path log = writable.resolve("extents.db-wal");
        Subprocess.of("mkfifo", log.toString()).runChecked();
        final FutureTask<Boolean> backup = new FutureTask<>(() -> {
            backUp();
            return true;
        });
        new Thread(backup).start();

        try (var _ = Files.newOutputStream(log)) {
            copy("extents.db");
        }

        assertThatThrownBy(backup::get).hasMessageContaining("changed during the backup");
        assertThat(backups).isEmptyDirectory();
    }

    private void backUp() throws IOException {
        SqliteExtentTable.backup(readOnly, backups.resolve("backup"));
    }

    private void assertBackupHas(final Extent expected) throws IOException {
        assertThat(backups.toFile().list()).containsExactly("backup");
        assertThat(backups.resolve("backup").toFile().list()).containsExactly("extents.db");
        try (var copy = SqliteExtentTable.openExisting(backups.resolve("backup"))) {
            assertThat(copy.extents()).containsExactly(expected);
        }
    }

    private void copy(final String name) throws IOException {
        Files.copy(live.resolve(name), writable.resolve(name), StandardCopyOption.REPLACE_EXISTING);
    }
}

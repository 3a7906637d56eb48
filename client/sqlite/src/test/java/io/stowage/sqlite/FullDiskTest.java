package io.stowage.sqlite;

import static io.stowage.sqlite.TableWriter.await;
import static io.stowage.sqlite.TableWriter.extent;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.junit.jupiter.api.Assumptions.abort;

import io.stowage.client.keeper.Extent;
import io.stowage.client.sql.internal.Statements;
import io.stowage.faults.SmallDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import org.agrona.IoUtil;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that the table takes changes again once the cause of a full disk has ended. */
@Tag("slow")
@Timeout(120)
class FullDiskTest {
    private static final int DISK_BYTES = 3 << 20;
    private static final int BATCH = 50;

    @TempDir
    private Path scratch;

    private SmallDisk disk;
    private Path directory;
    private long stored;

    @BeforeEach
    void mount() {
        try {
            disk = SmallDisk.mount(scratch, DISK_BYTES);
        } catch (final IOException refused) {
            abort(refused.toString());
        }
        directory = disk.root().resolve("table");
    }

    @AfterEach
    void unmount() throws IOException {
        if (disk != null) {
            disk.close();
        }
    }

    /** Opens a read transaction, as a backup or a query does. */
    static Connection startReading(final Path directory) throws SQLException {
        final Connection reader = DriverManager.getConnection("jdbc:sqlite:" + directory.resolve("extents.db"));
        reader.setAutoCommit(false);
        final Statements statements = () -> reader;
        statements.exists("SELECT 1 FROM extents");
        return reader;
    }

    private void addExtents(final SqliteExtentTable table) throws IOException {
        final List<Extent> batch = LongStream.range(stored, stored + BATCH)
                .mapToObj(id -> extent(id, 1))
                .toList();
        table.saveTogether(batch);
        stored += BATCH;
    }

    /** Fills the disk with the log. The database grows meanwhile, so a checkpoint needs space too. */
    private void fillWithLog(final SqliteExtentTable table) {
        assertThatThrownBy(() -> {
                    while (stored < DISK_BYTES) {
                        addExtents(table);
                    }
                })
                .hasMessageContaining("full");
        // Small changes take what is left.
        Throwable failure = null;
        for (int i = 0; failure == null; i++) {
            final String value = "" + i;
            failure = catchThrowable(() -> table.setProperty("key", value));
        }
        assertThat(failure).hasMessageContaining("full");
    }

    private void assertAllIsStored(final Path where) throws IOException {
        try (SqliteExtentTable table = SqliteExtentTable.openExisting(where)) {
            assertThat(table.extents()).hasSize((int) stored);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldTakeTheFirstChangeAfterAReaderHasEnded(final boolean isAsync) throws Exception {
        try (SqliteExtentTable table = SqliteExtentTable.open(directory)) {
            addExtents(table);
            try (Connection _ = startReading(directory)) {
                fillWithLog(table);
            }

            if (isAsync) {
                final CompletableFuture<Void> save = table.saveAsync(extent(stored++, 1));
                await(table, List.of(save));
                assertThat(save).isCompleted();
            } else {
                addExtents(table);
            }

            assertThat(Files.size(directory.resolve("extents.db-wal"))).isLessThan(DISK_BYTES / 10);
        }
        assertAllIsStored(directory);
        assertThat(directory.resolve("reserve")).doesNotExist();
    }

    @Test
    void shouldStartAfterACrashOnADiskThatItsLogHasFilled() throws Exception {
        final Path crashed = Files.createDirectory(scratch.resolve("crashed"));
        try (SqliteExtentTable table = SqliteExtentTable.open(directory);
                Connection _ = startReading(directory)) {
            fillWithLog(table);
            copyFiles(directory, crashed);
        }
        IoUtil.delete(directory.toFile(), false);
        copyFiles(crashed, Files.createDirectory(directory));
        disk.fillUpTo(0);

        try (SqliteExtentTable table = SqliteExtentTable.openExisting(directory)) {
            addExtents(table);
        }

        assertAllIsStored(directory);
    }

    private static void copyFiles(final Path from, final Path to) throws IOException {
        try (var files = Files.newDirectoryStream(from)) {
            for (final Path file : files) {
                Files.copy(file, to.resolve(file.getFileName()));
            }
        }
    }

    @Test
    void shouldKeepWorkingOnADiskThatIsSmallerThanItsUsualLog() throws IOException {
        try (SqliteExtentTable table = SqliteExtentTable.open(directory)) {
            for (int i = 0; i < 600; i++) {
                addExtents(table);
            }
        }
        assertAllIsStored(directory);
    }

    @Test
    void shouldGrowAgainAfterAnotherFileHasFilledTheDisk() throws IOException {
        try (SqliteExtentTable table = SqliteExtentTable.open(directory)) {
            addExtents(table);
            disk.fillUpTo(0);
            assertThatThrownBy(() -> {
                        while (stored < DISK_BYTES) {
                            addExtents(table);
                        }
                    })
                    .hasMessageContaining("full");
            disk.free();

            addExtents(table);
        }
        assertAllIsStored(directory);
    }
}

package io.stowage.sqlite;

import static io.stowage.sqlite.TableWriter.extent;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SqliteExtentTableTest {
    @TempDir
    private Path directory;

    @Test
    void shouldKeepPropertiesAndFirstGenerationsInADirectoryOfAnyName() throws IOException {
        final Path nested = directory.resolve("a b?mode=memory#%41/table");
        try (SqliteExtentTable table = SqliteExtentTable.open(nested)) {
            table.save(extent(1, 0));
            table.raiseGeneration(1, 5);
            table.raiseGeneration(1, 7);
            table.raiseGeneration(1, 6);
            assertThat(table.extent(1)).isEqualTo(extent(1, 7));
            assertThatIOException().isThrownBy(() -> table.raiseGeneration(2, 1));
            table.setProperty("kept", "007");
            table.setProperty("removed", "");
            table.setProperty("removed", null);
        }
        assertThat(nested.resolve("extents.db")).isNotEmptyFile();
        try (SqliteExtentTable table = SqliteExtentTable.open(nested)) {
            assertThat(table.extents()).containsExactly(extent(1, 5));
            assertThat(table.properties()).isEqualTo(Map.of("kept", "007"));
        }
    }

    @Test
    void shouldRefuseAWholeBatchThatReusesAnId() throws IOException {
        try (SqliteExtentTable table = SqliteExtentTable.open(directory)) {
            table.save(extent(1, 0));
            table.remove(1);
            assertThatIOException()
                    .isThrownBy(() -> table.saveTogether(List.of(extent(2, 0), extent(1, 0))))
                    .withMessageContaining("must not be reused");
            assertThat(table.extents()).isEmpty();
            table.save(extent(3, 0));
        }
        try (SqliteExtentTable table = SqliteExtentTable.open(directory)) {
            assertThat(table.extents()).containsExactly(extent(3, 0));
        }
    }

    @Test
    void shouldKnowExactlyWhichIdsWereDeleted() throws IOException {
        final List<Long> ids = new ArrayList<>(List.of(Long.MIN_VALUE, Long.MAX_VALUE));
        LongStream.range(-20, 20).forEach(ids::add);
        Collections.shuffle(ids, new Random(1));
        try (SqliteExtentTable table = SqliteExtentTable.open(directory)) {
            table.saveTogether(ids.stream().map(id -> extent(id, 1)).toList());
            for (int i = 0; i < ids.size(); i++) {
                table.remove(ids.get(i));
                assertThat(ids.stream().filter(table::wasDeleted)).isEqualTo(ids.subList(0, i + 1));
            }
            table.remove(20);
            assertThat(table.wasDeleted(20)).isFalse();
        }
        try (SqliteExtentTable table = SqliteExtentTable.open(directory)) {
            assertThat(ids).allMatch(table::wasDeleted);
        }
    }

    @Test
    void shouldStayBoundedUnderChurn() throws IOException {
        final Random random = new Random(1);
        try (SqliteExtentTable table = SqliteExtentTable.open(directory, 50)) {
            for (int round = 0; round < 30; round++) {
                final List<Long> ids = random.longs(50).boxed().toList();
                table.saveTogether(ids.stream().map(id -> extent(id, 1)).toList());
                for (final long id : ids) {
                    table.remove(id);
                }
                assertThat(ids).allMatch(table::wasDeleted);
            }
            assertThat(Files.size(directory.resolve("extents.db-wal"))).isLessThan(5 << 20);
        }
        assertThat(Files.size(directory.resolve("extents.db"))).isLessThanOrEqualTo(32 << 10);
    }

    @Test
    void shouldRefuseANewerFormatAndAForeignFile() throws IOException, SQLException {
        final Path file = directory.resolve("extents.db");
        try (Connection newer = DriverManager.getConnection("jdbc:sqlite:" + file);
                Statement statement = newer.createStatement()) {
            statement.execute("PRAGMA user_version = 2");
        }
        assertThatIOException()
                .isThrownBy(() -> SqliteExtentTable.open(directory))
                .withMessageContaining("needs a newer version");
        Files.writeString(file, "something else");
        assertThatIOException()
                .isThrownBy(() -> SqliteExtentTable.open(directory))
                .withMessageContaining("not a database");
        assertThat(file).hasContent("something else");
    }
}

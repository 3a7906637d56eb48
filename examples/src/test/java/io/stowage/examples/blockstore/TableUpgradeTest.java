package io.stowage.examples.blockstore;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.client.keeper.Extent;
import io.stowage.client.keeper.Segment;
import io.stowage.sqlite.SqliteExtentTable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TableUpgradeTest {
    private static final String RELEASED_FORMAT = """
            volume 1 disk 4096 THICK
            extent 1048576 THICK 0 1 2 3
            deleted 1
            removed 1048576
            volume 2 disk 8192 TIERED
            attached 2 3
            extent 2097152 FAST 5 1 2 3
            extent 2097152 CODED 7 6 -5 4
            deleted 2""";

    private static final Extent CODED = new Extent(
            2_097_152,
            Layout.CODED.kind,
            7,
            List.of(new Segment(6, false), new Segment(5, true), new Segment(4, false)));

    @Test
    void shouldRepeatAnInterruptedImportButNotACompletedOne(@TempDir final Path directory) throws IOException {
        final Path path = Files.writeString(directory.resolve("table"), RELEASED_FORMAT);
        final Path old = directory.resolve("table.old");
        try (SqliteExtentTable table = TableUpgrade.open(path, false)) {
            assertImported(table);
            table.setProperty("imported", null);
        }
        Files.writeString(old, RELEASED_FORMAT);
        try (SqliteExtentTable table = TableUpgrade.open(path, false)) {
            assertImported(table);
            table.save(CODED.withGeneration(8));
        }
        Files.writeString(old, RELEASED_FORMAT);
        try (SqliteExtentTable table = TableUpgrade.open(path, false)) {
            assertThat(table.extents()).containsExactly(CODED.withGeneration(8));
        }
        assertThat(old).doesNotExist();
    }

    private static void assertImported(final SqliteExtentTable table) {
        final Catalog catalog = new Catalog(table);
        assertThat(catalog.volumes().values()).containsExactly(new Volume(2, "disk", 8192, VolumeType.TIERED));
        assertThat(catalog.contains(1)).isFalse();
        assertThat(catalog.policy(2))
                .isEqualTo(VolumeType.TIERED.policy(Volume.DEFAULT_POOL).attachedTo(3));
        assertThat(table.extents()).containsExactly(CODED);
        assertThat(table.wasDeleted(1_048_576)).isTrue();
    }
}

package io.stowage.sqlite;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class DirectoryLockTest {
    /** That is likely after a reboot, and in a container, where both numbers are small. */
    @Test
    @EnabledOnOs(OS.LINUX)
    void shouldOpenATableWhoseLastOwnerHadTheIdOfOneOfItsThreads(@TempDir final Path directory) throws IOException {
        try (SqliteExtentTable table = SqliteExtentTable.open(directory)) {
            table.setProperty("kept", "yes");
        }
        final Path thread = Files.readSymbolicLink(Path.of("/proc/thread-self")).getFileName();
        Files.writeString(directory.resolve("owner"), thread + " predecessor");

        try (SqliteExtentTable table = SqliteExtentTable.openExisting(directory)) {
            assertThat(table.properties()).containsEntry("kept", "yes");
        }
    }
}

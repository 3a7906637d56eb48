package io.stowage.server.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EarlierJournalsTest {
    @ParameterizedTest
    @CsvSource({"300, 900, 0, false", "301, 900, 0, true", "300, 901, 0, true", "300, 900, 9000000000000, true"})
    void shouldDeleteOnlyWhatNoRetentionSettingKeeps(
            final long intervalBytes,
            final long keepBytes,
            final long keepMs,
            final boolean isKept,
            @TempDir final Path home)
            throws IOException {
        final Path earlier = home.resolve("journal.before-100");
        Files.createDirectories(earlier.resolve("journal"));
        Files.setLastModifiedTime(earlier, FileTime.fromMillis(1_000));
        final Path damaged = Files.createDirectories(home.resolve("journal.before-50/run-0000000000"));

        EarlierJournals.expire(home, new SnapshotSettings(intervalBytes, 3, keepBytes, keepMs), 1_000);

        assertThat(Files.exists(earlier)).isEqualTo(isKept);
        assertThat(damaged).exists();
    }
}

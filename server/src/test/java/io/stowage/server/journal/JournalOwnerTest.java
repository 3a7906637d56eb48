package io.stowage.server.journal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.stowage.engine.state.FeatureLevel;
import io.stowage.faults.Subprocess;
import io.stowage.server.config.SyncLevel;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

class JournalOwnerTest {
    /** The number of cycle files that the writer creates while the test reads concurrently. */
    private static final int LIVE_CYCLES = Boolean.getBoolean("tests.long") ? 400 : 100;

    @TempDir
    Path directory;

    @Test
    void shouldRefuseASecondOwnerInTheSameProcess() {
        try (Journal journal = open()) {
            final MarkFile mark = journal.lock().mark();
            assertThat(mark.pid()).isEqualTo(ProcessHandle.current().pid());

            for (int attempt = 0; attempt < 3; attempt++) {
                assertThatThrownBy(this::open)
                        .isInstanceOf(JournalException.class)
                        .hasMessage(directory + " is in use by process " + mark.pid() + " since "
                                + Instant.ofEpochMilli(mark.startTimeMs()) + "; stop it, or choose another --dir");
            }
        }
        open().close();
    }

    @Test
    @Timeout(60)
    void shouldRefuseASecondProcessAndTakeOverWhenTheFirstDies() {
        try (AppendingProcess process = AppendingProcess.start(directory, SyncLevel.PROCESS, 1)) {
            assertThat(process.nextPosition()).isPositive();

            assertThatThrownBy(this::open)
                    .isInstanceOf(JournalException.class)
                    .hasMessageStartingWith(directory + " is in use by process " + process.pid() + " since 2")
                    .hasMessageEndingWith("; stop it, or choose another --dir");
            assertThat(JournalVerifier.verify(directory).damage()).isNull();

            process.kill();
        }
        open().close();
    }

    @Test
    @Timeout(300)
    @Tag("sized")
    @Tag("slow")
    void shouldNotMistakeConcurrentWritesForDamage() throws IOException {
        try (AppendingProcess process = AppendingProcess.start(directory, SyncLevel.PROCESS, 1)) {
            assertThat(process.nextPosition()).isPositive();
            try (JournalReader reader = JournalReader.open(directory, 0)) {
                while (JournalFiles.cycles(directory).size() < LIVE_CYCLES) {
                    JournalRecord.readAll(reader);
                    assertThat(reader.checkTail()).isNotNegative();
                    process.catchUp();
                }
            }
        }
    }

    @Test
    void shouldStoreClusterIdAndClosedPosition() {
        try (Journal journal = open()) {
            journal.lock().cluster(0x1234, 0x5678);
            journal.appender();
            assertThat(mark().closedPosition()).isEqualTo(MarkFile.NOT_CLOSED);
        }
        final MarkFile mark = mark();
        assertThat(mark.closedPosition()).isZero();
        assertThat(mark.clusterHigh()).isEqualTo(0x1234);
        try (Journal journal = open()) {
            assertThat(journal.lock().mark().clusterLow()).isEqualTo(0x5678);
        }
    }

    @Test
    void shouldRefuseUnknownFeatureLevel() throws IOException {
        open().close();
        final Path path = directory.resolve(JournalFiles.MARK_FILE);
        final byte[] bytes = Files.readAllBytes(path);
        ByteBuffer.wrap(bytes)
                .order(ByteOrder.LITTLE_ENDIAN)
                .putInt(MarkFile.LEVEL_OFFSET, FeatureLevel.NEWEST + 1)
                .putInt(MarkFile.RELEASE_OFFSET, 1 << 16 | 4);
        Files.write(path, bytes);
        final String message = "the log in " + directory + " uses feature level " + (FeatureLevel.NEWEST + 1)
                + ", but this program supports levels up to " + FeatureLevel.NEWEST
                + "; start Stowage 1.4 or newer, or choose another --dir";

        assertThatThrownBy(this::open).isInstanceOf(JournalException.class).hasMessage(message);
        assertThatThrownBy(() -> JournalReader.open(directory, 0)).hasMessage(message);
        assertThatThrownBy(() -> JournalVerifier.verify(directory)).hasMessage(message);
        assertThat(Files.readAllBytes(path)).isEqualTo(bytes);
    }

    @Test
    void shouldRefuseInvalidMarkFile() throws IOException {
        final Path path = directory.resolve(JournalFiles.MARK_FILE);
        Files.writeString(path, "something else");

        assertThatThrownBy(this::open)
                .isInstanceOf(JournalException.class)
                .hasMessage(path + " is not the mark file of a journal; choose another --dir, or restore the file");
    }

    @Test
    void shouldTreatZeroedMarkFileAsMissing() throws IOException {
        final Path path = directory.resolve(JournalFiles.MARK_FILE);
        Files.write(path, new byte[MarkFile.LENGTH]);

        open().close();

        assertThat(MarkFile.read(directory)).isNotNull();
    }

    @Test
    void shouldExplainErrorIfDirectoryIsAFile() throws IOException {
        final Path file = Files.writeString(directory.resolve("file"), "x");

        assertThatThrownBy(() -> Journal.open(new Journal.Context().directory(file)))
                .isInstanceOf(JournalException.class)
                .hasMessageStartingWith(file + " cannot be written by user " + System.getProperty("user.name") + " (")
                .hasMessageEndingWith("); give it write permission there, or choose another --dir");
    }

    @Test
    void shouldExplainErrorIfDirectoryIsNotWritable() throws Exception {
        final Path locked = Files.createDirectory(directory.resolve("locked"));
        // Root ignores permission bits, but not the immutable flag, if the file system supports it.
        final boolean isRoot = "root".equals(System.getProperty("user.name"));
        final String[] lock = {isRoot ? "chattr" : "chmod", isRoot ? "+i" : "a-w", locked.toString()};
        final String[] unlock = {lock[0], isRoot ? "-i" : "u+w", lock[2]};
        assumeTrue(Subprocess.succeeds(lock), "neither permission bits nor the immutable flag bind this user here");
        try {
            assertThatThrownBy(() -> Journal.open(new Journal.Context().directory(locked)))
                    .isInstanceOf(JournalException.class)
                    .hasMessageStartingWith(
                            locked + " cannot be written by user " + System.getProperty("user.name") + " (")
                    .hasMessageEndingWith("); give it write permission there, or choose another --dir");
        } finally {
            assertThat(Subprocess.succeeds(unlock)).isTrue();
        }
    }

    private MarkFile mark() {
        return Objects.requireNonNull(MarkFile.read(directory));
    }

    private Journal open() {
        return Journal.open(CrashImage.context(directory, 1 << 20));
    }
}

package io.stowage.examples;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stowage.codecs.ConfigKey;
import io.stowage.codecs.MessageHeaderEncoder;
import io.stowage.codecs.SetConfigEncoder;
import io.stowage.examples.JournalFollower.Command;
import io.stowage.faults.Subprocess;
import io.stowage.server.config.SyncLevel;
import io.stowage.server.journal.Journal;
import io.stowage.server.journal.JournalAppender;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@Timeout(120)
class JournalFollowerTest {
    /** Each file holds a few batches. */
    private static final long FILE_BYTES = 1_000;

    /** Stands in a command as the bytes of "marker!!". */
    private static final long MARKER = 0x212172656b72616dL;

    @TempDir
    private Path directory;

    private final List<Long> written = new ArrayList<>();
    private final List<Command> read = new ArrayList<>();

    @ParameterizedTest
    @EnumSource(names = {"PROCESS", "BATCH"})
    void shouldFollowAWriterAcrossFilesAndRuns(final SyncLevel level) throws IOException {
        writeRun(0);
        try (JournalFollower follower = new JournalFollower(directory)) {
            for (int run = 0; run < 3; run++) {
                try (Journal journal = open(level)) {
                    for (int batch = 0; batch < 25; batch++) {
                        appendBatch(journal.appender(), batch);
                        follower.drain(read::add);
                        assertThat(read).map(Command::position).isEqualTo(written);
                    }
                }
            }
        }
        assertThat(journalFiles()).hasSizeGreaterThan(6);
    }

    @Test
    void shouldPrintEveryCommandAndChangeNoFile() throws IOException {
        writeRun(0);
        writeRun(MARKER);
        try (Journal running = open(SyncLevel.BATCH)) {
            appendBatch(running.appender(), 77);
            final Map<Path, List<Object>> before = snapshot();

            final String output = Subprocess.of(
                            Subprocess.JAVA,
                            "@../tools/src/main/launcher/jvm.options",
                            "-XX:TieredStopAtLevel=1",
                            "-cp",
                            System.getProperty("java.class.path"),
                            JournalFollower.class.getName(),
                            directory.toString())
                    .separateErrors()
                    .runChecked();

            assertThat(snapshot()).isEqualTo(before);
            assertThat(output.lines().map(line -> Long.valueOf(line.substring(0, line.indexOf(' ')))))
                    .isEqualTo(written);
            assertThat(output.lines().toList().getLast())
                    .contains("1970-01-01T00:00:01Z SetConfig ", "key=EXTENT_BYTES", "value=77");
        }
    }

    @Test
    void shouldStopAtADamagedBatch() throws IOException {
        writeRun(0);
        final long lastSound = written.getLast();
        writeRun(MARKER);
        for (final Path file : journalFiles()) {
            final String content = Files.readString(file, StandardCharsets.ISO_8859_1);
            Files.writeString(file, content.replace("marker!!", "marker!?"), StandardCharsets.ISO_8859_1);
        }

        assertThatThrownBy(this::readAll)
                .hasMessageContaining("the batch after position " + lastSound + " has a wrong checksum");
        assertThat(read.getLast().position()).isEqualTo(lastSound);
    }

    @Test
    void shouldStopAtAMissingFile() throws IOException {
        writeRun(0);
        Files.delete(journalFiles().get(1));

        assertThatThrownBy(this::readAll).hasMessageContaining("a file was deleted");
    }

    @Test
    void shouldStartAfterTheFilesThatRetentionHasDeleted() throws IOException {
        writeRun(0);
        Files.delete(journalFiles().getFirst());

        readAll();

        assertThat(read).isNotEmpty().hasSizeLessThan(written.size());
        assertThat(written).endsWith(read.stream().map(Command::position).toArray(Long[]::new));
    }

    @Test
    void shouldDescribeAMalformedCommand() {
        assertThat(JournalFollower.describe(new UnsafeBuffer(new byte[2]))).isEqualTo("malformed message of 2 bytes");
    }

    private void readAll() throws IOException {
        try (JournalFollower follower = new JournalFollower(directory)) {
            follower.drain(read::add);
        }
    }

    private void writeRun(final long value) {
        try (Journal journal = open(SyncLevel.PROCESS)) {
            for (int batch = 0; batch < 30; batch++) {
                appendBatch(journal.appender(), value);
            }
        }
    }

    private Journal open(final SyncLevel level) {
        return Journal.open(new Journal.Context()
                .directory(directory)
                .syncLevel(level)
                .cycleBytes(FILE_BYTES)
                .blockBytes(1 << 20)
                .maxBatchBytes(128 << 10)
                .reserveBytes(0)
                .minFreeBytes(0));
    }

    private void appendBatch(final JournalAppender appender, final long value) {
        final UnsafeBuffer buffer = new UnsafeBuffer(ByteBuffer.allocateDirect(256));
        final SetConfigEncoder command = new SetConfigEncoder()
                .wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
                .key(ConfigKey.EXTENT_BYTES)
                .value(value);
        appender.beginBatch(1_000);
        for (int i = 0; i < 2; i++) {
            written.add(appender.append(1, 0, buffer, 0, command.limit()));
        }
        appender.commit();
    }

    private List<Path> journalFiles() throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            return files.filter(file -> file.toString().endsWith(".cq4"))
                    .sorted()
                    .toList();
        }
    }

    /** Returns the time and content of everything below the journal's directory. */
    private Map<Path, List<Object>> snapshot() throws IOException {
        final Map<Path, List<Object>> entries = new TreeMap<>();
        try (Stream<Path> paths = Files.walk(directory.resolve("journal"))) {
            for (final Path path : paths.toList()) {
                final byte[] content = Files.isDirectory(path) ? new byte[0] : Files.readAllBytes(path);
                entries.put(path, List.of(Files.getLastModifiedTime(path), ByteBuffer.wrap(content)));
            }
        }
        return entries;
    }
}

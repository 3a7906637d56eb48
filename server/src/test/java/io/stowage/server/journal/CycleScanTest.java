package io.stowage.server.journal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.io.TempDir;

class CycleScanTest {
    private static final int METADATA_FLAG = 0x4000_0000;

    /** Large, so that a scan spends most of its time between finding the end of the data and searching beyond it. */
    private static final int METADATA_LENGTH = 8 << 20;

    @TempDir
    Path directory;

    @RepeatedTest(5)
    void shouldTreatUnpublishedBatchWrittenDuringScanAsTornTail() throws Exception {
        final ByteBuffer batch = oneBatch();
        final int end = ExcerptCursor.WORD_LENGTH + METADATA_LENGTH;
        final ByteBuffer content = ByteBuffer.allocate(end + 4096).order(ByteOrder.LITTLE_ENDIAN);
        final Path path = directory.resolve("live");
        Files.write(path, content.putInt(METADATA_FLAG | METADATA_LENGTH).array());
        final Semaphore scans = new Semaphore(0);

        try (FileChannel writer = FileChannel.open(path, StandardOpenOption.WRITE)) {
            final CompletableFuture<CycleScan> firstWithBytes = CompletableFuture.supplyAsync(() -> {
                CycleScan scan;
                do {
                    scan = CycleScan.scan(new CycleFile(0, path));
                    scans.release();
                } while (scan.tornBytes() == 0);
                return scan;
            });
            scans.acquire(2);
            // Reading the file takes long enough for the next scan to get under way.
            assertThat(Files.readAllBytes(path)).hasSize(end + 4096);
            writer.write(batch, end + ExcerptCursor.WORD_LENGTH);

            assertThat(firstWithBytes.get().validFollows()).isFalse();
        }
    }

    private ByteBuffer oneBatch() throws IOException {
        try (Journal journal = Journal.open(CrashImage.context(directory, 1 << 20))) {
            final JournalAppender appender = journal.appender();
            appender.beginBatch(0);
            appender.append(1, 0, new UnsafeBuffer(new byte[64]), 0, 64);
            appender.commit();
        }
        final CycleFile file = JournalFiles.cycles(directory).getFirst();
        try (MappedCycle cycle = new MappedCycle(file)) {
            final ExcerptCursor cursor = new ExcerptCursor(cycle);
            assertThat(cursor.peek(true)).isEqualTo(ExcerptState.VALID);
            return ByteBuffer.wrap(
                    Files.readAllBytes(file.path()),
                    cursor.batchOffset(),
                    JournalLayout.BATCH_HEADER_LENGTH + cursor.byteLength());
        }
    }
}

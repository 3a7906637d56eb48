package io.stowage.server.journal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.stowage.faults.Subprocess;
import io.stowage.probe.MemoryPages;
import io.stowage.probe.Reading;
import io.stowage.server.config.SyncLevel;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Tests that journal pages are prefaulted ahead of the writer, and that finished files waste no disk space. */
@EnabledOnOs(OS.LINUX)
class JournalPagesTest {
    private static final int BLOCK_BYTES = 8 << 20;
    private static final int PAGE_BYTES = 4096;
    private static final int AHEAD_KIB = 4 << 10;
    private static final long POLL_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(5);

    @TempDir
    private Path directory;

    private final UnsafeBuffer command = new UnsafeBuffer(new byte[100]);

    @Test
    @Timeout(60)
    void shouldBringPagesIntoMemoryAheadOfTheWriter() throws IOException {
        requirePopulate();
        try (Journal journal = Journal.open(new Journal.Context()
                .syncLevel(SyncLevel.PROCESS)
                .directory(directory)
                .cycleBytes(2 * BLOCK_BYTES)
                .blockBytes(BLOCK_BYTES)
                .reserveBytes(BLOCK_BYTES)
                .minFreeBytes(0))) {
            // when: two batches, because only the second finds blocks prepared ahead of it
            append(journal.appender());
            append(journal.appender());

            // then: a few hundred bytes are written, and megabytes are in memory
            while (residentKib() < AHEAD_KIB - 2 * PAGE_BYTES / 1024) {
                LockSupport.parkNanos(POLL_INTERVAL_NS);
            }

            // and: the prefaulted pages can be written normally
            for (int i = 0; i < 100; i++) {
                append(journal.appender());
            }
        }
        assertThat(JournalVerifier.verify(directory).ok()).isTrue();
        assertThat(JournalVerifier.verify(directory).entries()).isEqualTo(102);
    }

    @Test
    @Timeout(60)
    void shouldNotKeepWrittenPagesResident() throws IOException {
        final int blockBytes = 8 * BLOCK_BYTES;
        long entries = 0;
        try (Journal journal = Journal.open(new Journal.Context()
                .syncLevel(SyncLevel.PROCESS)
                .directory(directory)
                .blockBytes(blockBytes)
                .minFreeBytes(0))) {
            for (; entries * command.capacity() < 3 * BLOCK_BYTES; entries++) {
                append(journal.appender());
            }
            while (residentKib() > 3 * AHEAD_KIB && !Thread.currentThread().isInterrupted()) {
                LockSupport.parkNanos(POLL_INTERVAL_NS);
                append(journal.appender());
                entries++;
            }
        }
        assertThat(JournalVerifier.verify(directory).entries()).isEqualTo(entries);
    }

    @Test
    @Timeout(60)
    void shouldNotKeepUnusedDiskBlocksInFinishedFiles() throws Exception {
        // given: files that are longer than the kernel's initial small-page readahead
        final int cycleBytes = 16 << 20;
        final int blockBytes = 4 * BLOCK_BYTES;
        try (Journal journal = Journal.open(new Journal.Context()
                .syncLevel(SyncLevel.PROCESS)
                .directory(directory)
                .cycleBytes(cycleBytes)
                .blockBytes(blockBytes)
                .reserveBytes(blockBytes)
                .minFreeBytes(0))) {
            while (journal.appender().position()
                    <= 3 * cycleBytes + PAGE_BYTES) { // each file ends slightly beyond cycleBytes
                append(journal.appender());
            }

            for (int cycle = 0; cycle < 3; cycle++) {
                assertThat(bytesOnDisk(CrashImage.cyclePath(directory, cycle)))
                        .as("the overhead of batches and headers is a third")
                        .isBetween((long) cycleBytes, cycleBytes * 4L / 3 + 4 * PAGE_BYTES);
            }
        }
    }

    private static long bytesOnDisk(final Path file) throws Exception {
        return 512
                * Long.parseLong(Subprocess.of("stat", "-c", "%b", file.toString())
                        .runChecked()
                        .strip());
    }

    private void append(final JournalAppender appender) {
        appender.beginBatch(1);
        appender.append(1, 0, command, 0, command.capacity());
        appender.commit();
    }

    private static void requirePopulate() {
        try (Arena arena = Arena.ofConfined()) {
            final Reading<Long> populated = MemoryPages.populateForWrite(arena.allocate(PAGE_BYTES, PAGE_BYTES));
            assumeTrue(populated instanceof Reading.Measured, () -> "before Linux 5.14: " + populated);
        }
    }

    /** Returns the resident size of all mappings of this directory's journal files, in KiB. */
    private long residentKib() throws IOException {
        long kib = 0;
        boolean isJournal = false;
        final List<String> lines = Files.readAllLines(Path.of("/proc/self/smaps"));
        for (final String line : lines) {
            if (line.matches("[0-9a-f]+-[0-9a-f]+ .*")) {
                isJournal = line.contains(directory.toString()) && line.endsWith("F.cq4");
            } else if (isJournal && line.startsWith("Rss:")) {
                kib += Long.parseLong(line.replaceAll("\\D", ""));
            }
        }
        return kib;
    }
}

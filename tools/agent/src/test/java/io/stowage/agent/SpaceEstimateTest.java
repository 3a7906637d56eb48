package io.stowage.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.probe.FileStatus;
import io.stowage.probe.FileSystemSpace;
import io.stowage.probe.SpaceLimit;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Scans real files. The file system's free space is given, because other tests share the disk. */
@Timeout(120)
class SpaceEstimateTest {
    private static final int MIB = 1 << 20;
    private static final long TOTAL = 100L * MIB;

    @TempDir
    private Path directory = Path.of("");

    @Test
    void shouldCountAllocatedBlocksOnce() throws IOException {
        final Path thin = write("thin/a");
        Files.createLink(directory.resolve("snapshot"), thin);
        Files.createSymbolicLink(directory.resolve("loop"), directory);
        try (RandomAccessFile sparse =
                new RandomAccessFile(directory.resolve("thin/sparse").toFile(), "rw")) {
            sparse.setLength(1L << 30);
        }
        final DirectoryScanner scanner = new DirectoryScanner(directory);

        final DirectoryScanner.Usage usage = scanner.scan(disk(10)).orElseThrow();

        scanner.close();
        assertThat(List.of(usage.ownBytes(), usage.thinBytes())).allMatch(bytes -> bytes >= MIB && bytes < 2 * MIB);
    }

    @Test
    void shouldCountThinGrowthBetweenScansEvenIfADeletionHidesIt() throws IOException {
        write("thin/a");
        final Path thick = write("thick/b");
        final SiteMeter meter = scanned(10);
        try {
            final long scannedBytes = meter.measure(0, true).thinUsedBytes();

            // The clock stands still, so no further scan is due.
            meter.update(disk(15), 0);
            meter.update(disk(12), 0);
            assertThat(meter.measure(0, true).thinUsedBytes()).isEqualTo(scannedBytes + 5 * MIB);

            Files.move(thick, directory.resolve("thin/b"));
            while (meter.measure(0, true).thinUsedBytes() < scannedBytes + 6 * MIB) {
                pause();
                meter.update(disk(12), 0);
            }
        } finally {
            meter.close();
        }
    }

    @Test
    void shouldOfferNoMoreThanTheFileSystemHasIfFilesShareBlocks() throws IOException {
        for (int i = 0; i < 12; i++) {
            write("thick/" + i);
        }
        final SiteMeter meter = scanned(1);
        final long capacityBytes = meter.measure(0, true).capacityBytes();
        meter.close();

        assertThat(capacityBytes).isBetween(TOTAL / 2, TOTAL);
    }

    private SiteMeter scanned(final int usedMib) throws IOException {
        final SiteMeter meter = new SiteMeter(directory, disk(usedMib), SpaceStatements.NONE);
        for (meter.update(disk(usedMib), 0); !meter.isScanned(); meter.poll()) {
            pause();
        }
        return meter;
    }

    private static void pause() {
        LockSupport.parkNanos(1_000_000);
        assertThat(Thread.interrupted()).as("timed out").isFalse();
    }

    private DirectoryCheck.Disk disk(final long usedMib) throws IOException {
        final long free = TOTAL - usedMib * MIB;
        return new DirectoryCheck.Disk(
                FileStatus.of(directory),
                ChunkDisks.FILE_SYSTEMS.read(directory),
                List.of(new SpaceLimit("given", SpaceLimit.Kind.FREE, free)),
                0,
                new FileSystemSpace(TOTAL, free, free, 0, 0),
                true);
    }

    private Path write(final String name) throws IOException {
        final byte[] bytes = new byte[MIB];
        new Random(1).nextBytes(bytes);
        Files.createDirectories(directory.resolve(name).resolveSibling(""));
        return Files.write(directory.resolve(name), bytes);
    }
}

package io.stowage.probe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.stowage.probe.DiskSpeedReport.Result;
import io.stowage.probe.linux.IoUring;
import io.stowage.probe.linux.OpenFile;
import io.stowage.probe.linux.OpenFlags;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardWatchEventKinds;
import java.nio.file.WatchEvent;
import java.nio.file.WatchService;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@EnabledOnOs(OS.LINUX)
@Timeout(300)
final class DiskSpeedProbeTest {
    private static final long LONG_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(30);
    private static final long FILE_BYTES = 2L << 20;
    private static final int SECTOR_BYTES = 512;

    @TempDir
    private Path directory;

    @ParameterizedTest
    @ValueSource(strings = {DiskSpeedReport.IO_URING, DiskSpeedReport.PREAD})
    void shouldMatchKernelIoCounters(final String engine) throws Exception {
        try (LoopDevice loop = disk();
                ScratchMount mount = ScratchMount.ofDevice(loop.node(), directory.resolve("place"))) {
            // given
            final long readBefore = bytesAt(loop, 2);
            final long writtenBefore = bytesAt(loop, 6);

            // when
            final DiskSpeedReport report = measured(probe(engine, LONG_TIMEOUT_NS), mount.mountPoint());

            // then
            assertThat(report.engine()).isEqualTo(engine);
            assertThat(report.whyNotIoUring()).matches(engine.equals("pread") ? "io_uring_setup: .*" : "");
            assertThat(report.mode()).isInstanceOf(ReadMode.Direct.class);
            assertThat(report.results()).extracting(Result::workload).containsExactly(Workload.values());
            assertThat(report.results()).allSatisfy(result -> {
                assertThat(result.requestCount() * result.blockBytes()).isEqualTo(FILE_BYTES);
                assertThat(result.p50Ns()).isBetween(1L, result.maxNs());
                assertThat((double) result.bytesPerSecond() * result.elapsedNs() / 1e9)
                        .isBetween(0.99 * FILE_BYTES, 1.01 * FILE_BYTES);
            });
            // Nothing is served from the page cache. The file system adds some metadata I/O.
            assertThat(bytesAt(loop, 2) - readBefore).isGreaterThanOrEqualTo(3 * FILE_BYTES);
            assertThat(bytesAt(loop, 6) - writtenBefore).isGreaterThanOrEqualTo(3 * FILE_BYTES);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {DiskSpeedReport.IO_URING, DiskSpeedReport.PREAD})
    void shouldStopAtTimeLimitAndReadOnlyWrittenData(final String engine) throws IOException {
        final DiskSpeedReport report = measured(probe(engine, 0), directory);

        assertThat(report.fileBytes()).isEqualTo(1L << 20);
        assertThat(report.results()).extracting(Result::requestCount).containsOnly(1L);
    }

    /** A file that is linked even briefly would be left behind if the process were killed at that moment. */
    @Test
    void shouldUseAnAnonymousTestFile() throws Exception {
        try (ScratchMount memory = ScratchMount.of("tmpfs", "size=16m", directory.resolve("place"));
                WatchService names = directory.getFileSystem().newWatchService()) {
            memory.mountPoint().register(names, StandardWatchEventKinds.ENTRY_CREATE);

            measured(probe(DiskSpeedReport.PREAD, 0), memory.mountPoint());
            final Path first = Files.createFile(memory.mountPoint().resolve("first"));

            assertThat(names.take().pollEvents().stream().<Object>map(WatchEvent::context))
                    .containsExactly(first.getFileName());
        }
    }

    @Test
    void shouldRefuseADiskThatIsNearlyFull() throws Exception {
        try (LoopDevice loop = LoopDevice.attach(directory.resolve("disk"), 512L << 20, SECTOR_BYTES)
                        .format();
                ScratchMount mount = ScratchMount.ofDevice(loop.node(), directory.resolve("place"))) {
            // given: enough free space for eight test files, but less than 5 % of the disk
            final Path filler = Files.createFile(mount.mountPoint().resolve("filler"));
            assertThat(Preallocation.extend(filler, Files.getFileStore(filler).getUsableSpace() - 8 * FILE_BYTES))
                    .isInstanceOf(Reading.Measured.class);

            // when / then
            assertThat(probe(DiskSpeedReport.PREAD, 0)
                            .measure(mount.mountPoint())
                            .whyUnavailable()
                            .orElseThrow())
                    .matches(".*: too full to be measured, with 1[56] MiB free; it takes 2\\d MiB");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {DiskSpeedReport.IO_URING, DiskSpeedReport.PREAD})
    void shouldReportIoErrors(final String engine) throws Exception {
        final DiskSpeedProbe probe = probe(engine, LONG_TIMEOUT_NS);
        try (LoopDevice loop = disk();
                ScratchMount mount = ScratchMount.ofDevice(loop.node(), directory.resolve("place"))) {
            // given: the file system's metadata is cached, and the disk shrinks to zero bytes
            measured(probe(engine, 0), mount.mountPoint());
            try (RandomAccessFile backing =
                    new RandomAccessFile(directory.resolve("disk").toFile(), "rw")) {
                backing.setLength(0);
            }
            Command.outputOf("losetup", "--set-capacity", loop.node().toString());

            // when / then
            assertThat(probe.measure(mount.mountPoint()).whyUnavailable().orElseThrow())
                    .containsAnyOf("EIO", "EROFS");
        }
    }

    @Test
    void shouldNotWaitForADiskThatHangs() throws Exception {
        Command.assumeInstalled("fsfreeze");
        final DiskSpeedProbe probe = new DiskSpeedProbe(FILE_BYTES, 1_000_000, 1_000_000);
        try (LoopDevice loop = disk();
                ScratchMount mount = ScratchMount.ofDevice(loop.node(), directory.resolve("place"))) {
            final Path target = mount.mountPoint();
            Command.outputOf("fsfreeze", "--freeze", target.toString());
            try {
                assertThat(probe.measure(target).whyUnavailable().orElseThrow()).contains("no answer within 12 ms");
                assertThat(probe.measure(target).whyUnavailable().orElseThrow()).contains("still no answer");
                Waiting.until(count -> count == 1, DiskSpeedProbeTest::measuringThreadCount);
            } finally {
                Command.outputOf("fsfreeze", "--unfreeze", target.toString());
                Waiting.until(count -> count == 0, DiskSpeedProbeTest::measuringThreadCount);
            }
        }
    }

    @Test
    void shouldIdentifyIoUringCompletionsByTag() throws IOException {
        assumeIoUring();
        final Path path = Files.write(directory.resolve("file"), new byte[] {10, 11, 12, 13});
        try (Arena arena = Arena.ofConfined();
                OpenFile file = OpenFile.open(path, OpenFlags.READ_ONLY);
                IoUring ring = IoUring.open(2)) {
            final MemorySegment bytes = arena.allocate(2);
            // Submit more requests than the ring has entries, so that it wraps.
            for (int offset = 0; offset < 4; offset++) {
                ring.addRead(file, bytes.asSlice(0, 1), offset, 7);
                ring.addWrite(file, bytes.asSlice(1, 1), 0, 8);
                while (!ring.isIdle()) {
                    final int tag = ring.awaitCompletion();
                    assertThat(ReadingSource.readingOf(() -> ring.transferredBytes("write")))
                            .isEqualTo(
                                    tag == 7
                                            ? Reading.measured(1)
                                            : Reading.unavailable("write: bad file descriptor (EBADF)"));
                }
                assertThat(bytes.get(ValueLayout.JAVA_BYTE, 0)).isEqualTo((byte) (10 + offset));
            }
        }
    }

    private static long measuringThreadCount() {
        return Thread.getAllStackTraces().values().stream()
                .filter(stack -> Arrays.stream(stack)
                        .anyMatch(frame -> frame.getClassName().equals(DiskSpeedProbe.class.getName())))
                .count();
    }

    private LoopDevice disk() throws Exception {
        return LoopDevice.attach(directory.resolve("disk"), 32L << 20, SECTOR_BYTES)
                .format();
    }

    private static DiskSpeedProbe probe(final String engine, final long workloadLimitNs) throws IOException {
        if (engine.equals(DiskSpeedReport.PREAD)) {
            // Every kernel refuses a ring with zero entries, which forces the fallback to pread.
            return new DiskSpeedProbe(FILE_BYTES, workloadLimitNs, LONG_TIMEOUT_NS, () -> IoUring.open(0));
        }
        assumeIoUring();
        return new DiskSpeedProbe(FILE_BYTES, workloadLimitNs, LONG_TIMEOUT_NS);
    }

    /** Skips the test if the kernel forbids or lacks io_uring. Any other failure is a bug and is rethrown. */
    private static void assumeIoUring() throws IOException {
        try {
            IoUring.open(1).close();
        } catch (final IOException e) {
            assumeTrue(!String.valueOf(e.getMessage()).matches("io_uring_setup: .*(EPERM|ENOSYS).*"), e.getMessage());
            throw e;
        }
    }

    private static DiskSpeedReport measured(final DiskSpeedProbe probe, final Path target) {
        final Reading<DiskSpeedReport> reading = probe.measure(target);
        return reading.toOptional().orElseThrow(() -> new AssertionError(reading));
    }

    /** Returns a sector counter from the device's {@code stat} file, converted to bytes. */
    private static long bytesAt(final LoopDevice loop, final int field) throws IOException {
        final String line = Files.readString(Path.of("/sys/block", loop.name(), "stat"));
        return Long.parseLong(line.strip().split("\\s+", -1)[field]) * SECTOR_BYTES;
    }
}

package io.stowage.store;

import static io.stowage.client.keeper.SegmentStorage.BLOCK_BYTES;
import static io.stowage.store.Requests.bytes;
import static io.stowage.store.Requests.generation;
import static io.stowage.store.Requests.readFully;
import static io.stowage.store.SegmentLayout.THIN_BLOCK_BYTES;
import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.faults.Subprocess;
import io.stowage.store.MemoryDisk.Call;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@link CrashTest} checks that a discard is atomic. A {@link MemoryDisk} cannot punch holes. */
class DiscardTest {
    private static final int MIB = 1 << 20;

    private final MemoryDisk disk = new MemoryDisk();

    @Test
    @EnabledOnOs(OS.LINUX)
    void shouldFreeEveryEmptyThinBlockOfARealFile(@TempDir final Path directory) throws IOException {
        final long seed = Long.getLong("tests.seed", System.nanoTime());
        System.out.println("seed " + seed);
        final SplittableRandom random = new SplittableRandom(seed);
        final byte[] expected = bytes(13 * MIB, seed);
        try (FileStorage storage = FileStorage.open(directory)) {
            storage.create(Requests.create(1, 0, 1, 0, expected));
            for (int generation = 2; generation < 40; generation += 2) {
                final int from = generation == 2 ? MIB + 1 : random.nextInt(expected.length);
                final int to = generation == 2 ? 9 * MIB - 1 : random.nextInt(from, expected.length + 1);

                storage.discard(Requests.discard(1, generation, from, to - from));

                Arrays.fill(expected, from, to, (byte) 0);
                assertThat(generation(storage, 1)).isEqualTo(generation);
                assertThat(Arrays.mismatch(readFully(storage, 1, 0, expected.length), expected))
                        .isNegative();
                assertThat(storage.thinUsedBytes()).isEqualTo(usedBytes(expected));
                assertThat(allocatedBytes(directory.resolve("thin/1@7")))
                        .as("with the header, the checksums and the file system's index")
                        .isLessThanOrEqualTo(storage.thinUsedBytes() + 8 * BLOCK_BYTES);

                final byte[] data = bytes(MIB, generation);
                final int offset = random.nextInt(expected.length - data.length);
                storage.write(Requests.write(1, generation + 1, offset, data));
                System.arraycopy(data, 0, expected, offset, data.length);
            }
        }
    }

    @ParameterizedTest(name = "interrupted after the move: {0}")
    @ValueSource(booleans = {false, true})
    @EnabledOnOs(OS.LINUX)
    void shouldCountAndFreeAThickSegmentThatBecomesThin(final boolean isMoved, @TempDir final Path directory)
            throws IOException {
        final byte[] expected = new byte[9 * MIB + 5];
        System.arraycopy(bytes(MIB, 1), 0, expected, 5 * MIB, MIB);
        try (FileStorage storage = FileStorage.open(directory)) {
            storage.create(Requests.create(1, expected.length, 1));
        }
        if (isMoved) {
            Files.move(directory.resolve("thick/1@7"), directory.resolve("thin/1@7"));
        }
        try (FileStorage storage = FileStorage.open(directory)) {
            storage.write(Requests.write(1, 2, 0, expected));
            storage.makeThin(Requests.read(1, 0, 0));
            storage.makeThin(Requests.read(1, 0, 0));
            assertThat(storage.thinUsedBytes()).isEqualTo(MIB);
        }
        try (FileStorage storage = FileStorage.open(directory)) {
            assertThat(storage.thinUsedBytes()).isEqualTo(MIB);
            assertThat(allocatedBytes(directory.resolve("thin/1@7"))).isLessThanOrEqualTo(MIB + 8 * BLOCK_BYTES);
            assertThat(generation(storage, 1)).isEqualTo(2);
            assertThat(Arrays.mismatch(readFully(storage, 1, 0, expected.length), expected))
                    .isNegative();
        }
    }

    @Test
    void shouldCountWhatItCannotFreeUntilTheFileCanBeTruncated() throws IOException {
        try (FileStorage storage = FileStorage.open(disk.root)) {
            storage.create(Requests.create(1, 0, 1, 0, bytes(MIB, 1)));
            final long fullBytes = disk.usedBytes();
            disk.capacityBytes = fullBytes;

            storage.discard(Requests.discard(1, 2, 100, 3 * THIN_BLOCK_BYTES));
            assertThat(storage.thinUsedBytes()).isEqualTo(MIB);

            storage.discard(Requests.discard(1, 3, 3 * THIN_BLOCK_BYTES, THIN_BLOCK_BYTES));
            assertThat(storage.thinUsedBytes()).isEqualTo(THIN_BLOCK_BYTES);
            assertThat(disk.usedBytes()).isEqualTo(fullBytes - 3 * THIN_BLOCK_BYTES);
            assertThat(readFully(storage, 1, 0, MIB)).isEqualTo(Arrays.copyOf(Arrays.copyOf(bytes(MIB, 1), 100), MIB));
        }
    }

    @Test
    void shouldNeedNoSpaceAndFewWritesForAnyLength() throws IOException {
        final long lastOffset = Integer.MAX_VALUE - 10;
        try (FileStorage storage = FileStorage.open(disk.root)) {
            storage.create(Requests.create(1, 0, 1, 0, bytes(10, 1)));
            storage.write(Requests.write(1, 2, lastOffset, bytes(10, 2)));
            disk.capacityBytes = disk.usedBytes();
            final List<Call> calls = new ArrayList<>();
            disk.hook = (call, _) -> calls.add(call);

            storage.discard(Requests.discard(1, 3, 1, Integer.MAX_VALUE));

            assertThat(calls).hasSizeLessThan(20);
            assertThat(storage.read(Requests.read(1, lastOffset, 10))).isEmpty();
            assertThat(storage.thinUsedBytes()).isEqualTo(THIN_BLOCK_BYTES);
        }
    }

    @Test
    void shouldKeepTheSpaceOfAThickSegment() throws IOException {
        try (FileStorage storage = FileStorage.open(disk.root)) {
            storage.create(Requests.create(1, MIB, 1, 0, bytes(MIB, 1)));
            disk.capacityBytes = disk.usedBytes();

            storage.discard(Requests.discard(1, 2, 0, MIB));

            assertThat(storage.read(Requests.read(1, 0, MIB))).isEmpty();
            assertThat(disk.usedBytes()).isEqualTo(disk.capacityBytes);
        }
    }

    @Test
    void shouldNeverReportLessThanTheFileUsesAfterAPowerCut() throws IOException {
        final SplittableRandom random = new SplittableRandom(1);
        final List<Long> reported = new ArrayList<>();
        try (FileStorage storage = FileStorage.open(disk.root)) {
            storage.create(Requests.create(1, 0, 1, 0, bytes(10 * BLOCK_BYTES, 1)));
            disk.hook = (_, _) -> {
                for (final double share : List.of(0.0, 0.5, 1.0)) {
                    reported.add(checkUsage(disk.afterPowerCut(_ -> random.nextDouble() < share)));
                }
            };

            storage.discard(Requests.discard(1, 2, 0, MIB));

            assertThat(checkUsage(disk.afterPowerCut(_ -> false))).isZero();
        }
        assertThat(reported).containsOnly(0L, (long) THIN_BLOCK_BYTES);
    }

    private static long checkUsage(final MemoryDisk survivor) throws IOException {
        try (FileStorage storage = FileStorage.open(survivor.root)) {
            final long fileBytes = Files.size(survivor.root.resolve("thin/1@7"));
            assertThat(storage.thinUsedBytes()).isGreaterThanOrEqualTo(fileBytes - BLOCK_BYTES);
            return storage.thinUsedBytes();
        }
    }

    private static long usedBytes(final byte[] content) {
        final byte[] zeros = new byte[THIN_BLOCK_BYTES];
        long bytes = 0;
        for (int at = 0; at < content.length; at += zeros.length) {
            bytes += Arrays.equals(content, at, at + zeros.length, zeros, 0, zeros.length) ? 0 : zeros.length;
        }
        return bytes;
    }

    private static long allocatedBytes(final Path file) throws IOException {
        final String sectors =
                Subprocess.of("stat", "-c", "%b", file.toString()).runChecked();
        return Long.parseLong(sectors.strip()) * MemoryDisk.SECTOR_BYTES;
    }
}

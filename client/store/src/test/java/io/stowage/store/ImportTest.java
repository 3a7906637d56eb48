package io.stowage.store;

import static io.stowage.client.keeper.SegmentStorage.BLOCK_BYTES;
import static io.stowage.store.Requests.bytes;
import static io.stowage.store.Requests.generation;
import static io.stowage.store.Requests.readFully;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stowage.client.keeper.DamagedRangeException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ImportTest {
    private static final int MIB = 1 << 20;
    private static final int BLOCKS = 6;
    private static final int SIZE = BLOCKS * BLOCK_BYTES;

    private final MemoryDisk disk = new MemoryDisk();

    /** Two blocks of data, one of zeros, and a short one. */
    private final byte[] content = bytes(3 * BLOCK_BYTES + 100, 1);

    ImportTest() {
        Arrays.fill(content, 2 * BLOCK_BYTES, 3 * BLOCK_BYTES, (byte) 0);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, SIZE})
    void shouldVerifyOnlyTheBlocksThatAreWrittenOrDiscardedWhole(final int thickBytes) throws IOException {
        try (FileStorage storage = FileStorage.open(disk.root)) {
            importInto(storage, thickBytes, content);
            assertThat(generation(storage, 1)).isEqualTo(5);
            assertThat(readFully(storage, 1, 0, SIZE)).isEqualTo(Arrays.copyOf(content, SIZE));
            assertThat(unverifiedBlocks(storage)).containsExactly(0, 1, 2, 3, 4, 5);

            storage.write(Requests.write(1, 6, 1, bytes(3 * BLOCK_BYTES + 200, 2)));
            assertThat(unverifiedBlocks(storage)).containsExactly(0, 3, 4, 5);

            storage.discard(Requests.discard(1, 7, BLOCK_BYTES + 1, 4 * BLOCK_BYTES));
        }
        try (FileStorage storage = FileStorage.open(disk.root)) {
            assertThat(unverifiedBlocks(storage)).containsExactly(0, 5);
            assertThat(storage.isVerified(Requests.read(1, BLOCK_BYTES, 4 * BLOCK_BYTES)))
                    .isTrue();
            assertThat(storage.isVerified(Requests.read(1, BLOCK_BYTES, 4 * BLOCK_BYTES + 1)))
                    .isFalse();

            storage.create(Requests.create(1, thickBytes, 8));
            assertThat(unverifiedBlocks(storage)).isEmpty();
        }
    }

    @Test
    void shouldVerifyTheShortLastBlockOfAThickSegment() throws IOException {
        try (FileStorage storage = FileStorage.open(disk.root)) {
            importInto(storage, content.length, content);

            storage.write(Requests.write(1, 5, 0, content));

            assertThat(storage.isVerified(Requests.read(1, 0, content.length))).isTrue();
        }
    }

    @Test
    void shouldKeepAThinSegmentThinWhileItsZerosAreVerified() throws IOException {
        final byte[] sparse = new byte[6 * MIB];
        sparse[5 * MIB] = 1;
        try (FileStorage storage = FileStorage.open(disk.root)) {
            final long emptyBytes = disk.usedBytes();
            importInto(storage, 0, sparse);

            for (int offset = 0; offset < 12 * MIB; offset += 2 * MIB) {
                assertThat(storage.isVerified(Requests.read(1, offset, 1))).isFalse();
                storage.write(Requests.write(1, 5, offset, readFully(storage, 1, offset, 2 * MIB)));
            }

            assertThat(storage.isVerified(Requests.read(1, 0, 12 * MIB))).isTrue();
            assertThat(readFully(storage, 1, 0, sparse.length)).isEqualTo(sparse);
            assertThat(storage.thinUsedBytes()).isEqualTo(SegmentLayout.THIN_BLOCK_BYTES);
            assertThat(disk.usedBytes() - emptyBytes)
                    .as("the header, the block, and the checksums of three groups")
                    .isEqualTo(5 * BLOCK_BYTES);
        }
    }

    @Test
    void shouldDetectLaterDamageAndNotVerifyHolesThroughIt() throws IOException {
        try (FileStorage storage = FileStorage.open(disk.root)) {
            importInto(storage, 0, content);
            flip(SegmentLayout.dataPosition(1));
            assertThatThrownBy(() -> storage.read(Requests.read(1, BLOCK_BYTES, 1)))
                    .isInstanceOf(DamagedRangeException.class);

            flip(SegmentLayout.checksumsPosition(0));

            assertThat(storage.isVerified(Requests.read(1, MIB, 1))).isFalse();
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, SIZE})
    void shouldHaveAllOfTheSegmentOrGenerationZeroAfterAPowerCut(final int thickBytes) throws IOException {
        final SplittableRandom random = new SplittableRandom(1);
        final List<Long> generations = new ArrayList<>();
        try (FileStorage storage = FileStorage.open(disk.root)) {
            disk.hook = (_, _) -> {
                for (final double share : List.of(0.0, 0.5, 0.9, 1.0)) {
                    generations.add(check(disk.afterPowerCut(_ -> random.nextDouble() < share)));
                }
            };

            importInto(storage, thickBytes, content);

            assertThat(check(disk.afterPowerCut(_ -> false))).isEqualTo(5);
        }
        assertThat(generations).containsOnly(0L, 5L);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 3 * MIB})
    void shouldNeedOnlyTheSpaceOfTheSegmentAndFreeItAfterAFailure(final int thickBytes) throws IOException {
        final byte[] data = bytes(3 * MIB, 1);
        try (FileStorage storage = FileStorage.open(disk.root)) {
            final long emptyBytes = disk.usedBytes();
            disk.capacityBytes = emptyBytes + data.length;
            assertThatThrownBy(() -> importInto(storage, thickBytes, data)).hasMessageContaining("No space");
            assertThat(disk.usedBytes()).isEqualTo(emptyBytes);
            assertThat(storage.thinUsedBytes()).isZero();
            assertThat(storage.list()).isEmpty();

            disk.capacityBytes = emptyBytes + data.length + 2 * BLOCK_BYTES;
            importInto(storage, thickBytes, data);

            assertThat(readFully(storage, 1, 0, data.length)).isEqualTo(data);
        }
    }

    private long check(final MemoryDisk survivor) throws IOException {
        try (FileStorage storage = FileStorage.open(survivor.root)) {
            if (generation(storage, 1) != 0) {
                assertThat(readFully(storage, 1, 0, content.length)).isEqualTo(content);
                assertThat(unverifiedBlocks(storage)).hasSize(BLOCKS);
            }
            return generation(storage, 1);
        }
    }

    private static void importInto(final FileStorage storage, final int thickBytes, final byte[] data)
            throws IOException {
        storage.importSegment(Requests.create(1, thickBytes, 5), new ByteArrayInputStream(data));
    }

    private static List<Integer> unverifiedBlocks(final FileStorage storage) throws IOException {
        final List<Integer> blocks = new ArrayList<>();
        for (int block = 0; block < BLOCKS; block++) {
            if (!storage.isVerified(Requests.read(1, (long) block * BLOCK_BYTES + 7, 1))) {
                blocks.add(block);
            }
        }
        return blocks;
    }

    private void flip(final long position) throws IOException {
        final Path file = disk.root.resolve("thin/1@7");
        final byte[] bytes = Files.readAllBytes(file);
        bytes[(int) position] ^= 1;
        Files.write(file, bytes);
    }
}

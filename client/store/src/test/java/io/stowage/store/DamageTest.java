package io.stowage.store;

import static io.stowage.client.keeper.SegmentStorage.BLOCK_BYTES;
import static io.stowage.store.Requests.bytes;
import static io.stowage.store.Requests.generation;
import static io.stowage.store.Requests.readFully;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stowage.client.keeper.DamagedRangeException;
import io.stowage.client.keeper.StoredSegment;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/** Damages a segment that has had two versions. The second has filled a hole of the first, and has a short last block. */
@ParameterizedClass
@ValueSource(ints = {0, DamageTest.SIZE})
class DamageTest {
    static final int SIZE = 4 * BLOCK_BYTES + 100;
    private static final int BLOCKS = 5;

    private final MemoryDisk disk = new MemoryDisk();
    private final byte[] first = Arrays.copyOf(bytes(2 * BLOCK_BYTES, 1), SIZE);
    private final byte[] second = bytes(SIZE, 2);

    @Parameter
    private int thickBytes;

    private FileStorage storage;
    private Path file;
    private byte[] firstFile;
    private byte[] secondFile;

    @BeforeEach
    void writeTwoVersions() throws IOException {
        file = disk.root.resolve(thickBytes > 0 ? "thick/1@7" : "thin/1@7");
        storage = FileStorage.open(disk.root);
        storage.create(Requests.create(2, thickBytes, 9, 0, bytes(SIZE, 3)));
        storage.create(Requests.create(1, thickBytes, 1, 0, Arrays.copyOf(first, 2 * BLOCK_BYTES)));
        firstFile = Files.readAllBytes(file);
        storage.write(Requests.write(1, 2, 0, second));
        secondFile = Files.readAllBytes(file);
    }

    @Test
    void shouldKeepMarkedBlocksDamagedUntilTheyAreWritten() throws IOException {
        final MemoryDisk marked = new MemoryDisk();
        final FileStorage copy = FileStorage.open(marked.root);
        copy.create(Requests.create(9, 0, 0, 0, Requests.bytes(BLOCK_BYTES, 1)));
        copy.markDamaged(Requests.read(9, BLOCK_BYTES, 2 * BLOCK_BYTES));
        copy.write(Requests.write(9, 5, 0, Requests.NO_DATA));

        try (FileStorage reopened = FileStorage.open(marked.afterPowerCut(_ -> false).root)) {
            assertThat(Requests.readFully(reopened, 9, 0, BLOCK_BYTES)).isEqualTo(Requests.bytes(BLOCK_BYTES, 1));
            reopened.write(Requests.write(9, 6, BLOCK_BYTES, new byte[BLOCK_BYTES]));
            assertThat(Requests.readFully(reopened, 9, BLOCK_BYTES, BLOCK_BYTES))
                    .containsOnly(0);
            assertThatThrownBy(() -> reopened.read(Requests.read(9, 2 * BLOCK_BYTES, 1)))
                    .isInstanceOf(DamagedRangeException.class);
        }
    }

    @Test
    void shouldFailOnlyTheReadsOfADamagedBlock() throws IOException {
        flip(SegmentLayout.dataPosition(1) + 17);

        assertThat(damagedBlocks()).containsExactly(1);
        assertThat(generation(storage, 1)).isEqualTo(2);
        assertThatThrownBy(() -> storage.read(Requests.read(1, BLOCK_BYTES - 1, 2)))
                .isInstanceOf(DamagedRangeException.class)
                .hasMessage("the block at offset 4096 of segment 1@7 is damaged");
    }

    @Test
    void shouldLeaveABlockDamagedAfterAWriteToPartOfIt() throws IOException {
        final long position = SegmentLayout.dataPosition(1) + 17;
        flip(position);

        storage.write(Requests.write(1, 2, 100, Arrays.copyOfRange(second, 100, 2 * BLOCK_BYTES - 1)));
        assertThat(damagedBlocks()).containsExactly(1);

        // The block lacks that write, so it must not come back with its old checksum.
        flip(position);
        assertThat(damagedBlocks()).containsExactly(1);
    }

    @Test
    void shouldDetectAndHealAFlippedBitInAnySector() throws IOException {
        for (int position = 9; position < secondFile.length; position += MemoryDisk.SECTOR_BYTES) {
            restore(secondFile);
            flip(position);
            checkAndHeal();
        }
    }

    @Test
    void shouldHaveGenerationZeroAfterAFlipInAnyByteOfTheHeader() throws IOException {
        for (int position = 0; position < 51; position++) {
            restore(secondFile);
            flip(position);

            assertThat(generation(storage, 1)).isZero();
            assertThat(storage.list()).contains(new StoredSegment(1, Requests.CHUNK, 0));
            assertThatThrownBy(() -> storage.write(Requests.write(1, 3, 0, Requests.NO_DATA)))
                    .isInstanceOf(DamagedRangeException.class);
        }
        storage.create(Requests.create(1, thickBytes, 2, 0, second));
        assertThat(damagedBlocks()).isEmpty();
    }

    @Test
    void shouldDetectAndHealEverySubsetOfLostWrites() throws IOException {
        final byte[] old = Arrays.copyOf(firstFile, secondFile.length);
        final List<Integer> changed = new ArrayList<>(List.of(0));
        for (int position = SegmentLayout.HEADER_BYTES; position < old.length; position += BLOCK_BYTES) {
            changed.add(position);
        }
        for (int lost = 1; lost < 1 << changed.size(); lost++) {
            final byte[] mixed = secondFile.clone();
            for (int i = 0; i < changed.size(); i++) {
                System.arraycopy(
                        (lost & (1 << i)) != 0 ? old : secondFile, changed.get(i), mixed, changed.get(i), BLOCK_BYTES);
            }
            restore(mixed);
            checkAndHeal();
        }
    }

    @Test
    void shouldDetectAndHealEveryMisdirectedBlock() throws IOException {
        for (final byte[] source : List.of(secondFile, Files.readAllBytes(file.resolveSibling("2@7")))) {
            for (int from = 0; from < source.length; from += BLOCK_BYTES) {
                for (int to = 0; to < source.length; to += BLOCK_BYTES) {
                    final byte[] mixed = secondFile.clone();
                    System.arraycopy(source, from, mixed, to, BLOCK_BYTES);
                    restore(mixed);
                    checkAndHeal();
                }
            }
        }
    }

    @Test
    void shouldDetectAndHealEveryTruncation() throws IOException {
        for (int length = 0; length < secondFile.length; length += 500) {
            restore(Arrays.copyOf(secondFile, length));
            checkAndHeal();
        }
    }

    @Test
    void shouldShowNoMixOfVersionsAfterDamageToTheJournal() throws IOException {
        for (int position = 5; position < 100_000; position += 2_048) {
            for (final int period : List.of(1, 2, 9)) {
                final MemoryDisk survivor = disk.afterPowerCut(change -> change % period != 1);
                flip(survivor.root.resolve("store-journal"), position);
                storage = FileStorage.open(survivor.root);
                checkAndHeal();
                storage.close();
            }
        }
    }

    /** Heals one block at a time, from the last, and checks that this changes nothing about the others. */
    private void checkAndHeal() throws IOException {
        final long generation = generation(storage, 1);
        final List<Integer> damaged = generation == 0 ? List.of() : damagedBlocks();
        while (!damaged.isEmpty()) {
            final int block = damaged.removeLast();
            storage.write(Requests.write(1, generation, block * (long) BLOCK_BYTES, expected(block)));
            assertThat(damagedBlocks()).isEqualTo(damaged);
        }
    }

    /** Also checks that the other blocks have the data of the segment's generation. */
    private List<Integer> damagedBlocks() throws IOException {
        final List<Integer> damaged = new ArrayList<>();
        for (int block = 0; block < BLOCKS; block++) {
            final byte[] expected = expected(block);
            try {
                assertThat(readFully(storage, 1, block * (long) BLOCK_BYTES, expected.length))
                        .isEqualTo(expected);
            } catch (final DamagedRangeException _) {
                damaged.add(block);
            }
        }
        return damaged;
    }

    private byte[] expected(final int block) throws IOException {
        final Map<Long, byte[]> versions = Map.of(1L, first, 2L, second);
        final long generation = generation(storage, 1);
        assertThat(versions).containsKey(generation);
        return Arrays.copyOfRange(
                versions.get(generation), block * BLOCK_BYTES, Math.min(SIZE, (block + 1) * BLOCK_BYTES));
    }

    private void restore(final byte[] content) throws IOException {
        Files.write(file, content);
        try (FileChannel channel = FileChannel.open(file, WRITE)) {
            channel.force(true);
        }
    }

    private void flip(final long position) throws IOException {
        flip(file, position);
    }

    private static void flip(final Path path, final long position) throws IOException {
        try (FileChannel channel = FileChannel.open(path, WRITE)) {
            final ByteBuffer one = Blocks.read(channel, position, 1);
            Blocks.write(channel, position, one.put(0, (byte) (one.get(0) ^ 0x10)));
        }
    }
}

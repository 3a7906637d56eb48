package io.stowage.store;

import static io.stowage.client.keeper.SegmentStorage.BLOCK_BYTES;
import static io.stowage.store.Requests.bytes;
import static io.stowage.store.Requests.generation;
import static io.stowage.store.Requests.readFully;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchIOException;
import static org.junit.jupiter.api.Assumptions.abort;

import io.stowage.client.keeper.StoredSegment;
import io.stowage.faults.SmallDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SpaceTest {
    private static final int MIB = 1 << 20;
    private static final int THIN_BLOCK_BYTES = 256 << 10;

    private final MemoryDisk disk = new MemoryDisk();

    @Test
    void shouldTakeNoSpaceForHolesAndOmitThemAtTheEndOfARead() throws IOException {
        try (FileStorage storage = FileStorage.open(disk.root)) {
            storage.create(Requests.create(1, 0, 1));
            final long empty = disk.usedBytes();

            storage.write(Requests.write(1, 2, 100, new byte[9 * MIB]));
            assertThat(disk.usedBytes()).isEqualTo(empty);
            assertThat(storage.read(Requests.read(1, 0, 10 * MIB))).isEmpty();

            storage.write(Requests.write(1, 3, 5 * MIB, bytes(BLOCK_BYTES, 1)));
            assertThat(disk.usedBytes()).as("the block and its checksums").isEqualTo(empty + 2 * BLOCK_BYTES);
            assertThat(storage.read(Requests.read(1, 0, 10 * MIB)))
                    .hasSize(5 * MIB + BLOCK_BYTES)
                    .endsWith(bytes(BLOCK_BYTES, 1));
        }
    }

    @Test
    void shouldReportThinUsageInThinBlocks() throws IOException {
        try (FileStorage storage = FileStorage.open(disk.root)) {
            storage.create(Requests.create(1, MIB, 1, 0, bytes(MIB, 1)));
            storage.create(Requests.create(2, 0, 1, 0, new byte[MIB]));
            assertThat(storage.thinUsedBytes()).isZero();

            storage.write(Requests.write(2, 2, 4 * MIB - 1, bytes(2, 1)));
            storage.write(Requests.write(2, 3, 4 * MIB + 9_000, bytes(2, 1)));
            storage.create(Requests.create(3, 0, 1, 0, bytes(1, 1)));
            storage.create(Requests.create(4, 0, 1, 0, bytes(1, 1)));
            assertThat(storage.thinUsedBytes()).isEqualTo(4 * THIN_BLOCK_BYTES);
        }
        try (FileStorage storage = FileStorage.open(disk.root)) {
            assertThat(storage.thinUsedBytes()).isEqualTo(4 * THIN_BLOCK_BYTES);
            storage.delete(Requests.delete(2));
            storage.create(Requests.create(3, MIB, 2));
            assertThat(storage.thinUsedBytes()).isEqualTo(THIN_BLOCK_BYTES);
        }
    }

    @Test
    void shouldStopCountingAFileThatHasVanished() throws IOException {
        try (FileStorage storage = FileStorage.open(disk.root)) {
            storage.create(Requests.create(1, 0, 1, 0, bytes(1, 1)));
            storage.create(Requests.create(2, 0, 1, 0, bytes(1, 1)));
            Files.delete(disk.root.resolve("thin/1@7"));

            assertThat(storage.list()).hasSize(1);
            assertThat(storage.thinUsedBytes()).isEqualTo(THIN_BLOCK_BYTES);
        }
    }

    @Test
    void shouldFailAThinWriteWithoutAChangeWhereverTheSpaceEnds() throws IOException {
        // The write needs a new group, and a second block for the header.
        final long offset = 675L * 4 * MIB - BLOCK_BYTES;
        final byte[] data = bytes(3 * BLOCK_BYTES, 2);
        int failures = 0;
        for (int freeBytes = 0; freeBytes <= 6 * BLOCK_BYTES; freeBytes += 1_024) {
            final MemoryDisk small = new MemoryDisk();
            try (FileStorage storage = FileStorage.open(small.root)) {
                storage.create(Requests.create(1, 0, 1, 0, bytes(10, 1)));
                small.capacityBytes = small.usedBytes() + freeBytes;

                final boolean fails = catchIOException(() -> storage.write(Requests.write(1, 2, offset, data))) != null;

                failures += fails ? 1 : 0;
                assertThat(generation(storage, 1)).isEqualTo(fails ? 1 : 2);
                assertThat(readFully(storage, 1, offset, data.length)).isEqualTo(fails ? new byte[data.length] : data);
            }
        }
        assertThat(failures).isEqualTo(24);
    }

    @Test
    void shouldRefuseASegmentBeyondItsLimit() throws IOException {
        try (FileStorage storage = FileStorage.open(disk.root)) {
            final long limit = 16L << 30;
            storage.create(Requests.create(1, 0, 1, limit - 3, bytes(3, 1)));

            assertThatThrownBy(() -> storage.write(Requests.write(1, 2, limit - 3, bytes(4, 1))))
                    .hasMessageContaining("16 GiB");
            assertThatThrownBy(() -> storage.write(Requests.write(1, 2, Long.MAX_VALUE, bytes(4, 1))))
                    .hasMessageContaining("16 GiB");
            assertThatThrownBy(() -> storage.create(Requests.create(1, limit + 1, 2)))
                    .hasMessageContaining("16 GiB");
            assertThat(storage.read(Requests.read(1, limit - 3, 100))).isEqualTo(bytes(3, 1));
            assertThat(storage.read(Requests.read(1, Long.MAX_VALUE, 100))).isEmpty();
        }
    }

    @Test
    void shouldWriteThickSegmentsAndDeleteOnARealDiskThatIsFull(@TempDir final Path scratch) throws IOException {
        final int size = 5 * MIB + 1;
        try (SmallDisk small = mount(scratch)) {
            try (FileStorage storage = FileStorage.open(small.root())) {
                storage.create(Requests.create(1, size, 0));
                storage.create(Requests.create(2, 0, 1, 0, bytes(MIB, 1)));
                assertThatThrownBy(() -> storage.create(Requests.create(3, size, 1)))
                        .isInstanceOf(IOException.class);
                assertThat(storage.list()).extracting(StoredSegment::extent).containsExactlyInAnyOrder(1L, 2L);
                small.fillUpTo(0);

                assertThatThrownBy(() -> storage.write(Requests.write(2, 2, MIB, bytes(MIB, 2))))
                        .isInstanceOf(IOException.class);
                storage.create(Requests.create(1, size, 1, 0, bytes(size, 1)));
                storage.write(Requests.write(1, 2, 0, bytes(size, 2)));
            }
            try (FileStorage storage = FileStorage.open(small.root())) {
                assertThat(storage.read(Requests.read(1, 0, size))).isEqualTo(bytes(size, 2));
                storage.write(Requests.write(1, 3, 1, bytes(size - 1, 3)));

                storage.delete(Requests.delete(1));

                storage.write(Requests.write(2, 2, MIB, bytes(MIB, 2)));
                assertThat(storage.read(Requests.read(2, MIB, MIB))).isEqualTo(bytes(MIB, 2));
            }
        }
    }

    private static SmallDisk mount(final Path scratch) {
        try {
            return SmallDisk.mount(scratch, 14 * MIB);
        } catch (final IOException refused) {
            return abort(refused.toString());
        }
    }
}

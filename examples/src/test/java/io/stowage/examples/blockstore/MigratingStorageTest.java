package io.stowage.examples.blockstore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.junit.jupiter.api.Assumptions.abort;

import io.stowage.client.chunk.ChunkIdentity;
import io.stowage.client.keeper.SegmentFence;
import io.stowage.client.keeper.StoredSegment;
import io.stowage.codecs.Tier;
import io.stowage.faults.SmallDisk;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Random;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the states that a migration passes through. {@link ReleasedStoresTest} migrates whole stores. */
class MigratingStorageTest {
    private static final int MIB = 1 << 20;
    private static final SegmentVersion OLD = new SegmentVersion(5, 2);
    private static final SegmentVersion NEW = new SegmentVersion(6, 2);
    private static final SegmentAddress FIRST = address(1);

    private final byte[] data = new byte[MIB];

    @TempDir
    private Path directory;

    MigratingStorageTest() {
        new Random(1).nextBytes(data);
    }

    @Test
    void shouldServeAnOldFileAsUnverifiedAndImportItBeforeAChange() throws IOException {
        Arrays.fill(data, 0, MIB - 10, (byte) 0);
        final Path file = writeOld("thin", 1);
        try (Disk disk = new Disk(directory)) {
            final MigratingStorage storage = disk.manager(1).storage(Tier.CAPACITY);
            assertStored(storage, OLD);
            assertThat(storage.isVerified(FIRST.read(0, 1))).isFalse();
            assertThat(disk.thinBytes(Tier.CAPACITY)).isEqualTo(MIB);
            assertThat(disk.manager(2).storage(Tier.CAPACITY).list()).isEmpty();

            storage.write(FIRST.write(NEW, 1, new byte[0]));

            assertThat(file).doesNotExist();
            assertStored(storage, NEW);
            assertThat(storage.isVerified(FIRST.read(0, 1))).isFalse();
            assertThat(disk.thinBytes(Tier.CAPACITY)).isEqualTo(MIB / 4);
        }
    }

    @Test
    void shouldRepeatAnImportThatWasInterrupted() throws IOException {
        writeOld("thick", 1);
        try (Disk disk = new Disk(directory)) {
            final MigratingStorage storage = disk.manager(1).storage(Tier.CAPACITY);
            storage.files()
                    .importSegment(
                            FIRST.create(SegmentVersion.unpack(0), MIB, 0, new byte[0]),
                            new ByteArrayInputStream(data, 0, 100));
            assertStored(storage, OLD);

            storage.migrate(FIRST);

            assertStored(storage, OLD);
            assertThat(storage.old().list()).isEmpty();
        }
    }

    @Test
    void shouldIgnoreAnOldFileWhoseDeletionWasLost() throws IOException {
        writeOld("thick", 1);
        try (Disk disk = new Disk(directory)) {
            final MigratingStorage storage = disk.manager(1).storage(Tier.CAPACITY);
            storage.write(FIRST.write(NEW, 0, new byte[0]));
            writeOld("thick", 1);
            assertStored(storage, NEW);

            storage.migrate(FIRST);

            assertStored(storage, NEW);
            assertThat(storage.old().list()).isEmpty();
        }
    }

    @Test
    void shouldServeReadsAndDeletionsOnAFullDiskAndMigrateInTheSpaceOfOneSegment() throws IOException {
        try (SmallDisk small = mount()) {
            directory = small.root();
            for (int extent = 1; extent <= 8; extent++) {
                writeOld(extent % 2 == 0 ? "thin" : "thick", extent);
            }
            try (Disk disk = new Disk(directory)) {
                final MigratingStorage storage = disk.manager(1).storage(Tier.CAPACITY);
                small.fillUpTo(64 << 10);
                assertThatIOException().isThrownBy(() -> storage.write(FIRST.write(NEW, 0, new byte[1])));
                assertStored(storage, OLD);

                storage.delete(address(8).request());
                for (final SegmentAddress address : storage.old().list()) {
                    storage.migrate(address);
                    assertThat(storage.files().read(address.read(0, MIB))).isEqualTo(data);
                }

                assertThat(storage.files().list()).hasSize(7);
            }
        }
    }

    @Test
    void shouldKeepTheFenceAndMakeItUnreadableForOldDaemons() throws IOException {
        new ChunkIdentity(new UUID(1, 2), 1, "127.0.0.1", 1).write(directory);
        final Path oldFence = directory.resolve("fence-1");
        SegmentFence.open(oldFence).raise(7);

        for (int start = 0; start < 2; start++) {
            try (Disk disk = new Disk(directory)) {
                assertThat(disk.manager(1).server().fence().raise(0)).isEqualTo(7);
            }
            assertThatIOException().isThrownBy(() -> SegmentFence.open(oldFence));
        }
    }

    private void assertStored(final MigratingStorage storage, final SegmentVersion version) throws IOException {
        assertThat(storage.generation(FIRST.request())).isEqualTo(version.pack());
        assertThat(storage.list()).containsOnlyOnce(new StoredSegment(1, 1, version.pack()));
        assertThat(storage.read(FIRST.read(3, 2 * MIB))).isEqualTo(Arrays.copyOfRange(data, 3, MIB));
    }

    private Path writeOld(final String provision, final int extent) throws IOException {
        final byte[] content = ByteBuffer.allocate(Long.BYTES + data.length)
                .putLong(0x0300_0000_0000_0005L)
                .put(data)
                .array();
        return Files.write(Files.createDirectories(directory.resolve(provision)).resolve("1-1-" + extent), content);
    }

    private static SegmentAddress address(final long extent) {
        return new SegmentAddress(1, 1, Tier.CAPACITY, extent);
    }

    private SmallDisk mount() {
        try {
            return SmallDisk.mount(directory, 12 * MIB);
        } catch (final IOException refused) {
            return abort(refused.toString());
        }
    }
}

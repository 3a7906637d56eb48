package io.stowage.examples.blockstore;

import static io.stowage.client.keeper.SegmentStorage.BLOCK_BYTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stowage.client.StowageException;
import io.stowage.client.keeper.FencingToken;
import io.stowage.client.keeper.KeeperStatus;
import io.stowage.client.keeper.SegmentRequest.Operation;
import io.stowage.codecs.Tier;
import io.stowage.sqlite.SqliteExtentTable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests erasure-coded I/O. The store has no fast tier, so a tiered volume is erasure-coded from its first write. */
@Timeout(120)
class ShardsTest {
    private static final int BYTES = 20_000;

    private final Random random = new Random(1);
    private final byte[] expected = new byte[BYTES];

    @Test
    void shouldReadAndWriteAnyBytesWhileEachShardInTurnIsLostAndRebuilt(@TempDir final Path directory)
            throws IOException, InterruptedException {
        try (LocalStore store = new LocalStore(directory, 3, "1G")) {
            final Volumes volumes = store.volumes();
            assertThatThrownBy(() -> volumes.create("pinned", BYTES, VolumeType.PINNED))
                    .isInstanceOf(StowageException.class);
            final Volume volume = volumes.create("coded", BYTES, VolumeType.TIERED);
            writeAndRead(volumes, volume);
            final long extent = volume.extentAt(0);
            assertThat(store.content(1, extent, BYTES)).endsWith(new byte[BYTES / 3]);

            for (int disk = 1; disk <= 3; disk++) {
                Files.delete(store.thinFile(disk, extent));
                assertThat(volumes.read(volume, 0, BYTES)).isEqualTo(expected);
                writeAndRead(volumes, volume);
                while (!volumes.describe().contains(KeeperStatus.SETTLED.toString())) {
                    final String page = volumes.describe();
                    assertThat(page.contains("stale extents: [" + volume.extentAt(0) + "]"))
                            .as(page)
                            .isEqualTo(page.contains("stale=1"));
                    assertThat(volumes.read(volume, 0, BYTES)).isEqualTo(expected);
                }
                assertThat(store.thinFile(disk, extent)).exists();
            }
        }
    }

    @Test
    void shouldRepairShardsThatEachHaveAnotherDamagedBlock(@TempDir final Path directory)
            throws IOException, InterruptedException {
        try (LocalStore store = new LocalStore(directory, 3, "1G")) {
            final Volume volume = store.volumes().create("coded", BYTES, VolumeType.TIERED);
            final long extent = volume.extentAt(0);
            random.nextBytes(expected);
            store.volumes().write(volume, 0, expected);
            for (int disk = 1; disk <= 3; disk++) {
                store.damage(disk, extent, (disk - 1) * BLOCK_BYTES + 5);
            }

            assertThat(store.volumes().read(volume, 0, BYTES)).isEqualTo(expected);

            for (int disk = 1; disk <= 3; disk++) {
                assertThat(store.content(disk, extent, BYTES))
                        .isEqualTo(Arrays.copyOf(
                                ErasureCode.encode(expected)[
                                        store.version(disk, extent).shard()],
                                BYTES));
            }
        }
    }

    /** A read omits the zeros at its end, so the second pass gets less from its source than the first. */
    @Test
    void shouldOverwriteABlockThatHasBecomeZerosDuringItsConversion(@TempDir final Path directory)
            throws IOException, InterruptedException {
        try (LocalStore store = new LocalStore(directory, 3, "1G", "64M")) {
            final Volume volume = store.volumes().create("pinned", BYTES, VolumeType.PINNED);
            random.nextBytes(expected);
            store.volumes().write(volume, 0, expected);
            store.volumes().close();
            final Copier copier = conversionIntoShards(store, volume.extentAt(0));
            copier.create().join();
            copier.copyBlock(0, Copier.BLOCK_BYTES).join();
            assertThat(store.content(1, volume.extentAt(0), 256)).isEqualTo(Arrays.copyOf(expected, 256));

            store.write(new SegmentAddress(1, 1, Tier.PERFORMANCE, volume.extentAt(0)), new byte[BYTES]);
            copier.copyBlock(0, Copier.BLOCK_BYTES).join();

            assertThat(store.content(1, volume.extentAt(0), BYTES)).containsOnly(0);
        }
    }

    private static Copier conversionIntoShards(final LocalStore store, final long id) throws IOException {
        final long epoch =
                store.send(Operation.FENCE, 1, FencingToken.NONE).join().epoch();
        try (SqliteExtentTable table = SqliteExtentTable.openExisting(store.table())) {
            return new Copier(
                    new Daemons(1),
                    new FencingToken(epoch + 1, 1),
                    Objects.requireNonNull(table.extent(id)),
                    List.of(store.chunk(1)),
                    Layout.CODED.kind,
                    List.of(store.chunk(1), store.chunk(2), store.chunk(3)),
                    0);
        }
    }

    private void writeAndRead(final Volumes volumes, final Volume volume) throws IOException, InterruptedException {
        for (int i = 0; i < 10; i++) {
            final byte[] data = new byte[1 + random.nextInt(1_500)];
            random.nextBytes(data);
            final int offset = random.nextInt(BYTES - data.length);
            System.arraycopy(data, 0, expected, offset, data.length);
            volumes.write(volume, offset, data);

            final int from = random.nextInt(offset + 1);
            assertThat(volumes.read(volume, from, BYTES - from)).isEqualTo(Arrays.copyOfRange(expected, from, BYTES));
        }
    }
}

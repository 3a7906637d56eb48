package io.stowage.examples.blockstore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stowage.client.StowageException;
import io.stowage.client.keeper.KeeperStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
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
            assertThat(Files.size(shard(store, 1).getFirst())).isLessThan(BYTES * 2 / 3);

            for (int disk = 1; disk <= 3; disk++) {
                Files.delete(shard(store, disk).getFirst());
                assertThat(volumes.read(volume, 0, BYTES)).isEqualTo(expected);
                writeAndRead(volumes, volume);
                while (!volumes.describe().contains(KeeperStatus.SETTLED.toString())) {
                    final String page = volumes.describe();
                    assertThat(page.contains("stale extents: [" + volume.extentAt(0) + "]"))
                            .as(page)
                            .isEqualTo(page.contains("stale=1"));
                    assertThat(volumes.read(volume, 0, BYTES)).isEqualTo(expected);
                }
                assertThat(shard(store, disk)).hasSize(1);
            }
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

    private static List<Path> shard(final LocalStore store, final int disk) throws IOException {
        try (Stream<Path> files = Files.list(store.disk(disk).resolve("thin"))) {
            return files.toList();
        }
    }
}

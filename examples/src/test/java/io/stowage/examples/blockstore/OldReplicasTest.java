package io.stowage.examples.blockstore;

import static io.stowage.client.keeper.SegmentStorage.BLOCK_BYTES;
import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.codecs.ConfigKey;
import io.stowage.codecs.Tier;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests an extent whose three replicas are files of 0.8, each with a fault that no checksum shows. */
@Tag("slow")
@Timeout(240)
class OldReplicasTest {
    private static final int DISKS = 3;

    private final byte[] data = new byte[4 * BLOCK_BYTES];

    @AutoClose
    private final LocalStore store;

    OldReplicasTest(@TempDir final Path directory) throws IOException {
        new Random(1).nextBytes(data);
        store = new LocalStore(directory, DISKS, "1G", "64M");
    }

    @Test
    void shouldReadAndKeepWhatTheMajorityHas() throws Exception {
        final Volume volume = withFaultyOldReplicas(VolumeType.THIN, Tier.CAPACITY);

        for (int read = 0; read < DISKS; read++) {
            assertThat(store.volumes().read(volume, 0, data.length)).isEqualTo(data);
        }

        for (int disk = 1; disk <= DISKS; disk++) {
            assertThat(store.content(disk, volume.extentAt(0), data.length)).isEqualTo(data);
        }
    }

    @Test
    void shouldCompareThemBeforeTheyAreConvertedIntoShards() throws Exception {
        final Volume volume = withFaultyOldReplicas(VolumeType.TIERED, Tier.PERFORMANCE);

        store.configure(List.of(ConfigKey.SINK_SLOW_PPM, ConfigKey.SINK_NORMAL_PPM, ConfigKey.SINK_FAST_PPM), 0);
        while (!store.volumes().describe().contains("sunk=1")) {
            store.volumes().poll();
            Thread.sleep(10);
        }

        assertThat(store.volumes().read(volume, 0, data.length)).isEqualTo(data);
    }

    /** Two replicas have a flipped bit. The third has lost the write that lengthened it. */
    private Volume withFaultyOldReplicas(final VolumeType type, final Tier tier) throws Exception {
        final Volume volume = store.volumes().create("disk", 1 << 20, type);
        store.volumes().write(volume, 0, data);
        for (int disk = 1; disk <= DISKS; disk++) {
            final byte[] faulty = Arrays.copyOf(data, disk == DISKS ? 3 * BLOCK_BYTES : data.length);
            if (disk < DISKS) {
                faulty[disk * BLOCK_BYTES] ^= 1;
            }
            store.replaceByOldFile(new SegmentAddress(1, disk, tier, volume.extentAt(0)), faulty);
        }
        return volume;
    }
}

package io.stowage.system.blockstore;

import static io.stowage.system.blockstore.SegmentFile.BLOCK_BYTES;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Random;

/** A volume of one extent that is written once, and whose blocks are then damaged again and again. */
final class DamagedVolume {
    private static final String NAME = "damaged";
    private static final int BYTES = 4 << 20;

    private final BlockStore store;
    private final Random random;
    private final byte[] data = new byte[BYTES];
    private final String extent;

    /** Creates the store's first volume. */
    DamagedVolume(final BlockStore store, final long seed) throws IOException {
        this.store = store;
        random = new Random(seed);
        random.nextBytes(data);
        store.request("PUT", "/" + NAME + "/4M");
        try (NbdClient client = new NbdClient(store.nbdPort(), NAME)) {
            client.write(0, data);
        }
        store.awaitConsistent();
        assertThat(store.replicas()).hasSize(1);
        extent = store.replicas().keySet().iterator().next();
    }

    /** Damages another block in each replica, and reads the volume until all are repaired. */
    void damageAndAwaitRepair() throws IOException {
        final List<File> files = files();
        final long firstBlock = random.nextInt(BYTES / BLOCK_BYTES - files.size());
        for (int replica = 0; replica < files.size(); replica++) {
            new SegmentFile(files.get(replica))
                    .damageData((firstBlock + replica) * BLOCK_BYTES + random.nextInt(BLOCK_BYTES));
        }
        assertThat(difference()).as("the damage").isNotEmpty();
        store.await(() -> {
            requireCorrectRead();
            return difference();
        });
    }

    private List<File> files() {
        return Objects.requireNonNull(store.replicas().get(extent));
    }

    private void requireCorrectRead() {
        try (NbdClient client = new NbdClient(store.nbdPort(), NAME)) {
            assertThat(Arrays.mismatch(client.read(0, BYTES), data))
                    .as("the first wrong byte")
                    .isNegative();
        } catch (final IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private String difference() {
        try {
            SegmentFile.requireAgreement(files(), SegmentFile.Code.REPLICAS);
            return "";
        } catch (final AssertionError | IOException different) {
            return different.toString();
        }
    }
}

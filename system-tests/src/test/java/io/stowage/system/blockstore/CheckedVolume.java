package io.stowage.system.blockstore;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;

/** An NBD client for one volume of the block store. It records what it writes, so that the contents can be verified. */
final class CheckedVolume implements AutoCloseable {
    private static final int BLOCK_BYTES = 16 << 10;
    private static final int EXTENT_BYTES = 4 << 20;
    private static final int BLOCKS_PER_EXTENT = EXTENT_BYTES / BLOCK_BYTES;

    private final NbdClient client;
    private final int extents;

    /** The random seed of each written block's contents, by block number. */
    private final Map<Integer, Long> written = new HashMap<>();

    /** Creates the volume and writes the last block of each extent, so that thin extents do not grow afterwards. */
    CheckedVolume(final BlockStore store, final String provision, final int extents, final Random random)
            throws IOException {
        this.extents = extents;
        store.request("PUT", "/" + provision + "/" + (extents * (EXTENT_BYTES >> 20)) + "M/" + provision);
        client = new NbdClient(store.nbdPort(), provision);
        for (int extent = 1; extent <= extents; extent++) {
            write(extent * BLOCKS_PER_EXTENT - 1, random.nextLong());
        }
    }

    void writeRandomBlock(final Random random) throws IOException {
        write(random.nextInt(extents * BLOCKS_PER_EXTENT), random.nextLong());
    }

    /** Reads the whole volume, and asserts that it contains what was written. */
    void verifyContents() throws IOException {
        for (int extent = 0; extent < extents; extent++) {
            final byte[] expected = new byte[EXTENT_BYTES];
            for (int i = 0; i < BLOCKS_PER_EXTENT; i++) {
                final Long seed = written.get(extent * BLOCKS_PER_EXTENT + i);
                if (seed != null) {
                    System.arraycopy(block(seed), 0, expected, i * BLOCK_BYTES, BLOCK_BYTES);
                }
            }
            assertThat(Arrays.mismatch(client.read((long) extent * EXTENT_BYTES, EXTENT_BYTES), expected))
                    .as("first wrong byte of extent %d", extent)
                    .isNegative();
        }
    }

    private void write(final int block, final long seed) throws IOException {
        client.write((long) block * BLOCK_BYTES, block(seed));
        written.put(block, seed);
    }

    private static byte[] block(final long seed) {
        final byte[] bytes = new byte[BLOCK_BYTES];
        new Random(seed).nextBytes(bytes);
        return bytes;
    }

    @Override
    public void close() throws IOException {
        client.close();
    }
}

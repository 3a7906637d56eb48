package io.stowage.system.blockstore;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;

/** An NBD client for one volume of the block store. It records what it writes, so that the contents can be verified. */
final class CheckedVolume implements AutoCloseable {
    private static final int BLOCK_BYTES = 16 << 10;
    private static final int EXTENT_BYTES = 4 << 20;
    private static final int BLOCKS_PER_EXTENT = EXTENT_BYTES / BLOCK_BYTES;

    private static final int GREETING_BYTES = 18;
    private static final long OPTION_MAGIC = 0x49484156454F5054L;
    private static final int REQUEST_MAGIC = 0x25609513;
    private static final int OPT_GO = 7;
    private static final int REP_ACK = 1;
    private static final int REP_INFO = 3;
    private static final int CMD_READ = 0;
    private static final int CMD_WRITE = 1;

    private final Socket socket;
    private final DataInputStream in;
    private final DataOutputStream out;
    private final int extents;

    /** The random seed of each written block's contents, by block number. */
    private final Map<Integer, Long> written = new HashMap<>();

    /** Creates the volume and writes the last block of each extent, so that thin extents do not grow afterwards. */
    CheckedVolume(final BlockStore store, final String provision, final int extents, final Random random)
            throws IOException {
        this.extents = extents;
        store.request("PUT", "/" + provision + "/" + (extents * (EXTENT_BYTES >> 20)) + "M/" + provision);
        socket = new Socket(InetAddress.getLoopbackAddress(), store.nbdPort());
        socket.setTcpNoDelay(true);
        in = new DataInputStream(socket.getInputStream());
        out = new DataOutputStream(new BufferedOutputStream(socket.getOutputStream()));
        open(provision);
        for (int extent = 1; extent <= extents; extent++) {
            write(extent * BLOCKS_PER_EXTENT - 1, random.nextLong());
        }
    }

    private void open(final String name) throws IOException {
        in.skipNBytes(GREETING_BYTES);
        out.writeInt(1);
        out.writeLong(OPTION_MAGIC);
        out.writeInt(OPT_GO);
        out.writeInt(Integer.BYTES + name.length() + Short.BYTES);
        out.writeInt(name.length());
        out.writeBytes(name);
        out.writeShort(0);
        out.flush();
        for (final int expected : new int[] {REP_INFO, REP_ACK}) {
            in.skipNBytes(Long.BYTES + Integer.BYTES);
            assertThat(in.readInt()).isEqualTo(expected);
            in.skipNBytes(in.readInt());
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
            request(CMD_READ, (long) extent * EXTENT_BYTES, EXTENT_BYTES, new byte[0]);
            assertThat(Arrays.mismatch(in.readNBytes(EXTENT_BYTES), expected))
                    .as("first wrong byte of extent %d", extent)
                    .isNegative();
        }
    }

    private void write(final int block, final long seed) throws IOException {
        request(CMD_WRITE, (long) block * BLOCK_BYTES, BLOCK_BYTES, block(seed));
        written.put(block, seed);
    }

    private static byte[] block(final long seed) {
        final byte[] bytes = new byte[BLOCK_BYTES];
        new Random(seed).nextBytes(bytes);
        return bytes;
    }

    private void request(final int command, final long offset, final int length, final byte[] data) throws IOException {
        out.writeInt(REQUEST_MAGIC);
        out.writeInt(command);
        out.writeLong(0);
        out.writeLong(offset);
        out.writeInt(length);
        out.write(data);
        out.flush();
        in.skipNBytes(Integer.BYTES);
        assertThat(in.readInt()).as("error at byte %d", offset).isZero();
        in.skipNBytes(Long.BYTES);
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}

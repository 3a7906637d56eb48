package io.stowage.system.blockstore;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;

/** A connection to one volume. An NBD error fails the test, and a lost connection throws an {@link IOException}. */
public final class NbdClient implements AutoCloseable {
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

    public NbdClient(final int port, final String volume) throws IOException {
        socket = new Socket(InetAddress.getLoopbackAddress(), port);
        socket.setTcpNoDelay(true);
        in = new DataInputStream(socket.getInputStream());
        out = new DataOutputStream(new BufferedOutputStream(socket.getOutputStream()));
        open(volume);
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

    public byte[] read(final long offset, final int length) throws IOException {
        request(CMD_READ, offset, length, new byte[0]);
        final byte[] data = new byte[length];
        in.readFully(data);
        return data;
    }

    public void write(final long offset, final byte[] data) throws IOException {
        request(CMD_WRITE, offset, data.length, data);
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

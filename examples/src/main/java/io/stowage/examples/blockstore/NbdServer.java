package io.stowage.examples.blockstore;

import io.stowage.client.StowageException;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** One connection of the network block device protocol: the "fixed newstyle" handshake, then simple replies. Each volume is an export. */
final class NbdServer {
    private static final long NBD_MAGIC = 0x4e42444d41474943L;
    private static final long OPTION_MAGIC = 0x49484156454F5054L;
    private static final long OPTION_REPLY_MAGIC = 0x3e889045565a9L;
    private static final int REQUEST_MAGIC = 0x25609513;
    private static final int REPLY_MAGIC = 0x67446698;
    private static final int FIXED_NEWSTYLE = 1;
    private static final int OPT_INFO = 6;
    private static final int OPT_GO = 7;
    private static final int REP_ACK = 1;
    private static final int REP_INFO = 3;
    private static final int REP_ERR_UNSUP = 0x80000001;
    private static final int REP_ERR_UNKNOWN = 0x80000006;
    private static final int CMD_READ = 0;
    private static final int CMD_WRITE = 1;
    private static final int CMD_DISC = 2;
    private static final int EIO = 5;
    private static final int EINVAL = 22;
    private static final int ENOSPC = 28;
    private static final int MAX_BYTES = 32 << 20;

    /** Has flags, and takes several connections. No flush: each write is on the disks when it is answered. */
    private static final short EXPORT_FLAGS = 1 | 256;

    private final Volumes volumes;
    private final DataInputStream in;
    private final DataOutputStream out;

    private NbdServer(final Socket socket, final Volumes volumes) throws IOException {
        this.volumes = volumes;
        socket.setTcpNoDelay(true);
        in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
        out = new DataOutputStream(new BufferedOutputStream(socket.getOutputStream()));
    }

    static void start(final int port, final Volumes volumes) throws IOException {
        final ServerSocket listener = new ServerSocket(port, 0, InetAddress.getLoopbackAddress());
        Thread.ofPlatform().start(() -> {
            try (listener) {
                while (true) {
                    final Socket socket = listener.accept();
                    Thread.ofPlatform().start(() -> serve(socket, volumes));
                }
            } catch (final IOException failure) {
                System.err.println("NBD takes no more connections: " + failure);
            }
        });
    }

    private static void serve(final Socket socket, final Volumes volumes) {
        try (socket) {
            final NbdServer server = new NbdServer(socket, volumes);
            final Volume volume = server.handshake();
            while (volume != null && server.answer(volume)) {
                server.out.flush();
            }
        } catch (final IOException | InterruptedException _) {
            // The client has gone.
        }
    }

    private @Nullable Volume handshake() throws IOException {
        out.writeLong(NBD_MAGIC);
        out.writeLong(OPTION_MAGIC);
        out.writeShort(FIXED_NEWSTYLE);
        out.flush();
        in.readInt();
        while (in.readLong() == OPTION_MAGIC) {
            final int option = in.readInt();
            final byte[] data = readBytes(in.readInt());
            if ((option != OPT_INFO && option != OPT_GO) || data.length < Integer.BYTES) {
                reply(option, REP_ERR_UNSUP, new byte[0]);
                continue;
            }
            final int nameBytes = Math.clamp(ByteBuffer.wrap(data).getInt(), 0, data.length - Integer.BYTES);
            final Volume volume = volumes.all().get(new String(data, Integer.BYTES, nameBytes, StandardCharsets.UTF_8));
            if (volume == null) {
                reply(option, REP_ERR_UNKNOWN, Http.text("no such volume"));
                continue;
            }
            final ByteBuffer export = ByteBuffer.allocate(12).putShort((short) 0);
            reply(
                    option,
                    REP_INFO,
                    export.putLong(volume.bytes()).putShort(EXPORT_FLAGS).array());
            reply(option, REP_ACK, new byte[0]);
            if (option == OPT_GO) {
                return volume;
            }
        }
        return null;
    }

    private void reply(final int option, final int type, final byte[] data) throws IOException {
        out.writeLong(OPTION_REPLY_MAGIC);
        out.writeInt(option);
        out.writeInt(type);
        out.writeInt(data.length);
        out.write(data);
        out.flush();
    }

    /** False at the end of the connection. */
    private boolean answer(final Volume volume) throws IOException, InterruptedException {
        final int magic = in.readInt();
        final int command = in.readInt() & 0xFFFF;
        final long cookie = in.readLong();
        final long offset = in.readLong();
        final int length = in.readInt();
        if (magic != REQUEST_MAGIC || command == CMD_DISC || length < 0 || length > MAX_BYTES) {
            return false;
        }
        final byte[] data = command == CMD_WRITE ? readBytes(length) : new byte[length];
        final boolean isValid = command <= CMD_WRITE && offset >= 0 && offset <= volume.bytes() - length;
        final int error = isValid ? transfer(volume, command == CMD_WRITE, offset, data) : EINVAL;
        out.writeInt(REPLY_MAGIC);
        out.writeInt(error);
        out.writeLong(cookie);
        out.write(data, 0, command == CMD_READ && error == 0 ? length : 0);
        return true;
    }

    /** Extent by extent. */
    private int transfer(final Volume volume, final boolean isWrite, final long offset, final byte[] data)
            throws InterruptedException {
        try {
            for (int done = 0, piece; done < data.length; done += piece) {
                final long at = offset + done;
                piece = (int) Math.min(data.length - done, Volume.EXTENT_BYTES - at % Volume.EXTENT_BYTES);
                if (isWrite) {
                    volumes.write(volume, at, Arrays.copyOfRange(data, done, done + piece));
                } else {
                    System.arraycopy(volumes.read(volume, at, piece), 0, data, done, piece);
                }
            }
            return 0;
        } catch (final StowageException | IOException failure) {
            System.err.println(volume.name() + ": " + failure.getMessage());
            return failure instanceof StowageException ? ENOSPC : EIO;
        }
    }

    private byte[] readBytes(final int length) throws IOException {
        if (length < 0 || length > MAX_BYTES) {
            throw new IOException("a message of " + length + " bytes");
        }
        final byte[] data = new byte[length];
        in.readFully(data);
        return data;
    }
}

package io.stowage.examples.blockstore;

import io.stowage.client.StowageException;
import io.stowage.codecs.wire.FileErrors;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Arrays;

/**
 * Serves one connection of the network block device (NBD) protocol: the {@link NbdHandshake}, then reads and writes
 * with NBD's simple replies.
 */
final class NbdServer {
    private static final int REQUEST_MAGIC = 0x25609513;
    private static final int REPLY_MAGIC = 0x67446698;
    private static final int CMD_READ = 0;
    private static final int CMD_WRITE = 1;
    private static final int CMD_DISC = 2;
    private static final int EIO = 5;
    private static final int EINVAL = 22;
    private static final int ENOSPC = 28;
    private static final int MAX_BYTES = 32 << 20;

    private final Volumes volumes;
    private final DataInputStream in;
    private final DataOutputStream out;

    private NbdServer(final Socket socket, final Volumes volumes) throws IOException {
        this.volumes = volumes;
        socket.setTcpNoDelay(true);
        in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
        out = new DataOutputStream(new BufferedOutputStream(socket.getOutputStream()));
    }

    /** Starts a thread that accepts NBD connections on a loopback port until the returned socket is closed. */
    static ServerSocket start(final int port, final Volumes volumes) throws IOException {
        final ServerSocket listener = new ServerSocket(port, 0, InetAddress.getLoopbackAddress());
        Thread.ofPlatform().start(() -> {
            try (listener) {
                while (true) {
                    final Socket socket = listener.accept();
                    Thread.ofPlatform().start(() -> serve(socket, volumes));
                }
            } catch (final IOException failure) {
                System.err.println("the NBD listener stopped: " + failure);
            }
        });
        return listener;
    }

    private static void serve(final Socket socket, final Volumes volumes) {
        try (socket) {
            final NbdServer server = new NbdServer(socket, volumes);
            final Volume volume = new NbdHandshake(volumes, server.in, server.out).negotiate();
            while (volume != null && server.serveRequest(volume)) {
                server.out.flush();
            }
        } catch (final IOException | InterruptedException _) {
            // The client disconnected.
        }
    }

    /** Reads and serves one request. Returns false if the connection must be closed. */
    private boolean serveRequest(final Volume volume) throws IOException, InterruptedException {
        final int magic = in.readInt();
        final int command = in.readInt() & 0xFFFF;
        final long cookie = in.readLong();
        final long offset = in.readLong();
        final int length = in.readInt();
        final boolean isValid = command <= CMD_WRITE && length >= 0 && length <= MAX_BYTES;
        if (magic != REQUEST_MAGIC || command == CMD_DISC || (command == CMD_WRITE && !isValid)) {
            return false;
        }
        final byte[] data = new byte[isValid ? length : 0];
        if (command == CMD_WRITE) {
            in.readFully(data);
        }
        final int error;
        if (isValid && offset >= 0 && offset <= volume.bytes() - length) {
            error = transfer(volume, command == CMD_WRITE, offset, data);
        } else {
            error = command == CMD_WRITE ? ENOSPC : EINVAL;
        }
        out.writeInt(REPLY_MAGIC);
        out.writeInt(error);
        out.writeLong(cookie);
        out.write(data, 0, command == CMD_READ && error == 0 ? length : 0);
        return true;
    }

    /** Reads or writes the range one extent at a time. Returns 0 or an NBD error code. */
    private int transfer(final Volume volume, final boolean isWrite, final long offset, final byte[] data)
            throws IOException, InterruptedException {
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
        } catch (final StowageException | IOException | UncheckedIOException failure) {
            System.err.println(volume.name() + ": " + FileErrors.describe(failure));
            // A replaced manager disconnects instead, so that the client can retry with its successor.
            volumes.poll();
            return failure instanceof StowageException ? ENOSPC : EIO;
        }
    }
}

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
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import org.agrona.CloseHelper;

/**
 * Serves one connection of the network block device (NBD) protocol: the {@link NbdHandshake}, then reads, writes and trims
 * with NBD's simple replies. Each request has a thread of its own, so they overlap, and may end in any order.
 */
final class NbdServer {
    private static final int REQUEST_MAGIC = 0x25609513;
    private static final int REPLY_MAGIC = 0x67446698;
    private static final int CMD_READ = 0;
    private static final int CMD_WRITE = 1;
    private static final int CMD_DISC = 2;
    private static final int CMD_TRIM = 4;
    private static final int EIO = 5;
    private static final int EINVAL = 22;
    private static final int ENOSPC = 28;
    private static final int MAX_BYTES = 32 << 20;

    /** The data of a connection's requests in flight. Further ones wait in the socket. */
    private static final int WINDOW_BYTES = 16 << 20;

    private static final int MAX_REQUESTS = 64;

    private final Socket socket;
    private final Semaphore window = new Semaphore(WINDOW_BYTES);
    private final Volumes volumes;
    private final DataInputStream in;
    private final DataOutputStream out;

    private NbdServer(final Socket socket, final Volumes volumes) throws IOException {
        this.socket = socket;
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
        // Closing the executor waits for the requests in flight, as NBD's disconnect requires.
        try (socket;
                ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            final NbdServer server = new NbdServer(socket, volumes);
            final Volume volume = new NbdHandshake(volumes, server.in, server.out).negotiate();
            boolean isOpen = volume != null;
            while (isOpen) {
                isOpen = server.startRequest(Objects.requireNonNull(volume), threads);
            }
        } catch (final IOException | InterruptedException _) {
            // The client disconnected.
        }
    }

    /** Reads one request, and starts to serve it. Returns false if the connection must be closed. */
    private boolean startRequest(final Volume volume, final Executor threads) throws IOException, InterruptedException {
        final int magic = in.readInt();
        final int command = in.readInt() & 0xFFFF;
        final long cookie = in.readLong();
        final long offset = in.readLong();
        final long length = Integer.toUnsignedLong(in.readInt());
        final boolean hasData = command <= CMD_WRITE && length <= MAX_BYTES;
        final boolean isValid = hasData || command == CMD_TRIM;
        if (magic != REQUEST_MAGIC || command == CMD_DISC || (command == CMD_WRITE && !isValid)) {
            return false;
        }
        final int bytes = hasData ? (int) length : 0;
        final int share = Math.clamp(bytes, WINDOW_BYTES / MAX_REQUESTS, WINDOW_BYTES);
        window.acquire(share);
        final byte[] data = new byte[bytes];
        if (command == CMD_WRITE) {
            in.readFully(data);
        }
        final boolean isInRange = isValid && offset >= 0 && offset <= volume.bytes() - length;
        threads.execute(() -> {
            boolean isAnswered = false;
            try {
                final int refusal = command == CMD_WRITE ? ENOSPC : EINVAL;
                final int error = isInRange ? execute(volume, command, offset, length, data) : refusal;
                reply(cookie, error, command == CMD_READ && error == 0 ? data : new byte[0]);
                isAnswered = true;
            } catch (final IOException | InterruptedException _) {
                // The client disconnected, or this manager was replaced.
            } finally {
                if (!isAnswered) {
                    CloseHelper.quietClose(socket);
                }
                window.release(share);
            }
        });
        return true;
    }

    private synchronized void reply(final long cookie, final int error, final byte[] data) throws IOException {
        out.writeInt(REPLY_MAGIC);
        out.writeInt(error);
        out.writeLong(cookie);
        out.write(data);
        out.flush();
    }

    /** Carries out a command, one extent at a time. Returns 0 or an NBD error code. */
    private int execute(final Volume volume, final int command, final long offset, final long length, final byte[] data)
            throws IOException, InterruptedException {
        try {
            for (long done = 0; done < length; ) {
                final long at = offset + done;
                final int piece = (int) Math.min(length - done, Volume.EXTENT_BYTES - at % Volume.EXTENT_BYTES);
                switch (command) {
                    case CMD_TRIM -> volumes.discard(volume, at, piece);
                    case CMD_WRITE ->
                        volumes.write(volume, at, Arrays.copyOfRange(data, (int) done, (int) done + piece));
                    default -> System.arraycopy(volumes.read(volume, at, piece), 0, data, (int) done, piece);
                }
                done += piece;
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

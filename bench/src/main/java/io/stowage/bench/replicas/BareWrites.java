package io.stowage.bench.replicas;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import io.stowage.bench.harness.BenchException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import org.agrona.CloseHelper;

/** The least that a durable write of three copies needs: a send, a write and a flush for each. */
final class BareWrites {
    private static final int MESSAGE_BYTES = Long.BYTES + ReplicasBenchmark.BLOCK_BYTES;

    private BareWrites() {}

    /** Serves one copy until the process ends, with a thread for each connection. */
    static void listen(final int port, final Path path, final int bytes) throws IOException {
        final FileChannel file = FileChannel.open(path, CREATE, WRITE);
        // In single blocks, because small writes into the large pages of a large write cost far more.
        for (int at = 0; at < bytes; at += ReplicasBenchmark.BLOCK_BYTES) {
            file.write(ByteBuffer.allocate(ReplicasBenchmark.BLOCK_BYTES), at);
        }
        file.force(true);
        final ServerSocketChannel listener = ServerSocketChannel.open().bind(address(port));
        Thread.ofPlatform().daemon().start(() -> {
            try (listener;
                    file) {
                while (true) {
                    final SocketChannel socket = listener.accept().setOption(StandardSocketOptions.TCP_NODELAY, true);
                    Thread.ofPlatform().daemon().start(() -> serve(socket, file));
                }
            } catch (final IOException failure) {
                throw new BenchException("the baseline's listener has failed: " + failure, failure);
            }
        });
    }

    private static void serve(final SocketChannel socket, final FileChannel file) {
        final ByteBuffer message = ByteBuffer.allocateDirect(MESSAGE_BYTES);
        try (socket) {
            while (fill(socket, message.clear())) {
                final long offset = message.flip().getLong();
                file.write(message, offset);
                file.force(false);
                socket.write(message.clear().limit(1));
            }
        } catch (final IOException failure) {
            throw new BenchException("the baseline's write has failed: " + failure, failure);
        }
    }

    private static boolean fill(final SocketChannel socket, final ByteBuffer buffer) throws IOException {
        while (buffer.hasRemaining()) {
            if (socket.read(buffer) < 0) {
                return false;
            }
        }
        return true;
    }

    /** Returns the writes a second of {@code depth} threads. */
    static double measure(final List<Integer> ports, final int bytes, final int depth, final long durationNs) {
        final Callable<Double> writer = () -> write(ports, bytes, durationNs);
        try (ExecutorService threads = Executors.newFixedThreadPool(depth)) {
            double perSecond = 0;
            for (final Future<Double> each : threads.invokeAll(Collections.nCopies(depth, writer))) {
                perSecond += each.get();
            }
            return perSecond;
        } catch (final ExecutionException | InterruptedException failure) {
            throw new BenchException("the baseline has failed: " + failure, failure);
        }
    }

    private static double write(final List<Integer> ports, final int bytes, final long durationNs) throws IOException {
        final List<SocketChannel> sockets = new ArrayList<>();
        try {
            for (final int port : ports) {
                sockets.add(SocketChannel.open(address(port)).setOption(StandardSocketOptions.TCP_NODELAY, true));
            }
            final ByteBuffer message =
                    ByteBuffer.allocateDirect(MESSAGE_BYTES).put(Long.BYTES, ReplicasBenchmark.block());
            final ByteBuffer reply = ByteBuffer.allocateDirect(1);
            final long startNs = System.nanoTime();
            long count = 0;
            do {
                message.clear()
                        .putLong(
                                0,
                                ReplicasBenchmark.BLOCK_BYTES
                                        * ThreadLocalRandom.current().nextLong(bytes / ReplicasBenchmark.BLOCK_BYTES));
                for (final SocketChannel socket : sockets) {
                    socket.write(message.clear());
                }
                for (final SocketChannel socket : sockets) {
                    if (!fill(socket, reply.clear())) {
                        throw new IOException("a connection was closed");
                    }
                }
                count++;
            } while (System.nanoTime() - startNs < durationNs);
            return 1e9 * (double) count / (double) (System.nanoTime() - startNs);
        } finally {
            CloseHelper.closeAll(sockets);
        }
    }

    private static InetSocketAddress address(final int port) {
        return new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
    }
}

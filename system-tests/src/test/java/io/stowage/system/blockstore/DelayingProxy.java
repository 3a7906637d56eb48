package io.stowage.system.blockstore;

import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.agrona.CloseHelper;

/** An HTTP proxy that delays each request to a storage daemon on loopback, as a slow disk would. */
final class DelayingProxy implements AutoCloseable {
    /** CR LF CR LF. */
    private static final int END_OF_HEAD = 0x0D0A0D0A;

    private static final Pattern LENGTH = Pattern.compile("(?i)\r\ncontent-length: *(\\d+)");

    private final ServerSocket listener = new ServerSocket(0, 256, InetAddress.getLoopbackAddress());
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final AtomicInteger writes = new AtomicInteger();
    private final AtomicInteger peakWrites = new AtomicInteger();
    private final Duration delay;

    @SuppressWarnings("ArrayRecordComponent") // It is never compared.
    private record Message(String head, byte[] bytes) {}

    private record Connection(Socket socket, InputStream in) implements AutoCloseable {
        static Connection of(final Socket socket) throws IOException {
            socket.setTcpNoDelay(true);
            return new Connection(socket, new BufferedInputStream(socket.getInputStream()));
        }

        Message read() throws IOException {
            final StringBuilder text = new StringBuilder();
            for (int lastFour = 0; lastFour != END_OF_HEAD; ) {
                final int next = in.read();
                if (next < 0) {
                    throw new EOFException();
                }
                text.append((char) next);
                lastFour = lastFour << Byte.SIZE | next;
            }
            final String head = text.toString();
            final Matcher length = LENGTH.matcher(head);
            final int bodyBytes = length.find() ? Integer.parseInt(length.group(1)) : 0;
            final byte[] bytes = Arrays.copyOf(head.getBytes(StandardCharsets.ISO_8859_1), head.length() + bodyBytes);
            if (in.readNBytes(bytes, head.length(), bodyBytes) < bodyBytes) {
                throw new EOFException();
            }
            return new Message(head, bytes);
        }

        void write(final Message message) throws IOException {
            socket.getOutputStream().write(message.bytes);
        }

        @Override
        public void close() throws IOException {
            socket.close();
        }
    }

    DelayingProxy(final Duration delay) throws IOException {
        this.delay = delay;
        threads.execute(this::accept);
    }

    /** Returns the options that send a JVM's HTTP requests through this proxy, also those to loopback. */
    List<String> javaOptions() {
        return List.of(
                "-Dhttp.proxyHost=" + listener.getInetAddress().getHostAddress(),
                "-Dhttp.proxyPort=" + listener.getLocalPort(),
                "-Dhttp.nonProxyHosts=");
    }

    /** Returns the most writes of replicas that were in flight at once since the last call. */
    int takePeakWrites() {
        return peakWrites.getAndSet(0);
    }

    private void accept() {
        try {
            while (true) {
                final Socket client = listener.accept();
                threads.execute(() -> serve(client));
            }
        } catch (final IOException _) {
            // The proxy was closed.
        }
    }

    private void serve(final Socket socket) {
        final Map<String, Connection> daemons = new HashMap<>();
        try (Connection client = Connection.of(socket)) {
            while (true) {
                final Message request = client.read();
                final URI target = URI.create(request.head.split(" ", 3)[1]);
                if (!daemons.containsKey(target.getAuthority())) {
                    daemons.put(target.getAuthority(), connect(target));
                }
                client.write(exchange(Objects.requireNonNull(daemons.get(target.getAuthority())), request));
            }
        } catch (final IOException | InterruptedException _) {
            // The connection has ended, or the proxy was closed.
        } finally {
            CloseHelper.quietCloseAll(daemons.values());
        }
    }

    private static Connection connect(final URI target) throws IOException {
        if (!target.getHost().matches("127(\\.\\d+){3}")) {
            throw new IOException(target + " is not on loopback");
        }
        return Connection.of(new Socket(InetAddress.getByName(target.getHost()), target.getPort()));
    }

    private Message exchange(final Connection daemon, final Message request) throws IOException, InterruptedException {
        final int count = request.head.contains("Operation: WRITE") ? 1 : 0;
        peakWrites.accumulateAndGet(writes.addAndGet(count), Math::max);
        try {
            Thread.sleep(delay);
            daemon.write(request);
            return daemon.read();
        } finally {
            writes.addAndGet(-count);
        }
    }

    @Override
    public void close() throws IOException {
        listener.close();
        threads.shutdownNow();
    }
}

package io.stowage.server.http;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.util.Map;
import java.util.function.Consumer;
import org.agrona.CloseHelper;
import org.agrona.concurrent.NanoClock;
import org.jspecify.annotations.Nullable;

/**
 * Serves pages, one request a connection, on one thread that never waits for a caller. Any method reads: HAProxy checks with OPTIONS.
 *
 * <p>A newcomer is never refused, for only its request tells whether it is the supervisor. Where places run out, the address that holds the
 * most gives up the connection that has stood still longest.
 *
 * <p>The socket is bound at once. Netty is loaded on the port's own thread at the first connection, or after ten seconds, so that it takes no
 * processor time from the server's start. Until then connections wait in the backlog.
 */
public final class HttpPort implements AutoCloseable {
    /** Connections that have not asked yet, or have their answer. */
    static final int MAX_QUIET = 512;

    /** Answers that are kept for callers who are still reading. */
    static final int MAX_SENDING = 16;

    /** Requests that wait for one slow page. */
    static final int MAX_WAITING = 32;

    static final int MAX_WAITING_OF_CALLER = 8;

    private static final int BACKLOG = 4096;
    private static final long LOAD_DELAY_MS = 10_000;

    private final ServerSocketChannel socket;
    private final Selector firstConnection;
    private final InetSocketAddress address;
    private final Thread thread;
    private volatile @Nullable PortLoop loop;
    private volatile boolean isClosed;

    /**
     * Listens, and serves until it is closed.
     *
     * @param name   of its threads.
     * @param routes by their exact paths.
     * @param log    takes a line about callers that were cut off or broke off, once a minute at most.
     */
    public HttpPort(
            final String name,
            final InetSocketAddress address,
            final Map<String, Route> routes,
            final NanoClock clock,
            final Consumer<String> log)
            throws IOException {
        socket = ServerSocketChannel.open();
        try {
            this.address = (InetSocketAddress) socket.bind(address, BACKLOG).getLocalAddress();
            firstConnection = Selector.open();
        } catch (final IOException | RuntimeException e) {
            CloseHelper.quietClose(socket);
            throw e;
        }
        thread = Thread.ofPlatform().name(name).daemon().unstarted(() -> run(routes, clock, log));
        thread.start();
    }

    /** Where it listens. */
    public InetSocketAddress address() {
        return address;
    }

    private void run(final Map<String, Route> routes, final NanoClock clock, final Consumer<String> log) {
        try {
            try (firstConnection) {
                socket.configureBlocking(false).register(firstConnection, SelectionKey.OP_ACCEPT);
                firstConnection.select(LOAD_DELAY_MS);
            }
            if (!isClosed) {
                final PortLoop serving = new PortLoop(routes, clock, log);
                loop = serving;
                serving.serve(socket, () -> isClosed);
            }
        } catch (final IOException | RuntimeException | Error e) {
            log.accept("is closed after a failure: " + e);
        } finally {
            CloseHelper.quietClose(socket);
        }
    }

    /** The port is free when this returns. */
    @Override
    public void close() {
        isClosed = true;
        firstConnection.wakeup();
        final PortLoop serving = loop;
        if (serving != null) {
            serving.wakeUp();
        }
        try {
            thread.join();
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}

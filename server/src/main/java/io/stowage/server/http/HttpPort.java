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
 * A read-only HTTP server with one request per connection, whose thread never blocks on a client. Every method is
 * treated as a read, because HAProxy checks with OPTIONS.
 *
 * <p>A new connection is never refused, since it may be a supervisor's health check. At a limit, the address with the
 * most connections loses the one that has been idle longest.
 *
 * <p>The socket is bound immediately. Netty is loaded on the listener thread at the first connection, or after ten
 * seconds, so that it does not slow the server's startup. Until then, connections wait in the backlog.
 */
public final class HttpPort implements AutoCloseable {
    /** The limit on connections that have not sent their request yet, or have received their response. */
    static final int MAX_IDLE = 512;

    /** The limit on responses held in memory for clients that are still reading. */
    static final int MAX_SENDING = 16;

    /** The limit on requests waiting for one slow page. */
    static final int MAX_WAITING = 32;

    static final int MAX_WAITING_PER_ADDRESS = 8;

    private static final int BACKLOG = 4096;
    private static final long LOAD_DELAY_MS = 10_000;

    private final ServerSocketChannel socket;
    private final Selector firstConnection;
    private final InetSocketAddress address;
    private final Thread thread;
    private volatile @Nullable PortLoop loop;
    private volatile boolean isClosed;

    /**
     * Binds the address, and serves until closed.
     *
     * @param name the name prefix of the server's threads.
     * @param routes the routes, by exact path.
     * @param log receives at most one line per minute about failed or evicted connections.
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

    /** Returns the bound address. */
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

    /** Stops the server, and waits until the port is released. */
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

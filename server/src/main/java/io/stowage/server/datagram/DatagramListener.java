package io.stowage.server.datagram;

import io.stowage.codecs.wire.DatagramSeal;
import io.stowage.server.lifecycle.VitalThreads;
import io.stowage.server.lifecycle.Wakeups;
import io.stowage.server.session.SessionContext;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.agrona.CloseHelper;
import org.agrona.ErrorHandler;

/**
 * The UDP listener for chunks that connect by datagrams, with its own thread. Only authenticated frames of open
 * sessions reach the server's main loop. Everything else is answered here, or dropped and counted.
 */
public final class DatagramListener implements AutoCloseable {
    private static final String THREAD_NAME = "stowage-datagrams";
    private static final int SOCKET_BUFFER_LENGTH = 4 << 20;
    private static final int POLL_LIMIT = 64;

    /** The polling interval shortly after a request, while replies from the main loop are expected. */
    private static final long BUSY_PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(1);

    private static final long IDLE_PAUSE_MS = 100;
    private static final long BUSY_NS = TimeUnit.MILLISECONDS.toNanos(20);
    private static final long SWEEP_INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long CLOSE_TIMEOUT_MS = 10_000;

    private final DatagramLink link;
    private final Wakeups wakeups;
    private final ErrorHandler errorHandler;
    private final DatagramChannel channel;
    private final Selector selector;
    private final DatagramSessions sessions;
    private final byte[] in = new byte[DatagramSeal.MAX_LENGTH];
    private final ByteBuffer inBytes = ByteBuffer.wrap(in);
    private final Thread thread = new Thread(this::run, THREAD_NAME);
    private long nowNs;
    private long lastAcceptedNs;
    private long nextSweepNs;
    private volatile boolean isClosed;

    private DatagramListener(
            final InetSocketAddress address,
            final SessionContext settings,
            final long clusterHigh,
            final long clusterLow,
            final int maxSessions,
            final DatagramLink link,
            final DatagramHost host,
            final ErrorHandler errorHandler)
            throws IOException {
        this.link = link;
        this.wakeups = host.wakeups();
        this.errorHandler = errorHandler;
        this.sessions = new DatagramSessions(settings, clusterHigh, clusterLow, maxSessions, link, host, this::send);
        this.channel = DatagramChannel.open();
        try {
            channel.setOption(StandardSocketOptions.SO_RCVBUF, SOCKET_BUFFER_LENGTH);
            channel.setOption(StandardSocketOptions.SO_SNDBUF, SOCKET_BUFFER_LENGTH);
            channel.bind(address);
            channel.configureBlocking(false);
            this.selector = Selector.open();
            channel.register(selector, SelectionKey.OP_READ);
        } catch (final IOException | RuntimeException e) {
            channel.close();
            throw e;
        }
        thread.setDaemon(true);
        thread.setUncaughtExceptionHandler((dead, error) -> errorHandler.onError(VitalThreads.died(dead, error)));
    }

    /**
     * Binds the socket and starts the thread.
     *
     * @param address the address to listen on, with port 0 for any free port.
     * @param errorHandler receives errors that are not caused by a client.
     * @return the listener, to be closed after the main loop.
     * @throws IOException if the address cannot be bound.
     */
    public static DatagramListener open(
            final InetSocketAddress address,
            final SessionContext settings,
            final long clusterHigh,
            final long clusterLow,
            final int maxSessions,
            final DatagramLink link,
            final DatagramHost host,
            final ErrorHandler errorHandler)
            throws IOException {
        final DatagramListener listener =
                new DatagramListener(address, settings, clusterHigh, clusterLow, maxSessions, link, host, errorHandler);
        listener.thread.start();
        return listener;
    }

    /** Returns the bound port. */
    public int port() {
        return channel.socket().getLocalPort();
    }

    /**
     * Returns the number of datagrams that the kernel dropped because the socket's buffer was full. It reads
     * {@code /proc}, so do not call it on a thread that serves requests.
     */
    public long overflowCount() {
        return channel.socket().getLocalSocketAddress() instanceof InetSocketAddress own ? KernelDrops.of(own) : 0;
    }

    private void run() {
        final Runnable wakeUp = selector::wakeup;
        final long busyNs = wakeups.isEnabled() ? BUSY_PAUSE_NS : BUSY_NS;
        while (!isClosed) {
            try {
                nowNs = System.nanoTime();
                final int work = link.pollAnswers(sessions, POLL_LIMIT) + receive();
                if (nowNs - nextSweepNs >= 0) {
                    nextSweepNs = nowNs + SWEEP_INTERVAL_NS;
                    sessions.sweep(nowNs);
                }
                link.sessionCount(sessions.size());
                if (work > 0 && link.hasRequests()) {
                    wakeups.service().wake();
                }
                if (work == 0 && nowNs - lastAcceptedNs < busyNs) {
                    // Park rather than select: a wake-up for each datagram costs more than handling it.
                    LockSupport.parkNanos(BUSY_PAUSE_NS);
                } else if (work == 0) {
                    if (wakeups.datagrams().beginSleep(wakeUp)) {
                        selector.select(
                                wakeups.isEnabled()
                                        ? TimeUnit.NANOSECONDS.toMillis(Wakeups.aligned(Wakeups.LONG_SLEEP_NS))
                                        : IDLE_PAUSE_MS);
                    }
                    wakeups.datagrams().endSleep();
                    selector.selectedKeys().clear();
                }
            } catch (final IOException | RuntimeException e) {
                if (!isClosed) {
                    errorHandler.onError(e);
                }
            }
        }
    }

    private int receive() throws IOException {
        int count = 0;
        while (count < POLL_LIMIT) {
            inBytes.clear();
            final SocketAddress from = channel.receive(inBytes);
            if (from == null) {
                return count;
            }
            count++;
            if (sessions.onDatagram((InetSocketAddress) from, in, inBytes.position(), nowNs)) {
                lastAcceptedNs = nowNs;
            } else {
                link.countDropped();
            }
        }
        return count;
    }

    private void send(final byte[] datagram, final int length, final SocketAddress to) {
        try {
            channel.send(ByteBuffer.wrap(datagram, 0, length), to);
        } catch (final IOException unreachable) {
            link.countDropped();
        }
    }

    @Override
    public void close() {
        isClosed = true;
        selector.wakeup();
        try {
            thread.join(CLOSE_TIMEOUT_MS);
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        CloseHelper.closeAll(errorHandler, selector, channel);
    }
}

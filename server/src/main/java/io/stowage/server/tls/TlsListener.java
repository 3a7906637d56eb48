package io.stowage.server.tls;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.ManualIoEventLoop;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import io.netty.util.concurrent.FastThreadLocalThread;
import io.stowage.codecs.wire.Framing;
import io.stowage.server.config.Key;
import io.stowage.server.driver.SystemLimits;
import io.stowage.server.lifecycle.ServerException;
import io.stowage.server.lifecycle.ServingChecks;
import io.stowage.server.lifecycle.Wakeups;
import io.stowage.server.relay.RelayLink;
import io.stowage.server.session.EndReason;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Instant;
import java.util.Comparator;
import java.util.concurrent.PriorityBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import javax.net.ssl.SSLEngine;
import org.agrona.CloseHelper;
import org.agrona.concurrent.IdleStrategy;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The TLS listener, whose thread alternates between Netty's sockets and the sessions that they carry. It blocks on the
 * sockets until the engine's thread wakes it; where that polls, so does the listener while a reply is pending. Handshake cryptography runs on a
 * second thread, so that a burst of new connections does not delay existing ones.
 */
public final class TlsListener implements AutoCloseable {
    private static final Logger LOGGER = LoggerFactory.getLogger(TlsListener.class);
    private static final int BACKLOG = 4_096;
    private static final int RESERVED_FILES = 2_048;
    private static final int MAX_HANDSHAKES_PER_ADDRESS = 128;

    /** A handshake is scheduled this much later for each one that its address has queued, so that others overtake. */
    private static final long HANDSHAKE_TURN_NS = TimeUnit.MILLISECONDS.toNanos(50);

    /**
     * How long to keep polling after the last work, to catch the next request of a client that sends them in sequence.
     */
    private static final long WARM_NS = TimeUnit.MICROSECONDS.toNanos(200);

    /**
     * How long after the last work to keep polling for a pending reply. A slower reply may be delayed by another
     * millisecond.
     */
    private static final long BUSY_NS = TimeUnit.MILLISECONDS.toNanos(20);

    private static final long BUSY_PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final long EVENT_PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(20);
    private static final long IDLE_PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(200);
    private static final long TICK_NS = TimeUnit.MILLISECONDS.toNanos(500);
    private static final long LOG_INTERVAL_NS = TimeUnit.SECONDS.toNanos(10);
    private static final long CLOSE_TIMEOUT_MS = 10_000;
    private static final long CLOSE_NOTIFY_TIMEOUT_MS = 200;

    private final ListenerHost host;
    private final Certificates certificates;
    private final Connections connections;
    private final FrameServer frames;
    private final SessionProbe probe;
    private final DeferredHandshakes deferred;
    private final AtomicLong turns = new AtomicLong();
    private final @Nullable HttpsSide https;

    /** Netty reuses its objects only on a thread of this class. */
    private final Thread thread = new FastThreadLocalThread(this::run, "stowage-tls");

    private final ManualIoEventLoop loop = new ManualIoEventLoop(thread, NioIoHandler.newFactory());
    private final ThreadPoolExecutor handshakeExecutor = new ThreadPoolExecutor(
            0,
            1,
            1,
            TimeUnit.MINUTES,
            new PriorityBlockingQueue<>(1, Comparator.comparingLong(task -> ((HandshakeTask) task).dueNs)),
            Thread.ofPlatform().daemon().name("stowage-tls-handshakes").factory());
    private volatile @Nullable Channel serverChannel;
    private volatile boolean hasAcceptFailed;
    private long acceptFailedNs;
    private String lastRefusal = "";
    private long loggedCount;
    private long nextLogNs = System.nanoTime();
    private final AtomicLong refusedCount = new AtomicLong();
    private volatile int connectionCount;
    private volatile int port;
    private volatile boolean isClosed;

    private TlsListener(final ListenerHost host, final Certificates certificates, final @Nullable RelayLink relay) {
        final ListenerSettings ctx = host.context();
        final Function<ListenerHost, HttpsSide> httpsFactory = ctx.https();
        this.host = host;
        this.certificates = certificates;
        // Leaked connections must not take the file descriptors of handshakes, the log and the admin listener.
        final long files = SystemLimits.read().openFiles();
        final long usable = files - Math.min(files / 2, RESERVED_FILES);
        this.connections = new Connections((int) Math.min(usable, ctx.config().smallNumber(Key.TLS_MAX_CONNECTIONS)));
        this.probe = new SessionProbe(host);
        this.deferred = new DeferredHandshakes(host);
        this.frames = new FrameServer(host, relay);
        this.https = httpsFactory == null ? null : httpsFactory.apply(host);
        thread.setDaemon(true);
    }

    /**
     * Binds the port and starts the listener.
     *
     * @param host the listener's context, which is closed with it.
     * @param relay the path for batches of requests; null on a standalone server.
     * @throws ServerException if the address or the TLS files cannot be used.
     */
    public static TlsListener open(
            final InetSocketAddress address, final ListenerHost host, final @Nullable RelayLink relay) {
        final TlsListener opened = new TlsListener(host, new Certificates(host.context()), relay);
        opened.thread.start();
        try {
            opened.bind(address);
            return opened;
        } catch (final RuntimeException e) {
            opened.close();
            throw e;
        }
    }

    /** Returns the bound TCP port. */
    public int port() {
        return port;
    }

    /** Returns the number of open connections, including unauthenticated ones. */
    public int connectionCount() {
        return connectionCount;
    }

    /** Returns the number of connections refused because of a limit or a failed TLS handshake. */
    public long refusedCount() {
        return refusedCount.get();
    }

    /** Returns when the listener's certificate expires. */
    public Instant expiry() {
        return certificates.expiry();
    }

    /** Returns whether the listener's certificate is valid for a host name or address. */
    public boolean isCertifiedFor(final String name) {
        return certificates.names().include(name);
    }

    /** Returns the earliest expiry of the listener's CAs, or null if none is known. */
    public @Nullable Instant caExpiry() {
        return certificates.caExpiry();
    }

    /** Returns whether the TLS files have changed and cannot be loaded. */
    public boolean hasReloadFailed() {
        return certificates.hasReloadFailed();
    }

    /** Adds each stage that a client passes in this listener to the checks. */
    public void addTo(final ServingChecks checks) {
        checks.add("the TLS listener's thread, which is blocked", turns::get);
        final ThreadPoolExecutor pool = handshakeExecutor;
        checks.add(
                "the TLS handshake thread, which is blocked",
                () -> pool.getActiveCount() > 0 ? pool.getCompletedTaskCount() : System.nanoTime());
        checks.add("the TLS port, which fails to accept; check ulimit -n", () -> hasAcceptFailed ? 0 : turns.get());
        checks.add("sessions for TLS clients, which do not open; see 'stowage errors'", probe::progress);
    }

    private void bind(final InetSocketAddress address) {
        final ChannelFuture bound = new ServerBootstrap()
                .group(loop)
                .channel(NioServerSocketChannel.class)
                .option(ChannelOption.SO_BACKLOG, BACKLOG)
                .option(ChannelOption.SO_REUSEADDR, true)
                .handler(new ChannelInboundHandlerAdapter() {
                    @Override
                    public void exceptionCaught(final ChannelHandlerContext context, final Throwable error) {
                        hasAcceptFailed = true;
                        acceptFailedNs = System.nanoTime();
                        context.fireExceptionCaught(error);
                    }
                })
                .childHandler(new ChannelInitializer<>() {
                    @Override
                    protected void initChannel(final Channel channel) {
                        accept(channel);
                    }
                })
                .bind(address)
                .awaitUninterruptibly();
        if (!bound.isSuccess()) {
            throw new ServerException(
                    "cannot listen for TLS on TCP " + address.getHostString() + ':' + address.getPort() + " ("
                            + bound.cause().getMessage() + "); free the port, or set another in tls.endpoint",
                    bound.cause());
        }
        serverChannel = bound.channel();
        port = ((InetSocketAddress) bound.channel().localAddress()).getPort();
        host.port(port);
        LOGGER.info("serving TLS on {}:{}; the certificate expires at {}", address.getHostString(), port, expiry());
    }

    private void accept(final Channel channel) {
        hasAcceptFailed = false;
        final long queued = channel.remoteAddress() == null ? Long.MAX_VALUE : connections.queuedHandshakes(channel);
        if (queued >= MAX_HANDSHAKES_PER_ADDRESS) {
            refuse(channel, "too many handshakes from its address are in progress");
            return;
        }
        final Caller caller = connections.register(channel, System.nanoTime());
        // While the table is full, new connections wait in the kernel's backlog, in order.
        channel.parent().config().setAutoRead(connections.makeSpace(caller.acceptedNs()));

        final long dueNs = caller.acceptedNs() + queued * HANDSHAKE_TURN_NS;
        // Other handshakes overtake a chunk's, but not until it times out.
        final long chunkDueNs = dueNs + host.context().sessions().handshakeTimeoutNs() / 2;
        final DeferredHandshakes.HelloHandler hello = deferred.new HelloHandler();
        final HalfClose halfClose = new HalfClose(
                caller,
                connections,
                task -> handshakeExecutor.execute(new HandshakeTask(task, hello.isChunk ? chunkDueNs : dueNs)));
        final SslHandler tls = new SslHandler(certificates.newEngine(), halfClose);
        // Connections enforces the handshake timeout. On close, wait only briefly for a client that does not read.
        tls.setHandshakeTimeoutMillis(0);
        tls.setCloseNotifyFlushTimeoutMillis(CLOSE_NOTIFY_TIMEOUT_MS);
        channel.pipeline().addLast(halfClose, hello, tls, new ProtocolSelector(caller, tls.engine()));
    }

    private record HandshakeTask(Runnable task, long dueNs) implements Runnable {
        @Override
        public void run() {
            task.run();
        }
    }

    private void refuse(final Channel channel, final String why) {
        refusedCount.incrementAndGet();
        lastRefusal = channel.remoteAddress() + ": " + why;
        final var _ = channel.close();
    }

    /**
     * Installs the handlers for the negotiated protocol after the TLS handshake, and closes the connection on any
     * error.
     */
    private final class ProtocolSelector extends CloseOnError {
        private final Caller caller;
        private final SSLEngine engine;

        ProtocolSelector(final Caller caller, final SSLEngine engine) {
            this.caller = caller;
            this.engine = engine;
        }

        @Override
        public void userEventTriggered(final ChannelHandlerContext context, final Object event) {
            if (!(event instanceof SslHandshakeCompletionEvent handshake)) {
                context.fireUserEventTriggered(event);
            } else if (handshake.isSuccess()) {
                installProtocol(context.channel());
            } else if (context.channel().isActive()) {
                // If the client did not send TLS, the message has a full hex dump of its data. Remove that.
                final String message = String.valueOf(handshake.cause().getMessage());
                refuse(context.channel(), message.replaceAll("[0-9a-f]{64,}|\\p{Cntrl}", ""));
            }
        }

        @Override
        public void channelReadComplete(final ChannelHandlerContext context) {
            // Under overload, one pass over the sockets can take many seconds.
            turns.setRelease(turns.getPlain() + 1);
            context.fireChannelReadComplete();
        }

        private void installProtocol(final Channel channel) {
            caller.certificate(Certificates.identityOf(engine.getSession()));
            if (Framing.PROTOCOL.equals(engine.getApplicationProtocol())) {
                channel.pipeline().addLast(frames.accept(caller), new CloseOnError());
            } else if (https != null) {
                https.accept(channel, caller);
                channel.pipeline().addLast(new CloseOnError());
            } else {
                refuse(channel, "it did not ask for " + Framing.PROTOCOL + " by ALPN");
            }
        }
    }

    /** Closes a connection after an error, and reports it unless I/O, TLS or the shutdown caused it. */
    private class CloseOnError extends ChannelInboundHandlerAdapter {
        @Override
        public void exceptionCaught(final ChannelHandlerContext context, final Throwable error) {
            if (!(error instanceof IOException
                    || error.getCause() instanceof IOException
                    || error instanceof RejectedExecutionException
                    || error.getCause() instanceof RejectedExecutionException)) {
                host.errors().onError(error);
            }
            final var _ = context.close();
        }
    }

    private void run() {
        final IdleStrategy idle = host.context().media().idleStrategySupplier().get();
        final Wakeups wakeups = host.context().media().wakeups();
        final Runnable wakeUp = loop::wakeup;
        long workedNs = System.nanoTime();
        long nextTickNs = workedNs;
        long pauseNs = 0;
        while (!isClosed) {
            try {
                int work = awaitSockets(wakeups, wakeUp, pauseNs);
                wakeups.tls().endSleep();
                final long nowNs = System.nanoTime();
                work += frames.poll(nowNs);
                probe.poll(nowNs);
                if (nowNs - nextTickNs >= 0) {
                    nextTickNs = nowNs + TICK_NS;
                    tick(nowNs);
                }
                if (wakeups.isEnabled()) {
                    frames.wakeReceivers(wakeups);
                    pauseNs = work > 0
                            ? 0
                            : wakeups.sleepNs(frames.hasRetries() ? Wakeups.MIN_SLEEP_NS : Wakeups.LONG_SLEEP_NS);
                } else {
                    workedNs = work > 0 ? nowNs : workedNs;
                    pauseNs = pauseAfter(nowNs - workedNs);
                    idle.idle(pauseNs == 0 ? work : 1);
                }
            } catch (final RuntimeException | Error e) {
                // Survive even an OutOfMemoryError: without this thread, the port would stay open but unserved.
                host.errors().onError(e);
                pauseNs = BUSY_PAUSE_NS;
            }
        }
        shutDown();
    }

    private int awaitSockets(final Wakeups wakeups, final Runnable wakeUp, final long pauseNs) {
        if (pauseNs > 0 && !frames.hasSessions() && !frames.hasRetries() && !host.isLeading()) {
            // Only the sockets bring work, so the wake-ups of an election or a replay are ignored.
            return loop.run(Math.max(pauseNs, IDLE_PAUSE_NS));
        }
        return pauseNs > 0 && wakeups.tls().beginSleep(wakeUp) ? loop.run(pauseNs) : loop.runNow();
    }

    /**
     * Returns how many nanoseconds to block on the sockets, given the time {@code quietNs} since the last work; 0 means
     * to poll without blocking. The wait is shortest while a reply is pending, and longest without sessions.
     */
    private long pauseAfter(final long quietNs) {
        if (frames.isAwaiting()) {
            return quietNs < BUSY_NS ? 0 : BUSY_PAUSE_NS;
        }
        if (!frames.hasSessions()) {
            return quietNs == 0 ? 0 : IDLE_PAUSE_NS;
        }
        return quietNs < WARM_NS ? 0 : quietNs < BUSY_NS ? BUSY_PAUSE_NS : EVENT_PAUSE_NS;
    }

    private void tick(final long nowNs) {
        // Allow one handshake timeout for TLS, and one for authentication.
        connections.closeUnauthenticated(nowNs - 2 * host.context().sessions().handshakeTimeoutNs());
        connections.closeRevoked(host.context().sessions().access(), nowNs);
        // A client whose CA was removed must not get a session at the next failover.
        connections.closeStandbys(certificates.loadedNs());
        // Netty retries every second while a connection waits, so an older failure holds up nobody.
        if (nowNs - acceptFailedNs > TimeUnit.SECONDS.toNanos(3)) {
            hasAcceptFailed = false;
        }
        if (serverChannel != null && !hasAcceptFailed) {
            serverChannel.config().setAutoRead(connections.makeSpace(nowNs));
        }
        deferred.poll(nowNs);
        frames.tick();
        turns.incrementAndGet();
        connectionCount = connections.size();
        if (refusedCount() > loggedCount && nowNs - nextLogNs >= 0) {
            nextLogNs = nowNs + LOG_INTERVAL_NS;
            LOGGER.warn(
                    "connections refused before the TLS handshake completed: {}; the last from {}",
                    refusedCount() - loggedCount,
                    lastRefusal);
            loggedCount = refusedCount();
        }
    }

    private void shutDown() {
        CloseHelper.closeAll(host.errors(), https, probe);
        frames.endAll(FrameConnection.refusalOf(EndReason.SERVER_CLOSED));
        frames.poll(System.nanoTime());
        connections.closeAll();
        final var _ = loop.shutdownGracefully(0, CLOSE_NOTIFY_TIMEOUT_MS, TimeUnit.MILLISECONDS);
        while (!loop.isTerminated()) {
            loop.run(BUSY_PAUSE_NS);
        }
    }

    @Override
    public void close() {
        if (serverChannel != null) {
            serverChannel.close().awaitUninterruptibly(CLOSE_TIMEOUT_MS);
        }
        isClosed = true;
        loop.wakeup();
        try {
            thread.join(CLOSE_TIMEOUT_MS);
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        handshakeExecutor.shutdownNow();
        CloseHelper.closeAll(host.errors(), certificates, host);
    }
}

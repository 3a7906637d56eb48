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
import io.stowage.codecs.wire.Framing;
import io.stowage.server.ServerException;
import io.stowage.server.config.Key;
import io.stowage.server.door.Caller;
import io.stowage.server.door.DoorHost;
import io.stowage.server.door.HttpsSide;
import io.stowage.server.door.ListenerSettings;
import io.stowage.server.session.EndReason;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Instant;
import java.util.concurrent.ArrayBlockingQueue;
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
 * The port for TLS, and its thread, which serves Netty's sockets and the sessions behind them in turns. It waits as the host's own threads do
 * while an answer is due, and sleeps on the sockets otherwise. The sums of handshakes are done on a second thread, so that a crowd of
 * newcomers does not hold up those who are in.
 */
public final class TlsDoor implements AutoCloseable {
    private static final Logger LOGGER = LoggerFactory.getLogger(TlsDoor.class);
    private static final int BACKLOG = 4_096;

    /** After the last work: the next request of a client that asks one after the other is that near. */
    private static final long WARM_NS = TimeUnit.MICROSECONDS.toNanos(200);

    /** After the last work: an answer that takes longer can wait for a millisecond more. */
    private static final long BUSY_NS = TimeUnit.MILLISECONDS.toNanos(20);

    private static final long BUSY_PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final long EVENT_PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(20);
    private static final long IDLE_PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(200);
    private static final long TICK_NS = TimeUnit.MILLISECONDS.toNanos(500);
    private static final long LOG_INTERVAL_NS = TimeUnit.SECONDS.toNanos(10);
    private static final long CLOSE_TIMEOUT_MS = 10_000;
    private static final long GOODBYE_MS = 200;

    private final DoorHost host;
    private final Certificates certificates;
    private final Connections connections;
    private final FrameSide frames;
    private final @Nullable HttpsSide https;
    private final Thread thread = new Thread(this::run, "stowage-tls");
    private final ManualIoEventLoop loop = new ManualIoEventLoop(thread, NioIoHandler.newFactory());
    private final ThreadPoolExecutor sums = new ThreadPoolExecutor(
            0,
            1,
            1,
            TimeUnit.MINUTES,
            new ArrayBlockingQueue<>(2 * Connections.MAX_STRANGERS),
            Thread.ofPlatform().daemon().name("stowage-tls-handshakes").factory());
    private @Nullable Channel listener;
    private String lastRefusal = "";
    private long loggedCount;
    private long nextLogNs = System.nanoTime();
    private final AtomicLong refusedCount = new AtomicLong();
    private volatile int connectionCount;
    private volatile int port;
    private volatile boolean isClosed;

    private TlsDoor(final DoorHost host, final Certificates certificates) {
        final ListenerSettings ctx = host.context();
        final Function<DoorHost, HttpsSide> side = ctx.https();
        this.host = host;
        this.certificates = certificates;
        this.connections = new Connections(ctx.config().smallNumber(Key.TLS_MAX_CONNECTIONS));
        this.frames = new FrameSide(host);
        this.https = side == null ? null : side.apply(host);
        thread.setDaemon(true);
    }

    /**
     * Binds the port, and serves.
     *
     * @param host closed with the door.
     * @throws ServerException if the address or the files cannot be used.
     */
    public static TlsDoor open(final InetSocketAddress address, final DoorHost host) {
        final TlsDoor door = new TlsDoor(host, new Certificates(host.context()));
        door.thread.start();
        try {
            door.bind(address);
            return door;
        } catch (final RuntimeException e) {
            door.close();
            throw e;
        }
    }

    /** Where it listens. */
    public int port() {
        return port;
    }

    /** Connections that are open, those of strangers among them. */
    public int connectionCount() {
        return connectionCount;
    }

    /** Connections that found no place, or whose TLS failed. */
    public long refusedCount() {
        return refusedCount.get();
    }

    /** When the door's certificate ends. */
    public Instant expiry() {
        return certificates.expiry();
    }

    /** Whether its certificate is valid for a host name or address. */
    public boolean isCertifiedFor(final String name) {
        return certificates.names().include(name);
    }

    /** The earliest expiry of its CAs; null if none is known. */
    public @Nullable Instant caExpiry() {
        return certificates.caExpiry();
    }

    /** Whether its files have changed and cannot be loaded. */
    public boolean hasReloadFailed() {
        return certificates.hasReloadFailed();
    }

    private void bind(final InetSocketAddress address) {
        final ChannelFuture bound = new ServerBootstrap()
                .group(loop)
                .channel(NioServerSocketChannel.class)
                .option(ChannelOption.SO_BACKLOG, BACKLOG)
                .option(ChannelOption.SO_REUSEADDR, true)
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
        listener = bound.channel();
        port = ((InetSocketAddress) bound.channel().localAddress()).getPort();
        host.port(port);
        LOGGER.info("serving TLS on {}:{}; the certificate expires at {}", address.getHostString(), port, expiry());
    }

    private void accept(final Channel channel) {
        final Caller caller = channel.remoteAddress() == null ? null : connections.enter(channel, System.nanoTime());
        if (caller == null) {
            refuse(
                    channel,
                    "connection limit reached: tls.max-connections are open, or too many are not yet authenticated");
            return;
        }
        final HalfClose halfClose = new HalfClose(channel, sums);
        final SslHandler tls = new SslHandler(certificates.newEngine(), halfClose);
        // Strangers have their time from Connections; who reads nothing is not waited for.
        tls.setHandshakeTimeoutMillis(0);
        tls.setCloseNotifyFlushTimeoutMillis(GOODBYE_MS);
        channel.pipeline().addLast(halfClose, tls, new Greeter(caller, tls.engine()));
    }

    private void refuse(final Channel channel, final String why) {
        refusedCount.incrementAndGet();
        lastRefusal = channel.remoteAddress() + ": " + why;
        final var _ = channel.close();
    }

    /** Hands a connection to its side once TLS is agreed, and ends it on every error. */
    private final class Greeter extends ChannelInboundHandlerAdapter {
        private final Caller caller;
        private final SSLEngine engine;

        Greeter(final Caller caller, final SSLEngine engine) {
            this.caller = caller;
            this.engine = engine;
        }

        @Override
        public void userEventTriggered(final ChannelHandlerContext context, final Object event) {
            if (!(event instanceof SslHandshakeCompletionEvent handshake)) {
                context.fireUserEventTriggered(event);
            } else if (handshake.isSuccess()) {
                handOver(context.channel());
            } else if (context.channel().isActive()) {
                // What was sent instead of TLS stands in the message in full.
                final String said = String.valueOf(handshake.cause().getMessage());
                refuse(context.channel(), said.replaceAll("[0-9a-f]{64,}|\\p{Cntrl}", ""));
            }
        }

        private void handOver(final Channel channel) {
            caller.certified(Certificates.rolesOf(engine.getSession()));
            if (Framing.PROTOCOL.equals(engine.getApplicationProtocol())) {
                channel.pipeline().addLast(frames.accept(caller), new LastHandler());
            } else if (https != null) {
                https.accept(channel, caller);
                channel.pipeline().addLast(new LastHandler());
            } else {
                refuse(channel, "it did not ask for " + Framing.PROTOCOL + " by ALPN");
            }
        }

        @Override
        public void exceptionCaught(final ChannelHandlerContext context, final Throwable error) {
            onError(context, error);
        }
    }

    private final class LastHandler extends ChannelInboundHandlerAdapter {
        @Override
        public void exceptionCaught(final ChannelHandlerContext context, final Throwable error) {
            onError(context, error);
        }
    }

    /** A connection that breaks, or speaks no TLS, is no error of the host. */
    private void onError(final ChannelHandlerContext context, final Throwable error) {
        if (!(error instanceof IOException
                || error.getCause() instanceof IOException
                || error instanceof RejectedExecutionException
                || error.getCause() instanceof RejectedExecutionException)) {
            host.errors().onError(error);
        }
        final var _ = context.close();
    }

    private void run() {
        final IdleStrategy idle = host.context().media().idleStrategySupplier().get();
        long workedNs = System.nanoTime();
        long nextTickNs = workedNs;
        long pauseNs = 0;
        while (!isClosed) {
            try {
                int work = pauseNs == 0 ? loop.runNow() : loop.run(pauseNs);
                final long nowNs = System.nanoTime();
                work += frames.poll(nowNs);
                if (nowNs - nextTickNs >= 0) {
                    nextTickNs = nowNs + TICK_NS;
                    tick(nowNs);
                }
                workedNs = work > 0 ? nowNs : workedNs;
                pauseNs = pauseAfter(nowNs - workedNs);
                idle.idle(pauseNs == 0 ? work : 1);
            } catch (final RuntimeException | Error e) {
                // Out of memory too: without this thread the port would stay open, and nobody be served.
                host.errors().onError(e);
                pauseNs = BUSY_PAUSE_NS;
            }
        }
        shutDown();
    }

    /** For how long to sleep on the sockets; 0: not at all. */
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
        // One for TLS, and one for the proof.
        connections.closeStrangers(nowNs - 2 * host.context().sessions().handshakeTimeoutNs());
        frames.tick();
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
        CloseHelper.close(host.errors(), https);
        frames.endAll(FrameConnection.refusalOf(EndReason.SERVER_CLOSED));
        frames.poll(System.nanoTime());
        connections.closeAll();
        final var _ = loop.shutdownGracefully(0, GOODBYE_MS, TimeUnit.MILLISECONDS);
        while (!loop.isTerminated()) {
            loop.run(BUSY_PAUSE_NS);
        }
    }

    @Override
    public void close() {
        if (listener != null) {
            listener.close().awaitUninterruptibly(CLOSE_TIMEOUT_MS);
        }
        isClosed = true;
        loop.wakeup();
        try {
            thread.join(CLOSE_TIMEOUT_MS);
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        sums.shutdownNow();
        CloseHelper.closeAll(host.errors(), certificates, host);
    }
}

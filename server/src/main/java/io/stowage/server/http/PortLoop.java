package io.stowage.server.http;

import static java.net.HttpURLConnection.HTTP_INTERNAL_ERROR;
import static java.net.HttpURLConnection.HTTP_NOT_FOUND;
import static java.net.HttpURLConnection.HTTP_UNAVAILABLE;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.ChannelFactory;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.ManualIoEventLoop;
import io.netty.channel.ServerChannel;
import io.netty.channel.ServerChannelRecvByteBufAllocator;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.stowage.server.http.Connection.State;
import io.stowage.server.session.Share;
import java.nio.channels.ServerSocketChannel;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.agrona.concurrent.NanoClock;
import org.jspecify.annotations.Nullable;

/**
 * The event loop of an {@link HttpPort}. It routes requests, and enforces the connection limits after each iteration.
 */
final class PortLoop {
    /**
     * The most connections accepted per loop iteration. It is far below the connection limit, so that a request is read
     * before its connection becomes the oldest and is evicted.
     */
    private static final int ACCEPTS_PER_CYCLE = 16;

    /** The send buffer size. The kernel would otherwise buffer megabytes for a client that does not read. */
    private static final int SOCKET_BYTES = 128 << 10;

    private static final long TICK_NS = TimeUnit.MILLISECONDS.toNanos(250);
    private static final long UNTIL_WOKEN = 0;
    private static final long LOG_INTERVAL_NS = TimeUnit.MINUTES.toNanos(1);

    private final Map<String, Route> routes;
    private final NanoClock clock;
    private final Consumer<String> log;
    private final Thread thread = Thread.currentThread();
    private final ManualIoEventLoop loop = new ManualIoEventLoop(thread, NioIoHandler.newFactory());
    private final List<Connection> connections = new ArrayList<>();
    private final Map<String, ExecutorService> workers = new HashMap<>();
    private final Queue<Runnable> pendingTasks = new ConcurrentLinkedQueue<>();
    private long nextLogNs;
    private long suppressedCount;

    /** Creates the loop. Call on the thread that will run it. */
    PortLoop(final Map<String, Route> routes, final NanoClock clock, final Consumer<String> log) {
        this.routes = routes;
        this.clock = clock;
        this.log = log;
        nextLogNs = clock.nanoTime();
    }

    /** Serves a bound socket until {@code isStopped} is true and the loop is woken. */
    void serve(final ServerSocketChannel socket, final BooleanSupplier isStopped) {
        try {
            register(socket);
            while (!isStopped.getAsBoolean()) {
                try {
                    runOnce();
                } catch (final RuntimeException | OutOfMemoryError e) {
                    // The failure may be temporary. Pause, so that this thread does not spin.
                    logThrottled("cannot accept connections: " + e);
                    LockSupport.parkNanos(TICK_NS);
                }
            }
        } finally {
            workers.values().forEach(ExecutorService::shutdownNow);
            connections.forEach(Connection::close);
            final var _ = loop.shutdownGracefully(0, 0, TimeUnit.NANOSECONDS);
            while (!loop.isTerminated()) {
                loop.runNow();
            }
        }
    }

    /** Wakes the loop from its wait for I/O. Thread-safe. */
    void wakeUp() {
        loop.wakeup();
    }

    private void register(final ServerSocketChannel socket) {
        final ChannelFactory<ServerChannel> listener = () -> new NioServerSocketChannel(socket);
        final ChannelFuture registered = new ServerBootstrap()
                .group(loop)
                .channelFactory(listener)
                .option(ChannelOption.AUTO_READ, false)
                .option(
                        ChannelOption.RECVBUF_ALLOCATOR,
                        new ServerChannelRecvByteBufAllocator().maxMessagesPerRead(ACCEPTS_PER_CYCLE))
                .handler(new ChannelInboundHandlerAdapter() {
                    // For example, when file descriptors run out. Netty then pauses accepting.
                    @Override
                    public void exceptionCaught(final ChannelHandlerContext context, final Throwable error) {
                        logThrottled("cannot accept connections: " + error);
                        context.fireExceptionCaught(error);
                    }
                })
                .childOption(ChannelOption.SO_SNDBUF, SOCKET_BYTES)
                .childHandler(new ChannelInitializer<SocketChannel>() {
                    @Override
                    protected void initChannel(final SocketChannel channel) {
                        accept(channel);
                    }
                })
                .register();
        if (registered.cause() != null) {
            throw new IllegalStateException("cannot register the socket: " + registered.cause(), registered.cause());
        }
        // Netty adds its acceptor in a task. A connection from the backlog that was accepted before that would be lost.
        loop.execute(() -> registered.channel().config().setAutoRead(true));
    }

    private void runOnce() {
        if (connections.stream().anyMatch(Connection::isReadyToSend)) {
            loop.runNow();
        } else {
            loop.run(connections.isEmpty() ? UNTIL_WOKEN : TICK_NS);
        }
        for (Runnable next = pendingTasks.poll(); next != null; next = pendingTasks.poll()) {
            next.run();
        }
        final long nowNs = clock.nanoTime();
        for (final Connection connection : connections) {
            if (connection.isReadyToSend()) {
                connection.send();
            }
            if (connection.isOpen() && connection.isOverdue(nowNs)) {
                evict(connection, "too slow");
            }
        }
        connections.removeIf(connection -> !connection.isOpen());
        trim(Connection::isIdle, HttpPort.MAX_IDLE);
        trim(connection -> connection.state() == State.SENDING, HttpPort.MAX_SENDING);
    }

    private void accept(final SocketChannel channel) {
        final Connection connection = new Connection(channel, clock, this::onRequest, this::logThrottled);
        connections.add(connection);
        connection.start();
    }

    private void onRequest(final Connection connection) {
        final Answer answer = route(connection);
        if (answer != null) {
            connection.begin(answer);
        }
    }

    /**
     * Returns the response to a connection's request if it is available at once, including errors and the refusal when
     * too many requests are waiting. Otherwise queues the request for a worker thread, and returns null.
     */
    private @Nullable Answer route(final Connection connection) {
        final Request request = connection.request();
        if (request == null) {
            return connection.refusal();
        }
        final Route route = routes.get(request.path());
        if (route == null) {
            return Answer.text(HTTP_NOT_FOUND, "not found; / lists the paths\n");
        }
        final Answer atOnce = render(route.atOnce(), request);
        if (atOnce != null) {
            return atOnce;
        }
        if (isQueueFull(connection, route.maxWaiting())) {
            return Answer.text(HTTP_UNAVAILABLE, "too many requests wait for this page; try again\n");
        }
        workers.computeIfAbsent(request.path(), this::newWorker).execute(() -> {
            final Answer page = Objects.requireNonNull(render(route.page(), request));
            later(() -> connection.begin(page));
        });
        return null;
    }

    private ExecutorService newWorker(final String path) {
        return Executors.newSingleThreadExecutor(Thread.ofPlatform()
                .name(thread.getName() + path.replace('/', '-'))
                .daemon()
                .factory());
    }

    private boolean isQueueFull(final Connection requester, final int maxWaiting) {
        final List<Connection> waiting = connections.stream()
                .filter(each -> each.state() == State.WAITING && each.path().equals(requester.path()))
                .toList();
        final long ofCaller = waiting.stream()
                .filter(each -> each.caller().equals(requester.caller()))
                .count();
        return waiting.size() > maxWaiting || ofCaller > HttpPort.MAX_WAITING_PER_ADDRESS;
    }

    private @Nullable Answer render(final Function<Request, ? extends @Nullable Answer> page, final Request request) {
        try {
            return page.apply(request);
        } catch (final RuntimeException | Error e) {
            later(() -> logThrottled(request.path() + " could not be generated: " + e));
            return Answer.text(HTTP_INTERNAL_ERROR, "the page could not be generated; the server's log says why\n");
        }
    }

    /** Schedules a task on the listener thread. */
    private void later(final Runnable step) {
        pendingTasks.add(step);
        wakeUp();
    }

    private void trim(final Predicate<Connection> kind, final int limit) {
        final List<Connection> held = new ArrayList<>(connections);
        held.removeIf(each -> !each.isOpen() || !kind.test(each));
        while (held.size() > limit) {
            held.sort((one, other) -> Long.signum(one.lastProgressNs() - other.lastProgressNs()));
            final Connection worst =
                    Share.largestGroup(held, Connection::caller).getFirst();
            held.remove(worst);
            evict(worst, "too many connections");
        }
    }

    private void evict(final Connection connection, final String why) {
        if (connection.state() != State.ENDING) {
            logThrottled(connection.caller().getHostAddress() + " was disconnected: " + why);
        }
        connection.close();
    }

    private void logThrottled(final String what) {
        final long nowNs = clock.nanoTime();
        if (nowNs - nextLogNs < 0) {
            suppressedCount++;
            return;
        }
        log.accept(suppressedCount == 0 ? what : what + " (and " + suppressedCount + " more since the last such line)");
        nextLogNs = nowNs + LOG_INTERVAL_NS;
        suppressedCount = 0;
    }
}

package io.stowage.server.http;

import static java.net.HttpURLConnection.HTTP_BAD_REQUEST;
import static java.net.HttpURLConnection.HTTP_INTERNAL_ERROR;
import static java.net.HttpURLConnection.HTTP_NOT_FOUND;
import static java.net.HttpURLConnection.HTTP_UNAVAILABLE;

import io.stowage.server.http.Connection.State;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.agrona.CloseHelper;
import org.agrona.concurrent.NanoClock;
import org.jspecify.annotations.Nullable;

/**
 * Serves pages, one request a connection, on one thread that never waits for a caller. Any method reads: HAProxy checks with OPTIONS.
 *
 * <p>A newcomer is never refused, for only its request tells whether it is the supervisor. Where places run out, the address that holds the
 * most gives up the connection that has stood still longest.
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

    /** Far fewer than there are places: a request that has come is read before its connection is the oldest. */
    private static final int ACCEPTS_PER_TURN = 16;

    private static final long TICK_MS = 250;
    private static final long COMPLAINT_INTERVAL_NS = TimeUnit.MINUTES.toNanos(1);

    private final Map<String, Route> routes;
    private final NanoClock clock;
    private final Consumer<String> log;
    private final Selector selector;
    private final ServerSocketChannel listener;
    private final InetSocketAddress address;
    private final Thread thread;
    private final List<Connection> connections = new ArrayList<>();
    private final Map<String, ExecutorService> makers = new HashMap<>();
    private final Queue<Runnable> made = new ConcurrentLinkedQueue<>();
    private volatile boolean isClosed;
    private long nextComplaintNs;
    private long untoldCount;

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
        this.routes = routes;
        this.clock = clock;
        this.log = log;
        nextComplaintNs = clock.nanoTime();
        selector = Selector.open();
        ServerSocketChannel opened = null;
        try {
            opened = ServerSocketChannel.open();
            opened.bind(address, BACKLOG).configureBlocking(false).register(selector, SelectionKey.OP_ACCEPT);
            this.address = (InetSocketAddress) opened.getLocalAddress();
        } catch (final IOException | RuntimeException e) {
            CloseHelper.quietCloseAll(opened, selector);
            throw e;
        }
        listener = opened;
        thread = Thread.ofPlatform().name(name).daemon().unstarted(this::run);
        thread.start();
    }

    /** Where it listens. */
    public InetSocketAddress address() {
        return address;
    }

    private void run() {
        while (!isClosed) {
            try {
                turn();
            } catch (final IOException | RuntimeException | OutOfMemoryError e) {
                // As when the process has no file descriptor left: that may pass, and must not make this thread spin.
                complain("cannot take callers: " + e);
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(TICK_MS));
            }
        }
        makers.values().forEach(ExecutorService::shutdownNow);
        connections.forEach(Connection::close);
        CloseHelper.quietCloseAll(listener, selector);
    }

    private void turn() throws IOException {
        selector.select(
                key -> {
                    if (key.attachment() instanceof Connection connection) {
                        serve(connection, null);
                    }
                },
                connections.isEmpty() ? 0 : TICK_MS);
        for (Runnable next = made.poll(); next != null; next = made.poll()) {
            next.run();
        }
        final long nowNs = clock.nanoTime();
        for (final Connection connection : connections) {
            if (connection.isOpen() && connection.isOverdue(nowNs)) {
                cutOff(connection, "too slow");
            }
        }
        connections.removeIf(connection -> !connection.isOpen());
        accept();
        trim(Connection::isQuiet, MAX_QUIET);
        trim(connection -> connection.state() == State.SENDING, MAX_SENDING);
    }

    private void accept() throws IOException {
        for (int i = 0; i < ACCEPTS_PER_TURN; i++) {
            final SocketChannel channel = listener.accept();
            if (channel == null) {
                return;
            }
            try {
                connections.add(new Connection(channel, selector, clock.nanoTime()));
            } catch (final IOException goneAlready) {
                channel.close();
            }
        }
    }

    /** Takes a connection one step further; one that waits does so by the page that was made for it. */
    private void serve(final Connection connection, final @Nullable Answer page) {
        try {
            switch (connection.state()) {
                case ASKING -> begin(connection, connection.readRequest() ? route(connection) : null);
                case WAITING -> begin(connection, page);
                case SENDING -> connection.send(clock.nanoTime());
                case ENDING -> connection.awaitEnd();
            }
        } catch (final IOException e) {
            if (connection.state() == State.SENDING) {
                complain(connection.caller().getHostAddress() + " broke off while it was answered: " + e.getMessage());
            }
            connection.close();
        }
    }

    private void begin(final Connection connection, final @Nullable Answer answer) throws IOException {
        if (answer != null) {
            connection.begin(answer, clock.nanoTime());
        }
    }

    /** Null: the answer comes later. */
    private @Nullable Answer route(final Connection connection) {
        final Request request = connection.request();
        if (request == null) {
            return Answer.text(
                    HTTP_BAD_REQUEST, "no HTTP/1 request of at most " + Connection.MAX_HEAD_BYTES + " bytes\n");
        }
        final Route route = routes.get(request.path());
        if (route == null) {
            return Answer.text(HTTP_NOT_FOUND, "nothing here; / lists what there is\n");
        }
        final Answer atOnce = make(route.atOnce(), request);
        if (atOnce != null) {
            return atOnce;
        }
        if (isBeyondShare(connection, route.maxWaiting())) {
            return Answer.text(HTTP_UNAVAILABLE, "too many requests wait for this page; try again\n");
        }
        makers.computeIfAbsent(request.path(), this::newMaker).execute(() -> {
            final Answer page = make(route.page(), request);
            later(() -> serve(connection, page));
        });
        return null;
    }

    private ExecutorService newMaker(final String path) {
        return Executors.newSingleThreadExecutor(Thread.ofPlatform()
                .name(thread.getName() + path.replace('/', '-'))
                .daemon()
                .factory());
    }

    private boolean isBeyondShare(final Connection asking, final int maxWaiting) {
        final List<Connection> waiting = connections.stream()
                .filter(each -> each.state() == State.WAITING && each.path().equals(asking.path()))
                .toList();
        final long ofCaller = waiting.stream()
                .filter(each -> each.caller().equals(asking.caller()))
                .count();
        return waiting.size() > maxWaiting || ofCaller > MAX_WAITING_OF_CALLER;
    }

    private @Nullable Answer make(final Function<Request, ? extends @Nullable Answer> page, final Request request) {
        try {
            return page.apply(request);
        } catch (final RuntimeException | Error e) {
            later(() -> complain(request.path() + " could not be made: " + e));
            return Answer.text(HTTP_INTERNAL_ERROR, "the page could not be made; the server's log says why\n");
        }
    }

    /** Hands a step to the thread of the port. */
    private void later(final Runnable step) {
        made.add(step);
        selector.wakeup();
    }

    private void trim(final Predicate<Connection> kind, final int limit) {
        final List<Connection> held = new ArrayList<>(connections);
        held.removeIf(each -> !each.isOpen() || !kind.test(each));
        if (held.size() <= limit) {
            return;
        }
        final Map<InetAddress, Integer> counts = new HashMap<>();
        held.forEach(each -> counts.merge(each.caller(), 1, Integer::sum));
        while (held.size() > limit) {
            Connection worst = held.getFirst();
            for (final Connection each : held) {
                final int more = counts.getOrDefault(each.caller(), 0) - counts.getOrDefault(worst.caller(), 0);
                if (more > 0 || (more == 0 && each.movedNs() - worst.movedNs() < 0)) {
                    worst = each;
                }
            }
            held.remove(worst);
            counts.merge(worst.caller(), -1, Integer::sum);
            cutOff(worst, "too many connections");
        }
    }

    private void cutOff(final Connection connection, final String why) {
        if (connection.state() != State.ENDING) {
            complain(connection.caller().getHostAddress() + " was cut off: " + why);
        }
        connection.close();
    }

    private void complain(final String what) {
        final long nowNs = clock.nanoTime();
        if (nowNs - nextComplaintNs < 0) {
            untoldCount++;
            return;
        }
        log.accept(untoldCount == 0 ? what : what + " (and " + untoldCount + " more since the last such line)");
        nextComplaintNs = nowNs + COMPLAINT_INTERVAL_NS;
        untoldCount = 0;
    }

    /** The port is free when this returns. */
    @Override
    public void close() {
        isClosed = true;
        selector.wakeup();
        try {
            thread.join();
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}

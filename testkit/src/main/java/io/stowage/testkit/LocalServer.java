package io.stowage.testkit;

import io.stowage.client.frame.CommandIdentity;
import io.stowage.client.frame.FrameHandler;
import io.stowage.client.frame.OfferCode;
import io.stowage.client.internal.access.InProcessServer;
import io.stowage.client.internal.inprocess.InProcessEndpoint;
import io.stowage.client.keeper.Disks;
import io.stowage.client.keeper.ExtentKeeper;
import io.stowage.client.keeper.ExtentTable;
import io.stowage.client.keeper.internal.KeeperInterceptor;
import io.stowage.codecs.CreatePoolEncoder;
import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ReplyHeaderDecoder;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.Role;
import io.stowage.codecs.wire.IpAddresses;
import io.stowage.engine.Engine;
import io.stowage.engine.local.LocalEngine;
import io.stowage.engine.local.Sender;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.engine.state.Limits;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/** The engine with its sessions. A request is applied at the next {@link #tick}, and is lost if the server stops first. */
final class LocalServer implements InProcessServer, KeeperInterceptor, LocalEngine.Observer, AutoCloseable {
    private static final long START_MS = 1_800_000_000_000L;

    private final Map<Long, LocalSession> sessions = new ConcurrentSkipListMap<>();
    private final AtomicLong lastSessionId = new AtomicLong();
    private final Sender operator = new Sender(Role.OPERATOR, 0, 1, lastSessionId.incrementAndGet());
    private final Consumer<ObservedDisks> keeperListener;
    private volatile LongConsumer allocationListener = _ -> {};
    private Reason missingSafeguard = Reason.NONE;
    private final Limits limits;
    private LocalEngine engine;
    private volatile boolean isUp = true;
    private volatile boolean holdsReplies;

    /** Starts a server that has table space for the disks, and for a thousand more. */
    LocalServer(final int disks, final long seed, final Consumer<ObservedDisks> keeperListener) {
        this.keeperListener = keeperListener;
        final int chunks = disks + 1_024;
        limits = new Limits(chunks, 2 * chunks, 64, chunks, 32, 32 * chunks, 16 * chunks, 32 * chunks);
        engine = new LocalEngine(new Engine(limits, FeatureLevel.NEWEST), START_MS)
                .observe(this)
                .start(1, 2, seed);
    }

    boolean isUp() {
        return isUp;
    }

    LocalEngine engine() {
        if (!isUp) {
            throw new IllegalStateException("the server is stopped; call startServer() first");
        }
        return engine;
    }

    long nextSessionId() {
        return lastSessionId.incrementAndGet();
    }

    void stop() {
        isUp = false;
        sessions.values().forEach(LocalSession::close);
        sessions.clear();
    }

    void start() {
        if (!isUp) {
            engine = engine.restart(limits);
            engine.closeSession(0);
            isUp = true;
        }
    }

    /** Delays all replies and events, as a network partition does. */
    void holdReplies(final boolean holds) {
        holdsReplies = holds;
    }

    void tick(final long ms) {
        if (!isUp) {
            engine.pass(ms);
            return;
        }
        engine.tick(ms);
        for (final LocalSession session : List.copyOf(sessions.values())) {
            for (DirectBuffer frame; (frame = session.requests.poll()) != null; ) {
                engine.send(session.id, frame, frame.capacity());
            }
            if (!session.isOpen) {
                sessions.remove(session.id);
                engine.closeSession(session.id);
            }
        }
    }

    /** Registers a disk with its node and pool, and returns its chunk ID. */
    int register(final Topology.Disk disk, final IpAddresses.Words ip, final int port) {
        require(
                "register node " + disk.node(),
                engine().registerNode(operator, ip, disk.node(), disk.zone(), disk.rack(), ""));
        final long bytes =
                disk.bytes().values().stream().mapToLong(Long::longValue).sum();
        if (!disk.pool().isEmpty()) {
            // If this fails and the pool does not exist, so does the registration.
            engine.submit(engine.begin(new CreatePoolEncoder(), operator)
                    .name(disk.pool())
                    .encodedLength());
        }
        require("register a disk of " + disk.node(), engine.registerChunk(operator, ip, port, disk.pool(), bytes, 0));
        return engine.registeredChunk();
    }

    void drain(final int chunk) {
        require("drain chunk " + chunk, engine().removeChunk(operator, chunk));
    }

    private void require(final String action, final ResultCode result) {
        if (result != ResultCode.OK) {
            final Reason reason = new ReplyHeaderDecoder()
                    .wrap(engine.reply(), MessageHeaderDecoder.ENCODED_LENGTH)
                    .reason();
            throw new IllegalStateException("cannot " + action + ": " + result + " / " + reason);
        }
    }

    @Override
    public Disks intercept(final ExtentKeeper keeper, final ExtentTable table, final Disks disks) {
        final ObservedDisks observed = ObservedDisks.of(keeper, table, disks);
        keeperListener.accept(observed);
        return observed;
    }

    /** Any keeper is admitted, so that a store can be tested before it is complete. {@link StoreContract} asks. */
    @Override
    public void onSafeguards(final Reason gap) {
        missingSafeguard = gap;
    }

    /** Returns why a real server would refuse the keeper that connected last, or NONE. */
    Reason missingSafeguard() {
        return missingSafeguard;
    }

    void setAllocationListener(final LongConsumer listener) {
        allocationListener = listener;
    }

    @Override
    public void onAllocate(final long id) {
        allocationListener.accept(id);
    }

    @Override
    public InProcessEndpoint.@Nullable Session open(final CommandIdentity identity) {
        if (!isUp) {
            return null;
        }
        if (!identity.knowsCluster()) {
            identity.cluster(1, 2);
        }
        final LocalSession session = new LocalSession(nextSessionId(), identity);
        sessions.put(session.id, session);
        return session;
    }

    @Override
    public void onReply(final long sessionId, final DirectBuffer buffer, final int offset, final int length) {
        final LocalSession session = sessions.get(sessionId);
        if (session != null) {
            session.replies.add(copyOf(buffer, offset, length));
        }
    }

    @Override
    public void onEvent(final Role role, final int id, final DirectBuffer buffer, final int offset, final int length) {
        for (final LocalSession session : sessions.values()) {
            if (session.identity.role() == role && (id == 0 || id == session.identity.sender())) {
                session.replies.add(copyOf(buffer, offset, length));
            }
        }
    }

    private static DirectBuffer copyOf(final DirectBuffer buffer, final int offset, final int length) {
        final byte[] bytes = new byte[length];
        buffer.getBytes(offset, bytes);
        return new UnsafeBuffer(bytes);
    }

    @Override
    public void close() {
        stop();
        engine.close();
    }

    private final class LocalSession implements InProcessEndpoint.Session {
        private final Queue<DirectBuffer> requests = new ConcurrentLinkedQueue<>();
        private final Queue<DirectBuffer> replies = new ConcurrentLinkedQueue<>();
        private final long id;
        private final CommandIdentity identity;
        private volatile boolean isOpen = true;

        LocalSession(final long id, final CommandIdentity identity) {
            this.id = id;
            this.identity = identity;
        }

        @Override
        public long id() {
            return id;
        }

        @Override
        public long offer(final DirectBuffer buffer, final int offset, final int length) {
            if (!isOpen) {
                return OfferCode.NOT_CONNECTED;
            }
            requests.add(copyOf(buffer, offset, length));
            return 1;
        }

        @Override
        public int maxFrameLength() {
            return 1 << 20;
        }

        @Override
        public int poll(final FrameHandler frames) {
            if (holdsReplies) {
                return 0;
            }
            int count = 0;
            for (DirectBuffer frame;
                    isOpen && (frame = replies.peek()) != null && frames.onFrame(frame, 0, frame.capacity());
                    count++) {
                replies.remove();
            }
            return count;
        }

        @Override
        public boolean isOpen() {
            return isOpen;
        }

        @Override
        public void close() {
            isOpen = false;
        }
    }
}

package io.stowage.bench.recover;

import io.stowage.bench.fleet.BenchFleet;
import io.stowage.client.frame.CommandIdentity;
import io.stowage.client.frame.FrameHandler;
import io.stowage.client.frame.OfferCode;
import io.stowage.client.internal.access.InProcessServer;
import io.stowage.client.internal.inprocess.InProcessEndpoint;
import io.stowage.codecs.Role;
import io.stowage.engine.local.LocalEngine;
import io.stowage.engine.state.Limits;
import java.util.ArrayDeque;
import java.util.Map;
import java.util.Queue;
import java.util.TreeMap;
import java.util.function.IntConsumer;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/** The real engine, with one session for each extent manager. Messages take no time. */
final class SimulatedServer implements InProcessServer, LocalEngine.Observer, AutoCloseable {
    private static final int MAX_FRAME_BYTES = 64 << 10;

    /** Above the session IDs of the commands that the benchmark sends itself. */
    private static final long FIRST_SESSION_ID = 1_000_000;

    private final Map<Long, KeeperSession> sessionsById = new TreeMap<>();
    private final Map<Integer, KeeperSession> sessionsBySender = new TreeMap<>();
    private final IntConsumer mailListener;
    private final Limits limits;
    private LocalEngine engine;
    private boolean isUp = true;
    private long nextSessionId = FIRST_SESSION_ID;

    /** Starts an empty engine. {@code mailListener} gets the ID of each extent manager that has a frame to read. */
    SimulatedServer(final Limits limits, final long seed, final IntConsumer mailListener) {
        this.limits = limits;
        this.mailListener = mailListener;
        engine = BenchFleet.start(limits, seed, this);
    }

    LocalEngine engine() {
        return engine;
    }

    /** Sets the clock, which counts from the start of the engine. */
    void setTime(final long nowMs) {
        engine.pass(BenchFleet.START_MS + nowMs - engine.nowMs());
    }

    boolean isUp() {
        return isUp;
    }

    /** Ends all sessions, as the failure of a leader does. */
    void fail() {
        isUp = false;
        sessionsById.values().forEach(KeeperSession::close);
        sessionsById.clear();
        sessionsBySender.clear();
    }

    /** Continues with a new engine that has loaded a snapshot of the failed one. */
    void takeOver() {
        engine = engine.restart(limits);
        engine.closeSession(0);
        isUp = true;
    }

    @Override
    public InProcessEndpoint.@Nullable Session open(final CommandIdentity identity) {
        if (!isUp) {
            return null;
        }
        identity.cluster(engine.engine().clusterHigh(), engine.engine().clusterLow());
        final KeeperSession session = new KeeperSession(nextSessionId++, identity.sender());
        sessionsById.put(session.id, session);
        sessionsBySender.put(session.sender, session);
        return session;
    }

    @Override
    public void onReply(final long sessionId, final DirectBuffer buffer, final int offset, final int length) {
        deliver(sessionsById.get(sessionId), buffer, offset, length);
    }

    @Override
    public void onEvent(final Role role, final int id, final DirectBuffer buffer, final int offset, final int length) {
        if (role == Role.EXTENT_MANAGER && id == 0) {
            sessionsBySender.values().forEach(session -> deliver(session, buffer, offset, length));
        } else if (role == Role.EXTENT_MANAGER) {
            deliver(sessionsBySender.get(id), buffer, offset, length);
        }
    }

    private void deliver(
            final @Nullable KeeperSession session, final DirectBuffer buffer, final int offset, final int length) {
        if (session != null && session.isOpen) {
            final byte[] frame = new byte[length];
            buffer.getBytes(offset, frame);
            session.inbox.add(new UnsafeBuffer(frame));
            mailListener.accept(session.sender);
        }
    }

    @Override
    public void close() {
        engine.close();
    }

    private final class KeeperSession implements InProcessEndpoint.Session {
        private final Queue<DirectBuffer> inbox = new ArrayDeque<>();
        private final long id;
        private final int sender;
        private boolean isOpen = true;

        KeeperSession(final long id, final int sender) {
            this.id = id;
            this.sender = sender;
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
            engine.send(id, new UnsafeBuffer(buffer, offset, length), length);
            return 1;
        }

        @Override
        public int maxFrameLength() {
            return MAX_FRAME_BYTES;
        }

        @Override
        public int poll(final FrameHandler frames) {
            int count = 0;
            for (DirectBuffer frame;
                    isOpen && (frame = inbox.peek()) != null && frames.onFrame(frame, 0, frame.capacity());
                    count++) {
                inbox.remove();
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

package io.stowage.server.relay;

import io.stowage.codecs.Reason;
import io.stowage.codecs.ReserveForAllocationDecoder;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.wire.Templates;
import io.stowage.engine.Engine;
import io.stowage.server.ingress.RequestWindow;
import io.stowage.server.session.EndReason;
import io.stowage.server.session.Refusal;
import io.stowage.server.session.ReplyBufferPool;
import io.stowage.server.session.ReplyQueue;
import java.util.ArrayDeque;
import java.util.ArrayList;
import org.agrona.BitUtil;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.collections.Int2ObjectHashMap;
import org.agrona.concurrent.ControlledMessageHandler;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The listener's end of a {@link RelayLink}: packs the requests of its clients into batches, and delivers their replies.
 *
 * <p>A request that must wait does so in its client's own queue, before it joins a batch. A batch is therefore never
 * paced, and one client delays no other. Confined to the listener thread.
 */
public final class ClientRelay {
    /** The network side of a session. */
    public interface Connection {
        void onOpened(int maxFrameLength);

        void onFrame(DirectBuffer buffer, int offset, int length);

        void onEnded(Refusal why);

        /** Returns whether the client's credentials are still valid. It is also asked after the client has left. */
        boolean hasAccess();
    }

    public static final Refusal LEADERSHIP_LOST =
            new Refusal(ResultCode.NOT_LEADER, Reason.NONE, "this member is no longer the leader; reconnect");

    /** The requests of all clients that may be on their way to the engine, and so the most that a new one waits behind. */
    static final int WINDOW = 2_048;

    /** The requests that a waiting client may send before the next one's turn. */
    private static final int TURN = 16;

    /** The sockets are flushed after this many bytes of replies. A client that reads could otherwise seem too slow. */
    private static final int REPLY_BYTES_PER_POLL = 128 << 10;

    private static final int MIN_QUEUE_BYTES = 1 << 20;

    private enum State {
        /** The record that opens the session is in no batch yet. */
        NEW,
        /** That record is on its way to the service. */
        OPENING,
        OPEN,
        /** The client has left. While it has access, its queued requests precede the record that closes the session. */
        CLOSING,
        CLOSED
    }

    private final RelayLink link;
    private final ReplyBufferPool memory;
    private final Int2ObjectHashMap<Session> sessions = new Int2ObjectHashMap<>();
    private final ArrayDeque<Session> waiting = new ArrayDeque<>();
    private final RequestWindow requests = new RequestWindow(WINDOW);
    private final RequestWindow queries = new RequestWindow(RequestWindow.QUERIES);
    private final UnsafeBuffer identityBuffer = new UnsafeBuffer(new byte[RelayedClient.LENGTH]);
    private final ControlledMessageHandler replyHandler = this::onReply;
    private @Nullable Batch batch;
    private long term;
    private long packedRecords;
    private long flushedRecords;
    private int lastNumber;
    private int replyBytes;

    /** Creates the only relay of a link. A reply may have up to an eighth of {@code replyBufferBytes}. */
    public ClientRelay(final RelayLink link, final int maxCommandBytes, final int replyBufferBytes) {
        this.link = link;
        this.term = link.term();
        this.memory = new ReplyBufferPool(Math.max(MIN_QUEUE_BYTES, BitUtil.align(2 * maxCommandBytes, Long.BYTES)));
        link.allocate(replyBufferBytes);
    }

    /** Starts to open a session for an authenticated client. */
    public Session open(final RelayedClient identity, final Connection connection) {
        do {
            lastNumber = lastNumber % Integer.MAX_VALUE + 1;
        } while (sessions.containsKey(lastNumber));
        final Session session = new Session(lastNumber, identity, connection);
        sessions.put(lastNumber, session);
        waiting.add(session);
        return session;
    }

    /** Delivers replies, and ends the sessions that cannot continue. Returns the work count. */
    public int poll() {
        // Read the term first, so that its last replies, such as the one to a hand-over, are delivered before it ends.
        final long currentTerm = link.term();
        replyBytes = 0;
        final int workCount = link.pollReplies(replyHandler);
        for (RelayLink.Eviction eviction = link.pollEviction(); eviction != null; eviction = link.pollEviction()) {
            final Session session = sessions.get(eviction.client());
            if (session != null) {
                final EndReason why = eviction.reason();
                session.end(new Refusal(why.result(), why.reason(), why.detail()));
            }
        }
        if (currentTerm != term) {
            changeTerm(currentTerm);
        }
        return workCount;
    }

    /** Submits all requests that need not wait, at the end of a duty cycle. Returns whether that cycle had any. */
    public boolean flush() {
        while (giveEachATurn() && !waiting.isEmpty()) {
            // The window can fill up during a round, so another client begins the next.
            waiting.add(waiting.remove());
        }
        submitBatch();
        final boolean hasSubmitted = packedRecords != flushedRecords;
        flushedRecords = packedRecords;
        return hasSubmitted;
    }

    /** Discards the queued requests of the closed sessions whose clients have lost their access, before or after they left. */
    public void discardUnauthorisedRequests() {
        for (final Session session : waiting) {
            if (session.state == State.CLOSING && !session.connection.hasAccess()) {
                session.queue.clear();
            }
        }
    }

    public boolean hasSessions() {
        return !sessions.isEmpty();
    }

    /** Returns whether records wait for a later {@link #flush}. */
    public boolean hasWaiting() {
        return !waiting.isEmpty();
    }

    /** Returns whether the service has yet to apply any record. */
    public boolean isAwaiting() {
        return hasWaiting() || link.appliedRecords() < packedRecords;
    }

    /** A command belongs to the leadership in which it was sent, so nothing is carried over. */
    private void changeTerm(final long newTerm) {
        // Sessions that began while there was no term have sent nothing yet.
        if (term != RelayLink.NO_TERM) {
            new ArrayList<>(sessions.values()).forEach(session -> session.end(LEADERSHIP_LOST));
            sessions.clear();
            waiting.clear();
        }
        // The consensus module discards the old term's open batch, and returns its buffer.
        submitBatch();
        requests.clear();
        queries.clear();
        packedRecords = 0;
        flushedRecords = 0;
        term = newTerm;
    }

    /** Returns whether any record was packed. */
    private boolean giveEachATurn() {
        final long before = packedRecords;
        for (int count = waiting.size(); count > 0; count--) {
            final Session session = waiting.remove();
            session.takeTurn();
            if (session.isWaiting()) {
                waiting.add(session);
            }
        }
        return packedRecords != before;
    }

    private boolean pack(final int client, final DirectBuffer payload, final int offset, final int length) {
        while (batch == null || !batch.add(client, payload, offset, length)) {
            submitBatch();
            final Batch next = term == RelayLink.NO_TERM ? null : link.takeUnused();
            if (next == null) {
                return false;
            }
            next.begin(term);
            batch = next;
        }
        packedRecords++;
        return true;
    }

    private void submitBatch() {
        if (batch != null) {
            link.submit(batch);
            batch = null;
        }
    }

    private ControlledMessageHandler.Action onReply(
            final int client, final MutableDirectBuffer buffer, final int offset, final int length) {
        final Session session = sessions.get(client);
        if (session != null) {
            session.onReply(buffer, offset, length);
        }
        replyBytes += length;
        return replyBytes < REPLY_BYTES_PER_POLL
                ? ControlledMessageHandler.Action.CONTINUE
                : ControlledMessageHandler.Action.BREAK;
    }

    /** One client's session. */
    public final class Session {
        private final int number;
        private final RelayedClient identity;
        private final Connection connection;
        private final ReplyQueue queue = new ReplyQueue(memory);
        private State state = State.NEW;

        /** The throttle's time slice in which the last reservation was admitted. */
        private long reservationSlice;

        private Session(final int number, final RelayedClient identity, final Connection connection) {
            this.number = number;
            this.identity = identity;
            this.connection = connection;
        }

        /** Takes a request. Returns false if the session is not open or its queue is full. */
        public boolean offer(final DirectBuffer frame, final int offset, final int length) {
            if (state != State.OPEN) {
                return false;
            }
            if (queue.isEmpty()) {
                if (admit(frame, offset, length)) {
                    return true;
                }
                waiting.add(this);
            }
            return queue.add(frame, offset, length);
        }

        public void close() {
            if (state == State.NEW) {
                remove();
            } else if (state != State.CLOSED) {
                if (!isWaiting()) {
                    waiting.add(this);
                }
                state = State.CLOSING;
            }
        }

        private void end(final Refusal why) {
            if (state != State.CLOSING) {
                close();
                connection.onEnded(why);
            }
            queue.clear();
        }

        private boolean isWaiting() {
            return state == State.NEW || state == State.CLOSING || !queue.isEmpty();
        }

        private void takeTurn() {
            if (state == State.NEW) {
                identity.encode(identityBuffer, 0);
                if (pack(-number, identityBuffer, 0, RelayedClient.LENGTH)) {
                    state = State.OPENING;
                }
                return;
            }
            for (int sent = 0; !queue.isEmpty(); sent++) {
                if (sent == TURN || !admit(queue.buffer(), queue.peekOffset(), queue.peekLength())) {
                    return;
                }
                queue.remove();
            }
            queue.release();
            if (state == State.CLOSING && pack(-number, identityBuffer, 0, 0)) {
                remove();
            }
        }

        /** Packs a request, or returns false if it must wait. */
        private boolean admit(final DirectBuffer frame, final int offset, final int length) {
            final int template = Engine.templateId(frame, offset, length);
            final boolean isQuery = Templates.isQuery(template);
            final boolean isReservation = template == ReserveForAllocationDecoder.TEMPLATE_ID;
            final long applied = link.appliedRecords();
            if (!requests.admits(number, applied)
                    || (isQuery && !queries.admits(number, applied))
                    || (isReservation && !link.throttle().admits(reservationSlice))
                    || !pack(number, frame, offset, length)) {
                return false;
            }
            requests.onLogged(number, packedRecords);
            if (isQuery) {
                queries.onLogged(number, packedRecords);
            } else if (isReservation) {
                reservationSlice = link.throttle().onAdmitted();
            }
            return true;
        }

        private void onReply(final DirectBuffer buffer, final int offset, final int length) {
            if (state == State.OPEN) {
                connection.onFrame(buffer, offset, length);
            } else if (state == State.OPENING) {
                state = State.OPEN;
                connection.onOpened(link.maxFrameLength());
            }
        }

        private void remove() {
            state = State.CLOSED;
            sessions.remove(number);
        }
    }
}

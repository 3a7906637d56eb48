package io.stowage.client;

import io.stowage.client.frame.CommandIdentity;
import io.stowage.client.frame.FrameHandler;
import io.stowage.client.frame.OfferCode;
import io.stowage.client.frame.Refusal;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ResultCode;
import java.util.Objects;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.IdleStrategy;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a session open: opens it, notices its loss, waits a little longer after each failure, opens the next.
 *
 * <pre>
 *  BACKING_OFF --delay over--&gt; CONNECTING --session--&gt; OPEN --lost--&gt; BACKING_OFF
 *                                  +--failed--&gt; BACKING_OFF    +--refused for good--&gt; REFUSED    any --close--&gt; CLOSED
 * </pre>
 *
 * With a cluster, a session stays OPEN while leaders change.
 */
final class SessionLink implements AutoCloseable {
    /** Told of the life of sessions; calls come from {@link SessionLink#poll}. */
    interface Listener {
        /** A session is open. */
        void onOpen(StowageClient session);

        /** The session is gone; the next one is tried by itself. */
        void onLost(String text);

        /** The same session goes on with another leader: what was not answered may not have arrived. */
        void onLeaderChange(StowageClient session);

        /** No session could be opened; retried by itself unless final. */
        void onConnectFailed(StowageException failure, boolean isFinal);
    }

    private enum State {
        /** The next try waits for its time. */
        BACKING_OFF,
        /** A try is under way. */
        CONNECTING,
        /** A session is open. */
        OPEN,
        /** The server refused for good: nothing is tried any more. */
        REFUSED,
        /** Closed by the caller. */
        CLOSED
    }

    private static final int MAX_STEPS = ConnectState.values().length;

    private final SessionContext context;
    private final CommandIdentity identity;
    private final Listener listener;
    private @Nullable Deadline deadline;
    private @Nullable StowageException failure;
    private State state = State.BACKING_OFF;
    private @Nullable AsyncConnect connect;
    private @Nullable StowageClient session;
    private long attemptBeganNs;
    private long notBeforeNs;
    private long delayNs;

    /**
     * Starts in the next poll.
     *
     * @param deadline of a caller who will {@link #await} the client; null: nobody waits.
     */
    SessionLink(
            final SessionContext context,
            final CommandIdentity identity,
            final Listener listener,
            final @Nullable Deadline deadline) {
        this.context = context;
        this.deadline = deadline;
        this.listener = listener;
        this.identity = identity;
        delayNs = context.reconnectDelayNs();
        notBeforeNs = context.nanoClock().nanoTime();
    }

    CommandIdentity identity() {
        return identity;
    }

    SessionContext context() {
        return context;
    }

    boolean isOpen() {
        return state == State.OPEN;
    }

    /** Step of the try under way; FAILED where there is none. */
    ConnectState connectState() {
        final AsyncConnect attempt = connect;
        return isOpen() ? ConnectState.DONE : attempt == null ? ConnectState.FAILED : attempt.state();
    }

    /** Whether a caller waits for the client, and will be told himself why there is no session. */
    boolean isAwaited() {
        return deadline != null;
    }

    boolean isClosed() {
        return state == State.CLOSED;
    }

    /**
     * Polls a client until it is ready.
     *
     * @param client   to be polled.
     * @param isReady  whether it is.
     * @param refusal  why the server does not take it though the session is open, if it said so.
     * @throws StowageException saying why it is not ready, when the deadline is over or the server refused for good.
     */
    void await(final IntSupplier client, final BooleanSupplier isReady, final Supplier<@Nullable Refusal> refusal) {
        final Deadline end = Objects.requireNonNull(deadline);
        final IdleStrategy idle = context.idleStrategy();
        idle.reset();
        while (true) {
            final int work = client.getAsInt();
            if (isReady.getAsBoolean()) {
                deadline = null;
                return;
            }
            final Refusal refused = refusal.get();
            final boolean isRefused = state == State.REFUSED || (refused != null && refused.isFinal());
            // A try under way ends by itself then, and tells how far it came.
            if (isRefused || (state != State.CONNECTING && end.isOver(context.nanoClock()))) {
                throw failure == null ? notTaken(refused, end) : failure;
            }
            idle.idle(work);
        }
    }

    int poll(final FrameHandler frames) {
        return switch (state) {
            case BACKING_OFF -> startWhenDue();
            case CONNECTING -> pollConnect();
            case OPEN -> pollSession(frames);
            case REFUSED, CLOSED -> 0;
        };
    }

    long offer(final DirectBuffer buffer, final int offset, final int length) {
        final StowageClient open = session;
        if (open == null) {
            return state == State.CLOSED ? OfferCode.CLOSED : OfferCode.NOT_CONNECTED;
        }
        return open.offer(buffer, offset, length);
    }

    /** A chunk has got its id: goes on in this session where the server allows it, else ends it and opens the next at once. */
    void reopen() {
        final StowageClient open = session;
        if (open != null && open.takesRegisteredId()) {
            listener.onOpen(open);
        } else if (state == State.OPEN) {
            closeSession();
            backOff(0);
        }
    }

    @Override
    public void close() {
        if (state != State.CLOSED) {
            state = State.CLOSED;
            if (connect != null) {
                connect.close();
                connect = null;
            }
            closeSession();
            context.close();
        }
    }

    private int startWhenDue() {
        if (context.nanoClock().nanoTime() - notBeforeNs < 0) {
            return context.pollAeron();
        }
        attemptBeganNs = context.nanoClock().nanoTime();
        final long timeoutNs = context.connectTimeoutNs();
        final Deadline patience = deadline == null
                ? Deadline.perStep(context, timeoutNs)
                : Deadline.after(context, timeoutNs).orEarlier(deadline);
        try {
            context.renewAeron();
            connect = new AsyncConnect(context, identity, false, patience);
            state = State.CONNECTING;
        } catch (final StowageException refused) {
            onFailure(refused);
        }
        return 1 + pollConnect();
    }

    /** Takes all steps that wait for nothing: where the thread comes round seldom, each poll costs seconds. */
    private int pollConnect() {
        int steps = 0;
        while (state == State.CONNECTING && steps < MAX_STEPS && step() > 0) {
            steps++;
        }
        return steps;
    }

    private int step() {
        final AsyncConnect attempt = connect;
        if (attempt == null) {
            return 0;
        }
        final var before = attempt.state();
        try {
            final StowageClient opened = attempt.poll();
            if (opened != null) {
                connect = null;
                session = opened;
                state = State.OPEN;
                failure = null;
                delayNs = context.reconnectDelayNs();
                listener.onOpen(opened);
                return 1;
            }
            return attempt.state() == before ? 0 : 1;
        } catch (final StowageException refused) {
            connect = null;
            onFailure(refused);
            return 1;
        }
    }

    private int pollSession(final FrameHandler frames) {
        final StowageClient open = session;
        if (open == null) {
            return 0;
        }
        final int work = open.poll(frames);
        // The frames may have led the listener to close or reopen.
        if (state == State.OPEN && session == open && open.state() != StowageClient.State.OPEN) {
            final String text = open.lossText();
            failure = new StowageException("session lost: " + text);
            closeSession();
            backOff(delayNs);
            delayNs = Math.min(delayNs * 2, context.maxReconnectDelayNs());
            listener.onLost(text);
            return work + 1;
        }
        if (session == open && open.takeLeaderChange()) {
            listener.onLeaderChange(open);
            return work + 1;
        }
        return work;
    }

    private void onFailure(final StowageException refused) {
        // A last try that had hardly any time says less than the one before it.
        final boolean isCutShort =
                deadline != null && deadline.isNearAt(attemptBeganNs) && deadline.isOver(context.nanoClock());
        // Certificates are renewed while programs run: only a caller who waits gives up on one.
        final boolean isFinal = (deadline != null && refused.reason() == Reason.CREDENTIALS_WRONG)
                || refused.result() == ResultCode.WRONG_CLUSTER
                || refused.result() == ResultCode.FENCED
                || refused.result() == ResultCode.NOT_AUTHORISED;
        if (failure == null || isFinal || !isCutShort) {
            failure = refused;
        }
        if (isFinal) {
            state = State.REFUSED;
        } else {
            backOff(delayNs);
            delayNs = Math.min(delayNs * 2, context.maxReconnectDelayNs());
        }
        listener.onConnectFailed(refused, isFinal);
    }

    private StowageException notTaken(final @Nullable Refusal refused, final Deadline end) {
        return refused == null
                ? new StowageException("the server on " + context.channel()
                        + " opened a session, but did not answer in it " + end.text() + "; check that it is running")
                : new StowageException(
                        "the server refused this " + context.role() + ": "
                                + ResultText.of(
                                        refused.result(), refused.reason(), refused.expected(), refused.found()),
                        refused.result(),
                        refused.reason());
    }

    private void backOff(final long pauseNs) {
        state = State.BACKING_OFF;
        final long jitterNs = pauseNs == 0 ? 0 : ThreadLocalRandom.current().nextLong(pauseNs / 2 + 1);
        notBeforeNs = context.nanoClock().nanoTime() + pauseNs - jitterNs;
    }

    private void closeSession() {
        if (session != null) {
            session.close();
            session = null;
        }
    }
}

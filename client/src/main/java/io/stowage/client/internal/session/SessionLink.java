package io.stowage.client.internal.session;

import io.stowage.client.StowageException;
import io.stowage.client.frame.CommandIdentity;
import io.stowage.client.frame.FrameHandler;
import io.stowage.client.frame.OfferCode;
import io.stowage.client.internal.aeron.SessionAeron;
import io.stowage.client.internal.frame.Refusal;
import io.stowage.client.internal.settings.Deadline;
import io.stowage.client.internal.settings.SessionSettings;
import io.stowage.client.internal.tls.Standbys;
import io.stowage.client.internal.transport.ConnectState;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ResultCode;
import java.util.Objects;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.ErrorHandler;
import org.agrona.concurrent.IdleStrategy;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a client connected: opens a session, detects its loss, and reconnects with exponential backoff.
 *
 * <pre>
 *  BACKING_OFF --delay over--&gt; CONNECTING --session--&gt; OPEN --lost--&gt; BACKING_OFF
 *  CONNECTING --failed--&gt; BACKING_OFF    CONNECTING --permanent refusal--&gt; REFUSED    any --close--&gt; CLOSED
 * </pre>
 *
 * An Aeron session stays OPEN during a leader change. Other sessions are lost, and replaced without delay if a {@code SuccessorSearch} has found the new leader.
 * A new leader that announces itself to the {@link Standbys} ends the backoff.
 */
@SuppressWarnings("doclint:missing")
public final class SessionLink implements AutoCloseable {
    /** Receives session lifecycle events from {@link SessionLink#poll}. */
    public interface Listener {
        /** Called when a session has opened. */
        void onOpen(OpenSession session);

        /** Called when the session is lost. The link reconnects automatically. */
        void onLost(String text);

        /** Called when the session continues with a new leader. Unanswered requests may or may not have arrived. */
        void onLeaderChange(OpenSession session);

        /** Called when a connection attempt fails. The link retries unless {@code isFinal} is true. */
        void onConnectFailed(StowageException failure, boolean isFinal);
    }

    private enum State {
        /** Waiting before the next connection attempt. */
        BACKING_OFF,
        /** A connection attempt is in progress. */
        CONNECTING,
        /** A session is open. */
        OPEN,
        /** The server's refusal is permanent, so there are no further attempts. */
        REFUSED,
        /** Closed by the caller. */
        CLOSED
    }

    private static final int MAX_STEPS = ConnectState.values().length;

    private final SessionResources resources;
    private final SessionSettings settings;
    private final SessionAeron aeron;
    private final CommandIdentity identity;
    private final Listener listener;
    private @Nullable Deadline deadline;
    private @Nullable StowageException failure;
    private Standbys standbys = Standbys.NONE;
    private State state = State.BACKING_OFF;
    private @Nullable ConnectAttempt connect;
    private @Nullable OpenSession session;
    private @Nullable OpenSession successor;
    private long attemptBeganNs;
    private long notBeforeNs;
    private long delayNs;
    private int seenLeaderChanges;

    /**
     * Creates a link that starts connecting at its first poll.
     *
     * @param deadline the deadline of a caller that will block in {@link #await}; null if no caller blocks.
     */
    public SessionLink(
            final SessionResources resources,
            final CommandIdentity identity,
            final Listener listener,
            final @Nullable Deadline deadline) {
        this.resources = resources;
        settings = resources.settings();
        aeron = resources.aeron();
        this.deadline = deadline;
        this.listener = listener;
        this.identity = identity;
        delayNs = settings.reconnectDelayNs();
        notBeforeNs = settings.nanoClock().nanoTime();
    }

    public CommandIdentity identity() {
        return identity;
    }

    public ErrorHandler errorHandler() {
        return settings.errorHandler();
    }

    public boolean isOpen() {
        return state == State.OPEN;
    }

    /**
     * Returns whether a caller is blocked in {@link #await}. That caller gets connection failures as an exception, so
     * they need not go to the error handler.
     */
    public boolean isAwaited() {
        return deadline != null;
    }

    public boolean isClosed() {
        return state == State.CLOSED;
    }

    /**
     * Polls a client until it is ready.
     *
     * @param client polls the client once.
     * @param isReady returns whether the client is ready.
     * @param refusal returns the server's refusal of the client within an open session, or null.
     * @throws StowageException if the deadline expires or the server's refusal is permanent.
     */
    public void await(
            final IntSupplier client, final BooleanSupplier isReady, final Supplier<@Nullable Refusal> refusal) {
        final Deadline end = Objects.requireNonNull(deadline);
        final IdleStrategy idle = settings.idleStrategy();
        idle.reset();
        while (true) {
            final int work = client.getAsInt();
            if (isReady.getAsBoolean()) {
                deadline = null;
                return;
            }
            final Refusal refused = refusal.get();
            final boolean isRefused = state == State.REFUSED || (refused != null && refused.isFinal());
            // An attempt in progress times out by itself, with a message that names the step it reached.
            if (isRefused || (state != State.CONNECTING && end.isExpired(settings.nanoClock()))) {
                throw failure == null ? notReadyFailure(refused, end) : failure;
            }
            idle.idle(work);
        }
    }

    public int poll(final FrameHandler frames) {
        return switch (state) {
            case BACKING_OFF -> startWhenDue();
            case CONNECTING -> pollConnect();
            case OPEN -> pollSession(frames);
            case REFUSED, CLOSED -> 0;
        };
    }

    public long offer(final DirectBuffer buffer, final int offset, final int length) {
        final OpenSession open = session;
        if (open == null) {
            return state == State.CLOSED ? OfferCode.CLOSED : OfferCode.NOT_CONNECTED;
        }
        return open.offer(buffer, offset, length);
    }

    /**
     * Switches to the id that a chunk has just been assigned. If the server supports that within a session, reports the
     * same session to the listener as opened again; otherwise closes the open session and reconnects without delay.
     */
    public void reopen() {
        final OpenSession open = session;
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
            CloseHelper.close(successor);
            releaseStandbys();
            resources.close();
        }
    }

    private int startWhenDue() {
        final OpenSession next = successor;
        if (next != null) {
            successor = null;
            onOpen(next);
            return 1;
        }
        standbys.poll(settings);
        final int leaderChanges = standbys.leaderChanges();
        if (leaderChanges == seenLeaderChanges && settings.nanoClock().nanoTime() - notBeforeNs < 0) {
            return aeron.poll();
        }
        seenLeaderChanges = leaderChanges;
        attemptBeganNs = settings.nanoClock().nanoTime();
        final long timeoutNs = settings.connectTimeoutNs();
        final Deadline attemptDeadline = deadline == null
                ? Deadline.perStep(settings, timeoutNs)
                : Deadline.after(settings, timeoutNs).orEarlier(deadline);
        try {
            aeron.renew();
            acquireStandbys();
            connect = new ConnectAttempt(resources, identity, standbys, false, attemptDeadline);
            state = State.CONNECTING;
        } catch (final StowageException refused) {
            onFailure(refused);
        }
        return 1 + pollConnect();
    }

    /**
     * Runs all connection steps that can proceed immediately, and returns their number. With one step per poll, a
     * rarely polled client would take seconds to connect.
     */
    private int pollConnect() {
        int steps = 0;
        while (state == State.CONNECTING && steps < MAX_STEPS && step() > 0) {
            steps++;
        }
        return steps;
    }

    private int step() {
        final ConnectAttempt attempt = connect;
        if (attempt == null) {
            return 0;
        }
        final var before = attempt.state();
        try {
            final OpenSession opened = attempt.poll();
            if (opened != null) {
                connect = null;
                onOpen(opened);
                return 1;
            }
            return attempt.state() == before ? 0 : 1;
        } catch (final StowageException refused) {
            connect = null;
            onFailure(refused);
            return 1;
        }
    }

    private void onOpen(final OpenSession opened) {
        session = opened;
        state = State.OPEN;
        failure = null;
        seenLeaderChanges = standbys.leaderChanges();
        delayNs = settings.reconnectDelayNs();
        listener.onOpen(opened);
    }

    private int pollSession(final FrameHandler frames) {
        final OpenSession open = session;
        if (open == null) {
            return 0;
        }
        final int work = open.poll(frames);
        // The frames may have led the listener to close or reopen.
        if (state == State.OPEN && session == open && open.state() != OpenSession.State.OPEN) {
            final String text = open.lossText();
            failure = new StowageException("session lost: " + text);
            successor = open.takeSuccessor();
            closeSession();
            if (successor == null) {
                standbys.beginFailover(settings);
            }
            backOff(delayNs);
            delayNs = Math.min(delayNs * 2, settings.maxReconnectDelayNs());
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
        // Keep the earlier error if the deadline cut the last attempt short; it is more informative.
        final boolean isCutShort =
                deadline != null && deadline.isNearAt(attemptBeganNs) && deadline.isExpired(settings.nanoClock());
        // Certificates can be renewed while a program runs, so a rejected one is final only for a blocked caller.
        final boolean isFinal = (deadline != null && refused.reason() == Reason.CREDENTIALS_WRONG)
                || refused.result() == ResultCode.WRONG_CLUSTER
                || refused.result() == ResultCode.FENCED
                || refused.result() == ResultCode.NOT_AUTHORISED;
        if (failure == null || isFinal || !isCutShort) {
            failure = refused;
        }
        if (isFinal) {
            state = State.REFUSED;
            releaseStandbys();
        } else {
            backOff(delayNs);
            delayNs = Math.min(delayNs * 2, settings.maxReconnectDelayNs());
        }
        listener.onConnectFailed(refused, isFinal);
    }

    private StowageException notReadyFailure(final @Nullable Refusal refused, final Deadline end) {
        return refused == null
                ? new StowageException("the server on " + settings.channel()
                        + " opened a session, but did not answer in it " + end.text() + "; check that it is running")
                : new StowageException(
                        "the server refused this " + settings.role() + ": "
                                + refused.text(identity().sender()),
                        refused.result(),
                        refused.reason());
    }

    private void backOff(final long pauseNs) {
        state = State.BACKING_OFF;
        final long jitterNs = pauseNs == 0 ? 0 : ThreadLocalRandom.current().nextLong(pauseNs / 2 + 1);
        notBeforeNs = settings.nanoClock().nanoTime() + pauseNs - jitterNs;
    }

    private void acquireStandbys() {
        if (standbys == Standbys.NONE) {
            standbys = resources.acquireStandbys();
        }
    }

    private void releaseStandbys() {
        if (standbys != Standbys.NONE) {
            resources.releaseStandbys(standbys);
            standbys = Standbys.NONE;
        }
    }

    private void closeSession() {
        if (session != null) {
            session.close();
            session = null;
        }
    }
}

package io.stowage.server.session;

import io.aeron.Aeron;
import io.stowage.codecs.Role;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;
import org.agrona.ErrorHandler;
import org.jspecify.annotations.Nullable;

/**
 * Manages a standalone server's sessions: connects their response channels, sends queued frames, and ends them. It
 * never blocks: {@link #doWork} does the pending work, and {@link #tick} checks the timeouts. Confined to the server
 * thread.
 */
public final class SessionSupervisor {
    /** How long an ending session may take to send its last frames. */
    public static final long ENDING_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(1);

    /**
     * The limit on response channels being opened concurrently. The media driver opens them one by one. With hundreds
     * queued, as after a restart, it would spend its time on clients that have already given up.
     */
    static final int MAX_OPENING = 16;

    /**
     * The timeout for connecting to a response address other than the request's source. The driver sends it ten setup
     * frames per second, so a short timeout limits traffic amplification.
     */
    private static final long THIRD_PARTY_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(1);

    /**
     * How long an open session outlives its client's subscription. A client closes that right after it has sent its close
     * message, which may still be on its way, or behind other requests.
     */
    static final long CLOSE_WAIT_NS = TimeUnit.MILLISECONDS.toNanos(500);

    private static final String NO_LINGER = "|linger=0";

    private final Aeron aeron;
    private final SessionContext settings;
    private final SessionTable table;
    private final SessionEvents events;
    private final SessionListener listener;
    private final ErrorHandler errorHandler;
    private final List<Session> pending = new ArrayList<>();
    private final List<Session> lostImages = new ArrayList<>();
    private final Deque<Session> waiting = new ArrayDeque<>();
    private int openingCount;
    private long queuedCount;

    /**
     * Creates a supervisor.
     *
     * @param errorHandler receives errors that are not caused by a client.
     */
    public SessionSupervisor(
            final Aeron aeron,
            final SessionContext settings,
            final SessionTable table,
            final SessionEvents events,
            final SessionListener listener,
            final ErrorHandler errorHandler) {
        this.aeron = aeron;
        this.settings = settings;
        this.table = table;
        this.events = events;
        this.listener = listener;
        this.errorHandler = errorHandler;
    }

    /**
     * Sends or queues a frame for a session, and closes the session if its queue overflows or its channel is gone.
     *
     * @return false only if the frame is too long for the response channel and was not sent.
     */
    public boolean send(final Session session, final DirectBuffer buffer, final int offset, final int length) {
        final SendOutcome outcome = session.replies().send(buffer, offset, length);
        if (outcome == SendOutcome.TOO_LONG) {
            return false;
        }
        onSendOutcome(session, outcome);
        return true;
    }

    /** Returns the maximum frame length of a session's response channel, in bytes. */
    public int maxFrameLength(final Session session) {
        return session.replies().maxFrameLength();
    }

    /**
     * Returns the total number of frames that have had to be queued because a response channel could not accept them.
     */
    public long queuedCount() {
        return queuedCount;
    }

    /** Returns the bytes currently queued for all clients, including queue headers. */
    public long waitingBytes() {
        long bytes = 0;
        for (int i = 0; i < pending.size(); i++) {
            bytes += pending.get(i).replies().waitingBytes();
        }
        return bytes;
    }

    /** Returns whether any session is connecting, ending or has queued frames. */
    public boolean hasPendingWork() {
        return !pending.isEmpty();
    }

    /** Returns whether any session is open, opening or ending. */
    public boolean hasSessions() {
        return table.size() > 0;
    }

    /** Advances connecting and ending sessions, and sends queued frames. Returns the work count. */
    public int doWork(final long nowNs) {
        int workCount = 0;
        for (int i = lostImages.size() - 1; i >= 0; i--) {
            close(lostImages.remove(i), EndReason.IMAGE_LOST);
            workCount++;
        }
        workCount += openNext(nowNs);
        for (int i = pending.size() - 1; i >= 0; i--) {
            final Session session = pending.get(i);
            workCount += advance(session, nowNs);
            if (!isPending(session)) {
                session.hasPendingWork(false);
                final Session last = pending.removeLast();
                if (i < pending.size()) {
                    pending.set(i, last);
                }
            }
        }
        return workCount;
    }

    /** Ends the sessions that have timed out, or lost their secret or their response channel, and returns their number. */
    public int tick(final long nowNs) {
        int workCount = 0;
        for (int i = table.size() - 1; i >= 0; i--) {
            final Session session = table.at(i);
            session.replies().tick(TimeUnit.NANOSECONDS.toMillis(nowNs));
            final EndReason why = switch (session.state()) {
                case OPEN -> whyToEnd(session, nowNs);
                case CHALLENGED -> nowNs - session.deadlineNs() > 0 ? EndReason.HANDSHAKE_TIMEOUT : null;
                default -> null;
            };
            if (why != null) {
                end(session, why, nowNs);
                workCount++;
            }
        }
        listener.onTick();
        return workCount;
    }

    /**
     * Ends a session, and sends the client the reason after any queued frames. A session whose response channel is not
     * connected yet is closed without notice. Does nothing if the session is already ending or closed.
     */
    public void end(final Session session, final EndReason why, final long nowNs) {
        final SessionState before = session.state();
        if (before == SessionState.CONNECTING) {
            close(session, why);
        } else if (session.transitionTo(SessionState.ENDING, why)) {
            session.deadlineNs(nowNs + ENDING_TIMEOUT_NS);
            leave(session, why, before == SessionState.OPEN);
            onSendOutcome(
                    session, before == SessionState.OPEN ? events.closed(session, why) : events.refused(session, why));
            markPending(session);
        }
    }

    /** Ends all sessions because the server is stopping. */
    public void endAll(final long nowNs) {
        for (int i = table.size() - 1; i >= 0; i--) {
            end(table.at(i), EndReason.SERVER_CLOSED, nowNs);
        }
    }

    /**
     * Schedules the session of an Aeron stream (image) that has ended to be closed in the next duty cycle. May be
     * called from Aeron's handlers.
     */
    public void onImageLost(final Origin origin, final int aeronSessionId) {
        final Session session = origin.sessionOf(aeronSessionId);
        if (session != null) {
            lostImages.add(session);
        }
    }

    /** Adds a new session, and queues the opening of its response channel. */
    void connect(final Session session, final long nowNs) {
        session.onFrameReceived(nowNs);
        table.add(session);
        session.origin().bind(session.attempt().aeronSessionId(), session);
        waiting.add(session);
    }

    /** Opens a session whose proof is valid, and notifies the client. */
    void open(final Session session) {
        if (session.transitionTo(SessionState.OPEN, null)) {
            listener.onOpened(session);
            onSendOutcome(session, events.opened(session));
        }
    }

    /** Refuses a session whose response channel is connected, and sends the reason. */
    void refuse(final Session session, final Refusal why, final long nowNs) {
        session.refuse(why);
        if (session.transitionTo(SessionState.ENDING, EndReason.REFUSED)) {
            session.deadlineNs(nowNs + ENDING_TIMEOUT_NS);
            listener.onRefused(session, why);
            leave(session, EndReason.REFUSED, false);
            onSendOutcome(session, events.refused(session, why));
            markPending(session);
        }
    }

    /** Sends or resends a session's challenge. */
    void challenge(final Session session) {
        onSendOutcome(session, events.challenge(session));
    }

    private int openNext(final long nowNs) {
        int workCount = 0;
        while (openingCount < MAX_OPENING && !waiting.isEmpty()) {
            final Session session = waiting.remove();
            if (session.state() == SessionState.CONNECTING) {
                open(session, nowNs);
                workCount++;
            }
        }
        return workCount;
    }

    private void open(final Session session, final long nowNs) {
        final ConnectAttempt attempt = session.attempt();
        final int termLength = session.role() == Role.CHUNK
                ? settings.chunkResponseTermBufferLength()
                : settings.responseTermBufferLength();
        try {
            final String channel = attempt.channel().withTermLength(termLength);
            final boolean isThirdParty = attempt.repliesToThirdParty();
            session.replies().open(aeron, isThirdParty ? channel + NO_LINGER : channel, attempt.responseStreamId());
            openingCount++;
            session.startAwaitingClient(nowNs);
            session.deadlineNs(nowNs
                    + (isThirdParty
                            ? Math.min(THIRD_PARTY_TIMEOUT_NS, settings.handshakeTimeoutNs())
                            : settings.handshakeTimeoutNs()));
            markPending(session);
        } catch (final RuntimeException driverQueueFull) {
            errorHandler.onError(driverQueueFull);
            close(session, EndReason.RESPONSE_LOST);
        }
    }

    private int advance(final Session session, final long nowNs) {
        return switch (session.state()) {
            case CONNECTING -> advanceConnecting(session, nowNs);
            case CHALLENGED, OPEN -> flush(session);
            case ENDING -> advanceEnding(session, nowNs);
            case CLOSED -> 0;
        };
    }

    private int advanceConnecting(final Session session, final long nowNs) {
        final ReplyChannel replies = session.replies();
        if (replies.isOpening()) {
            final boolean isRefused = !replies.pollOpening(aeron);
            openingCount -= replies.isOpening() ? 0 : 1;
            if (isRefused) {
                close(session, EndReason.RESPONSE_LOST);
                return 1;
            }
        }
        if (replies.isConnected()) {
            final Refusal refusal = session.refusal();
            if (refusal != null) {
                refuse(session, refusal, nowNs);
            } else {
                session.transitionTo(SessionState.CHALLENGED, null);
                session.startAwaitingClient(nowNs);
                session.deadlineNs(nowNs + settings.handshakeTimeoutNs());
                challenge(session);
            }
            return 1;
        }
        if (nowNs - session.deadlineNs() > 0) {
            close(session, EndReason.HANDSHAKE_TIMEOUT);
            return 1;
        }
        return 0;
    }

    private int advanceEnding(final Session session, final long nowNs) {
        flush(session);
        if (session.state() == SessionState.ENDING
                && (!session.replies().hasQueued() || nowNs - session.deadlineNs() > 0)) {
            close(session, EndReason.RESPONSE_LOST);
        }
        return session.state() == SessionState.CLOSED ? 1 : 0;
    }

    private int flush(final Session session) {
        if (!session.replies().hasQueued()) {
            return 0;
        }
        final SendOutcome outcome = session.replies().sendQueued();
        if (outcome == SendOutcome.GONE) {
            close(session, EndReason.RESPONSE_LOST);
        }
        return outcome == SendOutcome.QUEUED ? 0 : 1;
    }

    private @Nullable EndReason whyToEnd(final Session session, final long nowNs) {
        if (nowNs - session.lastReceivedNs() > settings.sessionTimeoutNs()) {
            return EndReason.TIMED_OUT;
        }
        if (settings.access().check(session.client()) != null) {
            return EndReason.SECRET_INVALID;
        }
        return session.lacksSubscriberFor(CLOSE_WAIT_NS, nowNs) ? EndReason.RESPONSE_LOST : null;
    }

    private void onSendOutcome(final Session session, final SendOutcome outcome) {
        switch (outcome) {
            case SENT, TOO_LONG -> {}
            case QUEUED -> {
                queuedCount++;
                markPending(session);
            }
            case QUEUE_FULL -> close(session, EndReason.TOO_SLOW);
            case GONE -> close(session, EndReason.RESPONSE_LOST);
        }
    }

    /** Closes a session immediately, without notifying the client. */
    void close(final Session session, final EndReason why) {
        final SessionState before = session.state();
        if (!session.transitionTo(SessionState.CLOSED, why)) {
            return;
        }
        if (before != SessionState.ENDING) {
            leave(session, why, before == SessionState.OPEN);
        }
        table.remove(session);
        openingCount -= session.replies().isOpening() ? 1 : 0;
        // Revoke a slow client's publication, so that unread data does not pin its buffers. The client must reconnect
        // anyway.
        session.replies().close(aeron, why == EndReason.TOO_SLOW);
    }

    private void leave(final Session session, final EndReason why, final boolean wasOpen) {
        session.origin().unbind(session);
        listener.onEnded(session, why, wasOpen);
    }

    private void markPending(final Session session) {
        if (!session.hasPendingWork() && session.state() != SessionState.CLOSED) {
            session.hasPendingWork(true);
            pending.add(session);
        }
    }

    private static boolean isPending(final Session session) {
        return switch (session.state()) {
            case CONNECTING, ENDING -> true;
            case CHALLENGED, OPEN -> session.replies().hasQueued();
            case CLOSED -> false;
        };
    }
}

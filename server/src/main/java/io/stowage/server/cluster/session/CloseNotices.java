package io.stowage.server.cluster.session;

import io.aeron.Aeron;
import io.stowage.codecs.BooleanType;
import io.stowage.server.session.EndReason;
import io.stowage.server.session.ReplyChannel;
import io.stowage.server.session.SendOutcome;
import io.stowage.server.session.SessionEventFrame;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;

/**
 * Notifies clients whose sessions a new leader has closed.
 *
 * <p>A member that wins the first election after its start closes all sessions as timed out, and Aeron Cluster notifies
 * none of their clients ({@code SessionManager.prepareSessionsForNewTerm}). They would wait for a new leader until
 * their own timeout, which can make chunks unresponsive. The reply channel is therefore kept open until it has carried
 * a {@code SessionEvent}. Confined to the service thread.
 */
final class CloseNotices {
    /** How long to wait for the channel to connect, which it never does if the client is gone. */
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(30);

    private final Aeron aeron;
    private final SessionEventFrame event;
    private final List<Notice> pending = new ArrayList<>();

    private record Notice(ReplyChannel channel, long deadlineNs) {}

    CloseNotices(final Aeron aeron, final SessionEventFrame event) {
        this.aeron = aeron;
        this.event = event;
    }

    /** Takes over the reply channel of a closed session, and queues a notice of the closure for its client. */
    void add(final long sessionId, final ReplyChannel channel) {
        final EndReason why = EndReason.NOT_RESUMED;
        final DirectBuffer frame =
                event.encode(0, sessionId, 0, why.result(), why.reason(), BooleanType.TRUE, why.detail());
        channel.send(frame, 0, event.length());
        pending.add(new Notice(channel, System.nanoTime() + TIMEOUT_NS));
    }

    /**
     * Tries to send the pending notices of session closure to their clients, and returns how many were sent or
     * abandoned.
     */
    int work() {
        int workCount = 0;
        for (int i = pending.size() - 1; i >= 0; i--) {
            final Notice notice = pending.get(i);
            if (isOver(notice)) {
                notice.channel().close(aeron, false);
                pending.set(i, pending.getLast());
                pending.removeLast();
                workCount++;
            }
        }
        return workCount;
    }

    private boolean isOver(final Notice notice) {
        final ReplyChannel channel = notice.channel();
        return (channel.isOpening() && !channel.pollOpening(aeron))
                || channel.sendQueued() != SendOutcome.QUEUED
                || System.nanoTime() - notice.deadlineNs() > 0;
    }
}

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
 * <p>A member that wins the first election after its start closes all sessions as timed out, and Aeron Cluster tells none of their clients
 * ({@code SessionManager.prepareSessionsForNewTerm}). They would wait for news of a leader until their own timeout, which can make chunks
 * unresponsive. So the reply channel outlives its session until it has carried a {@code SessionEvent}. Belongs to the service's thread.
 */
final class CloseNotices {
    /** For the channel to connect. A client that is gone never does. */
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(30);

    private final Aeron aeron;
    private final SessionEventFrame event;
    private final List<Notice> pending = new ArrayList<>();

    private record Notice(ReplyChannel channel, long deadlineNs) {}

    CloseNotices(final Aeron aeron, final SessionEventFrame event) {
        this.aeron = aeron;
        this.event = event;
    }

    /** Takes over the channel of a closed session. */
    void add(final long sessionId, final ReplyChannel channel) {
        final EndReason why = EndReason.NOT_RESUMED;
        final DirectBuffer frame =
                event.encode(0, sessionId, 0, why.result(), why.reason(), BooleanType.TRUE, why.detail());
        channel.send(frame, 0, event.length());
        pending.add(new Notice(channel, System.nanoTime() + TIMEOUT_NS));
    }

    /** Returns how many were sent or given up. */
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

package io.stowage.server.cluster.session;

import io.aeron.Aeron;
import io.aeron.cluster.codecs.CloseReason;
import io.aeron.cluster.service.Cluster;
import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ReplyHeaderDecoder;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.Role;
import io.stowage.engine.command.ReplySink;
import io.stowage.server.datagram.DatagramLink;
import io.stowage.server.lifecycle.Wakeups;
import io.stowage.server.relay.RelayLink;
import io.stowage.server.session.EndReason;
import io.stowage.server.session.RefusalFrame;
import io.stowage.server.session.ReplyBufferPool;
import io.stowage.server.session.ReplyChannel;
import io.stowage.server.session.ResponseChannel;
import io.stowage.server.session.SessionContext;
import io.stowage.server.session.SessionEventFrame;
import java.util.ArrayList;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.ErrorHandler;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Sends the leader's replies and events to client sessions. The service adds a publication for each session
 * asynchronously; a follower has none. The outcome of a send never changes the state directly: a slow client's session
 * is closed through the log. Confined to the service thread.
 */
public final class ClusterReplies implements ReplySink {
    private static final DirectBuffer EMPTY = new UnsafeBuffer(new byte[0]);

    private final ClusterSessions sessions;
    private final SessionContext settings;
    private final ReplyBufferPool memory;
    private final @Nullable DatagramLink chunks;
    private final RelayLink relay;
    private final ErrorHandler errorHandler;
    private final List<ClusterSession> pending = new ArrayList<>();
    private final ReplyHeaderDecoder replyHeader = new ReplyHeaderDecoder();
    private final RefusalFrame refusal = new RefusalFrame();
    private final Cluster cluster;
    private final Aeron aeron;
    private final CloseNotices closeNotices;
    private boolean isLeading;
    private long leadershipTermId;
    private long timestampMs;
    private boolean hasSessionsToClose;
    private boolean hasPublished;
    private boolean hasRelayed;
    private long sentCount;
    private long queuedCount;

    public ClusterReplies(
            final Cluster cluster,
            final ClusterSessions sessions,
            final SessionContext settings,
            final @Nullable DatagramLink chunks,
            final RelayLink relay,
            final SessionEventFrame event,
            final ErrorHandler errorHandler) {
        this.cluster = cluster;
        this.aeron = cluster.aeron();
        this.closeNotices = new CloseNotices(aeron, event);
        this.sessions = sessions;
        this.settings = settings;
        this.chunks = chunks;
        this.relay = relay;
        this.memory = new ReplyBufferPool(settings.replyQueueBytes());
        this.errorHandler = errorHandler;
    }

    /** Opens reply channels to all sessions, when this member becomes the leader. */
    public void lead() {
        isLeading = true;
        for (int i = 0; i < sessions.size(); i++) {
            sessions.at(i).inherit();
            // A batched session ends at the first entry of the new term.
            if (!sessions.at(i).isBatched()) {
                connect(sessions.at(i));
            }
        }
    }

    /** Closes all reply channels, when this member loses leadership. */
    public void follow() {
        isLeading = false;
        for (int i = 0; i < sessions.size(); i++) {
            disconnect(sessions.at(i));
        }
        pending.clear();
        hasSessionsToClose = false;
    }

    public boolean isLeading() {
        return isLeading;
    }

    /** Wakes the threads that deliver what was sent since the last call, and returns whether replies are still queued. */
    public boolean wakeReceivers(final Wakeups wakeups) {
        if (hasRelayed) {
            hasRelayed = false;
            wakeups.tls().wake();
        }
        if (hasPublished) {
            hasPublished = false;
            wakeups.driver().wake();
        }
        if (chunks != null) {
            chunks.wakeListeners(wakeups);
        }
        return !pending.isEmpty();
    }

    /**
     * Sets the leadership term in the headers of outgoing frames. A new leader reads its term from the log only after
     * it has opened the reply channels.
     */
    public void leadershipTermId(final long value) {
        leadershipTermId = value;
        for (int i = 0; i < sessions.size(); i++) {
            sessions.at(i).leadershipTermId(value);
        }
    }

    /** Sets the log time in the headers of outgoing frames. */
    public void timestampMs(final long value) {
        timestampMs = value;
    }

    /** Adds a session. Only the leader enforces the session limit, so the other members' settings do not matter. */
    public void add(final ClusterSession session) {
        final ClusterSession displaced = isLeading ? sessions.displacedBy(session, settings.maxSessions()) : null;
        sessions.add(session);
        if (isLeading) {
            connect(session);
        }
        if (displaced != null) {
            endLater(displaced, EndReason.EVICTED);
        }
        if (session.isBatched()) {
            trySend(session, EMPTY, 0, 0);
        }
    }

    public void onClosed(final ClusterSession session, final CloseReason reason) {
        final ReplyChannel replies = session.replies();
        if (replies != null && reason == CloseReason.TIMEOUT && session.isInherited()) {
            closeNotices.add(session.id(), replies);
            session.detachReplies();
        } else {
            disconnect(session);
        }
        if (pending.remove(session)) {
            session.hasPendingWork(false);
        }
    }

    /**
     * Returns the total number of frames that have had to be queued because a response channel was full or not yet
     * open.
     */
    public long queuedCount() {
        return queuedCount;
    }

    /**
     * Returns the number of replies and events that this member has tried to send, delivered or not. Events for chunks'
     * datagram sessions are not counted.
     */
    public long sentCount() {
        return sentCount;
    }

    /** Returns the bytes currently queued in reply channels, excluding datagram sessions. */
    public long waitingBytes() {
        long bytes = 0;
        for (int i = 0; i < pending.size(); i++) {
            final ReplyChannel replies = pending.get(i).replies();
            bytes += replies == null ? 0 : replies.waitingBytes();
        }
        return bytes;
    }

    /**
     * Continues to open reply channels, and sends queued frames and notices of session closure. Returns the work count.
     */
    public int work() {
        int workCount = closeNotices.work();
        for (int i = pending.size() - 1; i >= 0; i--) {
            final ClusterSession session = pending.get(i);
            workCount += advance(session);
            final ReplyChannel replies = session.replies();
            if (replies == null || session.mustEnd() || (!replies.isOpening() && !replies.hasQueued())) {
                session.hasPendingWork(false);
                final ClusterSession last = pending.removeLast();
                if (i < pending.size()) {
                    pending.set(i, last);
                }
            }
        }
        return workCount;
    }

    /**
     * Requests the consensus module to close the sessions marked by {@link #endLater}. Call only from callbacks in
     * which Aeron Cluster allows this.
     */
    public void closeMarkedSessions() {
        if (!hasSessionsToClose) {
            return;
        }
        boolean someAreLeft = false;
        for (int i = 0; i < sessions.size(); i++) {
            final ClusterSession session = sessions.at(i);
            if (session.mustEnd() && !session.isBatched() && !cluster.closeClientSession(session.id())) {
                someAreLeft = true;
            }
        }
        hasSessionsToClose = someAreLeft;
    }

    /** Marks a session to be closed through the log. Does nothing on a follower. */
    public void endLater(final ClusterSession session) {
        endLater(session, EndReason.RESPONSE_LOST);
    }

    /** Only a batched client learns the reason, because Aeron Cluster sends none. */
    private void endLater(final ClusterSession session, final EndReason reason) {
        if (isLeading) {
            if (session.isBatched() && !session.mustEnd()) {
                relay.evict(session.clientNumber(), reason);
                hasRelayed = true;
            }
            session.endLater();
            hasSessionsToClose = true;
        }
    }

    /** Frees the memory of old replies, and of reply queues that have not been used recently. */
    public void tick(final long nowMs) {
        for (int i = 0; i < sessions.size(); i++) {
            final ReplyChannel replies = sessions.at(i).replies();
            if (replies != null) {
                replies.tick(nowMs);
            }
        }
    }

    /**
     * Sends or queues a frame for a session, or sends a BUSY refusal if it is too long for the channel. A session whose
     * queue is full is marked to be closed. Does nothing on a follower.
     */
    void send(final ClusterSession session, final DirectBuffer buffer, final int offset, final int length) {
        if (!trySend(session, buffer, offset, length)) {
            replyIsTooLong(session, buffer, offset, length);
        }
    }

    /** Sends an OK reply to a request that was handled outside the engine. */
    public void accept(final ClusterSession session, final long correlationId, final long position) {
        refuse(session, correlationId, position, ResultCode.OK, Reason.NONE, 0, 0);
    }

    public void refuse(
            final ClusterSession session,
            final long correlationId,
            final long position,
            final ResultCode result,
            final Reason reason,
            final long expected,
            final long found) {
        trySend(
                session,
                refusal.encode(correlationId, position, result, reason, expected, found),
                0,
                RefusalFrame.LENGTH);
    }

    @Override
    public void onReply(final long sessionId, final DirectBuffer buffer, final int offset, final int length) {
        // An assigned ID can outgrow 32 bits, so look it up before its halves are interpreted.
        final ClusterSession known = sessions.byId(sessionId);
        if (known == null && EngineSessionIds.isDatagramSession(sessionId)) {
            // A leader without a datagram listener may still apply frames that its predecessor received. No chunk
            // awaits those replies here.
            if (chunks != null) {
                sentCount++;
                chunks.reply(sessionId, buffer, offset, length);
            }
            return;
        }
        final ClusterSession session =
                known != null ? known : sessions.byId(EngineSessionIds.clusterSessionId(sessionId));
        if (session != null && session.isOpen()) {
            send(session, buffer, offset, length);
        }
    }

    @Override
    public void onEvent(final Role role, final int id, final DirectBuffer buffer, final int offset, final int length) {
        for (int i = 0; i < sessions.size(); i++) {
            final ClusterSession session = sessions.at(i);
            if (session.isOpen() && session.role() == role && (id == 0 || id == session.sender())) {
                trySend(session, buffer, offset, length);
            }
        }
        if (chunks != null && role == Role.CHUNK) {
            chunks.event(id, buffer, offset, length);
        }
    }

    /**
     * Sends or queues a frame, or drops it if the session has no reply channel or is closing. A full queue or a
     * departed client marks the session to be closed. Returns true in all these cases, and false only if the frame is
     * too long for the channel.
     */
    private boolean trySend(
            final ClusterSession session, final DirectBuffer buffer, final int offset, final int length) {
        final ReplyChannel replies = session.replies();
        if (replies == null || session.mustEnd()) {
            return true;
        }
        session.timestampMs(timestampMs);
        onPublished(session);
        sentCount++;
        switch (replies.send(buffer, offset, length)) {
            case SENT -> {}
            case QUEUED -> {
                queuedCount++;
                markPending(session);
            }
            case QUEUE_FULL -> endLater(session, EndReason.TOO_SLOW);
            case GONE -> endLater(session);
            case TOO_LONG -> {
                return false;
            }
        }
        return true;
    }

    private void replyIsTooLong(
            final ClusterSession session, final DirectBuffer buffer, final int offset, final int length) {
        final ReplyChannel replies = session.replies();
        replyHeader.wrap(buffer, offset + MessageHeaderDecoder.ENCODED_LENGTH);
        refuse(
                session,
                replyHeader.correlationId(),
                replyHeader.position(),
                ResultCode.BUSY,
                Reason.LIMIT_REACHED,
                replies == null ? 0 : replies.maxFrameLength(),
                length);
    }

    private int advance(final ClusterSession session) {
        final ReplyChannel replies = session.replies();
        if (replies == null || session.mustEnd()) {
            return 0;
        }
        if (replies.isOpening() && !replies.pollOpening(aeron)) {
            endLater(session);
            return 1;
        }
        if (replies.isOpening() || !replies.hasQueued()) {
            return 0;
        }
        onPublished(session);
        return switch (replies.sendQueued()) {
            case QUEUED -> 0;
            case GONE, TOO_LONG, QUEUE_FULL -> {
                endLater(session);
                yield 1;
            }
            case SENT -> 1;
        };
    }

    private void connect(final ClusterSession session) {
        final ResponseChannel channel = session.channel();
        final ReplyChannel replies = session.attachReplies(memory, leadershipTermId);
        if (session.isBatched()) {
            replies.open(relay.repliesTo(session.clientNumber()));
            return;
        }
        // A relayed session ends with the leadership of the member that opened it.
        if (channel == null || (session.isRelayed() && session.isInherited())) {
            endLater(session);
            return;
        }
        final int termLength = session.role() == Role.CHUNK
                ? settings.chunkResponseTermBufferLength()
                : settings.responseTermBufferLength();
        try {
            replies.open(aeron, channel.withTermLength(termLength), session.responseStreamId());
            markPending(session);
        } catch (final RuntimeException driverQueueFull) {
            errorHandler.onError(driverQueueFull);
            endLater(session);
        }
    }

    private void disconnect(final ClusterSession session) {
        final ReplyChannel replies = session.replies();
        if (replies != null) {
            replies.close(aeron, false);
        }
        session.detachReplies();
    }

    private void onPublished(final ClusterSession session) {
        hasRelayed |= session.isRelayed();
        hasPublished |= !session.isRelayed();
    }

    private void markPending(final ClusterSession session) {
        if (!session.hasPendingWork()) {
            session.hasPendingWork(true);
            pending.add(session);
        }
    }
}

package io.stowage.server.tls;

import io.stowage.codecs.KeepAliveDecoder;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ResultCode;
import io.stowage.engine.Engine;
import io.stowage.server.datagram.DatagramHost;
import io.stowage.server.datagram.DatagramLink;
import io.stowage.server.session.EndReason;
import io.stowage.server.session.Refusal;
import io.stowage.server.session.Share;
import io.stowage.server.session.ShareIndex;
import java.util.LinkedHashSet;
import java.util.Objects;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.collections.Long2ObjectHashMap;
import org.agrona.concurrent.MessageHandler;

/**
 * The chunk sessions of the TLS listener. Like datagram sessions, they reach the main loop through shared ring buffers,
 * and need no Aeron stream. Confined to the listener thread.
 */
final class TlsChunkSessions implements MessageHandler {
    /** One pass over the sockets can read thousands of requests, and the replies must keep up. */
    private static final int POLL_LIMIT = 16_384;

    /**
     * The maximum length in bytes of a chunk's frame. It is the same as for a datagram, because the ring buffer cannot
     * carry arbitrarily long frames.
     */
    private static final int MAX_FRAME_LENGTH = 64 << 10;

    /** A session with more unanswered requests is pipelining, and expects every reply. */
    private static final int MAX_RETRIES = 3;

    private final DatagramLink link;
    private final DatagramHost host;
    private final int maxSessions;
    private final Long2ObjectHashMap<ChunkSession> byId = new Long2ObjectHashMap<>();
    private final ShareIndex<ChunkSession> shares = new ShareIndex<>(byId.values(), ChunkSession::share);

    /**
     * Sessions that wait until the host serves chunks. A leader opens its session to the log only when the first chunk
     * connects.
     */
    private final LinkedHashSet<ChunkSession> waiting = new LinkedHashSet<>();

    private final class ChunkSession implements TlsClientSession.Upstream {
        private final TlsClientSession session;
        private long id;
        private int unanswered;

        ChunkSession(final TlsClientSession session) {
            this.session = session;
        }

        Share share() {
            return Objects.requireNonNull(session.client).share(session.claim.sender());
        }

        @Override
        public boolean offer(final DirectBuffer buffer, final int offset, final int length) {
            if (link.request(id, session.claim.sender(), buffer, offset, length)) {
                unanswered++;
                return true;
            }
            // Drop a retry during a long pause. Back pressure would also hold the probes behind it, and end the
            // connection.
            return unanswered > 0
                    && unanswered <= MAX_RETRIES
                    && Engine.templateId(buffer, offset, length) == KeepAliveDecoder.TEMPLATE_ID;
        }

        @Override
        public void close() {
            shares.update(byId.remove(id), false);
            waiting.remove(this);
            link.sessionCount(byId.size());
        }
    }

    TlsChunkSessions(final ListenerHost.ChunkWay route, final int maxSessions) {
        this.link = route.link().branch();
        this.host = route.host();
        this.maxSessions = maxSessions;
    }

    boolean isEmpty() {
        return byId.isEmpty() && waiting.isEmpty();
    }

    /**
     * Queues a chunk's session, and returns the object that forwards its frames to the engine. The next poll at which
     * the server serves chunks opens it, or refuses it if the session limit is reached.
     */
    TlsClientSession.Upstream add(final TlsClientSession session) {
        final ChunkSession row = new ChunkSession(session);
        waiting.add(row);
        return row;
    }

    /** Makes a member open its session to the log as soon as it leads. Asking whether it serves registers the demand. */
    void expectSessions() {
        host.isServing();
    }

    int poll() {
        int work = 0;
        for (; !waiting.isEmpty() && host.isServing(); work++) {
            open(waiting.removeFirst());
        }
        return work + link.pollAnswers(this, POLL_LIMIT);
    }

    private void open(final ChunkSession row) {
        final TlsClientSession session = row.session;
        final ChunkSession victim = byId.size() < maxSessions ? null : shares.victimFor(row.share(), false);
        if (victim != null) {
            victim.session.connection.end(victim.session, FrameConnection.refusalOf(EndReason.EVICTED));
        } else if (byId.size() >= maxSessions) {
            session.connection.end(
                    session,
                    new Refusal(
                            ResultCode.BUSY,
                            Reason.TOO_MANY_SESSIONS,
                            "the server has reached its limit of " + maxSessions
                                    + " chunks over TLS; raise limits.chunks"));
            return;
        }
        row.id = host.newSessionId();
        byId.put(row.id, row);
        shares.update(row, true);
        link.sessionCount(byId.size());
        session.connection.open(session, Math.min(host.maxCommandLength(), MAX_FRAME_LENGTH));
    }

    /**
     * Sends a message that the main loop has queued: a reply to its session, or an event to the sessions of one chunk
     * or of all. Recipients that are not connected over TLS are ignored.
     */
    @Override
    public void onMessage(final int kind, final MutableDirectBuffer buffer, final int index, final int length) {
        final long to = buffer.getLong(index);
        if (kind == DatagramLink.REPLY) {
            final ChunkSession row = byId.get(to);
            if (row != null) {
                row.unanswered = Math.max(0, row.unanswered - 1);
                send(row.session, buffer, index, length);
            }
            return;
        }
        for (final ChunkSession row : byId.values()) {
            if (to == 0 || to == Integer.toUnsignedLong(row.session.claim.sender())) {
                send(row.session, buffer, index, length);
            }
        }
    }

    private static void send(
            final TlsClientSession session, final DirectBuffer buffer, final int index, final int length) {
        session.connection.send(
                session.stream, buffer, index + DatagramLink.ANSWER_OFFSET, length - DatagramLink.ANSWER_OFFSET);
    }
}

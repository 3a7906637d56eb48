package io.stowage.server.tls;

import io.stowage.codecs.Reason;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.Role;
import io.stowage.codecs.wire.Framing;
import io.stowage.server.session.Refusal;
import java.util.LinkedHashSet;
import java.util.OptionalLong;
import java.util.SequencedSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;

/**
 * The streams on which authenticated clients wait for this member to become the leader. Confined to the
 * listener thread.
 */
final class StandbyStreams {
    /** Clients send a keepalive every 30 s. */
    static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(90);

    /**
     * How much later the chunks learn of a new leader than the other clients. Allocations wait for the extent managers'
     * sessions, which would otherwise queue behind those of a whole fleet. A chunk's session can be missing for seconds.
     */
    static final long CHUNK_DELAY_NS = TimeUnit.MILLISECONDS.toNanos(200);

    private static final Refusal ACCEPTED = new Refusal(ResultCode.NOT_LEADER, Reason.NONE, Framing.STANDBY);
    private static final Refusal ANNOUNCEMENT = new Refusal(ResultCode.OK, Reason.NONE, Framing.LEADER);

    private final FrameHandshakes handshakes;
    private final LinkedHashSet<TlsClientSession> chunks = new LinkedHashSet<>();
    private final LinkedHashSet<TlsClientSession> others = new LinkedHashSet<>();
    private OptionalLong othersNotifiedNs = OptionalLong.empty();

    StandbyStreams(final FrameHandshakes handshakes) {
        this.handshakes = handshakes;
    }

    boolean isEmpty() {
        return chunks.isEmpty() && others.isEmpty();
    }

    /** Confirms a standby request. The returned upstream discards all frames, because the client has no session. */
    TlsClientSession.Upstream add(final TlsClientSession session) {
        final Set<TlsClientSession> waiting = session.claim.role() == Role.CHUNK ? chunks : others;
        waiting.add(session);
        handshakes.sendSessionEvent(session.connection, session, ACCEPTED);
        return new TlsClientSession.Upstream() {
            @Override
            public boolean offer(final DirectBuffer buffer, final int offset, final int length) {
                return true;
            }

            @Override
            public void close() {
                waiting.remove(session);
            }
        };
    }

    /**
     * Announces the leadership, which ends the streams. Their connections stay open for the clients' sessions. Call it in
     * every duty cycle of a leader.
     */
    void announce(final long nowNs) {
        if (!others.isEmpty()) {
            announceTo(others);
            othersNotifiedNs = OptionalLong.of(nowNs);
        }
        if (othersNotifiedNs.isEmpty() || nowNs - othersNotifiedNs.getAsLong() >= CHUNK_DELAY_NS) {
            announceTo(chunks);
        }
    }

    private void announceTo(final SequencedSet<TlsClientSession> waiting) {
        while (!waiting.isEmpty()) {
            final TlsClientSession session = waiting.removeFirst();
            handshakes.sendSessionEvent(session.connection, session, ANNOUNCEMENT);
            session.connection.forget(session);
        }
    }
}

package io.stowage.server.tls;

import io.stowage.codecs.Reason;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.wire.Framing;
import io.stowage.server.session.Refusal;
import java.util.LinkedHashSet;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;

/**
 * The streams on which authenticated clients wait for this member to become the leader (decision 0069). Confined to the
 * listener thread.
 */
final class StandbyStreams {
    /** Clients send a keepalive every 30 s. */
    static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(90);

    private static final Refusal ACCEPTED = new Refusal(ResultCode.NOT_LEADER, Reason.NONE, Framing.STANDBY);
    private static final Refusal ANNOUNCEMENT = new Refusal(ResultCode.OK, Reason.NONE, Framing.LEADER);

    private final FrameHandshakes handshakes;
    private final LinkedHashSet<TlsClientSession> waiting = new LinkedHashSet<>();

    StandbyStreams(final FrameHandshakes handshakes) {
        this.handshakes = handshakes;
    }

    boolean isEmpty() {
        return waiting.isEmpty();
    }

    /** Confirms a standby request. The returned upstream discards all frames, because the client has no session. */
    TlsClientSession.Upstream add(final TlsClientSession session) {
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

    /** Announces the leadership, which ends the streams. Their connections stay open for the clients' sessions. */
    void announce() {
        while (!waiting.isEmpty()) {
            final TlsClientSession session = waiting.removeFirst();
            handshakes.sendSessionEvent(session.connection, session, ANNOUNCEMENT);
            session.connection.forget(session);
        }
    }
}

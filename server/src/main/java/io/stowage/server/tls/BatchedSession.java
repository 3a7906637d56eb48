package io.stowage.server.tls;

import io.stowage.server.relay.ClientRelay;
import io.stowage.server.relay.RelayedClient;
import io.stowage.server.session.AccessControl;
import io.stowage.server.session.ClientOrigin;
import io.stowage.server.session.Refusal;
import java.util.Objects;
import org.agrona.DirectBuffer;

/** Connects a TLS client's session to the leader's {@link ClientRelay}. */
final class BatchedSession implements TlsClientSession.Upstream, ClientRelay.Connection {
    private final TlsClientSession session;
    private final ListenerHost host;
    private final ClientRelay.Session relayed;

    BatchedSession(final TlsClientSession session, final ListenerHost host, final ClientRelay relay) {
        final ClientOrigin origin = ClientOrigin.ofTls(Objects.requireNonNull(session.client));
        this.session = session;
        this.host = host;
        this.relayed = relay.open(new RelayedClient(session.claim.role(), session.claim.sender(), origin), this);
        host.awaitsEngine(true);
    }

    @Override
    public boolean offer(final DirectBuffer buffer, final int offset, final int length) {
        return relayed.offer(buffer, offset, length);
    }

    @Override
    public void close() {
        relayed.close();
    }

    @Override
    public void onOpened(final int maxFrameLength) {
        host.awaitsEngine(false);
        session.connection.open(session, maxFrameLength);
    }

    @Override
    public void onFrame(final DirectBuffer buffer, final int offset, final int length) {
        host.awaitsEngine(false);
        session.connection.send(session.stream, buffer, offset, length);
    }

    @Override
    public void onEnded(final Refusal why) {
        session.connection.end(session, why);
    }

    @Override
    public boolean hasAccess() {
        final AccessControl access = host.context().sessions().access();
        return access.refusalOfCertificate(session.connection.caller().certificate()) == null
                && access.refusalOf(Objects.requireNonNull(session.client).identity()) == null;
    }
}

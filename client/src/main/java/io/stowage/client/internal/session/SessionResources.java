package io.stowage.client.internal.session;

import io.aeron.CommonContext;
import io.stowage.client.StowageException;
import io.stowage.client.frame.CommandIdentity;
import io.stowage.client.internal.address.ClusterMembers;
import io.stowage.client.internal.address.EndpointChannel;
import io.stowage.client.internal.address.NameCache;
import io.stowage.client.internal.address.ServerChannel;
import io.stowage.client.internal.aeron.SessionAeron;
import io.stowage.client.internal.cluster.ClusterTransportConnect;
import io.stowage.client.internal.datagram.DatagramTransportConnect;
import io.stowage.client.internal.direct.DirectTransportConnect;
import io.stowage.client.internal.inprocess.InProcessEndpoint;
import io.stowage.client.internal.inprocess.InProcessTransportConnect;
import io.stowage.client.internal.settings.Deadline;
import io.stowage.client.internal.settings.SessionSettings;
import io.stowage.client.internal.tls.StandbyPool;
import io.stowage.client.internal.tls.Standbys;
import io.stowage.client.internal.tls.TlsTransportConnect;
import io.stowage.client.internal.transport.TransportConnect;
import io.stowage.codecs.Role;
import org.jspecify.annotations.Nullable;

/** What a {@code SessionContext} holds for the successive sessions of one client. It also selects their transport. */
@SuppressWarnings("doclint:missing")
public final class SessionResources implements AutoCloseable {
    public final SessionSettings settings;
    private final SessionAeron aeron;
    private StandbyPool standbyPool = new StandbyPool();
    private @Nullable InProcessEndpoint inProcessEndpoint;
    private boolean isConcluded;

    public SessionResources(final SessionSettings settings) {
        this.settings = settings;
        aeron = new SessionAeron(settings);
    }

    public SessionSettings settings() {
        return settings;
    }

    public SessionAeron aeron() {
        return aeron;
    }

    public void standbyPool(final StandbyPool pool) {
        standbyPool = pool;
    }

    public @Nullable InProcessEndpoint inProcessEndpoint() {
        return inProcessEndpoint;
    }

    /** Replaces the channel, in tests. */
    public void inProcessEndpoint(final InProcessEndpoint endpoint) {
        inProcessEndpoint = endpoint;
    }

    /**
     * Validates the settings, and creates an Aeron client if the channel needs one.
     *
     * @param callerDeadline how long to wait for the media driver; null for the connect timeout.
     */
    public void conclude(final @Nullable Deadline callerDeadline) {
        final Deadline deadline =
                callerDeadline == null ? Deadline.after(settings, settings.connectTimeoutNs()) : callerDeadline;
        if (isConcluded) {
            throw new IllegalStateException("the context was already used; create a new one for each client");
        }
        isConcluded = true;
        settings.validate();
        if (inProcessEndpoint != null) {
            return;
        }
        final String channel = settings.channel();
        ServerChannel.check(channel);
        if (ServerChannel.isDatagram(channel)) {
            if (settings.role() != Role.CHUNK) {
                throw new StowageException("only chunks may use " + channel + "; others need an Aeron channel");
            }
            // Start resolving the names now, so that the first poll can already send a request.
            EndpointChannel.DATAGRAM.parse(channel).forEach(NameCache.shared()::prefetch);
            settings.defaultToSecretOf(() -> channel);
        } else if (ServerChannel.isTls(channel)) {
            EndpointChannel.TLS.parse(channel).forEach(NameCache.shared()::prefetch);
        } else {
            aeron.open(deadline);
            settings.defaultToSecretOf(() -> channel.startsWith(CommonContext.IPC_CHANNEL)
                    ? aeron.client().context().aeronDirectoryName()
                    : channel);
        }
    }

    /** Starts opening a session, with the transport that the channel selects. */
    TransportConnect connect(final CommandIdentity identity, final Standbys standbys, final Deadline deadline) {
        if (inProcessEndpoint != null) {
            return new InProcessTransportConnect(inProcessEndpoint, settings.nanoClock(), identity, deadline);
        }
        final String channel = settings.channel();
        if (ServerChannel.isDatagram(channel)) {
            return new DatagramTransportConnect(settings, identity, deadline);
        }
        if (ServerChannel.isTls(channel)) {
            return new TlsTransportConnect(settings, standbys, identity, deadline);
        }
        return ServerChannel.isCluster(channel)
                ? new ClusterTransportConnect(settings, aeron, ClusterMembers.parse(channel), identity, deadline)
                : new DirectTransportConnect(settings, aeron, identity, deadline);
    }

    /** Returns the client's standby connections, which the caller must release. Only a cluster over TLS has any. */
    Standbys acquireStandbys() {
        return inProcessEndpoint == null && ServerChannel.isTls(settings.channel())
                ? standbyPool.acquire(settings)
                : Standbys.NONE;
    }

    void releaseStandbys(final Standbys standbys) {
        standbyPool.release(settings, standbys);
    }

    @Override
    public void close() {
        aeron.close();
    }
}

package io.stowage.server.tls;

import io.stowage.client.StowageException;
import io.stowage.codecs.Role;
import io.stowage.server.lifecycle.Wakeups;
import io.stowage.server.relay.ClientRelay;
import io.stowage.server.relay.RelayLink;
import io.stowage.server.relay.RelayedClient;
import io.stowage.server.session.AccessControl;
import io.stowage.server.session.Refusal;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Serves the TLS listener's binary-protocol connections: connects their sessions to the engine, and polls them on the
 * listener thread.
 */
final class FrameServer {
    private final ListenerHost host;
    private final AccessControl access;
    private final FrameHandshakes handshakes;
    private final StandbyStreams standbys;
    private final @Nullable TlsChunkSessions chunks;
    private final Set<FrameConnection> all = new LinkedHashSet<>();
    private final List<RelayedSession> relayed = new ArrayList<>();
    private final Queue<FrameConnection> scheduled = new ArrayDeque<>();
    private final @Nullable RelayLink link;
    private @Nullable ClientRelay relay;
    private boolean wasLeading;
    private boolean isAwaiting;
    private boolean hasRelayed;
    private long nowNs;
    private long seenRevocationChanges;

    FrameServer(final ListenerHost host, final @Nullable RelayLink link) {
        final ListenerHost.ChunkWay route = host.chunks();
        this.host = host;
        this.access = host.context().sessions().access();
        this.link = link;
        this.handshakes = new FrameHandshakes(host, this);
        this.standbys = new StandbyStreams(handshakes);
        this.chunks = route == null
                ? null
                : new TlsChunkSessions(route, host.context().config().limits().chunks());
    }

    FrameConnection accept(final Caller caller) {
        final FrameConnection connection = new FrameConnection(this, handshakes, host, caller);
        all.add(connection);
        return connection;
    }

    void remove(final FrameConnection connection) {
        all.remove(connection);
    }

    /** Returns the time of the last poll. */
    long nowNs() {
        return nowNs;
    }

    /** Returns whether any authenticated session or standby stream exists, to which the server may send events at any time. */
    boolean hasSessions() {
        return !standbys.isEmpty()
                || !relayed.isEmpty()
                || (relay != null && relay.hasSessions())
                || (chunks != null && !chunks.isEmpty());
    }

    /**
     * Returns whether, at the last poll, any relayed session was connecting or waiting
     * for a reply. The listener then polls more often.
     */
    boolean isAwaiting() {
        return isAwaiting;
    }

    /** Starts to connect an authenticated session to the engine. The result opens or ends the session. */
    void connect(final TlsClientSession session) {
        if (session.isStandby) {
            session.upstream = standbys.add(session);
            prepareFor(session.claim.role());
            return;
        }
        if (session.claim.role() == Role.CHUNK && chunks != null) {
            session.upstream = chunks.add(session);
            return;
        }
        final ClientRelay batches = relayFor(session.claim.role());
        if (batches != null) {
            session.upstream = new BatchedSession(session, host, batches);
            return;
        }
        try {
            final RelayedSession route = new RelayedSession(session, host);
            session.upstream = route;
            relayed.add(route);
        } catch (final StowageException refused) {
            session.connection.end(session, RelayedSession.refusalOf(refused));
        }
    }

    /** Does the work for a role's first session now, instead of during a failover. */
    private void prepareFor(final Role role) {
        if (role == Role.CHUNK && chunks != null) {
            chunks.expectSessions();
        } else {
            relayFor(role);
        }
    }

    /** Returns the relay, which is created on first use, or null if the role's requests are not batched. */
    private @Nullable ClientRelay relayFor(final Role role) {
        if (link == null || !link.isEnabled() || !RelayedClient.isBatched(role)) {
            return null;
        }
        if (relay == null) {
            relay = new ClientRelay(
                    link,
                    host.context().maxCommandBytes(),
                    host.context().sessions().responseTermBufferLength());
        }
        return relay;
    }

    /** Schedules a connection for the next poll, because it has output to send or frames to retry. */
    void schedule(final FrameConnection connection) {
        scheduled.add(connection);
    }

    int poll(final long timeNs) {
        nowNs = timeNs;
        if (access.revocationChanges() != seenRevocationChanges) {
            // Thousands of waiting requests could run before the next regular tick.
            seenRevocationChanges = access.revocationChanges();
            tick();
        }
        final boolean isLeading = host.isLeading();
        int work = relay == null ? 0 : relay.poll();
        if (wasLeading && !isLeading) {
            endAll(ClientRelay.LEADERSHIP_LOST);
        }
        wasLeading = isLeading;
        if (isLeading) {
            standbys.announce(timeNs);
        }
        work += chunks == null ? 0 : chunks.poll();
        isAwaiting = false;
        for (int i = relayed.size() - 1; i >= 0; i--) {
            final RelayedSession session = relayed.get(i);
            if (session.isClosed()) {
                relayed.set(i, relayed.getLast());
                relayed.removeLast();
            } else {
                work += session.poll();
                isAwaiting |= session.isAwaiting();
                hasRelayed |= session.takeOffered();
            }
        }
        // A connection that schedules itself again waits for the next poll.
        for (int left = scheduled.size(); left > 0; left--) {
            work += scheduled.remove().doPendingWork();
        }
        if (relay != null) {
            final boolean hasSubmitted = relay.flush();
            hasRelayed |= hasSubmitted;
            isAwaiting |= relay.isAwaiting();
            work += hasSubmitted ? 1 : 0;
        }
        return work;
    }

    /** Checks the credentials and timeouts of all connections. */
    void tick() {
        List.copyOf(all).forEach(FrameConnection::tick);
        if (relay != null) {
            relay.discardUnauthorisedRequests();
        }
    }

    /** Returns whether a connection has frames to retry, or an announcement is still to be sent. */
    boolean hasRetries() {
        return !scheduled.isEmpty() || (relay != null && relay.hasWaiting()) || (wasLeading && !standbys.isEmpty());
    }

    /** Wakes the threads that take the requests received so far. */
    void wakeReceivers(final Wakeups wakeups) {
        if (hasRelayed) {
            hasRelayed = false;
            wakeups.consensus().wake();
        }
        final ListenerHost.ChunkWay route = host.chunks();
        if (route != null && route.link().hasRequests()) {
            wakeups.service().wake();
        }
    }

    void endAll(final Refusal why) {
        List.copyOf(all).forEach(connection -> connection.endSessions(why));
    }
}

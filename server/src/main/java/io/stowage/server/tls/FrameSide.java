package io.stowage.server.tls;

import io.stowage.client.StowageException;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.Role;
import io.stowage.server.door.Caller;
import io.stowage.server.door.DoorHost;
import io.stowage.server.session.Refusal;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Serves the TLS listener's binary-protocol connections: connects their sessions to the engine, and polls them on the
 * listener thread.
 */
final class FrameSide {
    static final Refusal LEADS_NO_LONGER =
            new Refusal(ResultCode.NOT_LEADER, Reason.NONE, "this member is no longer the leader; reconnect");

    private final DoorHost host;
    private final FrameHandshakes handshakes;
    private final @Nullable ChunkRows chunks;
    private final Set<FrameConnection> all = new LinkedHashSet<>();
    private final List<RelayedSession> relayed = new ArrayList<>();
    private final List<FrameConnection> attended = new ArrayList<>();
    private boolean wasLeading;
    private boolean isAwaiting;
    private long nowNs;

    FrameSide(final DoorHost host) {
        final DoorHost.ChunkWay way = host.chunks();
        this.host = host;
        this.handshakes = new FrameHandshakes(host, this);
        this.chunks = way == null
                ? null
                : new ChunkRows(way, host.context().config().limits().chunks());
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

    /** Returns whether there are sessions to which the host may send events. */
    boolean hasSessions() {
        return !relayed.isEmpty() || (chunks != null && !chunks.isEmpty());
    }

    /** Returns whether a relayed session is waiting for the host's reply, so that latency matters. */
    boolean isAwaiting() {
        return isAwaiting;
    }

    /** Starts to connect an authenticated session to the engine. The result opens or ends the session. */
    void connect(final DoorSession session) {
        if (session.claim.role() == Role.CHUNK && chunks != null) {
            session.way = chunks.add(session);
            return;
        }
        try {
            final RelayedSession way = new RelayedSession(session, host);
            session.way = way;
            relayed.add(way);
        } catch (final StowageException refused) {
            session.connection.end(session, RelayedSession.refusalOf(refused));
        }
    }

    /** Schedules a connection for the next poll, because it has output to send or frames to retry. */
    void attend(final FrameConnection connection) {
        attended.add(connection);
    }

    int poll(final long timeNs) {
        nowNs = timeNs;
        final boolean isLeading = host.isLeading();
        if (wasLeading && !isLeading) {
            endAll(LEADS_NO_LONGER);
        }
        wasLeading = isLeading;
        int work = chunks == null ? 0 : chunks.poll();
        isAwaiting = false;
        for (int i = relayed.size() - 1; i >= 0; i--) {
            final RelayedSession session = relayed.get(i);
            if (session.isClosed()) {
                relayed.set(i, relayed.getLast());
                relayed.removeLast();
            } else {
                work += session.poll();
                isAwaiting |= session.isAwaiting();
            }
        }
        final int count = attended.size();
        for (int i = 0; i < count; i++) {
            work += attended.get(i).attend();
        }
        if (count > 0) {
            attended.subList(0, count).clear();
        }
        return work;
    }

    /** Checks the timeouts of all connections. */
    void tick() {
        List.copyOf(all).forEach(FrameConnection::tick);
    }

    void endAll(final Refusal why) {
        List.copyOf(all).forEach(connection -> connection.endSessions(why));
    }
}

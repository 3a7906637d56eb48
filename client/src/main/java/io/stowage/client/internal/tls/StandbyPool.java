package io.stowage.client.internal.tls;

import io.stowage.client.internal.address.EndpointChannel;
import io.stowage.client.internal.settings.SessionSettings;
import io.stowage.codecs.Role;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Hands out the standby connections of the clients that use one {@code TlsConnector}. Thread-safe. */
@SuppressWarnings("doclint:missing")
public final class StandbyPool {
    private final Map<String, SharedStandbys> standbysOfChunks = new HashMap<>();

    private record SharedStandbys(Standbys standbys, int users) {}

    /** Returns a client's standby connections, which chunks with the same channel share. The client must release them. */
    public synchronized Standbys acquire(final SessionSettings client) {
        final List<InetSocketAddress> members = EndpointChannel.TLS.parse(client.channel());
        if (members.size() == 1) {
            return Standbys.NONE;
        }
        if (client.role() != Role.CHUNK) {
            return new Standbys(members, client.role(), client.nanoClock());
        }
        final SharedStandbys before = standbysOfChunks.get(client.channel());
        final SharedStandbys after = before == null
                ? new SharedStandbys(new Standbys(members, Role.CHUNK, client.nanoClock()), 1)
                : new SharedStandbys(before.standbys, before.users + 1);
        standbysOfChunks.put(client.channel(), after);
        return after.standbys;
    }

    public void release(final SessionSettings client, final Standbys standbys) {
        // Closing may wait for the standbys' lock, which must not delay the other clients.
        if (client.role() != Role.CHUNK || removeUser(client.channel())) {
            standbys.close();
        }
    }

    /** Returns whether that was the last chunk with this channel. */
    private synchronized boolean removeUser(final String channel) {
        final SharedStandbys before = standbysOfChunks.remove(channel);
        if (before == null || before.users == 1) {
            return true;
        }
        standbysOfChunks.put(channel, new SharedStandbys(before.standbys, before.users - 1));
        return false;
    }
}

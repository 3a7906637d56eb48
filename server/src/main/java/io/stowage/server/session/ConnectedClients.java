package io.stowage.server.session;

import io.stowage.codecs.ClientsReplyEncoder;
import io.stowage.codecs.CredentialKind;
import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.codecs.Role;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.agrona.concurrent.NanoClock;

/** The clients that are connected to this server, or were in the last two minutes, which covers those that poll over HTTPS. Thread-safe. */
public final class ConnectedClients {
    private static final long KEPT_NS = TimeUnit.MINUTES.toNanos(2);

    /** Bounds the memory. Further clients are served and checked, but not listed. */
    private static final int MAX_LISTED = 1 << 16;

    private final NanoClock clock;
    private final OutdatedClients outdated;
    private final Map<AuthenticatedClient.Key, AuthenticatedClient> listed = new ConcurrentHashMap<>();
    private final AtomicLong lastSequence = new AtomicLong();

    ConnectedClients(final NanoClock clock, final OutdatedClients outdated) {
        this.outdated = outdated;
        this.clock = clock;
    }

    /** Adds a client that sends no binary messages, and so has no release. */
    public AuthenticatedClient add(final ClientIdentity identity, final Role role, final String address) {
        return add(identity, role, address, MessageHeaderDecoder.SCHEMA_VERSION);
    }

    /** Returns the instance for a client that has just authenticated, and lists it. */
    public AuthenticatedClient add(
            final ClientIdentity identity, final Role role, final String address, final int schemaVersion) {
        final AuthenticatedClient.Key key = new AuthenticatedClient.Key(identity, role, address, schemaVersion);
        final AuthenticatedClient known = listed.get(key);
        final AuthenticatedClient client =
                known == null ? new AuthenticatedClient(key, lastSequence.incrementAndGet()) : known;
        markSeen(client);
        return client;
    }

    /** Notes that a client is still connected. The server's own sessions are not listed. */
    void markSeen(final AuthenticatedClient client) {
        client.lastSeenNs = clock.nanoTime();
        outdated.onSeen(client);
        if (!client.isListed
                && client.role() != Role.MEMBER
                && client.identity().kind() != CredentialKind.RELAY
                && listed.size() < MAX_LISTED) {
            client.isListed = listed.putIfAbsent(client.key, client) == null;
        }
    }

    /** Forgets the clients that have not been seen for two minutes, and returns the others. */
    public List<AuthenticatedClient> prune() {
        final long nowNs = clock.nanoTime();
        for (final AuthenticatedClient client : List.copyOf(listed.values())) {
            if (nowNs - client.lastSeenNs > KEPT_NS) {
                listed.remove(client.key);
                client.isListed = false;
            }
        }
        return List.copyOf(listed.values());
    }

    void write(final long after, final int limit, final ClientsReplyEncoder reply) {
        final List<AuthenticatedClient> rest = listed.values().stream()
                .filter(client -> client.sequence > after)
                .sorted(Comparator.comparingLong(client -> client.sequence))
                .toList();
        final List<AuthenticatedClient> page = rest.subList(0, Math.min(limit, rest.size()));
        final ClientsReplyEncoder.RowsEncoder rows =
                reply.next(rest.size() > limit ? page.getLast().sequence : 0).rowsCount(page.size());
        for (final AuthenticatedClient client : page) {
            final ClientIdentity identity = client.identity();
            rows.next()
                    .expiryMs(identity.expiryMs())
                    .idleMs(TimeUnit.NANOSECONDS.toMillis(clock.nanoTime() - client.lastSeenNs))
                    .name(identity.name())
                    .key(identity.key())
                    .address(client.address())
                    .role(client.role())
                    .credential(identity.kind());
        }
    }
}

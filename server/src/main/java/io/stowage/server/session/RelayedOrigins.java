package io.stowage.server.session;

import io.stowage.codecs.CredentialKind;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Passes a TLS client's origin to the internal session that relays its commands. The listener registers the origin while that session connects, and sends the
 * random ticket as its incarnation, which does not reach the engine. Thread-safe.
 */
public final class RelayedOrigins {
    private final Map<Long, ClientOrigin> pending = new ConcurrentHashMap<>();

    RelayedOrigins() {}

    /** Returns a positive ticket, which the caller must release. It is 1 for an unknown origin. */
    public long register(final ClientOrigin origin) {
        if (origin.equals(ClientOrigin.UNKNOWN)) {
            return 1;
        }
        final long ticket = ThreadLocalRandom.current().nextLong(2, Long.MAX_VALUE);
        pending.put(ticket, origin);
        return ticket;
    }

    public void release(final long ticket) {
        pending.remove(ticket);
    }

    /** Returns a ticket's origin. On a server with secrets, it is unknown unless the session has proved this process's relay secret. */
    public ClientOrigin of(final long ticket, final CredentialKind credential) {
        return credential == CredentialKind.RELAY || credential == CredentialKind.NONE
                ? pending.getOrDefault(ticket, ClientOrigin.UNKNOWN)
                : ClientOrigin.UNKNOWN;
    }
}

package io.stowage.server.session;

import io.stowage.codecs.Role;
import org.jspecify.annotations.Nullable;

/** A client's identity, role and address. Its sessions and HTTPS requests share one instance, which {@link AccessControl#check} checks. Thread-safe. */
public final class AuthenticatedClient {
    record Key(ClientIdentity identity, Role role, String address, int schemaVersion) {
        Key {
            // Supported releases share an entry, so that an upgraded client is not listed twice.
            schemaVersion = Math.min(schemaVersion, OutdatedClients.OLDEST_VERSION);
        }
    }

    /** The result of a check, which holds until the secrets or the revocations are replaced. */
    record Checked(
            Secrets secrets,
            long revocationChanges,
            @Nullable Refusal refusal) {}

    final Key key;

    /** Orders the pages of a listing. */
    final long sequence;

    volatile long lastSeenNs;
    volatile boolean isListed;
    volatile @Nullable Checked checked;

    AuthenticatedClient(final Key key, final long sequence) {
        this.key = key;
        this.sequence = sequence;
    }

    public ClientIdentity identity() {
        return key.identity();
    }

    public Share share(final int sender) {
        return new Share(role(), this, sender);
    }

    public Role role() {
        return key.role();
    }

    /** Returns whether the client is older than every supported release. */
    boolean isOutdated() {
        return key.schemaVersion() < OutdatedClients.OLDEST_VERSION;
    }

    /** Returns the schema version of an outdated client. */
    public int schemaVersion() {
        return key.schemaVersion();
    }

    /** Returns the source address without the port; empty for IPC, and for Aeron in a cluster. */
    public String address() {
        return key.address();
    }
}

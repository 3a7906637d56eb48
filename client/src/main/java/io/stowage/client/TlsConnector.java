package io.stowage.client;

import io.stowage.client.internal.connection.TlsConnections;
import io.stowage.client.internal.tls.StandbyPool;

/**
 * Creates the connections for {@code tls:} channels. The server's certificate must match the host name in the channel.
 * The PEM files are read again for new connections, so certificates can be rotated without a restart. A change also
 * replaces the standby connections. While the files are unchanged, a new connection resumes an earlier TLS session.
 *
 * <p>Chunks that use the same connector share one connection to a server; every other session has its own. The
 * connector is thread-safe and needs no closing: a connection closes with its last client.
 */
public final class TlsConnector {
    private final TlsConnections connections;
    private final StandbyPool standbys = new StandbyPool();

    /**
     * Creates a connector and validates its files by reading them.
     *
     * @param files the trusted CAs, and the client's certificate and key.
     * @throws StowageException if a file cannot be used; the message names the file and the reason.
     */
    public TlsConnector(final TlsFiles files) {
        connections = new TlsConnections(files);
    }

    TlsConnections connections() {
        return connections;
    }

    StandbyPool standbys() {
        return standbys;
    }
}

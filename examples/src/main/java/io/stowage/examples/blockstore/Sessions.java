package io.stowage.examples.blockstore;

import io.stowage.client.SessionContext;
import io.stowage.client.TlsConnector;
import io.stowage.client.TlsFiles;
import io.stowage.client.blocking.BlockingOperator;
import io.stowage.codecs.Role;
import io.stowage.store.tcp.TcpTransport;
import java.nio.file.Path;

/** Configures the Stowage session and the transport of the volume service and the storage daemon. */
final class Sessions {
    private Sessions() {}

    /**
     * Returns the session settings for a channel, which names a server or the members of a cluster. On a {@code tls:}
     * channel, {@code -DtlsCa=FILE} replaces the JVM's trusted CAs.
     */
    static SessionContext to(final String channel, final String secretsFile) {
        final SessionContext session = new SessionContext()
                .channel(channel)
                .secretsFile(Path.of(secretsFile))
                .incarnation(System.currentTimeMillis())
                .errorHandler(Errors::report);
        final String ca = System.getProperty("tlsCa");
        return ca == null ? session : session.tls(new TlsConnector(new TlsFiles(Path.of(ca), null, null)));
    }

    /**
     * Opens the transport for replicas. With {@code -Dclients=DIRECTORY}, it uses the role's certificate from the
     * {@code clients} that {@code stowage init} has written. Otherwise it is as open as the example's HTTP and NBD.
     */
    static TcpTransport transport(final String role) {
        final String clients = System.getProperty("clients");
        return clients == null ? TcpTransport.insecure() : TcpTransport.open(Path.of(clients, role));
    }

    static SessionContext ofManager(final String channel, final String secretsFile, final String id) {
        return to(channel, secretsFile).embeddedDriver(true).senderId(Integer.parseInt(id));
    }

    /** Opens a session for queries, which does not replace a running manager. */
    static BlockingOperator connect(final SessionContext manager) {
        return BlockingOperator.connect(manager.role(Role.EXTENT_MANAGER), manager.connectTimeoutNs());
    }
}

package io.stowage.examples.blockstore;

import io.stowage.client.SessionContext;
import io.stowage.client.TlsConnector;
import io.stowage.client.TlsFiles;
import java.nio.file.Path;

/** How both programs connect to Stowage. */
final class Sessions {
    private Sessions() {}

    /** The channel names a server or the members of a cluster. On a {@code tls:} channel, {@code -DtlsCa=FILE} replaces the JVM's trusted CAs. */
    static SessionContext to(final String channel, final String secretsFile) {
        final SessionContext session = new SessionContext()
                .channel(channel)
                .secretsFile(Path.of(secretsFile))
                .incarnation(System.currentTimeMillis())
                .errorHandler(Errors::tell);
        final String ca = System.getProperty("tlsCa");
        return ca == null ? session : session.tls(new TlsConnector(new TlsFiles(Path.of(ca), null, null)));
    }
}

package io.stowage.client.internal.connection;

import io.stowage.client.TlsFiles;
import io.stowage.codecs.wire.Framing;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.Map;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import org.jspecify.annotations.Nullable;

/** Opens the connections of one {@code TlsConnector}, and remembers those that its chunks share. Thread-safe. */
@SuppressWarnings("doclint:missing")
public final class TlsConnections {
    private final TlsCredentials credentials;
    private final Map<InetSocketAddress, TlsConnection> shared = new HashMap<>();
    private @Nullable InetSocketAddress lastServing;

    public TlsConnections(final TlsFiles files) {
        credentials = new TlsCredentials(files);
    }

    /**
     * Opens a stream for one session to a TLS endpoint. If {@code isShared} is true, reuses the endpoint's shared
     * connection, or creates it if it is missing or has failed. Otherwise opens a private connection.
     *
     * @param name the unresolved endpoint from the channel.
     * @param address its resolved address.
     */
    public synchronized TlsConnection.Stream open(
            final InetSocketAddress name, final InetSocketAddress address, final boolean isShared) throws IOException {
        final TlsConnection existing = isShared ? shared.get(name) : null;
        final TlsConnection.Stream joined = existing == null ? null : existing.join();
        if (joined != null) {
            return joined;
        }
        final TlsConnection connection = connect(name, address, isShared, TlsConnection.Use.SESSIONS);
        if (isShared) {
            shared.put(name, connection);
        }
        return connection.addStream();
    }

    /** Opens a standby connection. It may be broken unnoticed, so {@link #open} does not reuse it until it has a session. */
    public TlsConnection.Stream openStandby(
            final InetSocketAddress name, final InetSocketAddress address, final boolean isChunk) throws IOException {
        return connect(name, address, isChunk, TlsConnection.Use.WITHHELD).addStream();
    }

    private TlsConnection connect(
            final InetSocketAddress name,
            final InetSocketAddress address,
            final boolean isChunk,
            final TlsConnection.Use use)
            throws IOException {
        return new TlsConnection(new TlsSocket(address, () -> engine(name, isChunk)), use);
    }

    public TlsCredentials credentials() {
        return credentials;
    }

    /** Returns the endpoint that accepted the last session, which should be tried first, or null. */
    public synchronized @Nullable InetSocketAddress lastServing() {
        return lastServing;
    }

    /** Records that an endpoint has opened a session. If {@code isShared} is true, later chunks reuse its connection. */
    public synchronized void onSession(
            final InetSocketAddress name, final TlsConnection connection, final boolean isShared) {
        lastServing = name;
        connection.use(TlsConnection.Use.SESSIONS);
        if (isShared) {
            shared.put(name, connection);
        }
    }

    private SSLEngine engine(final InetSocketAddress name, final boolean isChunk) {
        // The caller holds its connection's lock, which open() takes after this object's.
        final SSLEngine engine = credentials.forConnection().createSSLEngine(name.getHostString(), name.getPort());
        engine.setUseClientMode(true);
        final SSLParameters parameters = engine.getSSLParameters();
        parameters.setProtocols(new String[] {TlsFiles.VERSION});
        parameters.setApplicationProtocols(
                isChunk ? new String[] {Framing.PROTOCOL, Framing.CHUNK_HINT} : new String[] {Framing.PROTOCOL});
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        engine.setSSLParameters(parameters);
        return engine;
    }
}

package io.stowage.client;

import io.stowage.codecs.wire.Framing;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import org.jspecify.annotations.Nullable;

/**
 * Makes the connections of {@code tls:} channels. The server's certificate must name the host as the channel does. The files are read again
 * for new connections, so they can be changed while a program runs.
 *
 * <p>Chunks that are given the same connector share one connection to a server; every other session has its own. Thread-safe, has no
 * thread, and needs no closing: a connection ends with its last session.
 */
public final class TlsConnector {
    private static final long FRESH_NS = TimeUnit.SECONDS.toNanos(1);

    private final TlsFiles files;
    private final Map<InetSocketAddress, TlsConnection> shared = new HashMap<>();
    private SSLContext context;
    private long readNs;
    private @Nullable InetSocketAddress lastServing;

    /**
     * Reads the files a first time.
     *
     * @param files whom to trust, and what to show.
     * @throws StowageException saying which file cannot be used, and why.
     */
    public TlsConnector(final TlsFiles files) {
        this.files = files;
        context = files.read();
        readNs = System.nanoTime();
    }

    /**
     * Opens a stream to a door.
     *
     * @param name    as the channel has it.
     * @param address where it leads.
     */
    synchronized TlsConnection.Stream open(
            final InetSocketAddress name, final InetSocketAddress address, final boolean isShared) throws IOException {
        final TlsConnection there = isShared ? shared.get(name) : null;
        final TlsConnection.Stream joined = there == null ? null : there.join();
        if (joined != null) {
            return joined;
        }
        final TlsConnection connection = new TlsConnection(new TlsSocket(address, engine(name)));
        if (isShared) {
            shared.put(name, connection);
        }
        return connection.first();
    }

    /** The door that gave the last session: the one to try first. */
    synchronized @Nullable InetSocketAddress lastServing() {
        return lastServing;
    }

    synchronized void lastServing(final InetSocketAddress name) {
        lastServing = name;
    }

    private SSLEngine engine(final InetSocketAddress name) {
        if (System.nanoTime() - readNs > FRESH_NS) {
            readNs = System.nanoTime();
            try {
                context = files.read();
            } catch (final StowageException halfReplaced) {
                // Those of before stay. If they are no longer good, the handshake tells.
            }
        }
        final SSLEngine engine = context.createSSLEngine(name.getHostString(), name.getPort());
        engine.setUseClientMode(true);
        final SSLParameters parameters = engine.getSSLParameters();
        parameters.setProtocols(new String[] {TlsFiles.VERSION});
        parameters.setApplicationProtocols(new String[] {Framing.PROTOCOL});
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        engine.setSSLParameters(parameters);
        return engine;
    }
}

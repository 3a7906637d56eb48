package io.stowage.server.tls;

import io.stowage.client.StowageException;
import io.stowage.client.TlsFiles;
import io.stowage.codecs.wire.Framing;
import io.stowage.server.config.Key;
import io.stowage.server.lifecycle.ServerException;
import io.stowage.server.session.ClientIdentity;
import io.stowage.server.session.FileWatch;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The TLS listener's certificate and trusted CAs, reloaded when their files change. A reload affects only new
 * connections. Thread-safe.
 */
final class Certificates implements AutoCloseable {
    private static final Logger LOGGER = LoggerFactory.getLogger(Certificates.class);
    private static final String[] PROTOCOLS = {Framing.PROTOCOL, "http/1.1", "http/1.0"};

    /**
     * The size of the TLS session cache. Resumption uses tickets, so the JDK's default of about 20,000 would waste
     * memory.
     */
    private static final int CACHED_SESSIONS = 64;

    private final TlsFiles files;

    /** The CA file that the command line uses by default. It is optional, and only its expiry matters here. */
    private final Path issuerFile;

    private final FileWatch watch;
    private volatile Loaded loaded;

    /** One value, so that no thread sees a new certificate's properties while handshakes still use the old one. */
    private record Loaded(
            SSLContext context, Instant expiry, @Nullable Instant caExpiry, CertificateNames names, long loadedNs) {}

    /**
     * Loads the TLS files and starts to watch them.
     *
     * @throws ServerException if they cannot be used.
     */
    Certificates(final ListenerSettings ctx) {
        final String authorities = ctx.config().text(Key.TLS_CLIENT_CA).strip();
        files = new TlsFiles(
                authorities.isEmpty() ? null : file(ctx, Key.TLS_CLIENT_CA),
                file(ctx, Key.TLS_CERTIFICATE),
                file(ctx, Key.TLS_KEY));
        issuerFile = ctx.directory().resolve("ca.crt");
        final List<Path> watched = Stream.of(files.ca(), files.certificate(), files.key(), issuerFile)
                .filter(Objects::nonNull)
                .distinct()
                .toList();
        watch = new FileWatch(watched, FileWatch.versions(watched), this::reload);
        try {
            loaded = read();
        } catch (final StowageException unusable) {
            throw new ServerException("tls.endpoint is set, but " + unusable.getMessage(), unusable);
        }
        watch.start();
    }

    private static Path file(final ListenerSettings ctx, final Key key) {
        return ctx.directory().resolve(ctx.config().text(key).strip());
    }

    /** Returns the earliest expiry in the listener's own certificate chain. */
    Instant expiry() {
        return loaded.expiry;
    }

    /**
     * Returns the earliest expiry among the client CAs and the CA of the listener's certificate, or null if none is
     * known.
     */
    @Nullable
    Instant caExpiry() {
        return loaded.caExpiry;
    }

    CertificateNames names() {
        return loaded.names;
    }

    /** Returns the {@link System#nanoTime} at which the files in use were loaded. */
    long loadedNs() {
        return loaded.loadedNs;
    }

    boolean hasReloadFailed() {
        return watch.hasFailed();
    }

    SSLEngine newEngine() {
        final SSLEngine engine = loaded.context.createSSLEngine();
        engine.setUseClientMode(false);
        final SSLParameters parameters = engine.getSSLParameters();
        parameters.setProtocols(new String[] {TlsFiles.VERSION});
        parameters.setApplicationProtocols(PROTOCOLS);
        // Without configured CAs, client certificates would be checked against the JVM's whole trust store.
        parameters.setWantClientAuth(files.ca() != null);
        engine.setSSLParameters(parameters);
        return engine;
    }

    /** Returns the identity in the client's verified certificate; {@link ClientIdentity#NONE} if it presented none. */
    static ClientIdentity identityOf(final SSLSession session) {
        try {
            return ClientIdentity.ofCertificate(Stream.of(session.getPeerCertificates())
                    .map(X509Certificate.class::cast)
                    .toList());
        } catch (final SSLPeerUnverifiedException none) {
            return ClientIdentity.NONE;
        }
    }

    private Loaded read() {
        final List<X509Certificate> chain = files.chain();
        final Stream<Instant> ofClients = certificatesIn(files.ca()).stream().map(Certificates::expiryOf);
        final Instant caExpiry = Stream.concat(ofClients, issuerExpiry(chain.getLast()).stream())
                .min(Instant::compareTo)
                .orElse(null);
        final Instant expiry = chain.stream()
                .map(Certificates::expiryOf)
                .min(Instant::compareTo)
                .orElseThrow();
        // Read last: if the files change meanwhile, a renewal is reported late, but never before it is in use.
        final SSLContext context = files.read();
        context.getServerSessionContext().setSessionCacheSize(CACHED_SESSIONS);
        return new Loaded(context, expiry, caExpiry, CertificateNames.of(chain.getFirst()), System.nanoTime());
    }

    /**
     * Returns the expiry of the CA in {@code ca.crt} that issued a certificate, or empty if it is not there. If the
     * file has several versions of that CA, the latest expiry counts.
     */
    private Optional<Instant> issuerExpiry(final X509Certificate issued) {
        try {
            return certificatesIn(issuerFile).stream()
                    .filter(ca ->
                            !ca.equals(issued) && ca.getSubjectX500Principal().equals(issued.getIssuerX500Principal()))
                    .map(Certificates::expiryOf)
                    .max(Instant::compareTo);
        } catch (final StowageException absent) {
            return Optional.empty();
        }
    }

    private static List<X509Certificate> certificatesIn(final @Nullable Path file) {
        return new TlsFiles(null, file, null).chain();
    }

    @SuppressWarnings("JavaUtilDate") // X509Certificate offers only Date.
    private static Instant expiryOf(final X509Certificate certificate) {
        return certificate.getNotAfter().toInstant();
    }

    private void reload() {
        loaded = read();
        LOGGER.info("the TLS files have changed and were reloaded: the certificate expires at {}", expiry());
    }

    @Override
    public void close() {
        watch.close();
    }
}

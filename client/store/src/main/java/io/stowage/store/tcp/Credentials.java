package io.stowage.store.tcp;

import io.netty.channel.Channel;
import io.netty.handler.ssl.SslHandler;
import io.stowage.client.StowageException;
import io.stowage.client.TlsFiles;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import javax.naming.InvalidNameException;
import javax.naming.ldap.LdapName;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509TrustManager;

/**
 * Verifies a peer by its CA and its role. Daemons have the certificates of clients, which name no host. Thread-safe.
 */
final class Credentials {
    static final String MANAGER = "extent-manager";
    static final String DAEMON = "agent";

    private final TlsFiles files;
    private final Thread reader;
    private volatile SSLContext context;

    /**
     * Reads the files now, and again after each interval, so that certificates can be rotated without a restart. That has
     * its own thread, because a hung disk must not stop the connections.
     */
    Credentials(final TlsFiles files, final Duration interval) {
        this.files = files;
        require(MANAGER, DAEMON);
        context = files.read(ByRole::new);
        reader = Thread.ofPlatform().daemon().name("stowage-transport-files").start(() -> readEvery(interval));
    }

    private void readEvery(final Duration interval) {
        while (true) {
            try {
                Thread.sleep(interval);
                context = files.read(ByRole::new);
            } catch (final StowageException _) {
                // The files may be half replaced. The previous ones serve until they expire.
            } catch (final InterruptedException _) {
                return;
            }
        }
    }

    void close() {
        reader.interrupt();
    }

    /** Checks the own certificate. Otherwise only the peer would learn what is wrong with it. */
    void require(final String... roles) {
        if (!hasRole(files.chain().getFirst(), roles)) {
            throw new StowageException(files.certificate() + " does not have the role " + String.join(" or ", roles)
                    + "; use that role's client directory");
        }
    }

    static boolean hasRole(final X509Certificate certificate, final String... roles) {
        try {
            return new LdapName(certificate.getSubjectX500Principal().getName())
                    .getRdns().stream()
                            .anyMatch(part -> part.getType().equalsIgnoreCase("OU")
                                    && List.of(roles).contains(part.getValue()));
        } catch (final InvalidNameException _) {
            return false;
        }
    }

    SslHandler forConnecting() {
        final SSLEngine engine = context.createSSLEngine();
        engine.setUseClientMode(true);
        return handlerOf(engine);
    }

    SslHandler forAccepting() {
        final SSLEngine engine = context.createSSLEngine();
        engine.setUseClientMode(false);
        engine.setNeedClientAuth(true);
        return handlerOf(engine);
    }

    private static SslHandler handlerOf(final SSLEngine engine) {
        engine.setEnabledProtocols(new String[] {TlsFiles.VERSION});
        final SslHandler handler = new SslHandler(engine);
        handler.handshakeFuture().addListener(handshake -> {
            if (handshake.getNow() instanceof Channel channel) {
                closeAtExpiry(channel, (X509Certificate) engine.getSession().getPeerCertificates()[0]);
            }
        });
        return handler;
    }

    /** TLS checks a certificate only in the handshake, and a busy connection would outlast it. */
    @SuppressWarnings("FutureReturnValueIgnored") // Nothing is left to do if a close fails.
    private static void closeAtExpiry(final Channel channel, final X509Certificate peer) {
        final long leftMs = Instant.now().until(peer.getNotAfter().toInstant(), ChronoUnit.MILLIS);
        final Runnable close = channel::close;
        final Future<?> closing = channel.eventLoop().schedule(close, leftMs, TimeUnit.MILLISECONDS);
        channel.closeFuture().addListener(_ -> closing.cancel(false));
    }

    private record ByRole(X509TrustManager authority) implements X509TrustManager {
        @Override
        public void checkClientTrusted(final X509Certificate[] chain, final String type) throws CertificateException {
            check(chain, MANAGER, DAEMON);
        }

        @Override
        public void checkServerTrusted(final X509Certificate[] chain, final String type) throws CertificateException {
            check(chain, DAEMON);
        }

        private void check(final X509Certificate[] chain, final String... roles) throws CertificateException {
            authority.checkClientTrusted(chain, chain[0].getPublicKey().getAlgorithm());
            if (!hasRole(chain[0], roles)) {
                throw new CertificateException("the certificate of " + chain[0].getSubjectX500Principal()
                        + " does not have the role " + String.join(" or ", roles));
            }
        }

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return authority.getAcceptedIssuers();
        }
    }
}

package io.stowage.store.tcp;

import io.netty.handler.ssl.SslHandler;
import io.stowage.client.StowageException;
import io.stowage.client.TlsFiles;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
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

    /** A new connection reads the files again after this time, so that certificates can be rotated without a restart. */
    private static final long FRESH_NS = TimeUnit.SECONDS.toNanos(10);

    private final TlsFiles files;
    private SSLContext context;
    private long readAtNs;

    Credentials(final TlsFiles files, final long nowNs) {
        this.files = files;
        require(MANAGER, DAEMON);
        context = files.read(ByRole::new);
        readAtNs = nowNs;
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

    SslHandler forConnecting(final long nowNs) {
        final SSLEngine engine = newEngine(nowNs);
        engine.setUseClientMode(true);
        return handlerOf(engine);
    }

    SslHandler forAccepting(final long nowNs) {
        final SSLEngine engine = newEngine(nowNs);
        engine.setUseClientMode(false);
        engine.setNeedClientAuth(true);
        return handlerOf(engine);
    }

    private static SslHandler handlerOf(final SSLEngine engine) {
        engine.setEnabledProtocols(new String[] {TlsFiles.VERSION});
        return new SslHandler(engine);
    }

    private synchronized SSLEngine newEngine(final long nowNs) {
        if (nowNs - readAtNs >= FRESH_NS) {
            readAtNs = nowNs;
            try {
                context = files.read(ByRole::new);
            } catch (final StowageException _) {
                // The files may be half replaced. The previous ones serve until they expire.
            }
        }
        return context.createSSLEngine();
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

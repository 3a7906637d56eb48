package io.stowage.common.connect;

import io.stowage.codecs.wire.HostPort;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;

/**
 * Detects whether a port that did not respond to Aeron is a TLS listener, for a better error message. It aborts the
 * handshake at the server's certificate, and trusts none.
 */
final class TlsProbe implements X509TrustManager {
    /**
     * The TCP connect timeout. It is short, because a firewall may drop the attempt while the user waits for the error
     * message.
     */
    private static final int CONNECT_TIMEOUT_MS = 500;

    private static final int HANDSHAKE_TIMEOUT_MS = 5_000;

    private boolean hasCertificate;

    private TlsProbe() {}

    /** Returns a "needs --tls" error message for the first of the servers that is a TLS listener, if any. */
    static Optional<String> errorMessage(final List<HostPort> servers) {
        return servers.stream()
                .filter(TlsProbe::isTls)
                .findFirst()
                .map(server -> server + ": this port needs --tls, as in --tls --connect " + server);
    }

    private static boolean isTls(final HostPort server) {
        final TlsProbe probe = new TlsProbe();
        try (Socket plain = new Socket()) {
            plain.connect(new InetSocketAddress(server.host(), server.port()), CONNECT_TIMEOUT_MS);
            plain.setSoTimeout(HANDSHAKE_TIMEOUT_MS);
            final SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, new TrustManager[] {probe}, null);
            try (SSLSocket tls =
                    (SSLSocket) context.getSocketFactory().createSocket(plain, server.host(), server.port(), true)) {
                tls.startHandshake();
                return true;
            }
        } catch (final IOException | GeneralSecurityException ended) {
            return probe.hasCertificate;
        }
    }

    @Override
    public void checkServerTrusted(final X509Certificate[] chain, final String authType) throws CertificateException {
        hasCertificate = true;
        throw new CertificateException("only a probe");
    }

    @Override
    public void checkClientTrusted(final X509Certificate[] chain, final String authType) throws CertificateException {
        throw new CertificateException("only a probe");
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return new X509Certificate[0];
    }
}

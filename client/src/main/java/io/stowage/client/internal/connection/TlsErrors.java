package io.stowage.client.internal.connection;

import java.io.IOException;
import java.security.cert.CertPathBuilderException;
import java.security.cert.CertPathValidatorException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import javax.net.ssl.SSLHandshakeException;
import org.jspecify.annotations.Nullable;

/** Recognises rejected certificates by the types of the exceptions, because their messages differ between JDKs. */
final class TlsErrors {
    private TlsErrors() {}

    /**
     * Returns the cause and the remedy if one side has rejected the other's certificate, otherwise null.
     *
     * @param isClientFinished whether the client has completed its part of the TLS handshake. In TLS 1.3, all that
     *     remains then is the server's check of the client's certificate.
     */
    static @Nullable String certificateFault(final IOException error, final boolean isClientFinished) {
        boolean isUntrusted = false;
        for (Throwable cause = error; cause != null; cause = cause.getCause()) {
            if (cause instanceof CertificateExpiredException || cause instanceof CertificateNotYetValidException) {
                return "its certificate is not valid now (" + cause.getMessage() + "); renew it, or check the clock";
            }
            isUntrusted |= cause instanceof CertPathBuilderException || cause instanceof CertPathValidatorException;
        }
        if (isUntrusted) {
            return "its certificate is not signed by a CA that this client trusts; give the client that CA's certificate";
        }
        if (error.getCause() instanceof CertificateException wrong) {
            return "its certificate does not match this host name (" + wrong.getMessage()
                    + "); connect with a name that the certificate lists";
        }
        if (error instanceof SSLHandshakeException && isClientFinished) {
            return "it does not accept this client's certificate (" + error.getMessage()
                    + "); use an unexpired one signed by the CA in its tls.client-ca";
        }
        return null;
    }
}

package io.stowage.client.internal.connection;

import static org.assertj.core.api.Assertions.assertThat;

import java.security.cert.CertPathBuilderException;
import java.security.cert.CertPathValidatorException;
import java.security.cert.CertificateException;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLHandshakeException;
import org.junit.jupiter.api.Test;

/** The messages here are not those of OpenJDK. The listener's tests cover the real exceptions. */
class TlsErrorsTest {
    @Test
    void shouldRecogniseAnUntrustedCertificateInAnyWording() {
        for (final Exception cause :
                new Exception[] {new CertPathBuilderException(), new CertPathValidatorException()}) {
            final SSLException error = new SSLHandshakeException("kein Pfad", new CertificateException(cause));

            assertThat(TlsErrors.certificateFault(error, false)).contains("not signed by a CA");
        }
    }

    @Test
    void shouldBlameTheClientsCertificateOnlyForAHandshakeAlertAfterItWasSent() {
        final SSLException alert = new SSLHandshakeException("Alarm 46");

        assertThat(TlsErrors.certificateFault(alert, true)).contains("does not accept this client's certificate");
        assertThat(TlsErrors.certificateFault(alert, false)).isNull();
        assertThat(TlsErrors.certificateFault(new SSLException("Alarm 20"), true))
                .isNull();
    }
}

package io.stowage.client;

import io.stowage.client.internal.files.Pem;
import io.stowage.codecs.wire.FileErrors;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.SignatureException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import org.jspecify.annotations.Nullable;

/**
 * The PEM files of one end of a TLS connection.
 *
 * @param ca the CA certificates with which to verify the peer; null for the JVM's trust store.
 * @param certificate this end's certificate, followed by any intermediate certificates; null to present none.
 * @param key the certificate's private key, without a passphrase; null if it is in the certificate file.
 */
public record TlsFiles(
        @Nullable Path ca,
        @Nullable Path certificate,
        @Nullable Path key) {
    /** The only supported TLS version. */
    public static final String VERSION = "TLSv1.3";

    private static final char[] NO_PASSWORD = {};

    /**
     * Names the files in a client directory that {@code stowage init} or {@code stowage client issue} has written.
     *
     * @param directory the client directory.
     * @return its files {@code ca.crt}, {@code client.crt} and {@code client.key}; null for each that it lacks.
     */
    public static TlsFiles in(final Path directory) {
        return new TlsFiles(
                existing(directory, "ca.crt"), existing(directory, "client.crt"), existing(directory, "client.key"));
    }

    private static @Nullable Path existing(final Path directory, final String name) {
        return Files.notExists(directory.resolve(name)) ? null : directory.resolve(name);
    }

    /**
     * Reads the current contents of the files.
     *
     * @return an SSL context with their keys and trusted CAs.
     * @throws StowageException if a file cannot be used; the message names the file and the reason.
     */
    public SSLContext read() {
        return read(UnaryOperator.identity());
    }

    /**
     * Reads the files, for a protocol that has its own rules for a peer's certificate.
     *
     * @param rules receives the verifier of the CAs, and returns the one to use. It is not called without CAs.
     * @return an SSL context with their keys and that verifier.
     * @throws StowageException if a file cannot be used; the message names the file and the reason.
     */
    public SSLContext read(final UnaryOperator<X509TrustManager> rules) {
        try {
            // The slowest step goes first, so that a new process can initialise TLS on another thread meanwhile.
            final KeyManager[] own = keyManagers();
            final SSLContext context = SSLContext.getInstance(VERSION);
            context.init(own, ca == null ? null : new TrustManager[] {rules.apply(trustManager(ca))}, null);
            return context;
        } catch (final GeneralSecurityException | IOException unusable) {
            throw new StowageException("the TLS files cannot be used: " + FileErrors.describe(unusable));
        }
    }

    /**
     * Reads this end's certificate chain.
     *
     * @return the chain, leaf certificate first; empty if no certificate is configured.
     * @throws StowageException if the file cannot be used.
     */
    public List<X509Certificate> chain() {
        return certificate == null ? List.of() : Pem.certificates(certificate);
    }

    private KeyManager[] keyManagers() throws GeneralSecurityException, IOException {
        if (certificate == null) {
            return new KeyManager[0];
        }
        final List<X509Certificate> chain = chain();
        final Path keyFile = Objects.requireNonNullElse(key, certificate);
        final PrivateKey own = Pem.key(keyFile, chain.getFirst().getPublicKey());
        if (!isPair(own, chain.getFirst().getPublicKey())) {
            throw new StowageException(
                    "the key in " + keyFile + " does not match the first certificate in " + certificate);
        }
        // JKS is the JDK key store type that spends no time deriving a key from the password.
        final KeyStore store = emptyStore();
        store.setKeyEntry("own", own, NO_PASSWORD, chain.toArray(X509Certificate[]::new));
        final KeyManagerFactory factory = KeyManagerFactory.getInstance("SunX509");
        factory.init(store, NO_PASSWORD);
        return factory.getKeyManagers();
    }

    private static X509TrustManager trustManager(final Path file) throws GeneralSecurityException, IOException {
        final KeyStore store = emptyStore();
        for (final X509Certificate authority : Pem.certificates(file)) {
            store.setCertificateEntry("ca" + store.size(), authority);
        }
        final TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
        factory.init(store);
        return (X509TrustManager) factory.getTrustManagers()[0];
    }

    private static KeyStore emptyStore() throws GeneralSecurityException, IOException {
        final KeyStore store = KeyStore.getInstance("JKS");
        store.load(null, NO_PASSWORD);
        return store;
    }

    /**
     * Returns whether the private key matches the public key. Without this check, a mismatch would fail every
     * handshake, and only the peer would see the cause.
     */
    private static boolean isPair(final PrivateKey own, final PublicKey certified) throws GeneralSecurityException {
        final Signature signature = Signature.getInstance(
                switch (own.getAlgorithm()) {
                    case "RSA", "RSASSA-PSS" -> "SHA256withRSA";
                    case "EC" -> "SHA256withECDSA";
                    default -> own.getAlgorithm();
                });
        signature.initSign(own);
        signature.update((byte) 1);
        final byte[] signed = signature.sign();
        signature.initVerify(certified);
        signature.update((byte) 1);
        try {
            return signature.verify(signed);
        } catch (final SignatureException ofAnotherLength) {
            return false;
        }
    }
}

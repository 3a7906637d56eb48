package io.stowage.tools.certificates;

import io.stowage.client.TlsFiles;
import io.stowage.codecs.wire.DurableFiles;
import io.stowage.codecs.wire.FileErrors;
import io.stowage.common.text.SavedText;
import io.stowage.common.text.ToolException;
import io.stowage.server.files.OwnerOnly;
import java.io.IOException;
import java.io.StringReader;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.cert.CertificateEncodingException;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.time.Instant;
import java.util.Base64;
import java.util.Collection;
import java.util.List;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.openssl.PEMKeyPair;
import org.bouncycastle.openssl.PEMParser;
import org.bouncycastle.util.IPAddress;

/** Reads and writes certificates and keys. */
public final class PemFiles {
    private static final int LINE_LENGTH = 64;

    private PemFiles() {}

    static List<X509Certificate> certificates(final Path file) {
        return new TlsFiles(null, file, null).chain();
    }

    /** Reads the private key of the first certificate in a file. */
    static PrivateKey key(final Path file, final Path certificate) {
        // Called for its error messages: an encrypted key, a damaged file, or the key of another certificate.
        final var _ = new TlsFiles(null, certificate, file).read();
        try (PEMParser parser = new PEMParser(new StringReader(SavedText.read(file)))) {
            for (Object next = parser.readObject(); next != null; next = parser.readObject()) {
                final Object bare = next instanceof PEMKeyPair pair ? pair.getPrivateKeyInfo() : next;
                if (bare instanceof PrivateKeyInfo info) {
                    return KeyFactory.getInstance(certificates(certificate)
                                    .getFirst()
                                    .getPublicKey()
                                    .getAlgorithm())
                            .generatePrivate(new PKCS8EncodedKeySpec(info.getEncoded()));
                }
            }
        } catch (final IOException | GeneralSecurityException e) {
            throw new ToolException("the key in " + file + " cannot be read: " + FileErrors.describe(e, file), e);
        }
        throw new ToolException(file + " contains no private key");
    }

    @SuppressWarnings("JavaUtilDate") // X509Certificate offers no other type.
    public static Instant expiry(final X509Certificate certificate) {
        return certificate.getNotAfter().toInstant();
    }

    /** Whether a client that connects to a host name or address would accept the certificate's names. */
    static boolean isFor(final X509Certificate certificate, final String host) {
        final Collection<List<?>> names;
        try {
            names = certificate.getSubjectAlternativeNames();
        } catch (final CertificateParsingException damaged) {
            return false;
        }
        return names != null
                && names.stream().anyMatch(name -> matches(name.get(0), String.valueOf(name.get(1)), host));
    }

    private static boolean matches(final Object type, final String name, final String host) {
        if (IPAddress.isValid(host)) {
            return type.equals(GeneralName.iPAddress)
                    && IPAddress.isValid(name)
                    && InetAddress.ofLiteral(name).equals(InetAddress.ofLiteral(host));
        }
        return type.equals(GeneralName.dNSName)
                && (name.equalsIgnoreCase(host) || name.equalsIgnoreCase(host.replaceFirst("^[^.]+\\.", "*.")));
    }

    /** Writes certificates in PEM format, replacing the file atomically. */
    static void writeCertificates(final Path file, final List<X509Certificate> certificates) {
        try {
            final StringBuilder text = new StringBuilder();
            for (final X509Certificate each : certificates) {
                text.append(block("CERTIFICATE", each.getEncoded()));
            }
            createParent(file);
            DurableFiles.replace(file, text);
        } catch (final IOException | CertificateEncodingException e) {
            throw unwritable(file, e);
        }
    }

    static void writeKey(final Path file, final PrivateKey key) {
        try {
            createPrivate(file);
            DurableFiles.write(file, block("PRIVATE KEY", key.getEncoded()), StandardOpenOption.CREATE);
        } catch (final IOException e) {
            throw unwritable(file, e);
        }
    }

    /** Copies a file that may hold a key. Does nothing if the target exists, as when key and certificate share a file. */
    static void copy(final Path from, final Path to) {
        try {
            if (!Files.exists(to)) {
                final byte[] content = Files.readAllBytes(from);
                createPrivate(to);
                Files.write(to, content, StandardOpenOption.WRITE, StandardOpenOption.SYNC);
            }
        } catch (final IOException e) {
            throw new ToolException(from + " cannot be copied to " + to + " (" + e + ")", e);
        }
    }

    private static void createPrivate(final Path file) throws IOException {
        createParent(file);
        if (file.getFileSystem().supportedFileAttributeViews().contains("posix")) {
            Files.createFile(file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        } else {
            Files.createFile(file);
        }
    }

    private static void createParent(final Path file) throws IOException {
        OwnerOnly.createDirectory(file.toAbsolutePath().resolve("..").normalize());
    }

    private static String block(final String label, final byte[] der) {
        return "-----BEGIN " + label + "-----\n"
                + Base64.getMimeEncoder(LINE_LENGTH, "\n".getBytes(StandardCharsets.US_ASCII))
                        .encodeToString(der)
                + "\n-----END " + label + "-----\n";
    }

    private static ToolException unwritable(final Path file, final Exception cause) {
        return new ToolException(file + " cannot be written (" + cause + ")", cause);
    }
}

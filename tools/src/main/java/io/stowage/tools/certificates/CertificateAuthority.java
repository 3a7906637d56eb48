package io.stowage.tools.certificates;

import io.stowage.codecs.wire.FileErrors;
import io.stowage.common.text.MissingFile;
import io.stowage.common.text.ToolException;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Date;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.asn1.x509.AuthorityKeyIdentifier;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.asn1.x509.SubjectKeyIdentifier;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509CertificateHolder;
import org.bouncycastle.cert.jcajce.JcaX509ExtensionUtils;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.util.IPAddress;
import org.jspecify.annotations.Nullable;

/**
 * A CA that signs server and client certificates. It is either created for the cluster, or loaded from an existing
 * certificate and key.
 */
public final class CertificateAuthority {
    /** The default validity of a certificate. */
    public static final int DEFAULT_DAYS = 730;

    public static final int MAX_DAYS = 36_500;

    /** The file name of the CA certificate, in the CA's directory and in that of each server and client. */
    public static final String CERTIFICATE = "ca.crt";

    static final String DIRECTORY = "ca";

    private static final String KEY = "ca.key";
    private static final Duration OWN_VALIDITY = Duration.ofDays(20 * 365);

    /** Certificates are backdated by this much, so that a machine with a slow clock accepts them. */
    private static final Duration CLOCK_SKEW = Duration.ofHours(1);

    private static final int SERIAL_BITS = 127;
    private static final String SERVER_SUBJECT = "CN=Stowage server";
    private static final GeneralName LOCALHOST = generalName("localhost");

    private final List<X509Certificate> chain;
    private final PrivateKey key;
    private final IssuerConstraints constraints;

    private CertificateAuthority(final List<X509Certificate> chain, final PrivateKey key) {
        this.chain = chain;
        this.key = key;
        this.constraints = new IssuerConstraints(chain);
    }

    /** Creates a new CA in memory. */
    public static CertificateAuthority create(final UUID cluster) {
        final KeyPair pair = newKey();
        final X500Principal name = new X500Principal("CN=Stowage CA " + cluster);
        try {
            final X509v3CertificateBuilder builder = builder(
                            name, name, pair.getPublic(), Instant.now().plus(OWN_VALIDITY))
                    .addExtension(Extension.basicConstraints, true, new BasicConstraints(0))
                    .addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.keyCertSign | KeyUsage.cRLSign));
            return new CertificateAuthority(List.of(sign(builder, pair.getPrivate())), pair.getPrivate());
        } catch (final IOException | GeneralSecurityException | OperatorCreationException e) {
            throw new ToolException("the CA cannot be created: " + FileErrors.describe(e), e);
        }
    }

    /**
     * Reads an existing CA.
     *
     * @param certificate the signing CA's certificate, optionally followed by those of its issuers.
     * @throws ToolException if it cannot sign certificates.
     */
    public static CertificateAuthority read(final Path certificate, final Path key) {
        final PrivateKey read = PemFiles.key(key, certificate);
        final List<X509Certificate> chain = PemFiles.certificates(certificate);
        if (chain.getFirst().getBasicConstraints() < 0) {
            throw new ToolException("the first certificate in " + certificate + " is not a CA certificate");
        }
        if (PemFiles.expiry(chain.getFirst()).isBefore(Instant.now())) {
            throw new ToolException("the CA certificate in " + certificate + " expired at "
                    + PemFiles.expiry(chain.getFirst()) + "; rotate the CA as docs/operating/security.md describes");
        }
        final CertificateAuthority authority = new CertificateAuthority(chain, read);
        authority.constraints.requireUsable();
        return authority;
    }

    /** Reads the CA that {@link #save} wrote below a directory; null if its key is not there. */
    public static @Nullable CertificateAuthority in(final Path root) {
        return Files.exists(keyIn(root)) ? read(root.resolve(DIRECTORY).resolve(CERTIFICATE), keyIn(root)) : null;
    }

    /** Returns the given CA, or else the one below a directory, which must then be there. */
    static CertificateAuthority givenOrIn(final @Nullable CertificateAuthority given, final Path root) {
        final CertificateAuthority authority = given == null ? in(root) : given;
        if (authority == null) {
            throw MissingFile.of(
                    keyIn(root),
                    "there is no file " + keyIn(root)
                            + "; use the --dir that 'stowage init' wrote, or name the CA with --ca-cert and --ca-key");
        }
        return authority;
    }

    /** Returns the path to which {@link #save} writes the private key. */
    public static Path keyIn(final Path root) {
        return root.resolve(DIRECTORY).resolve(KEY);
    }

    void save(final Path root) {
        PemFiles.writeCertificates(root.resolve(DIRECTORY).resolve(CERTIFICATE), chain);
        PemFiles.writeKey(keyIn(root), key);
    }

    List<X509Certificate> chain() {
        return chain;
    }

    /** Throws unless this CA may issue a server certificate for these host names and addresses. */
    void requirePermitted(final Collection<String> names) {
        constraints.subject(SERVER_SUBJECT);
        names.forEach(name -> constraints.require(generalName(name), name));
    }

    private static GeneralName generalName(final String name) {
        return new GeneralName(IPAddress.isValid(name) ? GeneralName.iPAddress : GeneralName.dNSName, name);
    }

    /** Writes a new key, and a server certificate for host names and addresses, and for localhost if that is permitted. */
    void issueToServer(final Path certificate, final Path keyFile, final Collection<String> names, final int days) {
        requirePermitted(names);
        final GeneralName[] alternatives = Stream.concat(
                        names.stream().map(CertificateAuthority::generalName),
                        Stream.of(LOCALHOST).filter(constraints::permits))
                .distinct()
                .toArray(GeneralName[]::new);
        issue(
                certificate,
                keyFile,
                SERVER_SUBJECT,
                days,
                builder -> builder.addExtension(
                                Extension.extendedKeyUsage, false, new ExtendedKeyUsage(KeyPurposeId.id_kp_serverAuth))
                        .addExtension(Extension.subjectAlternativeName, false, new GeneralNames(alternatives)));
    }

    /** Writes a new key, and a client certificate with a common name, and units for its role and scope. */
    void issueToClient(
            final Path certificate, final Path keyFile, final String name, final List<String> units, final int days) {
        issue(
                certificate,
                keyFile,
                "CN=" + name + ",OU=" + String.join(",OU=", units),
                days,
                builder -> builder.addExtension(
                        Extension.extendedKeyUsage, false, new ExtendedKeyUsage(KeyPurposeId.id_kp_clientAuth)));
    }

    boolean hasIssued(final X509Certificate certificate) {
        try {
            certificate.verify(chain.getFirst().getPublicKey());
            return true;
        } catch (final GeneralSecurityException signedByAnother) {
            return false;
        }
    }

    /**
     * Replaces a certificate with one for the same key, subject and names. Since the key stays, a reader never sees a pair that does not match.
     * It drops localhost if the CA forbids that name.
     *
     * @return the new expiry.
     */
    Instant renew(final Path file, final int days) {
        final X509Certificate old = PemFiles.certificates(file).getFirst();
        return write(file, old.getSubjectX500Principal(), old.getPublicKey(), days, builder -> {
            final JcaX509CertificateHolder holder = new JcaX509CertificateHolder(old);
            if (holder.getExtension(Extension.extendedKeyUsage) != null) {
                builder.addExtension(holder.getExtension(Extension.extendedKeyUsage));
            }
            final Extension names = holder.getExtension(Extension.subjectAlternativeName);
            if (names != null) {
                builder.addExtension(
                        names.getExtnId(),
                        names.isCritical(),
                        renewedNames(
                                GeneralNames.getInstance(names.getParsedValue()).getNames()));
            }
        });
    }

    private GeneralNames renewedNames(final GeneralName[] old) {
        final GeneralName[] kept = Stream.of(old)
                .filter(name -> old.length == 1 || !name.equals(LOCALHOST) || constraints.permits(name))
                .toArray(GeneralName[]::new);
        Stream.of(kept)
                .filter(name -> name.getTagNo() == GeneralName.dNSName || name.getTagNo() == GeneralName.iPAddress)
                .forEach(name -> constraints.require(name, name.getName().toString()));
        return new GeneralNames(kept);
    }

    /** Adds the extensions that distinguish a server certificate from a client certificate. */
    private interface Purpose {
        void addTo(X509v3CertificateBuilder builder) throws IOException, GeneralSecurityException;
    }

    private void issue(
            final Path certificate, final Path keyFile, final String subject, final int days, final Purpose purpose) {
        final KeyPair pair = newKey();
        PemFiles.writeKey(keyFile, pair.getPrivate());
        write(certificate, constraints.subject(subject), pair.getPublic(), days, purpose);
    }

    private Instant write(
            final Path file,
            final X500Principal subject,
            final PublicKey certified,
            final int days,
            final Purpose purpose) {
        final X509Certificate own = chain.getFirst();
        final Instant wanted = Instant.now().plus(Duration.ofDays(days));
        final Instant end = wanted.isBefore(PemFiles.expiry(own)) ? wanted : PemFiles.expiry(own);
        try {
            final X509v3CertificateBuilder builder = builder(own.getSubjectX500Principal(), subject, certified, end)
                    .addExtension(Extension.basicConstraints, true, new BasicConstraints(false))
                    .addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.digitalSignature));
            final SubjectKeyIdentifier ownId =
                    SubjectKeyIdentifier.fromExtensions(new JcaX509CertificateHolder(own).getExtensions());
            if (ownId != null) {
                builder.addExtension(
                        Extension.authorityKeyIdentifier, false, new AuthorityKeyIdentifier(ownId.getKeyIdentifier()));
            }
            purpose.addTo(builder);
            final List<X509Certificate> presented = new ArrayList<>(List.of(sign(builder, key)));
            chain.stream()
                    .filter(each -> !each.getSubjectX500Principal().equals(each.getIssuerX500Principal()))
                    .forEach(presented::add);
            PemFiles.writeCertificates(file, presented);
            return PemFiles.expiry(presented.getFirst());
        } catch (final IOException | GeneralSecurityException | OperatorCreationException e) {
            throw new ToolException(
                    "the certificate " + file + " cannot be signed: " + FileErrors.describe(e, file), e);
        }
    }

    private static X509v3CertificateBuilder builder(
            final X500Principal issuer, final X500Principal subject, final PublicKey certified, final Instant end)
            throws IOException, GeneralSecurityException {
        return new JcaX509v3CertificateBuilder(
                        issuer,
                        new BigInteger(SERIAL_BITS, new SecureRandom()).setBit(0),
                        Date.from(Instant.now().minus(CLOCK_SKEW)),
                        Date.from(end),
                        subject,
                        certified)
                .addExtension(
                        Extension.subjectKeyIdentifier,
                        false,
                        new JcaX509ExtensionUtils().createSubjectKeyIdentifier(certified));
    }

    private static X509Certificate sign(final X509v3CertificateBuilder builder, final PrivateKey key)
            throws GeneralSecurityException, OperatorCreationException {
        final String algorithm = switch (key.getAlgorithm()) {
            case "RSA" -> "SHA256withRSA";
            case "EC" -> "SHA256withECDSA";
            case "EdDSA", "Ed25519" -> "Ed25519";
            default ->
                throw new ToolException("the CA's key is of type " + key.getAlgorithm()
                        + "; only RSA, EC and Ed25519 keys can sign here");
        };
        return new JcaX509CertificateConverter()
                .getCertificate(builder.build(new JcaContentSignerBuilder(algorithm).build(key)));
    }

    private static KeyPair newKey() {
        try {
            final KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
            generator.initialize(new ECGenParameterSpec("secp256r1"));
            return generator.generateKeyPair();
        } catch (final GeneralSecurityException e) {
            throw new IllegalStateException("every JDK supports P-256", e);
        }
    }
}

package io.stowage.server.session;

import io.stowage.codecs.CredentialKind;
import io.stowage.codecs.Role;
import io.stowage.engine.state.Names;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.naming.NamingException;
import javax.naming.directory.Attribute;
import javax.naming.ldap.LdapName;
import javax.naming.ldap.Rdn;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * What a client has proved, with a secret or a certificate.
 *
 * @param name the certificate's common name if it is printable and at most 64 bytes long; otherwise empty.
 * @param roles the roles that it grants.
 * @param key the hexadecimal SHA-256 of the certificate's public key; empty for a secret.
 * @param expiryMs when the first certificate of the chain expires, in epoch milliseconds; 0 for a secret.
 * @param secretId a hash of the secret; 0 for a certificate.
 */
public record ClientIdentity(
        CredentialKind kind,
        String name,
        Set<Role> roles,
        ClientScope scope,
        String key,
        long expiryMs,
        long secretId) {
    /** The identity of a client that has proved nothing. */
    public static final ClientIdentity NONE =
            new ClientIdentity(CredentialKind.NONE, "", Set.of(), ClientScope.ANY, "", 0, 0);

    /** Starts the common name of the certificates that {@code init} writes for a whole role. */
    public static final String SHARED_PREFIX = "Stowage ";

    public static ClientIdentity ofSecret(final CredentialKind kind, final Role role, final long secretId) {
        return new ClientIdentity(kind, "", Set.of(role), ClientScope.ANY, "", 0, secretId);
    }

    /** Reads a certificate chain, leaf first, without verifying it. A certificate with a malformed scope grants no role. */
    @SuppressWarnings("JavaUtilDate") // X509Certificate offers only Date.
    public static ClientIdentity ofCertificate(final List<X509Certificate> chain) {
        final X509Certificate leaf = chain.getFirst();
        final String key = HexFormat.of().formatHex(sha256(leaf.getPublicKey().getEncoded()));
        final long expiryMs = chain.stream()
                .mapToLong(each -> each.getNotAfter().getTime())
                .min()
                .orElseThrow();
        try {
            final LdapName subject = new LdapName(leaf.getSubjectX500Principal().getName());
            final List<String> names = values(subject, "CN");
            final String name = !names.isEmpty() && isValidName(names.getLast()) ? names.getLast() : "";
            final List<String> units = values(subject, "OU");
            final Set<Role> roles =
                    units.stream().flatMap(ClientIdentity::roleOf).collect(Collectors.toUnmodifiableSet());
            final ClientScope scope = ClientScope.parse(units);
            final boolean isShared = name.isEmpty()
                    || name.startsWith(SHARED_PREFIX)
                    || (roles.contains(Role.CHUNK) && scope.nodes().isEmpty())
                    || (roles.contains(Role.EXTENT_MANAGER)
                            && scope.extentManagers().isEmpty());
            return new ClientIdentity(
                    isShared ? CredentialKind.SHARED_CERTIFICATE : CredentialKind.NAMED_CERTIFICATE,
                    name,
                    roles,
                    scope,
                    key,
                    expiryMs,
                    0);
        } catch (final NamingException | IllegalArgumentException malformed) {
            return new ClientIdentity(
                    CredentialKind.SHARED_CERTIFICATE, "", Set.of(), ClientScope.ANY, key, expiryMs, 0);
        }
    }

    /** Returns whether revoking the shared credentials applies to this kind. */
    public static boolean isShared(final CredentialKind kind) {
        return kind == CredentialKind.ROLE_SECRET
                || kind == CredentialKind.SHARED_CERTIFICATE
                || kind == CredentialKind.NONE;
    }

    private static List<String> values(final LdapName subject, final String type) throws NamingException {
        final List<String> values = new ArrayList<>();
        for (final Rdn part : subject.getRdns()) {
            final Attribute attribute = part.toAttributes().get(type);
            for (int i = 0; attribute != null && i < attribute.size(); i++) {
                if (attribute.get(i) instanceof String text) {
                    values.add(text);
                }
            }
        }
        return values;
    }

    private static Stream<Role> roleOf(final String unit) {
        return switch (unit.strip().toLowerCase(Locale.ROOT).replaceAll("[ _]", "-")) {
            case "operator" -> Stream.of(Role.OPERATOR);
            case "extent-manager" -> Stream.of(Role.EXTENT_MANAGER);
            case "service-manager" -> Stream.of(Role.SERVICE_MANAGER);
            case "read-only" -> Stream.of(Role.READ_ONLY);
            case "agent", "chunk" -> Stream.of(Role.CHUNK);
            default -> Stream.empty();
        };
    }

    /** Returns whether the engine would accept the name in a revocation. */
    public static boolean isValidName(final String name) {
        final byte[] bytes = name.getBytes(StandardCharsets.UTF_8);
        final UnsafeBuffer padded = new UnsafeBuffer(Arrays.copyOf(bytes, Names.LENGTH));
        return bytes.length <= Names.LENGTH
                && name.indexOf(0) < 0
                && Names.isPrintable(padded, 0)
                && !Names.isBlank(padded, 0);
    }

    static long idOf(final byte[] secret) {
        return ByteBuffer.wrap(sha256(secret)).getLong();
    }

    public static byte[] sha256(final byte[] bytes) {
        try {
            return MessageDigest.getInstance("SHA-256").digest(bytes);
        } catch (final NoSuchAlgorithmException impossible) {
            throw new IllegalStateException("every JDK has SHA-256", impossible);
        }
    }
}

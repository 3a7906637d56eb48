package io.stowage.tools.certificates;

import io.stowage.codecs.wire.HostPort;
import io.stowage.codecs.wire.Protocol;
import io.stowage.common.text.ToolException;
import io.stowage.server.config.HostLiterals;
import io.stowage.server.config.Key;
import io.stowage.server.config.MemberEndpoints;
import io.stowage.server.session.ClientIdentity;
import io.stowage.server.session.Secrets;
import io.stowage.server.tls.TlsEndpoint;
import io.stowage.tools.settings.MachineSecrets;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bouncycastle.util.IPAddress;
import org.jspecify.annotations.Nullable;

/**
 * Creates the TLS settings and files of new servers and their clients.
 *
 * <p>Client certificates are issued only by a CA created for the cluster. With an existing CA, clients authenticate
 * with their secrets instead, because any certificate of that CA with a matching OU would grant a role.
 */
public final class TlsSetup {

    private static final Pattern HOST_NAME = Pattern.compile("(\\*\\.)?[\\w-]+(\\.[\\w-]+)*");

    private final @Nullable CertificateAuthority signer;
    private final List<X509Certificate> trusted;
    private final boolean isOwn;
    private final List<TlsEndpoint> endpoints;
    private final List<String> otherNames;
    private final int days;

    private TlsSetup(
            final @Nullable CertificateAuthority signer,
            final List<X509Certificate> trusted,
            final boolean isOwn,
            final List<TlsEndpoint> endpoints,
            final List<String> otherNames,
            final int days) {
        this.signer = signer;
        this.trusted = trusted;
        this.isOwn = isOwn;
        this.endpoints = endpoints;
        this.otherNames = otherNames;
        this.days = days;
    }

    /**
     * Validates the input and creates the setup, without writing any file.
     *
     * @param endpoints the address at which clients reach each server.
     * @param otherNames additional names for every server certificate.
     * @param caCertificate the certificate of an existing CA, or null to create a CA.
     * @param caKey the key of the existing CA, or null if the operator supplies the server certificates.
     */
    public static TlsSetup of(
            final UUID cluster,
            final List<TlsEndpoint> endpoints,
            final List<String> otherNames,
            final @Nullable Path caCertificate,
            final @Nullable Path caKey,
            final int days) {
        endpoints.forEach(endpoint -> name(endpoint.host()));
        final List<String> names = otherNames.stream().map(TlsSetup::name).toList();
        if (caCertificate == null) {
            final CertificateAuthority own = CertificateAuthority.create(cluster);
            return new TlsSetup(own, own.chain(), true, endpoints, names, days);
        }
        final CertificateAuthority existing = caKey == null ? null : CertificateAuthority.read(caCertificate, caKey);
        if (existing != null) {
            endpoints.forEach(endpoint -> existing.requirePermitted(names(endpoint.host(), names)));
        }
        return new TlsSetup(existing, PemFiles.certificates(caCertificate), false, endpoints, names, days);
    }

    /**
     * Returns a member's TLS endpoint, one port below its base port (5709 for 5710). Followers rely on this common
     * offset when they redirect clients.
     */
    public static TlsEndpoint endpointOf(final MemberEndpoints.Member member) {
        if (member.port() == 1) {
            throw new ToolException("member " + member.id() + " has port 1, which leaves no TLS port below it");
        }
        return TlsEndpoint.parse(
                member.host() + ':' + (member.port() + Protocol.DEFAULT_TLS_PORT - MemberEndpoints.DEFAULT_PORT));
    }

    /** Returns the value of {@code client.connect} for these listeners. */
    public static String connect(final List<TlsEndpoint> endpoints) {
        return endpoints.stream().map(TlsEndpoint::toString).collect(Collectors.joining(",", "tls:", ""));
    }

    /**
     * Returns the TLS settings of one server. They make commands and an agent that use its directory connect over TLS
     * too.
     */
    public Map<Key, String> settings(final TlsEndpoint endpoint) {
        final Map<Key, String> values = new EnumMap<>(Key.class);
        values.put(
                Key.TLS_ENDPOINT,
                new HostPort(HostLiterals.isLoopback(endpoint.host()) ? endpoint.host() : "0.0.0.0", endpoint.port())
                        .toString());
        values.put(Key.CLIENT_CONNECT, connect(endpoints));
        if (isOwn) {
            values.put(Key.TLS_CLIENT_CA, CertificateAuthority.CERTIFICATE);
        }
        return values;
    }

    /** Writes the CA certificate, and the server's key and certificate if they can be signed here. */
    public void writeServer(final Path directory, final TlsEndpoint endpoint) {
        PemFiles.writeCertificates(directory.resolve(CertificateAuthority.CERTIFICATE), trusted);
        if (signer != null) {
            signer.issueToServer(
                    directory.resolve(Key.TLS_CERTIFICATE.defaultText()),
                    directory.resolve(Key.TLS_KEY.defaultText()),
                    names(endpoint.host(), otherNames),
                    days);
        }
    }

    /** Writes a directory for each client role, and the CA if it is the cluster's own. */
    public void writeShared(final Path root, final Secrets secrets) {
        for (final MachineSecrets role : MachineSecrets.values()) {
            final ClientDirectory client = new ClientDirectory(root, role);
            final Map<Key, String> values = new EnumMap<>(Map.of(Key.CLIENT_CONNECT, connect(endpoints)));
            if (isOwn && signer != null) {
                values.put(Key.CLIENT_TLS_CERTIFICATE, ClientDirectory.CERTIFICATE);
                values.put(Key.CLIENT_TLS_KEY, ClientDirectory.KEY);
                signer.issueToClient(
                        client.path().resolve(ClientDirectory.CERTIFICATE),
                        client.path().resolve(ClientDirectory.KEY),
                        ClientIdentity.SHARED_PREFIX + role.machine(),
                        List.of(role.machine()),
                        days);
            }
            PemFiles.writeCertificates(client.path().resolve(CertificateAuthority.CERTIFICATE), trusted);
            client.write(values, secrets);
        }
        if (isOwn && signer != null) {
            signer.save(root);
        }
    }

    /**
     * Returns the paths that the TLS setup may create directly in {@code root}, so that the caller can first check that
     * none exists.
     *
     * @param isOfServer whether {@code root} is also a server's directory, and so gets its certificates and key.
     */
    public static List<Path> targets(final Path root, final boolean isOfServer) {
        final List<Path> targets =
                new ArrayList<>(List.of(root.resolve(CertificateAuthority.DIRECTORY), ClientDirectory.parent(root)));
        if (isOfServer) {
            Stream.of(CertificateAuthority.CERTIFICATE, Key.TLS_CERTIFICATE.defaultText(), Key.TLS_KEY.defaultText())
                    .forEach(name -> targets.add(root.resolve(name)));
        }
        return targets;
    }

    /** Returns whether the CA was created for this cluster. */
    public boolean isOwn() {
        return isOwn;
    }

    static Set<String> names(final String host, final List<String> others) {
        final Set<String> names = new LinkedHashSet<>(List.of(name(host)));
        names.addAll(others);
        return names;
    }

    /** Validates a host and returns it in the form used in certificates, without IPv6 brackets or scope. */
    static String name(final String host) {
        final String bare = host.strip().replaceAll("^\\[|(%[^]]*)?]?$", "");
        if (!IPAddress.isValid(bare) && !HOST_NAME.matcher(bare).matches()) {
            throw new ToolException("'" + host
                    + "' cannot be named in a certificate; write an ASCII host name or an IP address, without a port");
        }
        return bare;
    }
}

package io.stowage.tools.init;

import io.stowage.codecs.wire.Protocol;
import io.stowage.server.tls.TlsEndpoint;
import io.stowage.tools.certificates.CertificateAuthority;
import io.stowage.tools.certificates.Renewal;
import io.stowage.tools.certificates.TlsSetup;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** A picocli mixin with the certificate options of {@code init}. */
final class TlsInitOptions {

    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec = CommandSpec.create();

    @Option(
            names = "--tls",
            description = "The default: create a CA, a certificate for each server, and a directory below clients/ for"
                    + " each client role.")
    private boolean isNamed;

    @Option(
            names = "--insecure",
            description = "Create only secrets: no TLS, no encryption between members, and no login for the console and"
                    + " metrics.")
    private boolean isInsecure;

    @Option(
            names = "--tls-name",
            paramLabel = "HOST",
            split = ",",
            description =
                    "Further names or addresses for the server certificates, such as a load balancer's. Clients of a"
                            + " single server connect to the first; its default is this machine's host name.")
    private List<String> names = new ArrayList<>();

    @Option(
            names = "--ca-cert",
            paramLabel = "FILE",
            description = "Use this existing CA instead of a new one. Clients then authenticate with their secrets.")
    private @Nullable Path caCertificate;

    @Option(
            names = "--ca-key",
            paramLabel = "FILE",
            description = "Private key of the existing CA. Without it, you supply each server's tls.crt and tls.key.")
    private @Nullable Path caKey;

    @Option(
            names = "--days",
            paramLabel = "N",
            description =
                    "Validity of server and client certificates. Default: " + CertificateAuthority.DEFAULT_DAYS + '.')
    private @Nullable Integer days;

    @Option(
            names = "--renew-certificates",
            description = "Only renew the server and client certificates in and below --dir. Their keys stay the same.")
    private boolean isRenewal;

    boolean isWanted() {
        return !isInsecure;
    }

    /** Returns whether the command line has any option about the certificates of a new server. */
    boolean hasCertificateOptions() {
        return isNamed || !names.isEmpty() || caCertificate != null || caKey != null || days != null;
    }

    boolean hasNames() {
        return !names.isEmpty();
    }

    boolean isRenewal() {
        return isRenewal;
    }

    void check() {
        if (isInsecure && (isRenewal || hasCertificateOptions())) {
            throw usageError("--insecure creates no certificates; leave it out, or the options for them");
        }
        if (caKey != null && caCertificate == null) {
            throw usageError("--ca-key needs --ca-cert");
        }
        if (isRenewal && (!names.isEmpty() || (caCertificate != null && caKey == null))) {
            throw usageError("--renew-certificates keeps the names, and takes --ca-cert only with --ca-key");
        }
        if (days() < 1 || days() > CertificateAuthority.MAX_DAYS) {
            throw usageError("--days must be from 1 to " + CertificateAuthority.MAX_DAYS + ", not " + days);
        }
    }

    TlsSetup setup(final UUID cluster, final List<TlsEndpoint> endpoints) {
        return TlsSetup.of(cluster, endpoints, names, caCertificate, caKey, days());
    }

    Renewal renew(final Path root) {
        return Renewal.run(
                root,
                caCertificate == null || caKey == null ? null : CertificateAuthority.read(caCertificate, caKey),
                days());
    }

    /**
     * Returns where clients reach a standalone server. That is the first {@code --tls-name}, or else the listener's
     * address, or else this machine's host name. If that name does not resolve, it is localhost.
     */
    TlsEndpoint ownEndpoint(final @Nullable TlsEndpoint listener) {
        final int port = listener == null ? Protocol.DEFAULT_TLS_PORT : listener.port();
        if (!names.isEmpty()) {
            return new TlsEndpoint(names.getFirst().strip().replaceAll("^\\[|]$", ""), port);
        }
        if (listener != null && !isEveryAddress(listener)) {
            return listener;
        }
        try {
            return new TlsEndpoint(InetAddress.getLocalHost().getHostName(), port);
        } catch (final UnknownHostException e) {
            return new TlsEndpoint("localhost", port);
        }
    }

    static boolean isEveryAddress(final TlsEndpoint listener) {
        return List.of("0.0.0.0", "::").contains(listener.host());
    }

    private int days() {
        return days == null ? CertificateAuthority.DEFAULT_DAYS : days;
    }

    private ParameterException usageError(final String message) {
        return new ParameterException(spec.commandLine(), message);
    }
}

package io.stowage.tools.connect;

import io.stowage.client.TlsFiles;
import io.stowage.common.config.Settings;
import io.stowage.common.connect.ClientSecrets;
import io.stowage.common.connect.ServerConnection;
import io.stowage.common.connect.Target;
import io.stowage.common.connect.TlsPreload;
import io.stowage.common.text.ToolException;
import io.stowage.server.config.Key;
import io.stowage.server.tls.TlsEndpoint;
import io.stowage.tools.settings.DataDirectory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** A picocli mixin with the options that enable TLS and name its files. */
public final class TlsOptions {
    @Option(
            names = "--tls",
            description =
                    "Connect over TLS. --connect is then the server's tls.endpoint, or a comma-separated list of those of all members.")
    private boolean tls;

    @Option(
            names = "--tls-ca",
            paramLabel = "FILE",
            description =
                    "CA certificate for verifying the server. Default: 'ca.crt' in the data directory, else Java's trust store.")
    private @Nullable Path ca;

    @Option(names = "--tls-cert", paramLabel = "FILE", description = "Client certificate, used instead of a secret.")
    private @Nullable Path certificate;

    @Option(
            names = "--tls-key",
            paramLabel = "FILE",
            description = "Private key of the client certificate, unless it is in the same file.")
    private @Nullable Path key;

    public TlsOptions() {}

    /**
     * Returns whether TLS was requested. Any TLS file option implies it, so that such a command never connects
     * unencrypted.
     */
    public boolean isRequested() {
        return tls || ca != null || certificate != null || key != null;
    }

    /**
     * Prepares connections to the TLS listeners.
     *
     * @param connect the value of {@code --connect}; if null, {@code client.connect} is used, or else this machine's
     *     own listener.
     */
    public ServerConnection open(
            final @Nullable String connect,
            final Path directory,
            final Settings settings,
            final long timeoutNs,
            final ClientSecrets secrets,
            final @Nullable UUID clusterId) {
        TlsPreload.start();
        return ServerConnection.overTls(
                Target.tls(connect == null ? configured(settings) : connect, directory),
                files(directory, settings),
                timeoutNs,
                secrets,
                clusterId);
    }

    private static String configured(final Settings settings) {
        if (!settings.string(Key.CLIENT_CONNECT).isEmpty()) {
            return settings.string(Key.CLIENT_CONNECT);
        }
        final String own = settings.string(Key.TLS_ENDPOINT);
        if (own.isBlank()) {
            throw new ToolException(
                    "--tls needs the address of the server's TLS listener: add --connect HOST:PORT, as in its tls.endpoint");
        }
        final TlsEndpoint listener = TlsEndpoint.parse(own);
        return (listener.address().getAddress().isAnyLocalAddress()
                        ? new TlsEndpoint("localhost", listener.port())
                        : listener)
                .toString();
    }

    private TlsFiles files(final Path directory, final Settings settings) {
        final Path explicitCa = choose(ca, directory, settings.string(Key.CLIENT_TLS_CA));
        final Path defaultCa = DataDirectory.file(directory, "ca.crt");
        final TlsFiles files = new TlsFiles(
                explicitCa == null && Files.exists(defaultCa) ? defaultCa : explicitCa,
                choose(certificate, directory, settings.string(Key.CLIENT_TLS_CERTIFICATE)),
                choose(key, directory, certificate == null ? settings.string(Key.CLIENT_TLS_KEY) : ""));
        if (files.key() != null && files.certificate() == null) {
            throw new ToolException("a key for TLS is named, but no certificate; add --tls-cert FILE");
        }
        return files;
    }

    private static @Nullable Path choose(final @Nullable Path option, final Path directory, final String configured) {
        return option != null || configured.isBlank() ? option : DataDirectory.file(directory, configured.strip());
    }
}

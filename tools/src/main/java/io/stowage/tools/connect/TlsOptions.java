package io.stowage.tools.connect;

import io.stowage.client.TlsFiles;
import io.stowage.common.config.Settings;
import io.stowage.common.text.ToolException;
import io.stowage.server.config.Key;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Whether a command speaks over TLS, and with which files. A mixin. */
final class TlsOptions {
    @Option(
            names = "--tls",
            description =
                    "Connect over TLS. --connect is then the server's tls.endpoint, or a comma-separated list of those of all members.")
    private boolean isAskedFor;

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

    /** Who names a file for TLS must not be served without it. */
    boolean isWanted() {
        return isAskedFor || ca != null || certificate != null || key != null;
    }

    TlsFiles files(final Path directory, final Settings settings) {
        final Path told = choose(ca, directory, settings.string(Key.CLIENT_TLS_CA));
        final Path usual = directory.resolve("ca.crt");
        final TlsFiles files = new TlsFiles(
                told == null && Files.exists(usual) ? usual : told,
                choose(certificate, directory, settings.string(Key.CLIENT_TLS_CERTIFICATE)),
                choose(key, directory, certificate == null ? settings.string(Key.CLIENT_TLS_KEY) : ""));
        if (files.key() != null && files.certificate() == null) {
            throw new ToolException("a key for TLS is named, but no certificate; add --tls-cert FILE");
        }
        return files;
    }

    private static @Nullable Path choose(final @Nullable Path option, final Path directory, final String configured) {
        return option != null || configured.isBlank() ? option : directory.resolve(configured.strip());
    }
}

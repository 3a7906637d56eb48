package io.stowage.tools.connect;

import io.stowage.client.SessionContext;
import io.stowage.client.StowageException;
import io.stowage.client.blocking.BlockingOperator;
import io.stowage.codecs.Role;
import io.stowage.codecs.wire.Protocol;
import io.stowage.common.config.Settings;
import io.stowage.common.connect.ClientSecrets;
import io.stowage.common.connect.ServerConnection;
import io.stowage.common.connect.Target;
import io.stowage.server.MediaContext;
import io.stowage.server.config.Key;
import io.stowage.server.driver.MediaDriverProcess;
import io.stowage.tools.cli.Invocation;
import io.stowage.tools.settings.DataDirectory;
import java.nio.file.Path;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Which server a command speaks to. A mixin. */
public final class ConnectOptions {
    private static final double MAX_TIMEOUT_SECONDS = 3_600;

    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec = CommandSpec.create();

    @Option(
            names = {"-c", "--connect"},
            paramLabel = "SERVER",
            description =
                    "Server to connect to: HOST:PORT, 'cluster:0=HOST:PORT,1=HOST:PORT,...' for a cluster, or 'ipc' for the"
                            + " local server of --dir. Default: that local server; if no --dir with a server is given, localhost:"
                            + Protocol.DEFAULT_PORT + '.')
    private @Nullable String connect;

    @Mixin
    private DataDirectory directory = new DataDirectory();

    @Option(
            names = "--secrets",
            paramLabel = "FILE",
            description = "File with the secret of the role. Default: 'secrets' in the data directory, if it exists.")
    private @Nullable Path secretsFile;

    @Mixin
    private TlsOptions tls = new TlsOptions();

    @Option(names = "--cluster", paramLabel = "UUID", description = "Connect only to the cluster with this UUID.")
    private @Nullable UUID clusterId;

    @Option(
            names = "--timeout",
            paramLabel = "SECONDS",
            description = "How long to wait for a session and for each answer. Default: 5.")
    private double timeoutSeconds = 5;

    /** Made by picocli. */
    public ConnectOptions() {}

    /** Where the data of this machine's server is. */
    public DataDirectory directory() {
        return directory;
    }

    /** How long to wait, nanoseconds. */
    public long timeoutNs() {
        if (!(timeoutSeconds > 0 && timeoutSeconds <= MAX_TIMEOUT_SECONDS)) {
            throw new ParameterException(
                    spec.commandLine(),
                    "--timeout must be above 0 and at most " + (int) MAX_TIMEOUT_SECONDS + " seconds");
        }
        return (long) (timeoutSeconds * TimeUnit.SECONDS.toNanos(1));
    }

    /** Reaches the server: its media driver and channel; to be closed. */
    public ServerConnection open() {
        final long timeoutNs = timeoutNs();
        final Path path = directory.ofServerOrMember();
        final Settings settings = settings();
        final String told = Optional.ofNullable(connect).orElseGet(() -> configured(settings));
        if (isTls()) {
            return tls.open(connect, path, settings, timeoutNs, secrets(path, settings), clusterId);
        }
        final String aeronDirectory = aeronDirectory(path, settings);
        if (told.isEmpty() && directory.isTold() && !MediaDriverProcess.isAlive(aeronDirectory)) {
            directory.requireThere();
            final OwnServer own = OwnServer.of(path, aeronDirectory, settings);
            return ServerConnection.open(
                    Target.udp(own.endpoint(), true, path),
                    timeoutNs,
                    secrets(path, settings),
                    clusterId == null ? own.clusterId() : clusterId);
        }
        // A server of a named directory that ends just now must not lead to another one either.
        final String server = told.isEmpty() && directory.isTold() ? Protocol.IPC_CHANNEL : told;
        return ServerConnection.open(
                Target.choose(server, path, aeronDirectory), timeoutNs, secrets(path, settings), clusterId);
    }

    /** Whether {@link #open} connects over TLS. */
    public boolean isTls() {
        return tls.isWanted() || Target.isTls(connect == null ? configured(settings()) : connect);
    }

    /** The value of {@code --connect}; null without it. */
    public @Nullable String told() {
        return connect;
    }

    /** Whether the command line itself names a server or asks for TLS, so that the members on this machine are not meant. */
    public boolean isRemote() {
        return connect != null || tls.isWanted();
    }

    /** The configuration of this machine's server or member, or of a client. */
    public Settings settings() {
        return Settings.load(
                directory.configurationFile(directory.ofServerOrMember()),
                Invocation.of(spec).overrides());
    }

    /** Whether a server was named, for commands that also work without one: true with {@code --connect}. */
    public boolean isTold() {
        return connect != null;
    }

    /** Reaches the server as an operator. */
    public BlockingOperator operator(final ServerConnection connection) {
        final SessionContext session = connection.newSession(Role.OPERATOR);
        try {
            return BlockingOperator.connect(session, timeoutNs());
        } catch (final StowageException refused) {
            throw connection.explain(refused);
        }
    }

    /** Where the server or member of a data directory has its media driver. */
    public static String aeronDirectory(final Path path, final Settings settings) {
        return Optional.of(settings.string(Key.MEDIA_AERON_DIRECTORY))
                .filter(name -> !name.isEmpty())
                .orElseGet(() -> MediaContext.defaultAeronDirectoryName(path));
    }

    /**
     * The server that the configuration names, be it for clients or as the members of its own cluster.
     *
     * @param settings of a client, a server or a member.
     * @return as for {@code --connect}; empty: none.
     */
    public static String configured(final Settings settings) {
        final String server = settings.string(Key.CLIENT_CONNECT);
        final String members = settings.string(Key.CLUSTER_MEMBERS);
        return server.isEmpty() && !members.isEmpty() ? "cluster:" + members : server;
    }

    private ClientSecrets secrets(final Path path, final Settings settings) {
        if (secretsFile != null) {
            return ClientSecrets.in(secretsFile, true);
        }
        final String configured = settings.string(Key.SERVER_SECRETS_FILE);
        final Path file = path.resolve(configured.isEmpty() ? "secrets" : configured);
        return ClientSecrets.in(file, !configured.isEmpty());
    }
}

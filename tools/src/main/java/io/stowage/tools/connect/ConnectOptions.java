package io.stowage.tools.connect;

import io.stowage.client.StowageException;
import io.stowage.client.blocking.BlockingOperator;
import io.stowage.codecs.wire.Protocol;
import io.stowage.common.config.Settings;
import io.stowage.common.connect.ClientSecrets;
import io.stowage.common.connect.ServerConnection;
import io.stowage.common.connect.StartupProbe;
import io.stowage.common.connect.Target;
import io.stowage.common.text.ToolException;
import io.stowage.server.config.Key;
import io.stowage.server.driver.MediaContext;
import io.stowage.server.driver.MediaDriverProcess;
import io.stowage.server.driver.UdpEndpoint;
import io.stowage.server.host.HostDirectory;
import io.stowage.server.session.Secrets;
import io.stowage.tools.cli.Invocation;
import io.stowage.tools.settings.DataDirectory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** A picocli mixin with the options that select and authenticate to a server. */
public final class ConnectOptions {
    private static final double MAX_TIMEOUT_SECONDS = 3_600;
    private static final long STARTUP_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(60);

    /** How much later than this command a server may take its lock, as in {@code stowage up & stowage status}. */
    private static final long LAUNCH_GRACE_NS = TimeUnit.SECONDS.toNanos(1);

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
            description =
                    "File with the secret of the role. Default: 'secrets' in the data directory, else the secrets of"
                            + " your own server on this machine.")
    private @Nullable Path secretsFile;

    @Mixin
    private TlsOptions tls = new TlsOptions();

    @Option(names = "--cluster", paramLabel = "UUID", description = "Connect only to the cluster with this UUID.")
    private @Nullable UUID clusterId;

    @Option(
            names = "--timeout",
            paramLabel = "SECONDS",
            description =
                    "How long to wait for a session and for each answer. Default: 5, or 60 for a server that is starting.")
    private double timeoutSeconds = 5;

    private @Nullable StartupWait startup;

    public ConnectOptions() {}

    /** Returns the options that select the local data directory. */
    public DataDirectory directory() {
        return directory;
    }

    /** Returns the value of {@code --cluster}, or null if it was not given. */
    @Nullable
    UUID clusterId() {
        return clusterId;
    }

    /** Returns the validated {@code --timeout} in nanoseconds. */
    public long timeoutNs() {
        if (!(timeoutSeconds > 0 && timeoutSeconds <= MAX_TIMEOUT_SECONDS)) {
            throw new ParameterException(
                    spec.commandLine(),
                    "--timeout must be above 0 and at most " + (int) MAX_TIMEOUT_SECONDS + " seconds");
        }
        return (long) (timeoutSeconds * TimeUnit.SECONDS.toNanos(1));
    }

    /** Opens a connection to the selected server, which the caller must close. Waits for a server that is starting. */
    public ServerConnection open() {
        final boolean isStandalone = !isTls() && (requested().isEmpty() || Target.isIpc(requested()));
        if (!isStandalone) {
            return whenStarted(this::openNow);
        }
        if (directory.isSpecified()) {
            StartupWait.beginsWithin(LAUNCH_GRACE_NS, () -> Files.exists(directory.path()));
        }
        return startup()
                .retry(() -> isStarting() || StartupWait.beginsWithin(LAUNCH_GRACE_NS, this::isStartingHere), () -> {
                    // Wait first: another server may have the default port, and 'up' answers before it has chunks.
                    startup().await(this::isStartingHere);
                    return openNow();
                });
    }

    /** Runs a request, and repeats it while it gets no answer because the server or a member is starting. */
    public <T> T whenStarted(final Supplier<T> request) {
        return startup().retry(isStartingHere(), this::isStarting, request);
    }

    /** Returns this command's wait for a server that is starting. */
    public StartupWait startup() {
        if (startup == null) {
            startup = new StartupWait(
                    Invocation.of(spec).terminal()::error,
                    spec.commandLine().getParseResult().hasMatchedOption("--timeout")
                            ? timeoutNs()
                            : STARTUP_TIMEOUT_NS);
        }
        return startup;
    }

    private boolean isStartingHere() {
        return (connect == null || Target.isIpc(connect)) && directory.isServerStarting();
    }

    private boolean isStarting() {
        if (isStartingHere()) {
            return true;
        }
        if (isTls()) {
            try (ServerConnection connection = openNow()) {
                return connection.api().isStarting();
            }
        }
        final String server = requested();
        if (!server.isEmpty()) {
            return StartupProbe.isStarting(server);
        }
        final int port = directory.isSpecified()
                ? UdpEndpoint.parse(settings().string(Key.SERVER_ENDPOINT)).port()
                : Protocol.DEFAULT_PORT;
        // A readable directory with a server's state would have shown the lock.
        return port != 0
                && !(directory.isSpecified() && HostDirectory.hasServerState(directory.path()))
                && StartupProbe.isStarting("localhost:" + port);
    }

    private String requested() {
        return connect == null ? configured(settings()) : connect;
    }

    private ServerConnection openNow() {
        final long timeoutNs = timeoutNs();
        final Path path = directory.ofServerOrMember();
        final Settings settings = settings();
        final String requested = Optional.ofNullable(connect).orElseGet(() -> configured(settings));
        if (tls.isRequested() || Target.isTls(requested)) {
            return tls.open(connect, path, settings, timeoutNs, secrets(path, settings), clusterId);
        }
        final String aeronDirectory = aeronDirectory(path, settings);
        if (requested.isEmpty() && directory.isSpecified() && !MediaDriverProcess.isAlive(aeronDirectory)) {
            directory.requireExists();
            final LocalServerAddress own = LocalServerAddress.of(path, aeronDirectory, settings);
            final Target target = Target.udp(own.endpoint(), true, path);
            return ServerConnection.open(
                    target,
                    timeoutNs,
                    secrets(path, settings).orThoseOf(target),
                    clusterId == null ? own.clusterId() : clusterId);
        }
        // With an explicit --dir, never fall back to another server, even if this one is just exiting.
        final String server = requested.isEmpty() && directory.isSpecified() ? Protocol.IPC_CHANNEL : requested;
        final Target target = Target.choose(server, path, aeronDirectory);
        return ServerConnection.open(target, timeoutNs, secrets(path, settings).orThoseOf(target), clusterId);
    }

    /** Like {@link #open}, but with the servers and certificates of a named client's directory, and without role secrets. */
    public ServerConnection openAs(final Path client) {
        final Path file = client.resolve(Settings.FILE);
        if (!Files.isReadable(file)) {
            throw new ToolException(file + " cannot be read; copy all files from 'stowage client issue' directly into "
                    + client + ", readable by this user");
        }
        final Settings settings = Settings.load(file, Invocation.of(spec).overrides());
        return tls.open(connect, client, settings, timeoutNs(), ClientSecrets.of(Secrets.NONE), clusterId);
    }

    /** Returns whether {@link #open} connects over TLS. */
    public boolean isTls() {
        return tls.isRequested() || Target.isTls(requested());
    }

    /** Returns the value of {@code --connect}, or null if it was not given. */
    public @Nullable String connectOption() {
        return connect;
    }

    /** Returns whether the command line names a server or requests TLS, in which case local members are ignored. */
    public boolean isRemote() {
        return connect != null || tls.isRequested();
    }

    /** Loads the settings of the local server, member or client, with the {@code -D} overrides. */
    public Settings settings() {
        return Settings.load(
                directory.configurationFile(directory.ofServerOrMember()),
                Invocation.of(spec).overrides());
    }

    /** Returns whether {@code --connect} was given, for commands that also work without a server. */
    public boolean isSpecified() {
        return connect != null;
    }

    /** Opens an operator or read-only session on the connection. */
    public BlockingOperator operator(final ServerConnection connection) {
        return whenStarted(() -> {
            try {
                return connection.operator();
            } catch (final StowageException refused) {
                throw connection.explain(refused);
            }
        });
    }

    /** Returns the Aeron directory of the server or member that uses a data directory. */
    public static String aeronDirectory(final Path path, final Settings settings) {
        return Optional.of(settings.string(Key.MEDIA_AERON_DIRECTORY))
                .filter(name -> !name.isEmpty())
                .orElseGet(() -> MediaContext.defaultAeronDirectoryName(path));
    }

    /**
     * Returns the configured server: {@code client.connect}, or else the members in {@code cluster.members}.
     *
     * @param settings the settings of a client, server or member.
     * @return a value in the format of {@code --connect}, or an empty string if neither is set.
     */
    public static String configured(final Settings settings) {
        final String server = settings.string(Key.CLIENT_CONNECT);
        final String members = settings.string(Key.CLUSTER_MEMBERS);
        return server.isEmpty() && !members.isEmpty() ? "cluster:" + members : server;
    }

    private ClientSecrets secrets(final Path path, final Settings settings) {
        if (secretsFile != null) {
            return ClientSecrets.fromFile(secretsFile, true);
        }
        final String configured = settings.string(Key.SERVER_SECRETS_FILE);
        final Path file = path.resolve(configured.isEmpty() ? "secrets" : configured);
        return ClientSecrets.fromFile(file, !configured.isEmpty());
    }
}

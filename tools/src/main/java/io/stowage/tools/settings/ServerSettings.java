package io.stowage.tools.settings;

import io.stowage.api.HttpsListener;
import io.stowage.codecs.wire.HostPort;
import io.stowage.codecs.wire.Protocol;
import io.stowage.common.config.Settings;
import io.stowage.console.Console;
import io.stowage.engine.state.Limits;
import io.stowage.probe.CpuSet;
import io.stowage.server.admin.AdminSettings;
import io.stowage.server.cluster.config.ClusterMemberContext;
import io.stowage.server.config.HostConfig;
import io.stowage.server.config.Key;
import io.stowage.server.config.MemberEndpoints;
import io.stowage.server.session.SessionContext;
import io.stowage.server.snapshot.LimitsFile;
import io.stowage.server.standalone.StandaloneServer;
import io.stowage.tools.cli.Version;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Builds the launch context of a standalone server or cluster member from the settings. Most values are passed through;
 * this class handles those that need parsing or a file lookup.
 */
public final class ServerSettings {
    private ServerSettings() {}

    /** Returns the context of a standalone server. */
    public static StandaloneServer.Context context(final Settings settings, final Path directory) {
        final StandaloneServer.Context context = new StandaloneServer.Context(
                        config(settings, directory, key -> !key.section().equals("cluster")))
                .directory(directory)
                .limits(standaloneLimits(settings, directory))
                .datagramPort(datagramPort(settings))
                .https(host -> new HttpsListener(host, ConfigurationFile.text(settings.explicitValues())));
        context.tlsPages(Console.on(new AdminSettings("", 0, Version.text()), context));
        context.admin(Console.on(AdminEndpoint.of(settings, settings.string(Key.SERVER_ENDPOINT)), context));
        final String cluster = settings.string(Key.SERVER_CLUSTER_ID);
        if (!cluster.isEmpty()) {
            context.clusterId(uuid(settings, cluster));
        }
        secrets(settings, directory, context.sessions());
        return context;
    }

    /**
     * Returns the context of a cluster member.
     *
     * @param member the member ID from the command line, or null to use the configured one.
     */
    public static ClusterMemberContext memberContext(
            final Settings settings, final Path directory, final @Nullable Integer member) {
        final String cluster = settings.string(Key.SERVER_CLUSTER_ID);
        if (cluster.isEmpty()) {
            throw settings.invalidValue(
                    Key.SERVER_CLUSTER_ID,
                    "all members need the same UUID; 'stowage init --members' writes the files of all of them");
        }
        final ClusterMemberContext context = new ClusterMemberContext(
                        config(settings, directory, key -> key != Key.SERVER_MAX_BATCH_COMMANDS))
                .directory(directory)
                .clusterId(uuid(settings, cluster))
                .members(settings.string(Key.CLUSTER_MEMBERS))
                .https(host -> new HttpsListener(host, ConfigurationFile.text(settings.explicitValues())))
                .memberId(member == null ? member(settings) : member);
        context.tlsPages(Console.on(new AdminSettings("", 0, Version.text()), context));
        context.admin(Console.on(
                AdminEndpoint.of(
                        settings, context.members().member(context.memberId()).ingress()),
                context));
        secrets(settings, directory, context.sessions());
        return context;
    }

    /** Returns the admin listener of the configured server or member, or null if it is disabled. */
    public static @Nullable AdminSettings admin(final Settings settings) {
        final String members = settings.string(Key.CLUSTER_MEMBERS);
        return AdminEndpoint.of(
                settings,
                members.isEmpty()
                        ? settings.string(Key.SERVER_ENDPOINT)
                        : MemberEndpoints.parse(members)
                                .member(member(settings))
                                .ingress());
    }

    private static HostConfig config(final Settings settings, final Path directory, final Predicate<Key> isUsed) {
        final HostConfig config =
                settings.config(Key.ofHosts().stream().filter(isUsed).toList());
        for (final Key key : List.of(Key.TLS_CERTIFICATE, Key.TLS_KEY, Key.TLS_CLIENT_CA)) {
            final Path file = DataDirectory.file(directory, config.text(key));
            if (!file.equals(directory.resolve(config.text(key)))) {
                config.set(key, file.toAbsolutePath().toString());
            }
        }
        final String cpus = config.text(Key.SERVER_CPUS);
        try {
            if (!cpus.isEmpty()) {
                CpuSet.parse(cpus);
            }
        } catch (final IllegalArgumentException e) {
            throw settings.invalidValue(
                    Key.SERVER_CPUS, Objects.requireNonNullElse(e.getMessage(), "it is not a list of CPUs"));
        }
        return config;
    }

    private static int datagramPort(final Settings settings) {
        final String configured =
                settings.string(Key.SERVER_DATAGRAM_PORT).strip().toLowerCase(Locale.ROOT);
        final String endpoint = settings.string(Key.SERVER_ENDPOINT);
        try {
            if (configured.equals("none") || endpoint.isEmpty()) {
                return StandaloneServer.Context.NO_DATAGRAMS;
            }
            // An invalid endpoint is reported by the server itself.
            final int port = configured.equals("next")
                    ? Protocol.nextPort(HostPort.parseLenient(endpoint).port())
                    : Integer.parseInt(configured);
            if (port >= 0 && port <= HostPort.MAX_PORT) {
                return port;
            }
        } catch (final IllegalArgumentException noPort) {
            if (configured.equals("next")) {
                return StandaloneServer.Context.NO_DATAGRAMS;
            }
        }
        throw settings.invalidValue(
                Key.SERVER_DATAGRAM_PORT, "write next, none, or a port from 1 to " + HostPort.MAX_PORT);
    }

    private static int member(final Settings settings) {
        final String member = settings.string(Key.CLUSTER_MEMBER);
        try {
            return Integer.parseInt(member);
        } catch (final NumberFormatException notANumber) {
            throw settings.invalidValue(
                    Key.CLUSTER_MEMBER,
                    "specify which of the members " + settings.string(Key.CLUSTER_MEMBERS)
                            + " this is: set its number here or with --member");
        }
    }

    /**
     * Returns the engine's configured table limits. A journal must be replayed with the limits that it was written
     * with.
     */
    public static Limits limits(final Settings settings) {
        return settings.config(Key.ofSection("limits")).limits();
    }

    /**
     * Returns the table limits of a standalone server. Unless it is configured, the limit on extent managers is the one
     * stored in the data directory, or else the standalone default.
     */
    private static Limits standaloneLimits(final Settings settings, final Path directory) {
        final Limits limits = limits(settings);
        if (settings.isSet(Key.LIMIT_EXTENT_MANAGERS)) {
            return limits;
        }
        final Limits kept = LimitsFile.read(directory);
        return limits.withExtentManagers(
                (kept == null ? StandaloneServer.Context.LIMITS_DEFAULT : kept).extentManagers());
    }

    private static void secrets(final Settings settings, final Path directory, final SessionContext sessions) {
        final String configured = settings.string(Key.SERVER_SECRETS_FILE);
        final Path file = directory.resolve(configured.isEmpty() ? DataDirectory.SECRETS : configured);
        if (!configured.isEmpty() || expectsSecrets(directory)) {
            sessions.secretsFile(file);
        } else {
            sessions.awaitSecretsFile(file);
        }
    }

    /**
     * Returns whether the data directory has secrets, or a link to secrets that are not mounted.
     *
     * <p>The packages and {@code serve --config-dir} link the secrets together with the configuration, whether they exist or
     * not. If that directory has the configuration, it is mounted, and missing secrets mean that there are none.
     */
    static boolean expectsSecrets(final Path directory) {
        final Path secrets = linkTarget(directory.resolve(DataDirectory.SECRETS));
        if (Files.exists(secrets, LinkOption.NOFOLLOW_LINKS)) {
            return true;
        }
        final Path configuration = linkTarget(directory.resolve(Settings.FILE));
        final boolean isBesideConfiguration =
                Files.exists(configuration) && secrets.equals(configuration.resolveSibling(DataDirectory.SECRETS));
        return Files.isSymbolicLink(directory.resolve(DataDirectory.SECRETS)) && !isBesideConfiguration;
    }

    /** Follows one link, and returns any other path unchanged. */
    static Path linkTarget(final Path path) {
        try {
            return Files.isSymbolicLink(path) ? path.resolveSibling(Files.readSymbolicLink(path)) : path;
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static UUID uuid(final Settings settings, final String text) {
        try {
            return UUID.fromString(text);
        } catch (final IllegalArgumentException notAUuid) {
            throw settings.invalidValue(Key.SERVER_CLUSTER_ID, "it is not a UUID");
        }
    }
}

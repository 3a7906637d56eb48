package io.stowage.tools.init;

import io.stowage.client.StowageException;
import io.stowage.client.blocking.BlockingOperator;
import io.stowage.client.blocking.internal.AccessQueries;
import io.stowage.client.blocking.internal.ClientRow;
import io.stowage.codecs.CredentialKind;
import io.stowage.codecs.Role;
import io.stowage.common.config.Settings;
import io.stowage.common.connect.ClientSecrets;
import io.stowage.common.connect.ServerConnection;
import io.stowage.common.connect.Target;
import io.stowage.common.text.ToolException;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.server.config.Key;
import io.stowage.server.driver.MediaDriverProcess;
import io.stowage.tools.connect.ConnectOptions;
import io.stowage.tools.connect.FeatureLevelChecks;
import io.stowage.tools.settings.DataDirectory;
import io.stowage.tools.settings.MachineSecrets;
import io.stowage.tools.settings.MemberFiles;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Names the clients that {@code init --add-secrets} locks out when they next connect. */
final class ClientsWithoutSecret {
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(30);

    private ClientsWithoutSecret() {}

    /** Returns a warning for each such client of the directory's server or cluster; none if that is not running. */
    static List<String> warnings(final DataDirectory directory, final Map<String, String> overrides) {
        final Path root = directory.path();
        try {
            final List<Path> members = MemberFiles.find(root);
            for (final Path server : members.isEmpty() ? List.of(root) : members) {
                final Settings settings = Settings.load(directory.configurationFile(server), overrides);
                if (MediaDriverProcess.isAlive(ConnectOptions.aeronDirectory(server, settings))) {
                    return clients(server, settings).stream()
                            .filter(ClientsWithoutSecret::isAffected)
                            .map(client -> warning(client, root))
                            .toList();
                }
            }
            return List.of();
        } catch (final ToolException | StowageException failure) {
            // The secrets are written, so the command has succeeded.
            return List.of("The connected clients could not be listed: " + failure.getMessage());
        }
    }

    private static List<ClientRow> clients(final Path server, final Settings settings) {
        // Not client.connect, which may name another server.
        final String members = settings.string(Key.CLUSTER_MEMBERS);
        final Target target = Target.choose(
                members.isEmpty() ? "ipc" : "cluster:" + members,
                server,
                ConnectOptions.aeronDirectory(server, settings));
        final ClientSecrets secrets = ClientSecrets.fromFile(server.resolve(DataDirectory.SECRETS), true);
        try (ServerConnection connection = ServerConnection.open(target, TIMEOUT_NS, secrets, null);
                BlockingOperator operator = connection.operator()) {
            FeatureLevelChecks.require(operator, FeatureLevel.V0_5, "listing clients");
            return new AccessQueries(operator).clients();
        }
    }

    /** An operator without an address cannot be told from this command itself. */
    private static boolean isAffected(final ClientRow client) {
        return client.credential() == CredentialKind.NONE
                && !(client.role() == Role.OPERATOR && client.address().isEmpty());
    }

    private static String warning(final ClientRow client, final Path root) {
        final MachineSecrets file = client.role() == Role.CHUNK
                ? MachineSecrets.AGENT
                : MachineSecrets.valueOf(client.role().name());
        return client.role() + (client.address().isEmpty() ? " on this machine" : " at " + client.address())
                + " connected without a secret, and needs one to reconnect: restart it with " + file.in(root);
    }
}

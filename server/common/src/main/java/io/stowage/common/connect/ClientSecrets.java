package io.stowage.common.connect;

import io.stowage.client.internal.address.LocalServers;
import io.stowage.codecs.Role;
import io.stowage.server.lifecycle.ServerException;
import io.stowage.server.session.Secrets;
import io.stowage.server.session.SecretsFile;
import io.stowage.server.session.SessionContext;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A client's role secrets. The file is reread for each session, because an agent runs for years and secrets are
 * rotated.
 */
public final class ClientSecrets {
    private final Supplier<@Nullable Path> source;
    private volatile Secrets last;
    private volatile boolean usesServerSecret;

    private ClientSecrets(final Supplier<@Nullable Path> source, final Secrets last) {
        this.source = source;
        this.last = last;
    }

    /** Uses the secrets of a server in this process, following changes to its secrets file. */
    static ClientSecrets of(final SessionContext server) {
        return new ClientSecrets(server::secretsFile, server.secrets());
    }

    /** Uses fixed secrets, for a short-lived command. */
    public static ClientSecrets of(final Secrets secrets) {
        return new ClientSecrets(() -> null, secrets);
    }

    /** Uses the secrets in a file. Unless {@code isRequired} is true, the file need not exist yet. */
    public static ClientSecrets fromFile(final Path file, final boolean isRequired) {
        return new ClientSecrets(() -> file, isRequired || Files.exists(file) ? SecretsFile.read(file) : Secrets.NONE);
    }

    /** Returns these secrets if there are any. Otherwise falls back on those of the target, if this user runs it on this machine. */
    public ClientSecrets orThoseOf(final Target target) {
        if (!last.isEmpty()) {
            return this;
        }
        final String address = Objects.requireNonNullElse(target.aeronDirectory(), target.channel());
        return new ClientSecrets(
                () -> {
                    final Path own = source.get();
                    return own != null && Files.exists(own) ? own : LocalServers.secretsFile(address);
                },
                last);
    }

    /**
     * Returns a role's current secret, or an empty array if it has none. If the file is unreadable, uses its last
     * readable contents.
     */
    byte[] of(final Role role) {
        final Path file = source.get();
        if (file != null && Files.exists(file)) {
            try {
                last = SecretsFile.read(file);
            } catch (final ServerException halfWritten) {
                // If the previous secret is no longer valid, the server refuses it and the client retries.
                return secretOf(role);
            }
        }
        return secretOf(role);
    }

    /** Replaces the operator's secret with a member's, which servers accept while role secrets are revoked. Returns false unless these are a server's secrets. */
    boolean switchToServerSecret() {
        usesServerSecret = !last.ofServers().isEmpty();
        return usesServerSecret;
    }

    private byte[] secretOf(final Role role) {
        if (role == Role.OPERATOR && usesServerSecret) {
            return last.ofServers().stream().findFirst().orElse(new byte[0]);
        }
        final byte[] secret = last.of(role);
        return secret == null ? new byte[0] : secret;
    }
}

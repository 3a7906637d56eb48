package io.stowage.common.connect;

import io.stowage.codecs.Role;
import io.stowage.server.ServerException;
import io.stowage.server.session.Secrets;
import io.stowage.server.session.SecretsFile;
import io.stowage.server.session.SessionContext;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** The secrets of who connects, read again for each session: an agent runs for years, and secrets change. */
public final class ClientSecrets {
    private final @Nullable Path file;
    private volatile Secrets last;

    private ClientSecrets(final @Nullable Path file, final Secrets last) {
        this.file = file;
        this.last = last;
    }

    /** Those of a server of this process, which may get others while it runs. */
    static ClientSecrets of(final SessionContext server) {
        return new ClientSecrets(server.secretsFile(), server.secrets());
    }

    /** Those of a command that soon ends. */
    public static ClientSecrets of(final Secrets secrets) {
        return new ClientSecrets(null, secrets);
    }

    /** Those of a file, which may come later unless it was asked for. */
    public static ClientSecrets in(final Path file, final boolean isAskedFor) {
        return new ClientSecrets(file, isAskedFor || Files.exists(file) ? SecretsFile.read(file) : Secrets.NONE);
    }

    /** The secret of a role as it is now; empty: none. What cannot be read now was readable before. */
    byte[] of(final Role role) {
        if (file != null && Files.exists(file)) {
            try {
                last = SecretsFile.read(file);
            } catch (final ServerException halfWritten) {
                // The server refuses the former secret, if it is no longer good, and the client asks again.
                return secretOf(role);
            }
        }
        return secretOf(role);
    }

    private byte[] secretOf(final Role role) {
        final byte[] secret = last.of(role);
        return secret == null ? new byte[0] : secret;
    }
}

package io.stowage.tools.certificates;

import io.stowage.codecs.wire.DurableFiles;
import io.stowage.common.config.Settings;
import io.stowage.common.text.ToolException;
import io.stowage.server.config.Key;
import io.stowage.server.files.OwnerOnly;
import io.stowage.server.session.Secrets;
import io.stowage.server.session.SecretsFile;
import io.stowage.tools.settings.ConfigurationFile;
import io.stowage.tools.settings.DataDirectory;
import io.stowage.tools.settings.MachineSecrets;
import java.io.IOException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;

/**
 * The directory with the files that a client of one role needs to connect over TLS. It can be passed as {@code --dir}.
 *
 * @param root the top-level directory, which also holds the files of the servers and the CA.
 */
public record ClientDirectory(Path root, MachineSecrets role) {
    static final String CERTIFICATE = "client.crt";
    static final String KEY = "client.key";

    /** Returns the directory that contains the client directories of all roles. */
    public static Path parent(final Path root) {
        return root.resolve("clients");
    }

    /** Returns the directory's path, which need not exist. */
    public Path path() {
        return parent(root).resolve(role.machine());
    }

    void write(final Map<Key, String> settings, final Secrets secrets) {
        try {
            OwnerOnly.createDirectory(path());
            DurableFiles.write(
                    path().resolve(Settings.FILE), ConfigurationFile.text(settings), StandardOpenOption.CREATE_NEW);
        } catch (final IOException e) {
            throw new ToolException(path() + " cannot be written: " + e.getMessage(), e);
        }
        SecretsFile.write(path().resolve(DataDirectory.SECRETS), role.of(secrets));
    }
}

package io.stowage.tools.certificates;

import io.stowage.codecs.wire.DurableFiles;
import io.stowage.codecs.wire.FileErrors;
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
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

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

    /** Returns the directories of the named clients, which are all others with a certificate. */
    static List<Path> named(final Path root) {
        if (!Files.isDirectory(parent(root))) {
            return List.of();
        }
        final List<Path> ofRoles = ofRoles(root);
        try (Stream<Path> all = Files.list(parent(root))) {
            return all.filter(each -> !ofRoles.contains(each) && Files.exists(each.resolve(CERTIFICATE)))
                    .sorted()
                    .toList();
        } catch (final IOException e) {
            throw new ToolException(parent(root) + " cannot be read: " + FileErrors.describe(e), e);
        }
    }

    /** Returns the paths of the directories that all clients of a role share. */
    static List<Path> ofRoles(final Path root) {
        return Stream.of(MachineSecrets.values())
                .map(each -> new ClientDirectory(root, each).path())
                .toList();
    }

    void write(final Map<Key, String> settings, final Secrets secrets) {
        writeSettings(path(), settings);
        writeSecret(secrets);
    }

    void writeSecret(final Secrets secrets) {
        SecretsFile.write(path().resolve(DataDirectory.SECRETS), role.of(secrets));
    }

    static void writeSettings(final Path directory, final Map<Key, String> settings) {
        try {
            OwnerOnly.createDirectory(directory);
            DurableFiles.write(
                    directory.resolve(Settings.FILE), ConfigurationFile.text(settings), StandardOpenOption.CREATE_NEW);
        } catch (final IOException e) {
            throw new ToolException(directory + " cannot be written: " + FileErrors.describe(e, directory), e);
        }
    }
}

package io.stowage.tools.serve;

import io.stowage.common.config.Settings;
import io.stowage.common.text.ToolException;
import io.stowage.tools.settings.DataDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Links a data directory to configuration that is kept elsewhere, in the layout of the Debian package. Every command then finds the
 * configuration, secrets and {@linkplain DataDirectory#file certificates} through the data directory.
 */
final class ConfigurationLinks {
    private static final List<String> NAMES = List.of(DataDirectory.SECRETS, Settings.FILE);

    private ConfigurationLinks() {}

    /**
     * Creates the links, or redirects existing ones. The secrets file need not exist yet.
     *
     * @throws ToolException if {@code source} has no configuration, or a link would replace a file.
     */
    static void create(final Path source, final DataDirectory data) {
        // Without its configuration, a member would start as a standalone server of a new cluster.
        if (!Files.isReadable(source.resolve(Settings.FILE))) {
            throw new ToolException(source.resolve(Settings.FILE) + " cannot be read; --config-dir needs a server's"
                    + " files from 'stowage init', owned by the user that runs it");
        }
        final Path directory = data.create();
        try {
            if (Files.isSameFile(source, directory)) {
                return;
            }
            NAMES.forEach(name -> requireNoFile(directory.resolve(name), source));
            for (final String name : NAMES) {
                link(directory.resolve(name), source.toAbsolutePath().resolve(name));
            }
        } catch (final IOException e) {
            throw new ToolException(directory + " cannot be linked to the files in " + source + ": " + e, e);
        }
    }

    private static void requireNoFile(final Path file, final Path source) {
        if (Files.exists(file) && !Files.isSymbolicLink(file)) {
            throw new ToolException(
                    file + " conflicts with --config-dir; move it to " + source + ", or omit the option");
        }
    }

    private static void link(final Path link, final Path target) throws IOException {
        if (Files.isSymbolicLink(link)) {
            if (Files.readSymbolicLink(link).equals(target)) {
                return;
            }
            Files.delete(link);
        }
        Files.createSymbolicLink(link, target);
    }
}

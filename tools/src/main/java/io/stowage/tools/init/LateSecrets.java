package io.stowage.tools.init;

import io.stowage.codecs.wire.FileErrors;
import io.stowage.common.config.Settings;
import io.stowage.common.text.MissingFile;
import io.stowage.common.text.ToolException;
import io.stowage.server.config.Key;
import io.stowage.server.config.MemberEndpoints;
import io.stowage.server.session.Secrets;
import io.stowage.server.session.SecretsFile;
import io.stowage.tools.settings.DataDirectory;
import io.stowage.tools.settings.MachineSecrets;
import io.stowage.tools.settings.MemberFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;

/**
 * Implements {@code init --add-secrets}: creates secrets for a server that has run without them, or for all members of
 * such a cluster, which are necessarily on one machine. It overwrites no file.
 */
final class LateSecrets {
    private LateSecrets() {}

    /**
     * The secrets files after the command.
     *
     * @param ofServers the servers' secrets files.
     * @param added the per-role files derived from existing secrets; empty if the secrets are new.
     */
    record Written(List<Path> ofServers, List<Path> added) {}

    /**
     * Generates and writes the secrets files for existing servers and their clients. If the servers already have
     * secrets, it writes only the missing per-role files, and throws if none is missing.
     */
    static Written write(final DataDirectory directory, final Map<String, String> overrides) {
        final Path path = directory.path();
        final List<Path> below = MemberFiles.find(path);
        final List<Path> servers = below.isEmpty() ? List.of(path) : below;
        final Settings settings = Settings.load(directory.configurationFile(servers.getFirst()), overrides);
        final String configured = settings.string(Key.SERVER_SECRETS_FILE);
        final List<Path> present = servers.stream()
                .map(server -> server.resolve(configured.isEmpty() ? DataDirectory.SECRETS : configured))
                .filter(Files::exists)
                .toList();
        if (present.size() == servers.size()) {
            final List<Path> added = MachineSecrets.writeMissing(path, SecretsFile.read(present.getFirst()));
            if (!added.isEmpty()) {
                return new Written(present, added);
            }
        }
        if (!Files.exists(servers.getFirst().resolve("journal"))
                && !Files.exists(servers.getFirst().resolve("cluster"))) {
            throw MissingFile.of(
                    servers.getFirst().resolve("journal"),
                    "no server has run on " + path + "; name its data directory with --dir");
        }
        if (!configured.isEmpty()) {
            throw settings.invalidValue(Key.SERVER_SECRETS_FILE, "the server has its secrets from there already");
        }
        final Secrets secrets = generate(settings.string(Key.CLUSTER_MEMBERS), servers.size(), path);
        final List<Path> files = servers.stream()
                .map(server -> resolveDanglingLink(server.resolve(DataDirectory.SECRETS)))
                .toList();
        for (final Path file : files) {
            if (Files.exists(file)) {
                throw new ToolException("the server has secrets already, in " + file + ", which is left as it is");
            }
        }
        MachineSecrets.existing(path).forEach(Init::refuseExisting);
        MachineSecrets.write(path, secrets);
        files.forEach(file -> SecretsFile.write(file, secrets));
        return new Written(files, List.of());
    }

    private static Secrets generate(final String members, final int found, final Path path) {
        final SecureRandom random = new SecureRandom();
        if (members.isEmpty()) {
            return Secrets.generate(random);
        }
        final List<Integer> ids = MemberEndpoints.parse(members).ids();
        if (ids.size() != found) {
            throw new ToolException(
                    "all " + ids.size() + " members need the same secrets, and " + path + " holds " + found
                            + "; name a directory that holds their data directories, or links to them, as member-0 and so on");
        }
        return Secrets.generate(random).withMembers(random, ids);
    }

    /**
     * Returns the path at which to create a file: the link's target if it is a dangling symbolic link, such as those
     * into {@code /etc} that the packages install.
     */
    static Path resolveDanglingLink(final Path file) {
        try {
            return Files.isSymbolicLink(file) && !Files.exists(file)
                    ? file.resolveSibling(Files.readSymbolicLink(file))
                    : file;
        } catch (final IOException e) {
            throw new ToolException(file + " cannot be read: " + FileErrors.describe(e, file), e);
        }
    }
}

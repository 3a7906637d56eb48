package io.stowage.tools.serve;

import io.stowage.server.cluster.MemberEndpoints;
import io.stowage.server.config.Key;
import io.stowage.server.session.Secrets;
import io.stowage.server.session.SecretsFile;
import io.stowage.tools.ToolException;
import io.stowage.tools.config.DataDirectory;
import io.stowage.tools.config.MachineSecrets;
import io.stowage.tools.config.Settings;
import io.stowage.tools.members.MemberFiles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;

/** Gives secrets to a server that has run without any, or to all members of such a cluster: they are on one machine. Replaces nothing. */
final class LateSecrets {
    private LateSecrets() {}

    /** Writes the files of the servers, which it returns, and those of their clients. */
    static List<Path> write(final DataDirectory directory, final Map<String, String> overrides) {
        final Path path = directory.path();
        final List<Path> below = MemberFiles.find(path);
        final List<Path> servers = below.isEmpty() ? List.of(path) : below;
        if (!Files.exists(servers.getFirst().resolve("journal"))
                && !Files.exists(servers.getFirst().resolve("cluster"))) {
            throw new ToolException("no server has run on " + path + "; name its data directory with --dir");
        }
        final Settings settings = Settings.load(directory.configurationFile(servers.getFirst()), overrides);
        if (!settings.string(Key.SERVER_SECRETS_FILE).isEmpty()) {
            throw settings.bad(Key.SERVER_SECRETS_FILE, "the server has its secrets from there already");
        }
        final Secrets secrets = generate(settings.string(Key.CLUSTER_MEMBERS), servers.size(), path);
        final List<Path> files = servers.stream()
                .map(server -> Init.place(server.resolve(Init.SECRETS)))
                .toList();
        for (final Path file : files) {
            if (Files.exists(file)) {
                throw new ToolException("the server has secrets already, in " + file + ", which is left as it is");
            }
        }
        MachineSecrets.existing(path).forEach(Init::refuseExisting);
        MachineSecrets.write(path, secrets);
        files.forEach(file -> SecretsFile.write(file, secrets));
        return files;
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
                            + "; name a folder that holds their data directories, or links to them, as member-0 and so on");
        }
        return Secrets.generate(random).withMembers(random, ids);
    }
}

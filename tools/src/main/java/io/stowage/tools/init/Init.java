package io.stowage.tools.init;

import io.stowage.codecs.wire.DurableFiles;
import io.stowage.codecs.wire.FileErrors;
import io.stowage.common.config.Settings;
import io.stowage.common.text.Json;
import io.stowage.common.text.ToolException;
import io.stowage.server.config.Key;
import io.stowage.server.config.MemberEndpoints;
import io.stowage.server.session.Secrets;
import io.stowage.server.session.SecretsFile;
import io.stowage.server.tls.TlsEndpoint;
import io.stowage.tools.certificates.CertificateAuthority;
import io.stowage.tools.certificates.ClientDirectory;
import io.stowage.tools.certificates.OldCertificates;
import io.stowage.tools.certificates.Renewal;
import io.stowage.tools.certificates.TlsSetup;
import io.stowage.tools.cli.Invocation;
import io.stowage.tools.cli.Terminal;
import io.stowage.tools.settings.ConfigurationFile;
import io.stowage.tools.settings.DataDirectory;
import io.stowage.tools.settings.MachineSecrets;
import io.stowage.tools.settings.MemberFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.SecureRandom;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/**
 * {@code stowage init}: prepares a data directory with a cluster UUID, the roles' secrets, a configuration file and
 * certificates. It overwrites no file, except when it renews certificates.
 */
@Command(
        name = "init",
        description =
                "Prepare a data directory for remote clients: cluster UUID, secrets, certificates and configuration.",
        footer = {
            "",
            "Copy one directory below clients/ to each other machine: agent to storage nodes, extent-manager to extent",
            "managers, and operator to administrators' machines. Remote clients without TLS are refused.",
            "A cluster:  stowage init --dir files --members 0=alpha:5710,1=beta:5710,2=gamma:5710"
        })
public final class Init implements Runnable {
    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Mixin
    private DataDirectory directory = new DataDirectory();

    @Option(
            names = "--cluster",
            paramLabel = "UUID",
            description =
                    "Use this cluster UUID instead of a new one. To write the files of all members, use --members.")
    private @Nullable UUID clusterId;

    @Option(
            names = "--members",
            paramLabel = "LIST",
            description =
                    "Write the files of all members of a cluster, as in 0=host0:5710,1=host1:5710,2=host2:5710: a directory"
                            + " below --dir for each, to be copied to its machine.")
    private @Nullable String members;

    @Option(
            names = "--add-secrets",
            description =
                    "Only add secrets to an existing server, which loads them within seconds without a restart. If it has"
                            + " secrets, write the missing role files, such as secrets.agent.")
    private boolean addSecrets;

    @Mixin
    private TlsInitOptions tls = new TlsInitOptions();

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    public Init() {}

    @Override
    public void run() {
        tls.check();
        final TlsEndpoint listener = givenListener();
        if (tls.isRenewal()) {
            renewCertificates();
            return;
        }
        if (addSecrets) {
            addSecrets();
            return;
        }
        final Path path = directory.create();
        if (members != null) {
            final MemberEndpoints endpoints = MemberEndpoints.parseNew(members);
            initMembers(path, endpoints);
            // Not an error: version 0.1 documented five ports, and such a cluster serves all other transports.
            if (endpoints.datagramChannel().isEmpty()) {
                final String warning = "warning: each member takes " + (MemberEndpoints.PORTS + 1)
                        + " ports from its base port; one that lacks the last accepts no datagrams from chunks";
                Invocation.of(spec).terminal().error(warning);
            }
            return;
        }
        final Path configuration = LateSecrets.resolveDanglingLink(path.resolve(Settings.FILE));
        final Path secrets = LateSecrets.resolveDanglingLink(path.resolve(DataDirectory.SECRETS));
        if (Files.exists(path.resolve("journal"))) {
            throw new ToolException(path + " belongs to a cluster already; choose another directory with --dir, or"
                    + " write the secrets files that it lacks with 'stowage init --add-secrets'");
        }
        refuseExisting(configuration);
        refuseExisting(secrets);
        MachineSecrets.existing(path).forEach(Init::refuseExisting);
        final UUID cluster = clusterId == null ? UUID.randomUUID() : clusterId;
        final TlsEndpoint endpoint = tls.isWanted() ? tls.ownEndpoint(listener) : null;
        final TlsSetup setup = endpoint == null ? null : setup(path, cluster, List.of(endpoint));
        final Map<Key, String> values = accessSettings(setup != null);
        values.put(Key.SERVER_CLUSTER_ID, cluster.toString());
        final Secrets generated = Secrets.generate(new SecureRandom());
        SecretsFile.write(secrets, generated);
        MachineSecrets.write(path, generated);
        if (setup != null && endpoint != null) {
            values.putAll(setup.settings(endpoint));
            if (listener != null) {
                values.put(Key.TLS_ENDPOINT, listener.toString());
            }
            if (setup.isOwn() && !tls.hasNames() && (listener == null || TlsInitOptions.isEveryAddress(listener))) {
                // The host name may not last, as in a container.
                values.put(
                        Key.CLIENT_CONNECT, TlsSetup.connect(List.of(new TlsEndpoint("localhost", endpoint.port()))));
            }
            setup.writeServer(path, endpoint);
            setup.writeShared(path, generated);
        }
        try {
            DurableFiles.write(configuration, ConfigurationFile.text(values), StandardOpenOption.CREATE_NEW);
        } catch (final IOException e) {
            throw new ToolException(configuration + " cannot be written: " + FileErrors.describe(e, configuration), e);
        }
        final Terminal terminal = Invocation.of(spec).terminal();
        if (json) {
            final Map<String, @Nullable Object> page = Json.object(
                    "cluster", cluster, "configuration", configuration, "secrets", secrets, "directory", path);
            terminal.line(Json.line(withClients(page, path, setup, List.of(path))));
            return;
        }
        terminal.line("cluster        " + cluster);
        terminal.line("configuration  " + configuration + " (every key with its default)");
        terminal.line("secrets        " + secrets + " (mode 600, for servers only; grants every role)");
        describeClients(terminal, path, setup, List.of(path));
        terminal.line("Start the server with: stowage serve --dir " + path);
    }

    /** Returns the listener that {@code -D} names. The clients' files and the certificate must match it. */
    private @Nullable TlsEndpoint givenListener() {
        final String given = Invocation.of(spec).overrides().get(Key.TLS_ENDPOINT.path());
        if (given != null && (members != null || addSecrets || tls.isRenewal() || !tls.isWanted())) {
            throw new ParameterException(
                    spec.commandLine(),
                    "tls.endpoint is only for a new single server with TLS; a member listens one port below its base port");
        }
        return given == null ? null : TlsEndpoint.parse(given);
    }

    private TlsSetup setup(final Path path, final UUID cluster, final List<TlsEndpoint> endpoints) {
        TlsSetup.targets(path, members == null).forEach(Init::refuseExisting);
        return tls.setup(cluster, endpoints);
    }

    private void renewCertificates() {
        if (clusterId != null || members != null || addSecrets) {
            throw new ParameterException(
                    spec.commandLine(),
                    "--renew-certificates cannot be combined with --cluster, --members or --add-secrets");
        }
        final Renewal renewal = tls.renew(directory.path());
        final Terminal terminal = Invocation.of(spec).terminal();
        if (json) {
            terminal.line(Json.line(Json.with(
                            "renewed",
                            renewal.renewed().entrySet().stream()
                                    .map(each -> Json.with("file", each.getKey())
                                            .with("expires", each.getValue().toEpochMilli()))
                                    .toList())
                    .with(
                            "skipped",
                            renewal.foreign().stream().map(Path::toString).toList())));
            return;
        }
        renewal.renewed()
                .forEach((file, expiry) -> terminal.line("renewed        " + file + ", valid until " + expiry));
        renewal.foreign().forEach(file -> terminal.line("skipped        " + file + ", which another CA issued"));
        terminal.line(
                "Copy each file over the old one on its machines. The keys are unchanged, and nothing needs a restart.");
    }

    private void addSecrets() {
        if (clusterId != null || members != null || tls.hasCertificateOptions() || !tls.isWanted()) {
            throw new ParameterException(
                    spec.commandLine(),
                    "--add-secrets is for a server that exists: leave out "
                            + (clusterId == null && members == null
                                    ? "--tls and --insecure"
                                    : "--cluster and --members"));
        }
        final Path path = directory.path();
        final LateSecrets.Written written =
                LateSecrets.write(directory, Invocation.of(spec).overrides());
        final List<String> warnings = written.added().isEmpty()
                ? ClientsWithoutSecret.warnings(directory, Invocation.of(spec).overrides())
                : List.of();
        final Terminal terminal = Invocation.of(spec).terminal();
        if (json) {
            terminal.line(Json.line(Json.with("secrets", written.ofServers().getFirst())
                    .with("directory", path)
                    .with("clientSecrets", clientSecrets(path))
                    .with("warnings", warnings)));
            return;
        }
        if (!written.added().isEmpty()) {
            written.added().forEach(file -> terminal.line("for clients    " + file));
            terminal.line("Derived from " + written.ofServers().getFirst()
                    + ", which is unchanged: all secrets stay the same.");
            return;
        }
        written.ofServers()
                .forEach(file ->
                        terminal.line("secrets        " + file + " (mode 600, for servers only; grants every role)"));
        printClientSecretsFiles(terminal, path);
        terminal.line("A running server requires them within seconds; existing sessions stay open until it stops.");
        warnings.forEach(terminal::line);
        terminal.line("This user's commands, agents and Java programs on this machine find the secrets by themselves.");
    }

    private void initMembers(final Path path, final MemberEndpoints endpoints) {
        final UUID cluster = clusterId == null ? UUID.randomUUID() : clusterId;
        final List<TlsEndpoint> listeners = tls.isWanted()
                ? endpoints.members().stream().map(TlsSetup::endpointOf).toList()
                : List.of();
        final TlsSetup setup = tls.isWanted() ? setup(path, cluster, listeners) : null;
        final Secrets secrets = Secrets.generate(new SecureRandom()).withMembers(new SecureRandom(), endpoints.ids());
        final List<Path> directories =
                MemberFiles.write(path, endpoints, cluster, member -> memberSettings(setup, member), secrets);
        if (setup != null) {
            for (int i = 0; i < directories.size(); i++) {
                setup.writeServer(directories.get(i), listeners.get(i));
            }
            setup.writeShared(path, secrets);
        }
        final Terminal terminal = Invocation.of(spec).terminal();
        if (json) {
            final Map<String, @Nullable Object> page = Json.with("cluster", cluster)
                    .with("members", directories.stream().map(Path::toString).toList());
            terminal.line(Json.line(withClients(page, path, setup, directories)));
            return;
        }
        terminal.line("cluster        " + cluster);
        for (int i = 0; i < directories.size(); i++) {
            terminal.line("member " + endpoints.members().get(i).id() + "       " + directories.get(i) + " for "
                    + endpoints.members().get(i).host());
        }
        describeClients(terminal, path, setup, directories);
        terminal.line(
                "Copy each directory to its machine (secrets: mode 600), and start there: stowage serve --dir DIR");
        terminal.line("To run it as a service of an installed package instead: sudo stowage-setup member DIR");
    }

    private static Map<Key, String> memberSettings(
            final @Nullable TlsSetup setup, final MemberEndpoints.Member member) {
        final Map<Key, String> values = accessSettings(setup != null);
        values.put(Key.CLUSTER_ENCRYPTION, setup == null ? "off" : "required");
        if (setup != null) {
            values.putAll(setup.settings(TlsSetup.endpointOf(member)));
        }
        return values;
    }

    /** Both choices are written down, because a configuration that lacks them is taken for one of an earlier version. */
    private static Map<Key, String> accessSettings(final boolean isSecure) {
        return new EnumMap<>(Map.of(
                Key.ADMIN_LOGIN,
                Boolean.toString(isSecure),
                Key.SESSION_REMOTE_WITHOUT_TLS,
                Boolean.toString(!isSecure)));
    }

    private static void describeClients(
            final Terminal terminal, final Path path, final @Nullable TlsSetup setup, final List<Path> servers) {
        if (setup == null) {
            printClientSecretsFiles(terminal, path);
            return;
        }
        String heading = "for clients    ";
        for (final MachineSecrets each : MachineSecrets.values()) {
            terminal.line(heading + new ClientDirectory(path, each).path());
            heading = " ".repeat(heading.length());
        }
        if (setup.isOwn()) {
            terminal.line("CA key         " + CertificateAuthority.keyIn(path)
                    + " (grants every role; keep it off the servers, for renewals and restores)");
        }
        missing(servers).forEach(file -> terminal.line("still needed   " + file + ", from your CA"));
    }

    private static Map<String, @Nullable Object> withClients(
            final Map<String, @Nullable Object> page,
            final Path path,
            final @Nullable TlsSetup setup,
            final List<Path> servers) {
        page.put("clientSecrets", clientSecrets(path));
        if (setup != null) {
            final Map<String, @Nullable Object> clients = Json.object();
            for (final MachineSecrets each : MachineSecrets.values()) {
                clients.put(
                        each.machine(), new ClientDirectory(path, each).path().toString());
            }
            page.put("clientDirectories", clients);
            page.put("missingFiles", missing(servers));
        }
        return page;
    }

    private static List<String> missing(final List<Path> servers) {
        return servers.stream()
                .flatMap(server -> OldCertificates.missingIn(server).stream())
                .map(Path::toString)
                .toList();
    }

    private static void printClientSecretsFiles(final Terminal terminal, final Path path) {
        String heading = "for clients    ";
        for (final MachineSecrets each : MachineSecrets.values()) {
            terminal.line(heading + each.in(path));
            heading = " ".repeat(heading.length());
        }
        terminal.line("Copy each role's file to the machines with that role, as 'secrets' in their data directory.");
    }

    private static Map<String, @Nullable Object> clientSecrets(final Path path) {
        final Map<String, @Nullable Object> files = Json.object();
        for (final MachineSecrets each : MachineSecrets.values()) {
            files.put(each.machine(), each.in(path).toString());
        }
        return files;
    }

    static void refuseExisting(final Path file) {
        if (Files.exists(file)) {
            throw new ToolException(
                    file + " already exists and was not changed; choose another directory with --dir, or move it away");
        }
    }
}

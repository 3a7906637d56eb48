package io.stowage.tools.client;

import io.stowage.codecs.wire.IpAddresses;
import io.stowage.common.connect.Target;
import io.stowage.common.text.Json;
import io.stowage.server.session.ClientIdentity;
import io.stowage.server.session.ClientScope;
import io.stowage.tools.certificates.CertificateAuthority;
import io.stowage.tools.certificates.NamedClient;
import io.stowage.tools.cli.Invocation;
import io.stowage.tools.cli.Terminal;
import io.stowage.tools.settings.DataDirectory;
import io.stowage.tools.settings.MachineSecrets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code stowage client issue}: writes the directory of a named client. It needs the CA's key, and no server. */
@Command(
        name = "issue",
        description = "Write the directory clients/NAME, with a certificate of its own, below the --dir of 'init'.",
        footer = {
            "",
            "A person: stowage client issue ada --role operator --dir files",
            "A node:   stowage client issue node5 --role agent --node 10.0.0.5 --dir files"
        })
final class IssueClient implements Runnable {
    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Mixin
    private DataDirectory directory = new DataDirectory();

    @Parameters(paramLabel = "NAME", description = "Name of the person, node or service.")
    private String name = "";

    @Option(
            names = "--role",
            required = true,
            paramLabel = "ROLE",
            description = "operator, read-only, agent, extent-manager or service-manager.")
    private String role = "";

    @Option(
            names = "--node",
            paramLabel = "IP",
            split = ",",
            description = "For an agent: the data address of its node.")
    private List<String> nodes = new ArrayList<>();

    @Option(
            names = "--em",
            paramLabel = "IDS",
            split = ",",
            description = "For an extent manager: its IDs, as in 7 or 1-4,9.")
    private List<String> extentManagers = new ArrayList<>();

    @Option(
            names = "--days",
            paramLabel = "N",
            description = "Validity of the certificate. Default: " + CertificateAuthority.DEFAULT_DAYS + '.')
    private int days = CertificateAuthority.DEFAULT_DAYS;

    @Option(
            names = "--connect",
            paramLabel = "SERVERS",
            description = "The TLS listeners that the client will use. Default: as configured in --dir.")
    private @Nullable String connect;

    @Option(
            names = "--ca-cert",
            paramLabel = "FILE",
            description = "Sign with this CA, which must be in the servers' tls.client-ca.")
    private @Nullable Path caCertificate;

    @Option(names = "--ca-key", paramLabel = "FILE", description = "Private key of that CA.")
    private @Nullable Path caKey;

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    @Override
    public void run() {
        final NamedClient client = client();
        require((caCertificate == null) == (caKey == null), "--ca-cert and --ca-key are needed together");
        require(
                days >= 1 && days <= CertificateAuthority.MAX_DAYS,
                "--days must be from 1 to " + CertificateAuthority.MAX_DAYS + ", not " + days);
        final Path root = directory.path();
        final ClientIdentity issued = client.issue(
                root,
                caCertificate == null || caKey == null ? null : CertificateAuthority.read(caCertificate, caKey),
                connect == null ? null : Target.tls(connect, root).channel(),
                days);
        final Terminal terminal = Invocation.of(spec).terminal();
        if (json) {
            terminal.line(Json.line(Json.with("name", name)
                    .with("directory", client.directory(root))
                    .with("key", issued.key())
                    .with("expiryMs", issued.expiryMs())));
        } else {
            terminal.line(
                    "issued " + client.directory(root) + ", valid until " + Instant.ofEpochMilli(issued.expiryMs()));
            terminal.line(
                    client.role() == MachineSecrets.AGENT
                            ? "On the node, copy its files into a subdirectory '" + DataDirectory.AGENT_IDENTITY
                                    + "' of the data directory, and restart the agent."
                            : "Copy it to the client as a new directory, and pass that as --dir.");
            if (client.role() == MachineSecrets.AGENT) {
                terminal.line(
                        "Your own storage daemon must connect over TLS to use them: with TlsConnector in Java, or Stowage::tls in C++.");
            }
        }
    }

    private NamedClient client() {
        final MachineSecrets chosen = Stream.of(MachineSecrets.values())
                .filter(each -> each.machine().equalsIgnoreCase(role.replace('_', '-')))
                .findFirst()
                .orElseThrow(() -> new ParameterException(
                        spec.commandLine(),
                        "--role must be one of "
                                + Stream.of(MachineSecrets.values())
                                        .map(MachineSecrets::machine)
                                        .collect(Collectors.joining(", "))));
        require(
                (chosen == MachineSecrets.AGENT) != nodes.isEmpty(),
                "--node is required for an agent, and allowed for no other role");
        require(
                (chosen == MachineSecrets.EXTENT_MANAGER) != extentManagers.isEmpty(),
                "--em is required for an extent manager, and allowed for no other role");
        try {
            return new NamedClient(
                    name,
                    chosen,
                    Stream.concat(
                                    nodes.stream()
                                            .map(node -> IpAddresses.parse(node.strip()))
                                            .map(ip ->
                                                    ClientScope.NODE_PREFIX + IpAddresses.format(ip.high(), ip.low())),
                                    extentManagers.stream().map(ids -> ClientScope.EM_PREFIX + ids.strip()))
                            .toList());
        } catch (final IllegalArgumentException invalid) {
            throw new ParameterException(spec.commandLine(), String.valueOf(invalid.getMessage()));
        }
    }

    private void require(final boolean condition, final String message) {
        if (!condition) {
            throw new ParameterException(spec.commandLine(), message);
        }
    }
}

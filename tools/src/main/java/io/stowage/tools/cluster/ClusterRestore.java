package io.stowage.tools.cluster;

import io.stowage.common.text.Json;
import io.stowage.server.cluster.MemberEndpoints;
import io.stowage.tools.cli.Invocation;
import io.stowage.tools.cli.Terminal;
import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code stowage cluster restore}: creates the data directories of a server or a cluster from a backup. */
@Command(
        name = "restore",
        description = {
            "Create the data directory of one server, or those of all members, from a backup.",
            "The backup is only read and can be restored again. Changes made after the backup are lost."
        },
        footer = {
            "",
            "Before: stop the server, or all members. Nothing is overwritten: use a new directory, or move the old one away.",
            "One server:  stowage cluster restore --from BACKUP --secrets FILE --dir NEW",
            "Members:     the same with --members 0=alpha:5710,1=beta:5710,2=gamma:5710"
        })
final class ClusterRestore implements Runnable {
    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Option(
            names = "--from",
            paramLabel = "BACKUP",
            required = true,
            description = "Directory of 'cluster backup', or a copy of the data directory of a server or of a member.")
    private Path from = Path.of("");

    @Option(
            names = {"-d", "--dir"},
            paramLabel = "DIR",
            required = true,
            description = "Parent of the new data directories; without --members, the server's data directory itself.")
    private Path to = Path.of("");

    @Option(
            names = "--members",
            paramLabel = "LIST",
            description =
                    "All members of the new cluster, as in 0=host0:5710,1=host1:5710,2=host2:5710. Default: a standalone server.")
    private @Nullable String members;

    @Option(
            names = "--config",
            paramLabel = "FILE",
            description = "Configuration that the state was written with. Default: the one in the backup.")
    private @Nullable Path configuration;

    @Option(
            names = "--secrets",
            paramLabel = "FILE",
            description =
                    "Secrets of the old server or of a member. Default: 'secrets' in the backup; otherwise new ones are generated.")
    private @Nullable Path secrets;

    @Option(
            names = "--certificates",
            paramLabel = "DIR",
            description =
                    "Where the old certificates or the CA are: the output of 'init --tls', or a data directory. Default: beside"
                            + " --from, --config and --secrets.")
    private @Nullable Path certificates;

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    ClusterRestore() {}

    @Override
    public void run() {
        final MemberEndpoints endpoints = members == null ? null : MemberEndpoints.parseNew(members);
        final Adoption adoption = new Adoption(
                Adoption.Source.BACKUP,
                from,
                to,
                endpoints,
                configuration,
                secrets,
                certificates,
                Invocation.of(spec).overrides());
        final Adoption.Adopted restored = adoption.run(Invocation.of(spec).terminal()::error);
        final boolean hasNewSecrets = adoption.knownSecrets() == null;
        final Terminal terminal = Invocation.of(spec).terminal();
        if (json) {
            final Map<String, @Nullable Object> page = restored.json();
            page.put("newSecrets", hasNewSecrets);
            terminal.line(Json.line(page));
            return;
        }
        restored.lines(endpoints != null).forEach(terminal::line);
        if (hasNewSecrets) {
            terminal.line("The secrets are new: distribute them to all clients, or restore again with --secrets FILE.");
        }
        terminal.line(
                "Revocations in the backup stay in force. Repeat every 'stowage client revoke' made since: those clients are accepted again.");
        terminal.line("Never start the old server or members again: both would allocate the same space.");
        terminal.line(
                "Repeat any changes to settings, pools and nodes made since the backup, then check 'stowage health'.");
    }
}

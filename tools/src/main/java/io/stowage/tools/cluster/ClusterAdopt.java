package io.stowage.tools.cluster;

import io.stowage.common.text.Json;
import io.stowage.server.cluster.MemberEndpoints;
import io.stowage.tools.cli.Invocation;
import io.stowage.tools.cli.Terminal;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/**
 * {@code stowage cluster adopt}: converts a server to a cluster, a cluster to one with other members, or a cluster to a
 * server, keeping all state.
 */
@Command(
        name = "adopt",
        description = {
            "Convert a server to a cluster, resize a cluster, or convert it back to one server, keeping all state.",
            "Writes new data directories for all members. The source is only read, and must not be started again."
        },
        footer = {
            "",
            "Before: stop the server, or all members. After: copy each directory to its machine, and start it there.",
            "One server to three members:  stowage cluster adopt --from /var/lib/stowage --dir NEW"
                    + " --members 0=alpha:5710,1=beta:5710,2=gamma:5710",
            "Clients connect with --connect cluster:LIST; nothing has to be registered again."
        })
final class ClusterAdopt implements Runnable {
    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Option(
            names = "--from",
            paramLabel = "DIR",
            required = true,
            description = "Data directory of the stopped server or of a stopped member, or a backup.")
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
            description =
                    "Configuration that the state was written with. Default: stowage.conf in --from, if it exists.")
    private @Nullable Path configuration;

    @Option(
            names = "--secrets",
            paramLabel = "FILE",
            description =
                    "Secrets that the clients use. Default: 'secrets' in --from; otherwise new ones are generated.")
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

    ClusterAdopt() {}

    @Override
    public void run() {
        final MemberEndpoints endpoints = members == null ? null : MemberEndpoints.parseNew(members);
        final Adoption adoption = new Adoption(
                Adoption.Source.ORIGINAL,
                from,
                to,
                endpoints,
                configuration,
                secrets,
                certificates,
                Invocation.of(spec).overrides());
        final Adoption.Adopted adopted = adoption.run(Invocation.of(spec).terminal()::error);
        final Terminal terminal = Invocation.of(spec).terminal();
        if (json) {
            terminal.line(Json.line(adopted.json()));
            return;
        }
        adopted.lines(endpoints != null).forEach(terminal::line);
        terminal.line("Never restart the server or cluster of " + from + ": both would allocate the same space.");
    }
}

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

/** Makes members of a server, other members of a cluster, or a server of a cluster, with everything that is stored. */
@Command(
        name = "adopt",
        description = {
            "Go on as a cluster, as a larger or smaller one, or as one server again, with everything that is stored.",
            "Writes the data directories of all members; what they come from is only read, and started no more."
        },
        footer = {
            "",
            "Before: stop the server, or all members. After: copy each folder to its machine, and start it there.",
            "One server to three members:  stowage cluster adopt --from /var/lib/stowage --dir NEW"
                    + " --members 0=alpha:5710,1=beta:5710,2=gamma:5710",
            "Clients reach the members by --connect cluster:LIST; nothing has to be registered again."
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
            description = "Folder for the new data directories; that of the server itself where no members are named.")
    private Path to = Path.of("");

    @Option(
            names = "--members",
            paramLabel = "LIST",
            description =
                    "All members to come, as in 0=host0:5710,1=host1:5710,2=host2:5710. Default: one server that stands alone.")
    private @Nullable String members;

    @Option(
            names = "--config",
            paramLabel = "FILE",
            description =
                    "Configuration that the state was written with. Default: stowage.conf in --from, if it is there.")
    private @Nullable Path configuration;

    @Option(
            names = "--secrets",
            paramLabel = "FILE",
            description = "Secrets that clients have. Default: 'secrets' in --from; else new ones are made.")
    private @Nullable Path secrets;

    @Option(names = "--json", description = "JSON for programs.")
    private boolean json;

    ClusterAdopt() {}

    @Override
    public void run() {
        final MemberEndpoints endpoints = members == null ? null : MemberEndpoints.parse(members);
        final Adoption adoption = new Adoption(
                Adoption.Source.ORIGINAL,
                from,
                to,
                endpoints,
                configuration,
                secrets,
                Invocation.of(spec).overrides());
        final Adoption.Adopted adopted = adoption.run();
        final Terminal terminal = Invocation.of(spec).terminal();
        if (json) {
            terminal.line(Json.line(adopted.json()));
            return;
        }
        adopted.lines(endpoints != null).forEach(terminal::line);
        terminal.line("Never start again what " + from + " was of: both would promise the same space.");
    }
}

package io.stowage.tools.cluster;

import io.stowage.common.text.Json;
import io.stowage.tools.cli.Invocation;
import io.stowage.tools.cli.Terminal;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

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
final class ClusterAdopt extends AdoptionCommand {
    @Option(
            names = "--from",
            paramLabel = "DIR",
            required = true,
            description = "Data directory of the stopped server or of a stopped member, or a backup.")
    private Path from = Path.of("");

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

    ClusterAdopt() {}

    @Override
    public void run() {
        final Adoption adoption = adoption(Adoption.Source.ORIGINAL, from, configuration, secrets);
        final Adoption.Adopted adopted = adoption.run(Invocation.of(spec).terminal()::error);
        final Terminal terminal = Invocation.of(spec).terminal();
        if (json) {
            terminal.line(Json.line(adopted.json()));
            return;
        }
        adopted.lines(members != null).forEach(terminal::line);
        terminal.line("Never restart the server or cluster of " + from + ": both would allocate the same space.");
    }
}

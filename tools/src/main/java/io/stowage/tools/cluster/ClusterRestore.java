package io.stowage.tools.cluster;

import io.stowage.common.text.Json;
import io.stowage.tools.cli.Invocation;
import io.stowage.tools.cli.Terminal;
import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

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
final class ClusterRestore extends AdoptionCommand {
    @Option(
            names = "--from",
            paramLabel = "BACKUP",
            required = true,
            description = "Directory of 'cluster backup', or a copy of the data directory of a server or of a member.")
    private Path from = Path.of("");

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

    ClusterRestore() {}

    @Override
    public void run() {
        final Adoption adoption = adoption(Adoption.Source.BACKUP, from, configuration, secrets);
        final Adoption.Adopted restored = adoption.run(Invocation.of(spec).terminal()::error);
        final boolean hasNewSecrets = adoption.knownSecrets() == null;
        final Terminal terminal = Invocation.of(spec).terminal();
        if (json) {
            final Map<String, @Nullable Object> page = restored.json();
            page.put("newSecrets", hasNewSecrets);
            terminal.line(Json.line(page));
            return;
        }
        restored.lines(members != null).forEach(terminal::line);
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

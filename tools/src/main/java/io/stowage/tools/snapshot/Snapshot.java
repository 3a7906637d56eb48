package io.stowage.tools.snapshot;

import io.stowage.common.config.Settings;
import io.stowage.common.journal.JournalDirectory;
import io.stowage.common.text.Json;
import io.stowage.common.text.Text;
import io.stowage.server.snapshot.SnapshotMaker;
import io.stowage.tools.cli.Invocation;
import io.stowage.tools.cli.Progress;
import io.stowage.tools.cli.Terminal;
import io.stowage.tools.settings.DataDirectory;
import io.stowage.tools.settings.ServerSettings;
import java.nio.file.Path;
import java.util.HexFormat;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/**
 * {@code stowage snapshot}: builds a snapshot from a data directory's journal, whether or not its server is running.
 */
@Command(
        name = "snapshot",
        description = "Save the state in the data directory, so that the next start has less to replay.",
        footer = {
            "",
            "This process builds the snapshot from the journal, so a running server is not paused. A server also takes",
            "snapshots automatically (snapshot.interval-bytes in the configuration)."
        })
public final class Snapshot implements Runnable {
    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Mixin
    private DataDirectory dataDirectory = new DataDirectory();

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    public Snapshot() {}

    @Override
    public void run() {
        final Invocation stowage = Invocation.of(spec);
        final Terminal terminal = stowage.terminal();
        final Path directory = JournalDirectory.require(dataDirectory.path());
        final Settings settings =
                JournalDirectory.settings(directory, dataDirectory.configurationFile(), stowage.overrides());
        final Progress progress = new Progress(terminal);
        final SnapshotMaker.Result made = new SnapshotMaker(directory, ServerSettings.limits(settings))
                .make((entries, position, timestampMs) -> progress.printIfDue(
                        () -> "replayed " + Text.count(entries) + " commands, position " + Text.count(position)));
        progress.clear();
        made.warnings().forEach(terminal::error);
        final String hash = HexFormat.of().toHexDigits(made.stateHash());
        terminal.line(
                json
                        ? Json.page(Json.object(
                                "file", made.file().path().toString(),
                                "position", made.file().position(),
                                "bytes", made.file().bytes(),
                                "replayed", made.replayed(),
                                "stateHash", hash))
                        : "saved the state at position "
                                + Text.count(made.file().position()) + ": "
                                + Text.bytes(made.file().bytes()) + " in "
                                + made.file().path() + "\n"
                                + Text.count(made.replayed()) + " commands replayed for it, state hash " + hash);
        terminal.flush();
    }
}

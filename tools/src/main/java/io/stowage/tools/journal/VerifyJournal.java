package io.stowage.tools.journal;

import io.stowage.common.text.Json;
import io.stowage.common.text.Text;
import io.stowage.common.text.ToolException;
import io.stowage.engine.Engine;
import io.stowage.engine.command.ReplySink;
import io.stowage.engine.state.Limits;
import io.stowage.engine.table.InvariantViolation;
import io.stowage.server.journal.JournalReader;
import io.stowage.server.journal.JournalVerifier;
import io.stowage.server.snapshot.SnapshotStore;
import io.stowage.tools.cli.ExitCode;
import io.stowage.tools.cli.Progress;
import io.stowage.tools.cli.Terminal;
import io.stowage.tools.journal.source.JournalSource;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * {@code stowage journal verify}: checks every checksum and position, replays the journal, compares the state with each
 * snapshot on the way, verifies the engine's invariants, and prints the state hash.
 */
@Command(
        name = "verify",
        description =
                "Check every checksum and position, rebuild the state from the journal, compare it with the snapshots,"
                        + " and print its hash. Exits with 1 if anything is damaged.")
final class VerifyJournal implements Callable<Integer> {
    private static final long PROGRESS_INTERVAL = 1 << 16;

    @Mixin
    private JournalSource source = new JournalSource();

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    @Override
    public Integer call() {
        final Terminal terminal = source.terminal();
        final Path directory = source.directory();
        final Progress progress = new Progress(terminal);
        final SnapshotComparison snapshots = new SnapshotComparison(new SnapshotStore(directory).check());
        final long[] scanned = {0};
        try (Engine engine = start(directory, source.limits(), terminal)) {
            final long known = engine.position();
            snapshots.compareAt(engine);
            final JournalVerifier.Result result = JournalVerifier.verify(
                    directory, (position, timestampMs, sessionId, flags, buffer, offset, length) -> {
                        if (position > known) {
                            engine.onEntry(position, timestampMs, sessionId, buffer, offset, length, ReplySink.NONE);
                            snapshots.compareAt(engine);
                        }
                        if (++scanned[0] % PROGRESS_INTERVAL == 0) {
                            progress.printIfDue(() -> "verified " + Text.count(scanned[0]) + " commands, position "
                                    + Text.count(position));
                        }
                    });
            progress.clear();
            final String fault = result.ok() ? faultOf(engine, snapshots) : result.damage();
            final String hash = HexFormat.of().toHexDigits(engine.stateHash());
            if (json) {
                terminal.line(Json.line(Json.with("commands", result.entries())
                        .with("lastPosition", result.lastPosition())
                        .with("stateHash", hash)
                        .with("ok", fault == null)
                        .with("tornBytes", result.tornBytes())
                        .with("snapshots", snapshots.matchCount())
                        .with("message", fault)));
            } else {
                terminal.line(Text.count(result.entries()) + " commands in " + Text.count(result.batches())
                        + " batches, up to position " + Text.count(result.lastPosition()));
                terminal.line("state hash " + hash);
                if (snapshots.matchCount() > 0) {
                    terminal.line(Text.count(snapshots.matchCount(), "snapshot")
                            + " with the state that the journal gives there");
                }
                if (result.tornBytes() > 0) {
                    terminal.line(
                            "a torn tail of " + result.tornBytes()
                                    + " bytes; the next start truncates it (on a running server it may be the batch being written)");
                }
                terminal.line(fault == null ? "ok: checksums, positions and every sum of the state agree" : fault);
            }
            return fault == null ? ExitCode.OK : ExitCode.FAILED;
        }
    }

    /**
     * Returns the engine to replay into. It is empty if the journal is complete and was written with the current
     * limits, so that no snapshot has to be trusted. If old files were removed or the limits changed, it is loaded from
     * a snapshot.
     */
    private static Engine start(final Path directory, final Limits limits, final Terminal terminal) {
        try (JournalReader reader = JournalReader.openOldest(directory)) {
            if (reader.position() == 0 && new SnapshotStore(directory).limitsSince() == 0) {
                return new SnapshotStore(directory).newEngine(limits);
            }
            final SnapshotStore.Restored restored = new SnapshotStore(directory).restore(limits);
            final Engine engine = restored.engine();
            if (engine.position() < reader.position()) {
                engine.close();
                throw new ToolException("the journal in " + directory + " begins at position " + reader.position()
                        + ", and no later snapshot can be loaded: no server can start from this"
                        + String.join(
                                "",
                                restored.warnings().stream().map("; "::concat).toList())
                        + "; restore older files or a snapshot from a backup");
            }
            restored.warnings().forEach(warning -> terminal.error("warning: " + warning));
            return engine;
        }
    }

    private static @Nullable String faultOf(final Engine engine, final SnapshotComparison snapshots) {
        try {
            engine.verify();
            return snapshots.fault();
        } catch (final InvariantViolation broken) {
            return broken.getMessage();
        }
    }
}

package io.stowage.tools.journal.source;

import io.stowage.common.config.Settings;
import io.stowage.common.journal.JournalDirectory;
import io.stowage.engine.state.Limits;
import io.stowage.server.history.JournalHistory;
import io.stowage.server.snapshot.SnapshotStore;
import io.stowage.tools.cli.Invocation;
import io.stowage.tools.cli.Terminal;
import io.stowage.tools.settings.ServerSettings;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/**
 * A picocli mixin that selects the data directory whose journal is read, and provides its server's settings and limits.
 */
public final class JournalSource {
    private CommandSpec spec = CommandSpec.create();

    @Parameters(index = "0", paramLabel = "DIR", description = "Data directory of the server.")
    private Path directory = Path.of("");

    public JournalSource() {}

    @Spec(Spec.Target.MIXEE)
    void addTo(final CommandSpec command) {
        spec = command;
        DirectoryOption.addTo(command);
    }

    /**
     * Returns the data directory, and throws if it has no journal. For a backup of the replicated log, it is a temporary
     * one.
     */
    public Path directory() {
        return JournalDirectory.require(
                LogBackup.readable(directory, Invocation.of(spec).overrides(), terminal()));
    }

    /** Opens the directory's history. Warnings and progress are printed on standard error. */
    public JournalHistory history() {
        return history(directory, Invocation.of(spec).overrides(), terminal());
    }

    /** Opens the history of a data directory or backup. Warnings and progress are printed on standard error. */
    public static JournalHistory history(
            final Path directory, final Map<String, String> overrides, final Terminal terminal) {
        return history(directory, null, overrides, terminal);
    }

    /** Opens a history with the limits of a configuration file, or of the directory's own if that is null. */
    public static JournalHistory history(
            final Path directory,
            final @Nullable Path configuration,
            final Map<String, String> overrides,
            final Terminal terminal) {
        final Path home = LogBackup.readable(directory, overrides, terminal);
        // A backup that was made over TLS has a snapshot, and no journal.
        if (new SnapshotStore(home).list().isEmpty()) {
            JournalDirectory.require(home);
        }
        final Settings settings = configuration == null
                ? JournalDirectory.settings(home, overrides)
                : JournalDirectory.settings(home, configuration, overrides);
        return JournalHistory.open(home, ServerSettings.limits(settings), new TerminalObserver(terminal))
                .named(directory);
    }

    /**
     * Returns the server's settings as far as they can be reconstructed: from its configuration file, this environment
     * and this command line.
     */
    public Settings settings() {
        return JournalDirectory.settings(directory(), Invocation.of(spec).overrides());
    }

    /** Returns the server's settings with additional overrides. */
    public Settings settings(final Map<String, String> changes) {
        final Map<String, String> all = new LinkedHashMap<>(Invocation.of(spec).overrides());
        all.putAll(changes);
        return JournalDirectory.settings(directory(), all);
    }

    /**
     * Returns the server's table limits. A replay must use the same limits, because they decide which commands are
     * refused.
     */
    public Limits limits() {
        return ServerSettings.limits(settings());
    }

    /** Returns a data directory together with the table limits from its own configuration. */
    public Member member(final Path home) {
        JournalDirectory.require(home);
        return new Member(
                home,
                ServerSettings.limits(
                        JournalDirectory.settings(home, Invocation.of(spec).overrides())));
    }

    /** A server's data directory, and the table limits of the engine that wrote its journal. */
    public record Member(Path directory, Limits limits) {}

    /** Returns the directory as the user named it, for commands that are suggested. */
    public Path named() {
        return directory;
    }

    /** Returns the terminal for the command's output. */
    public Terminal terminal() {
        return Invocation.of(spec).terminal();
    }
}

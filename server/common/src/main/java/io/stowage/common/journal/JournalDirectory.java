package io.stowage.common.journal;

import io.stowage.common.config.Settings;
import io.stowage.common.text.Text;
import io.stowage.common.text.ToolException;
import io.stowage.server.host.LimitsFile;
import io.stowage.server.journal.JournalStat;
import io.stowage.server.snapshot.SnapshotFile;
import io.stowage.server.snapshot.SnapshotStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Finds the journal that a command is to read. */
public final class JournalDirectory {
    private JournalDirectory() {}

    /** The directory itself, if a server ever ran on it. */
    public static Path require(final Path directory) {
        if (!Files.isDirectory(directory.resolve("journal"))) {
            throw new ToolException("there is no journal in " + directory + "; name the data directory of a server");
        }
        return directory;
    }

    /**
     * The settings that its server runs with, as far as its own configuration file tells them, and the limits that it has left there:
     * another limit would have refused other commands.
     */
    public static Settings settings(final Path directory, final Map<String, String> overrides) {
        final Path file = directory.resolve(Settings.FILE);
        return settings(directory, Files.exists(file) ? file : null, overrides);
    }

    /**
     * The same with another configuration file.
     *
     * @param file to be read; null: none.
     */
    public static Settings settings(
            final Path directory, final @Nullable Path file, final Map<String, String> overrides) {
        final Path limits = LimitsFile.of(directory);
        return Settings.load(Files.exists(limits) ? limits : null, file, overrides);
    }

    /**
     * The oldest position at which the state is known and from which the journal goes on.
     *
     * @return 0 as long as the journal is whole; that of a snapshot where its oldest files were removed, or the limits changed.
     */
    public static long oldestState(final Path directory) {
        final long first = Math.max(JournalStat.beginning(directory), new SnapshotStore(directory).limitsSince());
        return first == 0
                ? 0
                : new SnapshotStore(directory)
                        .list().stream()
                                .mapToLong(SnapshotFile::position)
                                .filter(position -> position >= first)
                                .min()
                                .orElseThrow(
                                        () -> new ToolException(
                                                "the journal in " + directory
                                                        + " begins at position " + Text.count(first)
                                                        + ", and no snapshot has the state at that position; restore one from a backup"));
    }
}

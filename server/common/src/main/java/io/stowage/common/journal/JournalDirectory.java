package io.stowage.common.journal;

import io.stowage.common.config.Settings;
import io.stowage.common.text.MissingFile;
import io.stowage.common.text.Text;
import io.stowage.common.text.ToolException;
import io.stowage.server.journal.JournalStat;
import io.stowage.server.snapshot.LimitsFile;
import io.stowage.server.snapshot.SnapshotFile;
import io.stowage.server.snapshot.SnapshotStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Inspects a data directory for commands that read its journal. */
public final class JournalDirectory {
    private JournalDirectory() {}

    /** Returns the directory if it has a journal, and throws {@link ToolException} otherwise. */
    public static Path require(final Path directory) {
        final Path journal = directory.resolve("journal");
        if (!Files.isDirectory(journal)) {
            throw MissingFile.of(
                    journal, "there is no journal in " + directory + "; name the data directory of a server");
        }
        return directory;
    }

    /**
     * Loads the directory's configuration file and the limits that its server recorded. A replay needs those limits,
     * because different ones would refuse different commands.
     */
    public static Settings settings(final Path directory, final Map<String, String> overrides) {
        final Path file = directory.resolve(Settings.FILE);
        return settings(directory, Files.exists(file) ? file : null, overrides);
    }

    /**
     * Loads the given configuration file and the limits that the directory's server recorded.
     *
     * @param file the configuration file, or null for none.
     */
    public static Settings settings(
            final Path directory, final @Nullable Path file, final Map<String, String> overrides) {
        final Path limits = LimitsFile.of(directory);
        return Settings.load(Files.exists(limits) ? limits : null, file, overrides);
    }

    /**
     * Returns the oldest position from which the journal can be replayed: 0 for a complete journal, or a snapshot's
     * position if old files were removed or the limits changed.
     */
    public static long oldestState(final Path directory) {
        final long first = Math.max(JournalStat.beginning(directory), new SnapshotStore(directory).limitsSince());
        return first == 0
                ? 0
                : new SnapshotStore(directory)
                        .listWithHistory().stream()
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

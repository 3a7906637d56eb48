package io.stowage.server.snapshot;

import io.stowage.server.journal.Journal;
import io.stowage.server.journal.JournalDirectoryLock;
import io.stowage.server.journal.JournalRetention;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.agrona.IoUtil;

/** Keeps the journals that a member ended by fetching the state, each as a data directory for the journal tools. */
public final class EarlierJournals {
    private EarlierJournals() {}

    /** Moves the closed journal and the snapshots before {@code position} into a new directory, and returns it. */
    public static Path keep(final JournalDirectoryLock lock, final long position) {
        final Path home = lock.directory();
        final Path kept = Journal.setAside(lock, position);
        try {
            final Path journal = Files.move(kept, Path.of(kept + ".tmp"));
            Files.createDirectories(kept.resolve("snapshots"));
            Files.move(journal, kept.resolve("journal"));
            for (final SnapshotFile snapshot : new SnapshotStore(home).list()) {
                if (snapshot.position() < position) {
                    Files.move(snapshot.path(), kept.resolve(home.relativize(snapshot.path())));
                }
            }
            for (final String name : List.of("stowage.conf", "journal.mark", "snapshots/limits.conf")) {
                if (Files.exists(home.resolve(name))) {
                    Files.copy(home.resolve(name), kept.resolve(name));
                }
            }
            return kept;
        } catch (final IOException e) {
            throw new SnapshotException("the old journal cannot be kept in " + kept + " (" + e + ")", e);
        }
    }

    /** Deletes those that lie wholly outside the retention. Journals that were set aside as damaged stay. */
    static void expire(final Path home, final SnapshotSettings settings, final long position) {
        for (final File kept : Objects.requireNonNullElse(home.toFile().listFiles(), new File[0])) {
            if (kept.getName().matches("journal\\.before-\\d+(-\\d+)?") && JournalRetention.hasJournal(kept.toPath())) {
                final long laterBytes = position - Long.parseLong(kept.getName().split("-", -1)[1]);
                if (laterBytes >= settings.journalKeepBytes()
                        && laterBytes / settings.keep() >= settings.intervalBytes()
                        && System.currentTimeMillis() - kept.lastModified() >= settings.journalKeepMs()) {
                    IoUtil.delete(kept, false);
                }
            }
        }
    }
}

package io.stowage.tools.journal.source;

import io.stowage.codecs.wire.FileErrors;
import io.stowage.common.config.Settings;
import io.stowage.common.text.ToolException;
import io.stowage.server.cluster.log.LogRecovery;
import io.stowage.server.config.Key;
import io.stowage.server.config.SyncLevel;
import io.stowage.server.journal.Journal;
import io.stowage.server.journal.JournalAppender;
import io.stowage.server.journal.JournalEntryHandler;
import io.stowage.server.journal.JournalReader;
import io.stowage.server.journal.JournalStat;
import io.stowage.server.snapshot.LimitsFile;
import io.stowage.server.snapshot.SnapshotStore;
import io.stowage.tools.cli.Terminal;
import io.stowage.tools.restore.Backup;
import io.stowage.tools.restore.LogConversion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.agrona.DirectBuffer;
import org.agrona.IoUtil;

/**
 * Makes a backup of the replicated log readable for the journal tools. It is converted to a journal in a temporary
 * directory, once in a process, which deletes it when it exits.
 */
final class LogBackup {
    private static final Map<Path, Path> CONVERTED = new HashMap<>();

    private LogBackup() {}

    /** Returns a data directory with the history of a backup of the replicated log. Any other directory is returned. */
    static synchronized Path readable(
            final Path directory, final Map<String, String> overrides, final Terminal terminal) {
        if (!Backup.isLogOnly(directory)) {
            return directory;
        }
        return CONVERTED.computeIfAbsent(directory.toAbsolutePath(), backup -> {
            try {
                return convert(backup, overrides, terminal);
            } catch (final IOException e) {
                throw new ToolException(
                        backup + " cannot be converted to a journal (" + FileErrors.describe(e)
                                + "); for another temporary directory, set STOWAGE_OPTS=-Djava.io.tmpdir=DIR",
                        e);
            }
        });
    }

    private static Path convert(final Path backup, final Map<String, String> overrides, final Terminal terminal)
            throws IOException {
        Backup.requireNotInUse(backup);
        final Path file = backup.resolve(Backup.CONFIGURATION);
        final Path ownFile = Files.exists(file) ? file : null;
        // Without automatic snapshots, the temporary member applies no retention.
        final Settings settings = Settings.load(ownFile, overrides).with(Map.of(Key.SNAPSHOT_INTERVAL_BYTES, "0"));
        if (settings.string(Key.SERVER_CLUSTER_ID).isEmpty()) {
            throw new ToolException(backup + " has no configuration; name its cluster with -D "
                    + Key.SERVER_CLUSTER_ID.path() + "=UUID");
        }
        final Path work = Files.createTempDirectory("stowage-backup-");
        Runtime.getRuntime().addShutdownHook(new Thread(() -> IoUtil.delete(work.toFile(), true)));
        final Path member = work.resolve("member");
        final LogConversion log = new LogConversion(backup, ownFile, settings, member);
        terminal.error("copying the replicated log to " + work);
        log.copy(true, warning -> terminal.error("warning: " + warning));
        LogRecovery.keepOldestSnapshot(member);
        terminal.error("converting it to a journal, which takes as long as the start of a member");
        final long startedMs = System.currentTimeMillis();
        log.replay();
        final Path history = work.resolve("history");
        copyHistory(member, history, startedMs);
        IoUtil.delete(member.toFile(), true);
        return history;
    }

    /** Copies the journal and its first snapshot, without the entries that the temporary member has added. */
    private static void copyHistory(final Path member, final Path history, final long startedMs) throws IOException {
        final long first = JournalStat.beginning(member);
        final Journal.Context context = new Journal.Context()
                .directory(Files.createDirectory(history))
                .firstPosition(first)
                .syncLevel(SyncLevel.PROCESS);
        try (Journal journal = Journal.open(context);
                JournalReader reader = JournalReader.open(member, first)) {
            final BatchCopier copier = new BatchCopier(journal.appender(), startedMs);
            while (reader.poll(copier) > 0 && copier.commit()) {
                // The copier appends each batch.
            }
        }
        final SnapshotStore from = new SnapshotStore(member);
        final SnapshotStore to = new SnapshotStore(history);
        final var limits = LimitsFile.read(member);
        if (limits != null) {
            LimitsFile.write(history, limits);
            to.recordInitialLimits(from.initialLimits(limits));
        }
        if (first > 0) {
            Files.createDirectories(to.file(first).getParent());
            Files.move(from.file(first), to.file(first));
        }
    }

    /** Appends the entries of one batch at a time, unless they were logged at or after {@code endMs}. */
    private static final class BatchCopier implements JournalEntryHandler {
        private final JournalAppender appender;
        private final long endMs;
        private boolean isOpen;

        private BatchCopier(final JournalAppender appender, final long endMs) {
            this.appender = appender;
            this.endMs = endMs;
        }

        @Override
        public void onEntry(
                final long position,
                final long timestampMs,
                final long sessionId,
                final int flags,
                final DirectBuffer buffer,
                final int offset,
                final int length) {
            if (timestampMs >= endMs) {
                return;
            }
            if (isOpen && !appender.fits(length)) {
                commit();
            }
            if (!isOpen) {
                appender.beginBatch(timestampMs);
                isOpen = true;
            }
            appender.append(sessionId, flags, buffer, offset, length);
        }

        /** Commits the batch, and returns false if it was left out. */
        private boolean commit() {
            if (!isOpen) {
                return false;
            }
            appender.commit();
            isOpen = false;
            return true;
        }
    }
}

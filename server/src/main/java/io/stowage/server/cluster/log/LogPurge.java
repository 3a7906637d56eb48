package io.stowage.server.cluster.log;

import io.aeron.archive.client.AeronArchive;
import io.aeron.archive.client.ArchiveException;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.RecordingLog;
import io.stowage.codecs.wire.DurableFiles;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Deletes from a member's archive what a restart does not need: old and unfinished snapshots, and the log before the
 * oldest retained snapshot. Not thread-safe.
 *
 * <p>Entries of deleted snapshots stay in Aeron's recording log until the next start, which may drop them. The
 * archive refuses to delete a recording that it is replaying.
 *
 * @param directory the archive directory.
 * @param keepSnapshots the number of snapshots to retain, at least 1.
 * @param keepBytes how much of the log to retain even if snapshots cover it.
 */
record LogPurge(Path directory, int keepSnapshots, long keepBytes) {
    /** The position to pass when no other member needs any of the log. */
    static final long UNBOUNDED = Long.MAX_VALUE;

    /**
     * The result of one purge of old log and snapshots.
     *
     * @param logStart the first position of the remaining log.
     * @param removedBytes the bytes of log deleted.
     * @param removedSnapshots the number of snapshot recordings deleted; each snapshot has two.
     * @param isHeldBack whether another member or a running replay prevented a deletion.
     * @param wantsSnapshot whether freeing the requested space requires deleting log files that only a new snapshot
     *     would release.
     * @param snapshotBytes the size of the largest snapshot recording before the purge.
     */
    record Outcome(
            long logStart,
            long removedBytes,
            int removedSnapshots,
            boolean isHeldBack,
            boolean wantsSnapshot,
            long snapshotBytes) {}

    /**
     * Flushes the retained snapshots and the log, and deletes the snapshots and log files that are no longer needed.
     *
     * @param needed the position from which another member needs the log, or {@link #UNBOUNDED}.
     * @param shortfallBytes the space to free regardless of the retention policy. If positive, only the newest snapshot
     *     is kept; the log after it or after {@code needed} is never deleted.
     * @param isStarting whether the consensus module has not started yet, so that no snapshot is in progress.
     * @throws IOException if the archive cannot be flushed, in which case nothing was deleted.
     */
    Outcome run(
            final AeronArchive archive,
            final RecordingLog recordings,
            final LongSupplier needed,
            final long shortfallBytes,
            final boolean isStarting)
            throws IOException {
        final RecordedLog log = RecordedLog.in(archive);
        if (log.recordingId() == RecordedLog.NO_RECORDING) {
            return new Outcome(0, 0, 0, false, false, 0);
        }
        final Map<Long, Long> sizes = snapshotSizes(archive);
        final List<RecordingLog.Entry> parts = recordings.entries().stream()
                .filter(entry -> entry.isValid
                        && entry.type == RecordingLog.ENTRY_TYPE_SNAPSHOT
                        && sizes.containsKey(entry.recordingId))
                .toList();
        final List<Long> positions = parts.stream()
                .filter(entry -> entry.serviceId == ConsensusModule.Configuration.SERVICE_ID)
                .map(entry -> entry.logPosition)
                .toList();
        final RetentionRule rule = new RetentionRule(keepSnapshots, keepBytes);
        final long oldest = rule.oldestSnapshot(positions, shortfallBytes > 0);
        final List<Long> kept = parts.stream()
                .filter(entry -> entry.logPosition >= oldest)
                .map(entry -> entry.recordingId)
                .toList();
        // A recording that is newer than all known snapshots may be one in progress.
        final long newestId = isStarting
                ? Long.MAX_VALUE
                : kept.stream().mapToLong(id -> id).max().orElse(-1);
        final List<Long> surplus = sizes.keySet().stream()
                .filter(id -> id < newestId && !kept.contains(id))
                .toList();

        final long missing = shortfallBytes
                - surplus.stream().mapToLong(id -> sizes.getOrDefault(id, 0L)).sum();
        final long first = log.segmentBase(log.start());
        final long forSpace = missing > 0 ? first + missing + log.segmentLength() - 1 : 0;
        final long dispensable = rule.logStart(oldest, log.end(), forSpace, UNBOUNDED);
        // Asking costs a new Aeron client, and most snapshots release no file.
        final long base = log.segmentBase(dispensable) > first
                ? log.segmentBase(rule.logStart(oldest, log.end(), forSpace, needed.getAsLong()))
                : first;
        if (!kept.isEmpty() || !surplus.isEmpty()) {
            force(kept, log.recordingId());
            // The newest snapshot may have been listed a moment ago.
            recordings.force(1);
        }

        int removed = 0;
        for (final long id : surplus) {
            removed += succeeds(() -> archive.purgeRecording(id)) ? 1 : 0;
        }
        // Whoever is still copying an old snapshot needs the log after it next.
        final boolean isInUse = removed < surplus.size() && shortfallBytes == 0;
        final long start = base > first && !isInUse && succeeds(() -> archive.purgeSegments(log.recordingId(), base))
                ? base
                : log.start();
        return new Outcome(
                start,
                start - log.start(),
                removed,
                removed < surplus.size() || start < log.segmentBase(dispensable),
                Math.min(log.segmentBase(forSpace), log.segmentBase(log.end())) > log.segmentBase(oldest),
                sizes.values().stream().mapToLong(bytes -> bytes).max().orElse(0));
    }

    /**
     * Flushes the recordings of the retained snapshots and the log. With {@code journal.sync = process}, Aeron flushes
     * only the entry that names a snapshot, but a restart needs its recordings and a log that reaches its position.
     *
     * <p>The flush is needed even if this member deletes nothing. The log of a member that has fetched a snapshot begins there.
     * If that member is elected after a power cut, only members whose logs reach the snapshot can follow it.
     */
    private void force(final List<Long> snapshots, final long log) throws IOException {
        final String ids = Stream.concat(snapshots.stream(), Stream.of(log))
                .map(String::valueOf)
                .collect(Collectors.joining(","));
        try (DirectoryStream<Path> segments = Files.newDirectoryStream(directory, "{" + ids + "}-*.rec")) {
            for (final Path segment : segments) {
                try (FileChannel file = FileChannel.open(segment, StandardOpenOption.WRITE)) {
                    file.force(true);
                } catch (final NoSuchFileException deleted) {
                    // The archive deletes the files of an earlier pass in the background.
                }
            }
        }
        DurableFiles.forceDirectory(directory);
    }

    private static boolean succeeds(final Runnable deletion) {
        try {
            deletion.run();
            return true;
        } catch (final ArchiveException beingSent) {
            return false;
        }
    }

    /** Returns the size in bytes of each snapshot recording, by ID. It is 0 while the recording is open. */
    private static Map<Long, Long> snapshotSizes(final AeronArchive archive) {
        final Map<Long, Long> sizes = new TreeMap<>();
        archive.listRecordings(
                0, Integer.MAX_VALUE, (_, _, recordingId, _, _, start, stop, _, _, _, _, _, streamId, _, _, _) -> {
                    if (streamId != ConsensusModule.Configuration.logStreamId()) {
                        sizes.put(recordingId, Math.max(0, stop - start));
                    }
                });
        return sizes;
    }
}

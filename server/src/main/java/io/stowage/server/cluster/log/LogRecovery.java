package io.stowage.server.cluster.log;

import io.aeron.Aeron;
import io.aeron.archive.Archive;
import io.aeron.archive.status.RecordingPos;
import io.aeron.cluster.RecordingLog;
import io.aeron.cluster.RecordingLog.Entry;
import io.aeron.cluster.client.ClusterException;
import io.stowage.codecs.wire.DurableFiles;
import io.stowage.codecs.wire.FileErrors;
import io.stowage.server.aeron.ArchiveCatalog;
import io.stowage.server.aeron.IndexChecksums;
import io.stowage.server.aeron.Recording;
import io.stowage.server.cluster.log.LogState.Condition;
import io.stowage.server.cluster.members.ElectionCounter;
import io.stowage.server.host.HostDirectory;
import io.stowage.server.lifecycle.DiskFaults;
import io.stowage.server.lifecycle.ServerException;
import java.io.IOException;
import java.nio.MappedByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.agrona.IoUtil;
import org.agrona.concurrent.status.CountersReader;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks a member's log and snapshots before its archive starts, and cuts them back to a consistent prefix.
 *
 * <p>Aeron always flushes {@code recording.log} and the catalog. With {@code journal.sync = process} it does not flush the recordings
 * that they name, so after a power cut they can refer to terms and snapshots that are gone. A log that was flushed and is damaged
 * nevertheless is left untouched.
 */
public final class LogRecovery {
    private static final Logger LOGGER = LoggerFactory.getLogger(LogRecovery.class);

    /** The longest single write of the archive, and so the most that a power cut can tear in a flushed log. */
    private static final long LONGEST_WRITE_BYTES = Archive.Configuration.fileIoMaxLength();

    /** Aeron never removes deleted snapshots from its indexes. Beyond this many entries, recovery does. */
    private static final int MAX_DELETED_RECORDINGS = 16;

    private final LogFiles files;
    private final @Nullable String aeronDirectory;
    private final ArchiveCatalog catalog;
    private final @Nullable String sync;
    private final boolean wasFlushed;

    private LogRecovery(final LogFiles files, final @Nullable String aeronDirectory) throws IOException {
        this.files = files;
        this.aeronDirectory = aeronDirectory;
        catalog = new ArchiveCatalog(files.archive());
        sync = files.read(LogFiles.SYNC);
        wasFlushed = LogFiles.FLUSHED.equals(sync);
    }

    /**
     * Checks the replicated log in a data directory, cuts it back to a consistent prefix where that is safe, and
     * returns how far it can be trusted. It can be interrupted and repeated at any point.
     *
     * @param aeronDirectory where the last run's media driver may have left its counters; null if it cannot have.
     */
    public static LogState run(final Path directory, final @Nullable String aeronDirectory) {
        try {
            final LogFiles files = new LogFiles(directory);
            final String termsDamage = IndexChecksums.damage(files.recordingLog(), true);
            if (termsDamage != null) {
                return LogState.unusable(termsDamage);
            }
            final String catalogDamage = IndexChecksums.damage(files.catalog(), true);
            if (catalogDamage != null) {
                // Frames are verified on their own, so a wrong catalog can lose entries, but not change them.
                if (!LogFiles.RESTORING.equals(files.read(LogFiles.DAMAGED))) {
                    return LogState.unusable(catalogDamage);
                }
                files.markIncomplete("its catalog is damaged");
            }
            return new LogRecovery(files, aeronDirectory).recover();
        } catch (final ClusterException e) {
            return LogState.unusable("its recording.log is damaged (" + e.getMessage() + ")");
        } catch (final IOException e) {
            throw new ServerException(
                    "the replicated log in " + directory + " cannot be recovered (" + FileErrors.describe(e, directory)
                            + "); check the disk",
                    e);
        }
    }

    /**
     * Drops all snapshots but the oldest usable one from the index of a recovered log, so that a member replays as much
     * of the log as possible. Only for a temporary copy.
     */
    public static void keepOldestSnapshot(final Path directory) throws IOException {
        final LogRecovery copy = new LogRecovery(new LogFiles(directory), null);
        final List<Entry> entries = copy.entries();
        final List<Entry> terms = ofType(entries, RecordingLog.ENTRY_TYPE_TERM);
        final List<Entry> snapshots = ofType(entries, RecordingLog.ENTRY_TYPE_SNAPSHOT);
        final Recording log = Objects.requireNonNull(copy.catalog.recording(terms.getLast().recordingId));
        final Long oldest = copy.readablePositions(snapshots).ceiling(log.start());
        if (oldest != null) {
            copy.rewrite(
                    terms,
                    snapshots.stream()
                            .filter(part -> part.logPosition == oldest)
                            .toList());
        }
    }

    /** Closes the recordings of a copy that was killed. Throws rather than erase more of its log than a torn write. */
    static void reopenCopy(final LogFiles files) throws IOException {
        final String damage = files.indexDamage(true);
        if (damage != null) {
            throw new ServerException(damage + "; use an empty directory");
        }
        final LogRecovery copy = new LogRecovery(files, null);
        final List<Entry> entries = Files.exists(files.recordingLog()) ? copy.entries() : List.of();
        final List<Entry> terms = ofType(entries, RecordingLog.ENTRY_TYPE_TERM);
        final Recording log = terms.isEmpty() ? null : copy.catalog.recording(terms.getLast().recordingId);
        if (log != null && log.isOpen()) {
            final long end = validEnd(log, copy.readablePositions(ofType(entries, RecordingLog.ENTRY_TYPE_SNAPSHOT)));
            if (log.writtenBeyond(end) > 0 && !log.isUnwrittenAt(end)) {
                throw new ServerException(log.segment(end) + " is damaged at " + end + "; use an empty directory");
            }
            copy.catalog.stop(log, end);
        }
        copy.catalog.stopOpenRecordings();
    }

    /** Returns the end of the valid log after the newest snapshot that it continues, or else after its start. */
    private static long validEnd(final Recording log, final NavigableSet<Long> snapshots) throws IOException {
        for (final long snapshot : snapshots.tailSet(log.start(), true).descendingSet()) {
            final long end = log.validEnd(snapshot);
            if (end > snapshot) {
                return end;
            }
        }
        return log.validEnd(log.start());
    }

    private LogState recover() throws IOException {
        final String marked = files.read(LogFiles.UNUSABLE);
        if (marked != null) {
            return LogState.unusable(marked);
        }
        final boolean hasVotes = files.votedTerm().isPresent();
        final boolean hasRun = HostDirectory.hasClusterState(files.directory());
        final List<Entry> entries = hasRun ? entries() : List.of();
        final List<Entry> terms = ofType(entries, RecordingLog.ENTRY_TYPE_TERM);
        if (terms.isEmpty()) {
            // Recordings without a term mean that recording.log was emptied, or that the first term was never joined.
            final boolean isIntact = hasRun && hasVotes && !catalog.hasEntries();
            catalog.stopOpenRecordings();
            return new LogState(isIntact ? Condition.INTACT : Condition.EMPTY, LogState.NO_TERM, 0, "it has no log");
        }
        final Recording log = catalog.recording(terms.getLast().recordingId);
        if (log == null) {
            return LogState.unusable("its log is not in " + files.archive());
        }
        return hasVotes
                ? recover(log, terms, ofType(entries, RecordingLog.ENTRY_TYPE_SNAPSHOT))
                : LogState.unusable("the record of its votes in " + files.cluster() + " is damaged");
    }

    private LogState recover(final Recording log, final List<Entry> terms, final List<Entry> snapshots)
            throws IOException {
        final NavigableSet<Long> readable = readablePositions(snapshots);
        final long newest = readable.isEmpty() ? log.start() : Math.max(log.start(), readable.last());
        final long end;
        try {
            end = wasFlushed
                    ? log.validEnd(newest)
                    : validEnd(log, files.read(LogFiles.DAMAGED) == null ? new TreeSet<>() : readable);
        } catch (final IOException e) {
            return LogState.unusable("its log in " + files.archive() + " cannot be read (" + e + ")");
        }
        final long knownEnd = Stream.concat(terms.stream(), snapshots.stream())
                .mapToLong(entry ->
                        entry.type == RecordingLog.ENTRY_TYPE_TERM ? entry.termBaseLogPosition : entry.logPosition)
                .reduce(log.stop(), Math::max);
        final long tornBytes = wasFlushed && log.isOpen() ? log.writtenBeyond(end) : 0;
        final List<Entry> keptTerms =
                terms.stream().filter(term -> term.termBaseLogPosition <= end).toList();
        if (keptTerms.isEmpty() || (wasFlushed && (end < knownEnd || tornBytes > LONGEST_WRITE_BYTES))) {
            return LogState.unusable("its log is damaged at position " + end + ", in " + log.segment(end));
        }
        final Set<Long> usable = readable.subSet(log.start(), true, end, true);
        // The log of an adopted cluster begins at 0, but its first state is only in a snapshot.
        final boolean isAdopted = String.valueOf(files.read("identity")).matches("(?s)restore (?!0{8}).*");
        if (usable.isEmpty() && (log.start() > 0 || isAdopted || (wasFlushed && !snapshots.isEmpty()))) {
            return LogState.unusable(
                    "it has no readable snapshot for its log, which runs from position " + log.start() + " to " + end);
        }

        // In a flushed log, a torn write was never acknowledged. Earlier releases did not record whether they flushed.
        if (end < knownEnd || (log.isOpen() && (wasFlushed ? !log.isUnwrittenAt(end) : end < lastRecorded(log)))) {
            files.markIncomplete(
                    "its log ends at position " + end + " and may lack newer entries, as after a power cut or damage");
            log.saveTail(end);
        }
        final List<Entry> keptSnapshots = snapshots.stream()
                .filter(part -> usable.contains(part.logPosition))
                .toList();
        final boolean losesSnapshot = !snapshots.isEmpty() && !usable.contains(snapshots.getLast().logPosition);
        if (losesSnapshot) {
            LOGGER.warn(
                    "the snapshot at position {} is damaged or incomplete; the log is replayed from an earlier position",
                    snapshots.getLast().logPosition);
        }
        // No checksum covers the end positions of the terms, which a rewrite recomputes.
        boolean hasWrongEnd = false;
        for (int i = 0; i < terms.size(); i++) {
            final long next = i + 1 < terms.size() ? terms.get(i + 1).termBaseLogPosition : end;
            hasWrongEnd |= terms.get(i).logPosition != Aeron.NULL_VALUE && terms.get(i).logPosition != next;
        }
        final boolean compacts = snapshots.size() - keptSnapshots.size() > MAX_DELETED_RECORDINGS
                && files.archive().toFile().getUsableSpace() > DiskFaults.FULL_BYTES;
        if (compacts || losesSnapshot || keptTerms.size() < terms.size() || hasWrongEnd) {
            rewrite(keptTerms, keptSnapshots);
        }
        catalog.stop(log, end);
        catalog.stopOpenRecordings();
        if (compacts) {
            new ArchiveCatalog(files.archive()).compact();
        }
        if (!wasFlushed) {
            DurableFiles.forceTree(files.archive());
        }
        return files.stateOf(keptTerms.getLast().leadershipTermId, end);
    }

    /**
     * Returns the positions of the snapshots whose two parts, the engine's and the consensus module's, are undamaged.
     */
    private NavigableSet<Long> readablePositions(final List<Entry> snapshots) throws IOException {
        final Set<Long> withOnePart = new HashSet<>();
        final NavigableSet<Long> positions = new TreeSet<>();
        for (final Entry part : snapshots) {
            final Recording recording = catalog.recording(part.recordingId);
            if (recording == null) {
                continue;
            }
            // Aeron lists a snapshot once it is written, which can be just before its recording is stopped.
            final long end;
            try {
                end = recording.validEnd(recording.start());
            } catch (final IOException e) {
                LOGGER.warn("{} cannot be read: {}", recording.segment(recording.start()), e.toString());
                continue;
            }
            final boolean isWhole =
                    recording.isOpen() ? wasFlushed || end >= lastRecorded(recording) : end == recording.stop();
            if (isWhole && end > recording.start() && !withOnePart.add(part.logPosition)) {
                positions.add(part.logPosition);
            }
        }
        return positions;
    }

    /**
     * Returns the position that a recording had reached when the previous process ended, from the counters that a
     * killed process leaves in shared memory. Returns {@link Long#MAX_VALUE} if that is unknown, as after a power cut.
     */
    private long lastRecorded(final Recording recording) {
        if (aeronDirectory == null
                || (sync != null && !LogFiles.unflushedInThisBoot().equals(sync))) {
            return Long.MAX_VALUE;
        }
        MappedByteBuffer mapping = null;
        try {
            mapping = ElectionCounter.map(aeronDirectory);
            final CountersReader counters = ElectionCounter.countersOf(mapping);
            final int counter = RecordingPos.findCounterIdByRecording(counters, recording.id(), Aeron.NULL_VALUE);
            return counter == CountersReader.NULL_COUNTER_ID ? Long.MAX_VALUE : counters.getCounterValue(counter);
        } catch (final RuntimeException missingOrUnfinished) {
            return Long.MAX_VALUE;
        } finally {
            IoUtil.unmap(mapping);
        }
    }

    private List<Entry> entries() {
        try (RecordingLog recordings = new RecordingLog(files.cluster().toFile(), false)) {
            return List.copyOf(recordings.entries());
        }
    }

    private static List<Entry> ofType(final List<Entry> entries, final int type) {
        return entries.stream()
                .filter(entry -> entry.isValid && entry.type == type)
                .toList();
    }

    /**
     * Atomically replaces {@code recording.log}, Aeron's index of leadership terms and snapshots, by one with only the
     * given entries. The last term gets no end position.
     */
    private void rewrite(final List<Entry> terms, final List<Entry> snapshots) throws IOException {
        final Path staging = Files.createDirectories(files.cluster().resolve("recovering"));
        final Path staged = staging.resolve(RecordingLog.RECORDING_LOG_FILE_NAME);
        Files.deleteIfExists(staged);
        try (RecordingLog recordings = new RecordingLog(staging.toFile(), true)) {
            for (final Entry term : terms) {
                recordings.appendTerm(
                        term.recordingId, term.leadershipTermId, term.termBaseLogPosition, term.timestamp);
            }
            for (final Entry part : snapshots) {
                recordings.appendSnapshot(
                        part.recordingId,
                        part.leadershipTermId,
                        part.termBaseLogPosition,
                        part.logPosition,
                        part.timestamp,
                        part.serviceId);
            }
            recordings.force(2);
        }
        Files.move(
                staged, files.cluster().resolve(RecordingLog.RECORDING_LOG_FILE_NAME), StandardCopyOption.ATOMIC_MOVE);
        Files.delete(staging);
        DurableFiles.forceDirectory(files.cluster());
    }
}

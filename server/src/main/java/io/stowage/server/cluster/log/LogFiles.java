package io.stowage.server.cluster.log;

import io.aeron.cluster.NodeStateFile;
import io.aeron.cluster.RecordingLog;
import io.aeron.exceptions.AeronException;
import io.stowage.codecs.wire.DurableFiles;
import io.stowage.codecs.wire.SmallFiles;
import io.stowage.server.aeron.ArchiveCatalog;
import io.stowage.server.aeron.IndexChecksums;
import io.stowage.server.aeron.Recording;
import io.stowage.server.cluster.log.LogState.Condition;
import io.stowage.server.config.SyncLevel;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The small files in {@code cluster} that say how far a member's log can be trusted. They are replaced together with the log.
 *
 * <pre>
 *   log-sync         "batch", or "process" and the kernel's boot ID: how the last run wrote the log
 *   log-incomplete   why the log may lack acknowledged entries, until the member has caught up; or the code of a repair
 *   log-damaged      the scrub found damage, so a gap before the newest snapshot is not the end of the log
 *   log-unusable     why the member must fetch the state from a leader
 *   node-state.dat   Aeron's: the last term in which the member voted
 * </pre>
 *
 * @param directory the member's data directory.
 */
public record LogFiles(Path directory) {
    static final String FLUSHED = "batch";
    static final String SYNC = "log-sync";
    static final String INCOMPLETE = "log-incomplete";
    static final String RESTORING = "restoring";
    static final String DAMAGED = "log-damaged";
    static final String UNUSABLE = "log-unusable";

    /** The code in {@code log-incomplete} for a log that has all entries, but must be replaced. */
    private static final String REPAIR = "REPAIR";

    /** The same code in directories that earlier releases wrote below feature level 8. */
    private static final String REPAIR_BELOW_LEVEL_8 = "its stored data is damaged";

    public Path cluster() {
        return directory.resolve(LogCopy.CLUSTER);
    }

    public Path recordingLog() {
        return cluster().resolve(RecordingLog.RECORDING_LOG_FILE_NAME);
    }

    Path catalog() {
        return archive().resolve(ArchiveCatalog.FILE);
    }

    @Nullable
    String indexDamage(final boolean isStopped) throws IOException {
        final String found = IndexChecksums.damage(recordingLog(), isStopped);
        return found != null ? found : IndexChecksums.damage(catalog(), isStopped);
    }

    public Path archive() {
        return directory.resolve(LogCopy.ARCHIVE);
    }

    /**
     * Writes a marker file that states whether this run flushes its log writes, which recovery needs after a crash, and
     * creates any missing directories. Call this before the archive starts.
     */
    public void beginRun(final SyncLevel level) throws IOException {
        if (!Files.exists(cluster()) || !Files.exists(archive())) {
            Files.createDirectories(cluster());
            Files.createDirectories(archive());
            DurableFiles.forceDirectory(directory);
        }
        write(SYNC, level == SyncLevel.BATCH ? FLUSHED : unflushedInThisBoot());
    }

    /** Makes the next start fetch the state, but keeps the log as a fallback for when no majority has an intact one. */
    public void markIncomplete(final String cause) throws IOException {
        write(INCOMPLETE, cause);
    }

    /**
     * Makes the next start fetch the state, and promises that the log has every acknowledged entry. Recovery withdraws
     * the promise if it truncates the log.
     */
    public void markForRepair() throws IOException {
        write(INCOMPLETE, REPAIR);
    }

    /** Returns the state of a recovered log, which {@code log-incomplete} decides. */
    LogState stateOf(final long lastTerm, final long end) throws IOException {
        return switch (read(INCOMPLETE)) {
            case null -> new LogState(Condition.INTACT, lastTerm, end, "");
            case REPAIR, REPAIR_BELOW_LEVEL_8 -> LogState.awaitingRepair(lastTerm, end);
            case final String cause -> new LogState(Condition.INCOMPLETE, lastTerm, end, cause);
        };
    }

    /** Makes the recovery of a scratch copy ignore damage before a snapshot, and only warn of a damaged catalog. */
    public void markRestoring() throws IOException {
        write(DAMAGED, RESTORING);
    }

    public void markCaughtUp() throws IOException {
        Files.deleteIfExists(cluster().resolve(INCOMPLETE));
        DurableFiles.forceDirectory(cluster());
    }

    /**
     * Writes a marker file that declares the log unusable, so that the next start fetches the state from the leader.
     */
    public void markUnusable(final String cause) throws IOException {
        write(UNUSABLE, cause);
    }

    /**
     * Deletes the marker and vote files that would make log recovery reject a damaged log, so that it keeps whatever is
     * readable. Used when restoring a copy.
     */
    public void allowSalvage() throws IOException {
        if (FLUSHED.equals(read(SYNC))) {
            Files.delete(cluster().resolve(SYNC));
        }
        Files.deleteIfExists(cluster().resolve(UNUSABLE));
        Files.deleteIfExists(cluster().resolve(NodeStateFile.FILENAME));
    }

    /**
     * Returns the highest term in which the member is recorded as having voted, or -1 if there is none. Empty if the
     * vote file is damaged.
     */
    public OptionalLong votedTerm() throws IOException {
        if (!Files.exists(cluster().resolve(NodeStateFile.FILENAME))) {
            return OptionalLong.of(LogState.NO_TERM);
        }
        try (NodeStateFile votes = new NodeStateFile(cluster().toFile(), false, 0)) {
            return OptionalLong.of(votes.candidateTerm().candidateTermId());
        } catch (final AeronException | IllegalStateException | IndexOutOfBoundsException damaged) {
            return OptionalLong.empty();
        }
    }

    /**
     * Durably marks the member as having voted in election term {@code term}, so that it cannot vote in that term or an
     * earlier one. A later stored term is kept, and a damaged vote file is replaced.
     */
    public void abstainUpTo(final long term) throws IOException {
        Files.createDirectories(cluster());
        if (votedTerm().isEmpty()) {
            Files.delete(cluster().resolve(NodeStateFile.FILENAME));
        }
        try (NodeStateFile votes = new NodeStateFile(cluster().toFile(), true, 1)) {
            votes.proposeMaxCandidateTermId(term, 0, System.currentTimeMillis());
        }
        DurableFiles.forceDirectory(cluster());
    }

    /**
     * Flushes the replicated log's first file, and returns the checksum of the entry at position 0. Returns 0 if there
     * is no log or that entry was purged.
     */
    public int firstEntryChecksum() throws IOException {
        try (RecordingLog terms = new RecordingLog(cluster().toFile(), false)) {
            final Recording log = new ArchiveCatalog(archive()).recording(terms.findLastTermRecordingId());
            if (log == null || log.start() > 0) {
                return 0;
            }
            DurableFiles.forceTree(log.segment(0));
            return log.firstChecksum();
        }
    }

    /** Returns the term length of a recovered log, or nothing if there is no log yet. */
    public OptionalInt termLength() throws IOException {
        if (!Files.exists(recordingLog())) {
            return OptionalInt.empty();
        }
        try (RecordingLog terms = new RecordingLog(cluster().toFile(), false)) {
            final Recording log = new ArchiveCatalog(archive()).recording(terms.findLastTermRecordingId());
            return log == null ? OptionalInt.empty() : OptionalInt.of(log.termLength());
        }
    }

    static String unflushedInThisBoot() {
        try {
            return "process "
                    + Files.readString(Path.of("/proc/sys/kernel/random/boot_id"))
                            .strip();
        } catch (final IOException unknown) {
            // Matches no other run.
            return "process " + UUID.randomUUID();
        }
    }

    @Nullable
    String read(final String name) throws IOException {
        final Path file = cluster().resolve(name);
        return Files.exists(file) ? SmallFiles.read(file).strip() : null;
    }

    void write(final String name, final String text) throws IOException {
        DurableFiles.replaceIfChanged(cluster().resolve(name), text + '\n');
    }
}

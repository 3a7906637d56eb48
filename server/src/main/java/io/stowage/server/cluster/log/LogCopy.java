package io.stowage.server.cluster.log;

import io.aeron.archive.Archive;
import io.aeron.archive.ArchiveThreadingMode;
import io.aeron.archive.client.AeronArchive;
import io.aeron.archive.status.RecordingPos;
import io.aeron.cluster.ClusterBackup;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.RecordingLog;
import io.aeron.driver.MediaDriver;
import io.aeron.exceptions.AeronException;
import io.aeron.security.CredentialsSupplier;
import io.stowage.client.internal.driver.OwnDriver;
import io.stowage.codecs.wire.DriverTime;
import io.stowage.codecs.wire.FileErrors;
import io.stowage.codecs.wire.HostPort;
import io.stowage.codecs.wire.Protocol;
import io.stowage.server.aeron.ArchiveCatalog;
import io.stowage.server.aeron.FrameChecksums;
import io.stowage.server.aeron.IndexChecksums;
import io.stowage.server.aeron.Recording;
import io.stowage.server.config.IdleStrategyKind;
import io.stowage.server.config.MemberEndpoints;
import io.stowage.server.driver.DriverClock;
import io.stowage.server.driver.EncryptedEndpoints;
import io.stowage.server.files.OwnerOnly;
import io.stowage.server.lifecycle.ResourceStack;
import io.stowage.server.lifecycle.ServerException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.DatagramChannel;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.agrona.ErrorHandler;
import org.agrona.concurrent.status.CountersReader;
import org.jspecify.annotations.Nullable;

/**
 * Copies the newest snapshot of a running cluster and the log after it, and follows the log until closed. It uses
 * Aeron's {@link ClusterBackup} with its own media driver and archive.
 *
 * <pre>
 *   TO/cluster   recording.log: which recordings are log and snapshots
 *   TO/archive   the recordings
 * </pre>
 *
 * <p>This is a member's layout, so a member can start from the copy. An existing copy is brought up to date. Apart from
 * the driver and the archive, all work happens in {@link #work()}, on the caller's thread.
 */
public final class LogCopy implements AutoCloseable {
    /** The subdirectory for the state of Aeron's consensus module. */
    public static final String CLUSTER = "cluster";

    /** The subdirectory for the recordings. */
    public static final String ARCHIVE = "archive";

    public static final String LOCK = "copy.lock";
    private static final String MARK_DIRECTORY = "marks";
    private static final int TERM_LENGTH = 1 << 20;
    private static final long COOL_DOWN_NS = TimeUnit.MILLISECONDS.toNanos(500);
    private static final long RESPONSE_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(3);
    private static final long SNAPSHOT_INTERVAL_NS = TimeUnit.SECONDS.toNanos(10);
    private static final long SNAPSHOT_SPACING_NS = TimeUnit.MINUTES.toNanos(4);
    private static final long QUERY_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(5);
    private static final long CHECK_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(200);
    private static final long HANDSHAKE_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(10);
    private static final int MAX_UNANSWERED_HANDSHAKES = 16;

    private final Path to;
    private final LogFiles files;
    private final LogCopySource source;
    private final ResourceStack opened = new ResourceStack();
    private final LogCopyEvents events = new LogCopyEvents(this::admitsSnapshot);
    private final String aeronDirectory;
    private final ClusterBackup backup;
    private final ErrorHandler errors = this::onError;
    private final Map<Long, Long> recorded = new HashMap<>();
    private volatile @Nullable String failure;
    private boolean isSameHistory;
    private boolean isVerifying;
    private @Nullable CommitBound target;
    private long progressNs = System.nanoTime();
    private long checkedNs = progressNs;
    private long nextSnapshotNs = progressNs;

    /**
     * What a copy holds. Positions are those of the replicated log.
     *
     * @param member           the member that it was copied from.
     * @param snapshotPosition of the newest snapshot, or {@link #NO_SNAPSHOT}.
     * @param bytes            the size of log and snapshots.
     */
    public record Contents(int member, long logStart, long logPosition, long snapshotPosition, long bytes) {
        public static final long NO_SNAPSHOT = -1;
    }

    /** Starts to copy into a directory. Throws {@link ServerException} if it is not writable or is in use. */
    public LogCopy(final Path to, final LogCopySource source) {
        this.to = to;
        this.files = new LogFiles(to);
        this.source = source;
        try {
            openDirectory();
            aeronDirectory = opened.keep(OwnDriver.launch(this::adjust)).aeronDirectoryName();
            opened.keep(Archive.launch(archiveContext()));
            backup = opened.keep(ClusterBackup.launch(backupContext()));
        } catch (final RuntimeException | Error e) {
            opened.closeAll(e);
            throw e;
        }
    }

    /**
     * Runs one duty cycle, and returns the work count. Throws {@link ServerException} if the copy has failed or
     * stalled.
     */
    public int work() {
        final int workCount = backup.conductorAgentInvoker().invoke();
        if (state() == ClusterBackup.State.RESET_BACKUP) {
            isSameHistory = false;
        } else if (!isSameHistory && state() != ClusterBackup.State.BACKUP_QUERY) {
            if (files.recordingLog().toFile().length() > 0) {
                requireSameHistory();
            }
            isSameHistory = true;
        }
        if (state() == ClusterBackup.State.SNAPSHOT_RETRIEVE) {
            target = null; // The log must reach the new snapshot.
        } else if (target == null && state() == ClusterBackup.State.BACKING_UP) {
            final RecordedLog log = RecordedLog.query(sourceArchive());
            target = log == null ? null : findTarget(log.end());
        }
        requireProgress();
        return workCount;
    }

    private CommitBound findTarget(final long sourceEnd) {
        if (source.isLeaderOnly()) {
            return CommitBound.ofLeader(sourceEnd);
        }
        final List<Supplier<@Nullable RecordedLog>> others = new ArrayList<>();
        for (final String endpoint : events.otherArchives()) {
            others.add(() -> RecordedLog.query(archiveAt(endpoint)));
        }
        return CommitBound.ask(sourceEnd, others, Thread.ofPlatform().daemon().name("stowage-log-end")::start);
    }

    /** Each further snapshot would move the target of an incomplete copy, and takes space in a complete one. */
    private boolean admitsSnapshot() {
        if (!isVerifying && isComplete() && System.nanoTime() - nextSnapshotNs >= 0) {
            nextSnapshotNs = System.nanoTime() + SNAPSHOT_SPACING_NS;
            return true;
        }
        return target == null;
    }

    /** Returns the member that last accepted this copy's request, even if it has failed since, or -1. */
    public int sourceMember() {
        return events.sourceMember();
    }

    /** Reads back what a restore needs, and throws if it is damaged. */
    public void verify() {
        isVerifying = true;
        final ArchiveCheck.Damage damage =
                new ArchiveCheck(files, backup.context().aeron().countersReader(), _ -> work()).run(false);
        isVerifying = false;
        if (damage != null) {
            throw new ServerException("the backup cannot be restored: " + damage.text() + "; use an empty directory");
        }
    }

    /** Reports a verified backup to the cluster. It is complete again once it has what is committed by now. */
    public void confirm() {
        try (AeronArchive member = AeronArchive.connect(sourceArchive())) {
            IndexChecksums.addMissing(files.recordingLog());
            files.write(LogFiles.SYNC, LogFiles.FLUSHED);
            member.findLastMatchingRecording(0, "backup-verified", 0, 0);
        } catch (final IOException | AeronException e) {
            throw failed("the backup was not confirmed (" + FileErrors.describe(e) + ")");
        }
        target = null;
    }

    /** Runs before anything from a new connection is added to an existing copy. */
    private void requireSameHistory() {
        try (RecordingLog terms = new RecordingLog(files.cluster().toFile(), false);
                AeronArchive member = AeronArchive.connect(sourceArchive())) {
            final Recording log = new ArchiveCatalog(files.archive()).recording(terms.findLastTermRecordingId());
            if (log != null && !LogContinuity.holds(log, Math.max(log.stop(), position()), member, source.host())) {
                throw new IOException("it lacks the last entry");
            }
        } catch (final IOException | AeronException e) {
            throw new ServerException(
                    "the log of member " + sourceMember() + " does not continue " + to + " ("
                            + FileErrors.describe(e, to)
                            + "), which may be of another history, or older than the retained log: keep it, and use an empty directory");
        }
    }

    private AeronArchive.Context sourceArchive() {
        return archiveAt(events.sourceArchive());
    }

    private AeronArchive.Context archiveAt(final String endpoint) {
        return RecordedLog.remoteContext(aeronDirectory, endpoint, source.host(), QUERY_TIMEOUT_NS)
                .credentialsSupplier(credentials());
    }

    private void onError(final Throwable error) {
        if (String.valueOf(error.getMessage()).contains("CRC checksum mismatch")) {
            failure = "a checksum error at the source ended the copy";
        }
    }

    /**
     * Returns whether the copy has everything that was committed when log copying began, as far as the members that
     * answer can tell. The copy continues beyond that until closed.
     */
    public boolean isComplete() {
        return target != null && target.state() != CommitBound.State.ASKING && position() >= target.position();
    }

    /** Returns whether too few members have answered to show that a complete copy is up to date. */
    public boolean mayBeBehind() {
        return target != null && target.state() == CommitBound.State.UNCERTAIN;
    }

    /** Returns a human-readable description of the progress. */
    public String progressText() {
        return switch (state()) {
            case SNAPSHOT_RETRIEVE -> "copying the newest snapshot from member " + events.sourceMember();
            case LIVE_LOG_RECORD, LIVE_LOG_REPLAY, UPDATE_RECORDING_LOG ->
                "opening the log of member " + events.sourceMember();
            case BACKING_UP ->
                "copying the log of member " + events.sourceMember() + ", at position "
                        + String.format(Locale.ROOT, "%,d", position());
            case BACKUP_QUERY, RESET_BACKUP, CLOSED -> "looking for a member that answers";
        };
    }

    /** Returns the log range, newest snapshot and size of what has been copied so far. */
    public Contents contents() {
        try (AeronArchive archive = AeronArchive.connect(RecordedLog.localContext(aeronDirectory));
                RecordingLog recordings = new RecordingLog(to.resolve(CLUSTER).toFile(), false)) {
            final RecordedLog log = RecordedLog.in(archive);
            final RecordingLog.Entry snapshot = recordings.getLatestSnapshot(ConsensusModule.Configuration.SERVICE_ID);
            long bytes = log.end() - log.start();
            for (final RecordingLog.Entry entry : recordings.entries()) {
                if (entry.isValid && entry.type == RecordingLog.ENTRY_TYPE_SNAPSHOT) {
                    bytes += archive.getStopPosition(entry.recordingId) - archive.getStartPosition(entry.recordingId);
                }
            }
            return new Contents(
                    events.sourceMember(),
                    log.start(),
                    log.end(),
                    snapshot == null ? Contents.NO_SNAPSHOT : snapshot.logPosition,
                    bytes);
        }
    }

    @Override
    public void close() {
        final Throwable failed = opened.closeAll(null);
        if (failed != null) {
            throw new ServerException("the copy in " + to + " did not end cleanly: " + failed.getMessage(), failed);
        }
    }

    private ClusterBackup.State state() {
        return ClusterBackup.State.get(backup.context().stateCounter().get());
    }

    private long position() {
        return backup.context().liveLogPositionCounter().get();
    }

    private void requireProgress() {
        if (failure != null) {
            throw failed(failure);
        }
        final boolean isHandshakeRefused = source.encryption().unansweredCount() >= MAX_UNANSWERED_HANDSHAKES
                && System.nanoTime() - progressNs > Math.min(source.timeoutNs(), HANDSHAKE_TIMEOUT_NS);
        if (events.isRefused() || isHandshakeRefused) {
            throw new ServerException("the members refused the copy: "
                    + (events.isRefused() ? events.lastFailure() : "the key exchange failed")
                    + "; it needs this cluster's operator secret, in the data directory or passed with --secrets");
        }
        final long nowNs = System.nanoTime();
        if (nowNs - checkedNs < CHECK_INTERVAL_NS) {
            return;
        }
        checkedNs = nowNs;
        final CountersReader counters = backup.context().aeron().countersReader();
        counters.forEach((long position, int counter, String _) -> {
            final long id = RecordingPos.getRecordingId(counters, counter);
            if (id >= 0 && position > recorded.getOrDefault(id, 0L)) {
                recorded.put(id, position);
                progressNs = nowNs;
            }
        });
        if (nowNs - progressNs > source.timeoutNs()) {
            throw failed("no data received for " + TimeUnit.NANOSECONDS.toSeconds(source.timeoutNs()) + " s");
        }
    }

    private ServerException failed(final String what) {
        final String hint = sourceMember() >= 0
                ? ""
                : " (no member answers: a leader and a majority must run, and reach " + source.host() + ")";
        return new ServerException(what + " while " + progressText()
                + (events.lastFailure().isEmpty() ? hint : " (last: " + events.lastFailure() + ")"));
    }

    /** Returns a UDP port that is currently free. */
    private static int freePort(final String host) {
        try (DatagramChannel channel = DatagramChannel.open()) {
            channel.bind(new InetSocketAddress(HostPort.unbracketed(host), 0));
            return ((InetSocketAddress) channel.getLocalAddress()).getPort();
        } catch (final IOException | RuntimeException e) {
            throw new ServerException(
                    host + " is not an address of this machine (" + e.getMessage() + "); correct --host", e);
        }
    }

    private void openDirectory() {
        try {
            OwnerOnly.createDirectory(to);
            final FileChannel channel = opened.keep(
                    FileChannel.open(to.resolve(LOCK), StandardOpenOption.CREATE, StandardOpenOption.WRITE));
            if (channel.tryLock() == null) {
                throw new ServerException(
                        "another backup is running in " + to + "; stop it, or choose another directory");
            }
            LogRecovery.reopenCopy(files);
        } catch (final IOException e) {
            throw new ServerException(to + " cannot be written: " + FileErrors.describe(e, to), e);
        }
    }

    private void adjust(final MediaDriver.Context driver) {
        EncryptedEndpoints.install(driver, source.encryption());
        driver.cachedEpochClock(new DriverClock(driver.aeronDirectoryName()))
                .sharedIdleStrategy(IdleStrategyKind.BACKOFF.create())
                .publicationTermBufferLength(TERM_LENGTH)
                .ipcTermBufferLength(TERM_LENGTH)
                .nameResolver(source.names())
                .errorHandler(errors);
    }

    private Archive.Context archiveContext() {
        return new Archive.Context()
                .aeronDirectoryName(aeronDirectory)
                .epochClock(new DriverTime(aeronDirectory))
                .archiveDir(to.resolve(ARCHIVE).toFile())
                .markFileDir(Path.of(aeronDirectory, MARK_DIRECTORY).toFile())
                .controlChannelEnabled(false)
                .lowStorageSpaceThreshold(LogRetention.ARCHIVE_MIN_FREE_BYTES)
                .archiveClientContext(new AeronArchive.Context()
                        .controlMtuLength(Protocol.MTU_LENGTH)
                        .controlResponseChannel("aeron:udp?endpoint=" + source.host() + ":0")
                        .credentialsSupplier(credentials())
                        .errorHandler(errors))
                .replicationChannel("aeron:udp?endpoint=" + source.host() + ":0")
                .recordingEventsEnabled(false)
                .threadingMode(ArchiveThreadingMode.SHARED)
                .idleStrategySupplier(IdleStrategyKind.BACKOFF::create)
                .segmentFileLength(source.segmentBytes())
                // Flush all writes: a member that starts from this copy counts towards the majority, even after a power
                // loss.
                .fileSyncLevel(1)
                .catalogFileSyncLevel(1)
                .recordChecksum(FrameChecksums::onRecord)
                .errorHandler(errors);
    }

    private ClusterBackup.Context backupContext() {
        return new ClusterBackup.Context()
                .aeronDirectoryName(aeronDirectory)
                .epochClock(new DriverTime(aeronDirectory))
                .clusterDir(to.resolve(CLUSTER).toFile())
                .markFileDir(Path.of(aeronDirectory, MARK_DIRECTORY).toFile())
                .clusterConsensusEndpoints(source.members().stream()
                        .map(MemberEndpoints.Member::consensus)
                        .collect(Collectors.joining(",")))
                .consensusChannel("aeron:udp?endpoint=" + source.host() + ':' + freePort(source.host()))
                .catchupEndpoint(source.host() + ":0")
                .clusterArchiveContext(new AeronArchive.Context()
                        .controlMtuLength(Protocol.MTU_LENGTH)
                        .controlRequestChannel("aeron:udp")
                        .controlResponseChannel("aeron:udp?endpoint=" + source.host() + ":0")
                        .credentialsSupplier(credentials())
                        .errorHandler(errors))
                .credentialsSupplier(credentials())
                .sourceType(source.isLeaderOnly() ? ClusterBackup.SourceType.LEADER : ClusterBackup.SourceType.ANY)
                .initialReplayStart(ClusterBackup.Configuration.ReplayStart.LATEST_SNAPSHOT)
                .clusterBackupIntervalNs(SNAPSHOT_INTERVAL_NS)
                .clusterBackupResponseTimeoutNs(RESPONSE_TIMEOUT_NS)
                .clusterBackupCoolDownIntervalNs(COOL_DOWN_NS)
                .eventsListener(events)
                .useAgentInvoker(true)
                .errorHandler(errors)
                .terminationHook(() -> failure = "the copy ended");
    }

    /** Creates the operator's credentials. Each thread needs its own instance. */
    private CredentialsSupplier credentials() {
        return new CopyCredentials(source.secrets());
    }
}

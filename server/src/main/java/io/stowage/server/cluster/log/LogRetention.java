package io.stowage.server.cluster.log;

import io.aeron.archive.client.AeronArchive;
import io.aeron.cluster.RecordingLog;
import io.stowage.server.cluster.config.ClusterMemberContext;
import io.stowage.server.host.Host;
import io.stowage.server.host.HostDirectory;
import io.stowage.server.lifecycle.DiskFaults;
import io.stowage.server.lifecycle.PeriodicTask;
import io.stowage.server.lifecycle.ServerException;
import io.stowage.server.snapshot.DiskSpace;
import java.io.File;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Purges a member's archive after each snapshot and when disk space is short, and retries if data was still in use.
 */
public final class LogRetention implements AutoCloseable {
    /** Free space below which the archive starts no recording. Aeron's default of 128 MiB would refuse the snapshot that frees space. */
    public static final long ARCHIVE_MIN_FREE_BYTES = 1 << 20;

    private static final Logger LOGGER = LoggerFactory.getLogger(LogRetention.class);
    private static final long CHECK_INTERVAL_MS = 200;
    private static final long RETRY_INTERVAL_NS = TimeUnit.SECONDS.toNanos(10);
    private static final long CLOSE_TIMEOUT_MS = 20_000;
    private static final long NEVER = -1;

    /**
     * While disk space is short, the log is purged again each time the shortfall grows by the length of a log file
     * divided by this.
     */
    private static final int PASSES_PER_SEGMENT = 16;

    private final ClusterMemberContext ctx;
    private final OwnArchive archive;
    private final File clusterDirectory;
    private final DiskSpace disk;
    private final LogPurge purge;
    private final LongSupplier snapshots;
    private final LongSupplier needed;
    private final PeriodicTask task;

    private long snapshotsSeen = NEVER;
    private long shortfallSeen;
    private boolean needsRetry;
    private long triedNs;
    private volatile long snapshotWantedAfter = NEVER;

    /**
     * Creates the task without starting it.
     *
     * @param snapshots supplies the number of snapshots that this member has taken.
     * @param isLeader whether this member is the leader, and so knows the followers' positions.
     */
    public LogRetention(
            final ClusterMemberContext ctx,
            final Host host,
            final OwnArchive archive,
            final LongSupplier snapshots,
            final BooleanSupplier isLeader) {
        this.ctx = ctx;
        this.archive = archive;
        this.clusterDirectory = ctx.directory().resolve("cluster").toFile();
        this.disk = host.disk();
        this.purge = new LogPurge(
                ctx.directory().resolve("archive"),
                ctx.snapshots().keep(),
                ctx.log().keepBytes());
        this.snapshots = snapshots;
        this.needed = new SlowestFollowerPosition(clusterDirectory, isLeader);
        this.task = PeriodicTask.shared(CHECK_INTERVAL_MS, this::check, host.errors());
    }

    /**
     * Deletes old log, snapshots and journal files if disk space is short at startup. Call after the archive was
     * checked, and before the consensus module starts.
     *
     * @throws ServerException if there is still no space for a snapshot.
     */
    public void reclaimAtStart() {
        if (HostDirectory.hasClusterState(ctx.directory()) && disk.shortfallBytes() > 0) {
            final LogPurge.Outcome outcome = purge(() -> LogPurge.UNBOUNDED, disk.shortfallBytes(), true);
            disk.reclaim();
            // The archive deletes files in the background.
            final long deadlineNs = System.nanoTime()
                    + (outcome.removedBytes() + outcome.removedSnapshots() > 0 ? RETRY_INTERVAL_NS : 0);
            boolean isWaiting = true;
            while (isWaiting && disk.freeBytes() < disk.neededForSnapshotBytes()) {
                isWaiting = System.nanoTime() - deadlineNs < 0 && task.pause(CHECK_INTERVAL_MS);
            }
        }
        final long freeBytes = disk.freeBytes();
        if (freeBytes < disk.neededForSnapshotBytes()) {
            final String message = "the disk of " + ctx.directory() + " is full: " + freeBytes
                    + " bytes are free, and a member needs " + disk.neededForSnapshotBytes()
                    + " to start; free space on it";
            throw isMostOfDiskLog() ? new LogFillsDiskException(message) : new ServerException(message);
        }
    }

    private boolean isMostOfDiskLog() {
        try (AeronArchive own = archive.connect()) {
            final RecordedLog log = RecordedLog.in(own);
            return log.end() - log.start() > ctx.directory().toFile().getTotalSpace() / 2;
        }
    }

    /** Starts the task, which must be closed before the archive. */
    public LogRetention start() {
        task.start();
        return this;
    }

    /**
     * Returns whether the last purge left disk space short, and a new snapshot would allow more log to be deleted.
     * False once another snapshot has been taken. Thread-safe.
     */
    public boolean wantsSnapshot() {
        return snapshotWantedAfter == snapshots.getAsLong();
    }

    private void check() {
        final long nowNs = System.nanoTime();
        final long taken = snapshots.getAsLong();
        final long shortfall = disk.unreclaimedBytes();
        shortfallSeen = Math.min(shortfallSeen, shortfall);
        final boolean isShorter =
                shortfall - shortfallSeen > (shortfallSeen == 0 ? 0 : ctx.log().segmentBytes() / PASSES_PER_SEGMENT);
        final boolean isRetryDue = needsRetry && nowNs - triedNs >= RETRY_INTERVAL_NS;
        if ((taken == snapshotsSeen && !isShorter && !isRetryDue) || !HostDirectory.hasClusterState(ctx.directory())) {
            return;
        }
        snapshotsSeen = taken;
        shortfallSeen = shortfall;
        triedNs = nowNs;
        // Stays set if the pass throws.
        needsRetry = true;
        final LogPurge.Outcome outcome =
                purge(disk.isNearlyFull() ? () -> LogPurge.UNBOUNDED : needed, shortfall, false);
        needsRetry = outcome.isHeldBack() || shortfall > 0;
        snapshotWantedAfter = outcome.wantsSnapshot() ? taken : NEVER;
    }

    private LogPurge.Outcome purge(
            final LongSupplier neededPosition, final long shortfallBytes, final boolean isStarting) {
        try (AeronArchive own = archive.connect();
                RecordingLog recordings = new RecordingLog(clusterDirectory, false)) {
            final LogPurge.Outcome outcome = purge.run(own, recordings, neededPosition, shortfallBytes, isStarting);
            disk.onSnapshot(outcome.snapshotBytes());
            if (outcome.removedBytes() > 0) {
                LOGGER.info(
                        "{} bytes of the replicated log and {} parts of old snapshots were removed; the log now begins at"
                                + " position {}",
                        outcome.removedBytes(),
                        outcome.removedSnapshots(),
                        outcome.logStart());
            }
            return outcome;
        } catch (final IOException e) {
            // A second flush could succeed without having written anything.
            task.end();
            throw new DiskFaults(ctx.directory()).failure(e);
        }
    }

    @Override
    public void close() {
        task.close(CLOSE_TIMEOUT_MS);
    }
}

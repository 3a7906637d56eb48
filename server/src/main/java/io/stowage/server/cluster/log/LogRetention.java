package io.stowage.server.cluster.log;

import io.aeron.archive.client.AeronArchive;
import io.aeron.cluster.RecordingLog;
import io.stowage.server.PeriodicTask;
import io.stowage.server.cluster.ClusterMemberContext;
import java.io.File;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.agrona.ErrorHandler;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets a member's archive shrink after each snapshot, and again later where somebody still needed what could go. A thread of its own,
 * which sleeps.
 */
public final class LogRetention implements AutoCloseable {
    private static final Logger LOGGER = LoggerFactory.getLogger(LogRetention.class);
    private static final String THREAD_NAME = "stowage-log-retention";
    private static final long CHECK_INTERVAL_MS = 500;
    private static final long RETRY_INTERVAL_NS = TimeUnit.SECONDS.toNanos(10);
    private static final long CLOSE_TIMEOUT_MS = 20_000;

    private final Supplier<AeronArchive.Context> archive;
    private final File clusterDirectory;
    private final LogPurge purge;
    private final LongSupplier snapshots;
    private final LongSupplier needed;
    private final PeriodicTask task;
    private long snapshotsSeen = -1;
    private boolean isToBeRepeated;
    private long triedNs;

    private LogRetention(
            final Supplier<AeronArchive.Context> archive,
            final File clusterDirectory,
            final LogPurge purge,
            final LongSupplier snapshots,
            final LongSupplier needed,
            final ErrorHandler errorHandler) {
        this.archive = archive;
        this.clusterDirectory = clusterDirectory;
        this.purge = purge;
        this.snapshots = snapshots;
        this.needed = needed;
        this.task = new PeriodicTask(THREAD_NAME, CHECK_INTERVAL_MS, this::look, errorHandler);
    }

    /**
     * Starts to look.
     *
     * @param archive      how to reach that of this process.
     * @param snapshots    that this member took part in since its start.
     * @param isLeader     whether it leads, and so knows what the others need.
     * @param errorHandler told what went wrong; it is tried again.
     * @return to be closed before the archive.
     */
    public static LogRetention start(
            final ClusterMemberContext ctx,
            final Supplier<AeronArchive.Context> archive,
            final File clusterDirectory,
            final LongSupplier snapshots,
            final BooleanSupplier isLeader,
            final ErrorHandler errorHandler) {
        final LogRetention retention = new LogRetention(
                archive,
                clusterDirectory,
                new LogPurge(ctx.snapshots().keep(), ctx.log().keepBytes()),
                snapshots,
                new LivingMembers(clusterDirectory, isLeader),
                errorHandler);
        retention.task.start();
        return retention;
    }

    private void look() {
        final long nowNs = System.nanoTime();
        final long taken = snapshots.getAsLong();
        if (taken == snapshotsSeen && !(isToBeRepeated && nowNs - triedNs >= RETRY_INTERVAL_NS)) {
            return;
        }
        snapshotsSeen = taken;
        triedNs = nowNs;
        // Stays so where it fails.
        isToBeRepeated = true;
        isToBeRepeated = purge();
    }

    private boolean purge() {
        if (!new File(clusterDirectory, RecordingLog.RECORDING_LOG_FILE_NAME).exists()) {
            return true;
        }
        try (AeronArchive own = AeronArchive.connect(archive.get());
                RecordingLog recordings = new RecordingLog(clusterDirectory, false)) {
            final LogPurge.Outcome outcome = purge.run(own, recordings, needed.getAsLong());
            if (outcome.removedBytes() > 0 || outcome.removedSnapshots() > 0) {
                LOGGER.info(
                        "{} bytes of the replicated log and {} parts of old snapshots were removed; the log now begins at"
                                + " position {}",
                        outcome.removedBytes(),
                        outcome.removedSnapshots(),
                        outcome.logStart());
            }
            return outcome.isHeldBack();
        }
    }

    @Override
    public void close() {
        task.close(CLOSE_TIMEOUT_MS);
    }
}

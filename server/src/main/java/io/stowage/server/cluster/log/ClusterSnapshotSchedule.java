package io.stowage.server.cluster.log;

import io.stowage.server.lifecycle.PeriodicTask;
import io.stowage.server.snapshot.DiskSpace;
import java.util.function.BooleanSupplier;
import java.util.function.LongPredicate;
import java.util.function.LongSupplier;
import org.agrona.ErrorHandler;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Triggers a snapshot on all members whenever the log has grown by the snapshot interval, which bounds the replay at
 * startup, or earlier under light load or to reclaim disk space. Only the leader can trigger one. Runs on its own
 * thread.
 */
public final class ClusterSnapshotSchedule implements AutoCloseable {
    private static final Logger LOGGER = LoggerFactory.getLogger(ClusterSnapshotSchedule.class);
    private static final long CHECK_INTERVAL_MS = 200;
    private static final long CLOSE_TIMEOUT_MS = 10_000;

    private final long intervalBytes;
    private final DiskSpace disk;
    private final LongPredicate isWantedEarly;
    private final LongSupplier position;
    private final LongSupplier loaded;
    private final LongSupplier snapshots;
    private final BooleanSupplier takeSnapshot;
    private final PeriodicTask task;
    private boolean wasSpaceShort;
    private long snapshotsSeen;
    private long lastSnapshotPosition;

    /**
     * Starts the schedule, which must be closed before the member.
     *
     * @param intervalBytes the log growth between snapshots.
     * @param isWantedEarly tests whether to take a snapshot before the interval has passed, given the log growth since
     *     the last one.
     * @param position supplies the log position that this member has applied.
     * @param loaded supplies the log position of the snapshot that this member started from.
     * @param snapshots supplies the number of snapshots that this member has taken.
     * @param takeSnapshot requests a snapshot; false if this member is not the leader or one is in progress.
     * @param errorHandler receives errors, after which the schedule continues.
     */
    public ClusterSnapshotSchedule(
            final long intervalBytes,
            final DiskSpace disk,
            final LongPredicate isWantedEarly,
            final LongSupplier position,
            final LongSupplier loaded,
            final LongSupplier snapshots,
            final BooleanSupplier takeSnapshot,
            final ErrorHandler errorHandler) {
        this.intervalBytes = intervalBytes;
        this.disk = disk;
        this.isWantedEarly = isWantedEarly;
        this.position = position;
        this.loaded = loaded;
        this.snapshots = snapshots;
        this.takeSnapshot = takeSnapshot;
        this.task = new PeriodicTask("stowage-cluster-snapshots", CHECK_INTERVAL_MS, this::check, errorHandler);
        task.start();
    }

    /**
     * Requests a snapshot if the log has grown by the interval or one is wanted early, provided that the
     * snapshot fits on the disk. Followers track the interval too, so that it does not restart after a failover.
     */
    private void check() {
        final long now = position.getAsLong();
        if (snapshots.getAsLong() != snapshotsSeen) {
            snapshotsSeen = snapshots.getAsLong();
            lastSnapshotPosition = now;
        }
        lastSnapshotPosition = Math.max(lastSnapshotPosition, loaded.getAsLong());
        final long grownBytes = now - lastSnapshotPosition;
        if ((grownBytes >= intervalBytes || isWantedEarly.test(grownBytes))
                && hasSpace()
                && takeSnapshot.getAsBoolean()) {
            LOGGER.info("all members take a snapshot at about position {}", now);
            lastSnapshotPosition = now;
        }
    }

    /**
     * Returns whether the disk has space for a snapshot, and warns once if not. Aeron Cluster terminates a member whose
     * snapshot does not fit.
     */
    private boolean hasSpace() {
        final long freeBytes = disk.freeBytes();
        final long neededBytes = disk.neededForSnapshotBytes();
        final boolean hasSpace = freeBytes >= neededBytes;
        if (!hasSpace && !wasSpaceShort) {
            LOGGER.warn(
                    "skipping the snapshot: the disk has {} bytes free, {} are needed; free space on the disks of all members",
                    freeBytes,
                    neededBytes);
        }
        wasSpaceShort = !hasSpace;
        return hasSpace;
    }

    @Override
    public void close() {
        task.close(CLOSE_TIMEOUT_MS);
    }
}

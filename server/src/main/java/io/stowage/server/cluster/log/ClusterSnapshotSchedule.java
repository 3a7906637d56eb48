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
 * Has all members save their state each time that so many bytes of log were applied since it was done last: a start then replays
 * no more than that, and whatever came since. Only the leader can ask for it. A thread of its own, which sleeps.
 */
public final class ClusterSnapshotSchedule implements AutoCloseable {
    private static final Logger LOGGER = LoggerFactory.getLogger(ClusterSnapshotSchedule.class);
    private static final String THREAD_NAME = "stowage-cluster-snapshots";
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
    private boolean isRoomMissed;
    private long snapshotsSeen;
    private long positionThen;

    private ClusterSnapshotSchedule(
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
        this.task = new PeriodicTask(THREAD_NAME, CHECK_INTERVAL_MS, this::look, errorHandler);
    }

    /**
     * Starts to look.
     *
     * @param intervalBytes of log from one snapshot to the next.
     * @param isWantedEarly whether a snapshot is needed to reclaim disk space, given the bytes of log since the last one.
     * @param position      of the cluster's log, as far as this member has applied it.
     * @param loaded        position in the log of the snapshot that this member began with.
     * @param snapshots     that this member took part in since its start.
     * @param takeSnapshot  asks for one; false where this member does not lead, or one is under way.
     * @param errorHandler  told what went wrong; it is tried again.
     * @return to be closed before the member.
     */
    public static ClusterSnapshotSchedule start(
            final long intervalBytes,
            final DiskSpace disk,
            final LongPredicate isWantedEarly,
            final LongSupplier position,
            final LongSupplier loaded,
            final LongSupplier snapshots,
            final BooleanSupplier takeSnapshot,
            final ErrorHandler errorHandler) {
        final ClusterSnapshotSchedule schedule = new ClusterSnapshotSchedule(
                intervalBytes, disk, isWantedEarly, position, loaded, snapshots, takeSnapshot, errorHandler);
        schedule.task.start();
        return schedule;
    }

    /** A follower counts along, so that it need not begin anew when it leads. */
    private void look() {
        final long now = position.getAsLong();
        if (snapshots.getAsLong() != snapshotsSeen) {
            snapshotsSeen = snapshots.getAsLong();
            positionThen = now;
        }
        positionThen = Math.max(positionThen, loaded.getAsLong());
        final long grownBytes = now - positionThen;
        if ((grownBytes >= intervalBytes || isWantedEarly.test(grownBytes))
                && hasRoom()
                && takeSnapshot.getAsBoolean()) {
            LOGGER.info("all members take a snapshot at about position {}", now);
            positionThen = now;
        }
    }

    /** Aeron Cluster ends a member whose snapshot does not fit. */
    private boolean hasRoom() {
        final long freeBytes = disk.freeBytes();
        final long neededBytes = disk.neededForSnapshotBytes();
        final boolean hasRoom = freeBytes >= neededBytes;
        if (!hasRoom && !isRoomMissed) {
            LOGGER.warn(
                    "skipping the snapshot: the disk has {} bytes free, {} are needed; free space on the disks of all members",
                    freeBytes,
                    neededBytes);
        }
        isRoomMissed = !hasRoom;
        return hasRoom;
    }

    @Override
    public void close() {
        task.close(CLOSE_TIMEOUT_MS);
    }
}

package io.stowage.server.cluster.log;

import io.stowage.codecs.wire.MemberStatus;
import io.stowage.server.cluster.config.ClusterMemberContext;
import io.stowage.server.config.Key;
import io.stowage.server.host.Host;
import io.stowage.server.lifecycle.PeriodicTask;
import java.io.File;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Triggers a snapshot on all members to bound the replay at startup, to reclaim disk space, or on request. Only the
 * leader can trigger one.
 */
public final class ClusterSnapshotSchedule implements AutoCloseable {
    private static final Logger LOGGER = LoggerFactory.getLogger(ClusterSnapshotSchedule.class);
    private static final long CHECK_INTERVAL_MS = 200;
    private static final long CLOSE_TIMEOUT_MS = 10_000;

    /** A member with a slower flush cannot keep up anyway, and must not postpone the snapshots of all. */
    private static final long HUNG_DISK_MICROS = 1_000_000;

    private final ClusterMemberContext ctx;
    private final Host host;
    private final SnapshotCost cost;
    private final LogRetention retention;
    private final LightLoadSnapshots lightLoad;
    private final PeriodicTask task;
    private boolean wasSpaceShort;

    /**
     * Starts the schedule, which must be closed before the member.
     *
     * @param position supplies the log position that this member has applied.
     * @param takeSnapshot requests a snapshot; false if this member is not the leader or one is in progress.
     */
    public ClusterSnapshotSchedule(
            final ClusterMemberContext ctx,
            final Host host,
            final SnapshotCost cost,
            final LogRetention retention,
            final Supplier<List<MemberStatus>> members,
            final LongSupplier position,
            final BooleanSupplier takeSnapshot) {
        this.ctx = ctx;
        this.host = host;
        this.cost = cost;
        this.retention = retention;
        lightLoad = new LightLoadSnapshots(ctx.log().earlySnapshotBytes(), System.nanoTime());
        final Runnable check = () -> {
            final boolean isDue = host.status().storage.isSnapshotRequested()
                    || (ctx.snapshots().isOn() && isDue(position.getAsLong(), members));
            if (isDue && hasSpace() && takeSnapshot.getAsBoolean()) {
                LOGGER.debug("all members take a snapshot at about position {}", position.getAsLong());
            }
        };
        task = PeriodicTask.shared(CHECK_INTERVAL_MS, check, host.errors());
        task.start();
    }

    private boolean isDue(final long position, final Supplier<List<MemberStatus>> members) {
        final long grownBytes =
                position - host.status().storage.snapshotPosition.get();
        // A follower with a full disk cannot trigger the snapshot that lets it delete its log.
        if (cost.unbatchedBytes(grownBytes) >= ctx.snapshots().intervalBytes()
                || retention.wantsSnapshot()
                || (grownBytes >= ctx.log().segmentBytes() / 2
                        && members.get().stream().anyMatch(MemberStatus::isDiskNearlyFull))) {
            return true;
        }
        if (ctx.config().isSet(Key.SNAPSHOT_INTERVAL_BYTES)
                || ctx.config().isSet(Key.CLUSTER_LOG_EARLY_SNAPSHOT_BYTES)) {
            return lightLoad.isDue(System.nanoTime(), position, grownBytes);
        }
        if (!cost.isWorthwhile(grownBytes)) {
            return false;
        }
        final long flushMicros = members.get().stream()
                .mapToLong(MemberStatus::flushMicros)
                .filter(micros -> micros < HUNG_DISK_MICROS)
                .reduce(0, Math::max);
        final File index = new LogFiles(ctx.directory()).recordingLog().toFile();
        return cost.isDue(System.nanoTime(), grownBytes, flushMicros * 1_000, index.length());
    }

    /**
     * Returns whether the disk has space for a snapshot, and warns once if not. Aeron Cluster terminates a member whose
     * snapshot does not fit.
     */
    private boolean hasSpace() {
        final long freeBytes = host.disk().freeBytes();
        final long neededBytes = host.disk().neededForSnapshotBytes();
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

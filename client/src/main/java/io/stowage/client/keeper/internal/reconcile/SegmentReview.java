package io.stowage.client.keeper.internal.reconcile;

import io.stowage.client.keeper.Extent;
import io.stowage.client.keeper.internal.basics.Extents;
import io.stowage.client.keeper.internal.cleanup.OrphanCollector;
import io.stowage.client.keeper.internal.cluster.Lease;
import io.stowage.client.keeper.internal.guard.Action;
import io.stowage.client.keeper.internal.guard.DeletionRules;
import io.stowage.client.keeper.internal.listing.DiskSegment;
import io.stowage.client.keeper.internal.listing.Listings;
import io.stowage.client.keeper.internal.listing.SegmentGenerations;
import io.stowage.client.keeper.internal.listing.Stray;
import io.stowage.client.keeper.internal.repair.Repairs;
import io.stowage.client.keeper.internal.safety.EvidenceCollector;
import io.stowage.client.keeper.internal.safety.GuardedTable;
import io.stowage.client.keeper.internal.table.TableAccess;
import io.stowage.client.keeper.internal.table.TableChange;
import io.stowage.client.keeper.internal.table.TableChange.Origin;
import io.stowage.client.keeper.internal.trust.TableDoubts;
import io.stowage.client.keeper.internal.writes.WriteGate;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Acts on what a {@link DiskComparison} finds about one segment. {@code began} is the sequence of its listing. */
@SuppressWarnings("doclint:missing")
public final class SegmentReview {
    private final TableAccess table;
    private final GuardedTable guardedTable;
    private final EvidenceCollector evidence;
    private final Listings listings;
    private final SegmentGenerations generations;
    private final TableDoubts doubts;
    private final Lease lease;
    private final WriteGate writes;
    private final OrphanCollector orphans;
    private final Repairs repairs;

    public SegmentReview(
            final TableAccess table,
            final GuardedTable guardedTable,
            final EvidenceCollector evidence,
            final Listings listings,
            final SegmentGenerations generations,
            final TableDoubts doubts,
            final Lease lease,
            final WriteGate writes,
            final OrphanCollector orphans,
            final Repairs repairs) {
        this.table = table;
        this.guardedTable = guardedTable;
        this.evidence = evidence;
        this.listings = listings;
        this.generations = generations;
        this.doubts = doubts;
        this.lease = lease;
        this.writes = writes;
        this.orphans = orphans;
        this.repairs = repairs;
    }

    /**
     * Handles a listed segment that the table does not have as current. It is reported if it may hold needed data, and
     * otherwise queued for deletion unless the table has it as stale. Returns false if the table has it.
     */
    boolean onStray(
            final int chunk,
            final DiskSegment segment,
            final @Nullable Extent extent,
            final long began,
            final long nowNs) {
        final long id = segment.extent();
        final Stray stray = listings.onFound(chunk, segment, extent, began, !lease.isStarted(), nowNs);
        // At startup, the extent's other disks may not have been listed yet. A copy changes its destination.
        final boolean canCompare = lease.isStarted() && !writes.isCopying(id);
        if (extent != null && stray.isInPlaceOf(extent)) {
            listings.setUnexplained(
                    stray,
                    canCompare
                            && !writes.isWriting(id)
                            && evidence.collect(extent).isNewer(evidence.describe(stray)));
            return false;
        }
        doubts.onUnreferenced(stray, extent);
        // Otherwise the guard judges the segment when its deletion is due.
        final boolean canJudge = canCompare || extent == null || segment.chunk() != chunk;
        final boolean isUnexplained = canJudge
                && DeletionRules.reasonToKeep(evidence.collect(id, extent, List.of()), evidence.describe(stray))
                        != null;
        listings.setUnexplained(stray, isUnexplained);
        if (!isUnexplained) {
            orphans.add(segment.withoutGeneration(), nowNs);
        }
        return true;
    }

    /** Handles a listed segment that the table had as current both before and after the listing, with the right shard. */
    void onCurrent(
            final DiskSegment segment,
            final DiskSegment before,
            final Extent extent,
            final long began,
            final long nowNs) {
        if (segment.generation() < before.generation()) {
            listings.onStray(segment.chunk(), segment, began);
        } else if (before.generation() == extent.generation()) {
            generations.onListed(extent, segment.chunk(), segment.generation(), nowNs);
        }
    }

    /** Returns the stale mark of a segment that was listed with the wrong shard, or null if it needs none any more. */
    @Nullable
    TableChange onWrongShard(final DiskSegment segment, final long began, final long nowNs) {
        final Extent extent = table.extent(segment.extent());
        if (extent == null || !segment.isCurrentIn(extent) || !segment.isOtherShard(extent)) {
            return null;
        }
        repairs.review(extent.id(), nowNs);
        final TableChange mark =
                guardedTable.markStale(extent, segment.chunk(), Action.StaleMark.Cause.WRONG_SHARD, Origin.KEEPER);
        // A stored mark records the table's generation for the segment, but the listed one may be higher.
        return mark == null ? null : mark.whenKnown(ignored -> listings.onStray(segment.chunk(), segment, began));
    }

    /**
     * Handles a segment that was expected, but is missing or outdated. Returns its stale mark, or null if the
     * extent cannot spare it.
     */
    @Nullable
    TableChange onMissing(final int chunk, final DiskSegment before, final long began, final long nowNs) {
        final Extent extent = table.extent(before.extent());
        if (extent == null
                || !Extents.isCurrentOn(extent, chunk)
                || extent.kind().tier() != before.tier()) {
            return TableChange.NEEDLESS;
        }
        listings.onMissing(extent.id(), chunk, began);
        doubts.onMissing(extent.id(), chunk);
        final TableChange mark =
                guardedTable.markStale(extent, chunk, Action.StaleMark.Cause.UNREADABLE, Origin.KEEPER);
        if (mark != null && mark.isStored()) {
            repairs.review(extent.id(), nowNs);
        }
        return mark;
    }
}

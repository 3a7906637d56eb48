package io.stowage.client.keeper.internal.reconcile;

import io.stowage.client.keeper.Extent;
import io.stowage.client.keeper.internal.calls.TableUnavailableException;
import io.stowage.client.keeper.internal.cluster.Lease;
import io.stowage.client.keeper.internal.guard.Action;
import io.stowage.client.keeper.internal.guard.Evidence;
import io.stowage.client.keeper.internal.guard.SegmentGuard;
import io.stowage.client.keeper.internal.guard.TableRules;
import io.stowage.client.keeper.internal.guard.Verdict.Permit;
import io.stowage.client.keeper.internal.listing.SegmentGenerations;
import io.stowage.client.keeper.internal.repair.Repairs;
import io.stowage.client.keeper.internal.safety.EvidenceCollector;
import io.stowage.client.keeper.internal.safety.GuardedTable;
import io.stowage.client.keeper.internal.table.TableAccess;
import io.stowage.client.keeper.internal.table.TableAccess.Raise;
import io.stowage.client.keeper.internal.table.TableChange;
import io.stowage.client.keeper.internal.trust.TableDoubts;
import io.stowage.client.keeper.internal.writes.WriteGate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.BiPredicate;

/**
 * Ends the differences that {@link SegmentGenerations} has found. Replicas follow the highest generation, unless the
 * keeper's own data path overrules it. Shards follow the highest that enough of them share. The table gets that
 * generation, and the other segments become stale. Without enough, everything is kept and reported.
 */
@SuppressWarnings("doclint:missing")
public final class SiblingCheck {
    private static final int CHECKS_PER_POLL = 256;

    /** The cost of one durable save, in checks. */
    private static final int SAVE_WORK = 16;

    private final TableAccess table;
    private final GuardedTable guardedTable;
    private final EvidenceCollector evidence;
    private final SegmentGenerations generations;
    private final TableDoubts doubts;
    private final Lease lease;
    private final WriteGate writes;
    private final Repairs repairs;
    private BiPredicate<Extent, List<Long>> overrulesHighest = (_, _) -> false;

    public SiblingCheck(
            final TableAccess table,
            final GuardedTable guardedTable,
            final EvidenceCollector evidence,
            final SegmentGenerations generations,
            final TableDoubts doubts,
            final Lease lease,
            final WriteGate writes,
            final Repairs repairs) {
        this.table = table;
        this.guardedTable = guardedTable;
        this.evidence = evidence;
        this.generations = generations;
        this.doubts = doubts;
        this.lease = lease;
        this.writes = writes;
        this.repairs = repairs;
    }

    /** Sets who may end a difference between replicas in favour of a lower generation, by a write. */
    public void setDataPath(final BiPredicate<Extent, List<Long>> overrules) {
        overrulesHighest = overrules;
    }

    public int poll(final long nowNs) {
        // A new generation makes the extent's writes wait for the table.
        if (table.isUnresponsive()) {
            return 0;
        }
        int work = 0;
        final List<Raise> raised = new ArrayList<>();
        for (Long id;
                work < CHECKS_PER_POLL
                        && table.acceptsOwnChange(raised.size())
                        && (id = generations.nextDue(nowNs)) != null;
                work++) {
            try {
                final Extent extent = table.extent(id);
                if (extent == null || generations.isSettled(extent)) {
                    generations.forget(id);
                } else if (!writes.isWriting(id)
                        && !writes.isCopying(id)
                        && !table.hasOpenChange(id)
                        && generations.awaitConfirmation(extent)) {
                    work += settle(extent, raised, nowNs);
                }
            } catch (final TableUnavailableException ignored) {
                // It is already scheduled again.
            }
        }
        table.saveGenerations(raised);
        return work;
    }

    /** Saves the outcome, or adds it to {@code raised} if it can share a commit. Returns the cost. */
    private int settle(final Extent extent, final List<Raise> raised, final long nowNs) {
        final Evidence known = evidence.collect(extent);
        final List<Long> listed = TableRules.voters(known).stream()
                .map(Evidence.Segment::generation)
                .toList();
        if (listed.stream().allMatch(each -> each == extent.generation())) {
            onSettled(extent, nowNs);
            return 0;
        }
        if (extent.kind().dataShards() == 0 && overrulesHighest.test(extent, listed)) {
            return 0;
        }
        final long agreed =
                SegmentGenerations.highestShared(listed, extent.kind().needed());
        final boolean allAgree = listed.stream().distinct().count() == 1;
        if (!(SegmentGuard.judge(known, new Action.Settlement(agreed)) instanceof Permit)) {
            if (!allAgree) {
                generations.onConflict(extent.id());
            }
            return 0;
        }
        if (lease.isStarted() && !table.hasJustStored()) {
            // A flush holds no writes, so it tests the table first. The extent is due again in a second.
            table.saveAgain(extent);
            return SAVE_WORK;
        }
        if (allAgree) {
            raised.add(new Raise(extent, agreed));
            return table.isAsync() || table.overridesSaveTogether() ? 0 : SAVE_WORK;
        }
        if (Collections.min(listed) < agreed) {
            doubts.onBehind(extent.id(), agreed);
        }
        final TableChange change = guardedTable.settle(extent, agreed);
        if (change != null) {
            change.whenKnown(isStored -> {
                if (isStored) {
                    onSettled(extent, nowNs);
                }
            });
        }
        return SAVE_WORK;
    }

    private void onSettled(final Extent extent, final long nowNs) {
        generations.forget(extent.id());
        repairs.review(extent.id(), nowNs);
    }
}

package io.stowage.client.keeper.internal.tiering;

import io.stowage.client.keeper.Extent;
import io.stowage.client.keeper.internal.calls.TableUnavailableException;
import io.stowage.client.keeper.internal.cleanup.OrphanCollector;
import io.stowage.client.keeper.internal.cluster.ChunkMap;
import io.stowage.client.keeper.internal.guard.Action;
import io.stowage.client.keeper.internal.guard.Verdict;
import io.stowage.client.keeper.internal.guard.Verdict.Permit;
import io.stowage.client.keeper.internal.listing.DiskAccess;
import io.stowage.client.keeper.internal.repair.Repairs;
import io.stowage.client.keeper.internal.safety.GuardedTable;
import io.stowage.client.keeper.internal.safety.Permits;
import io.stowage.client.keeper.internal.table.ExtentAccounting;
import io.stowage.client.keeper.internal.table.Policies;
import io.stowage.client.keeper.internal.table.TableAccess;
import io.stowage.client.keeper.internal.table.TableChange;
import io.stowage.client.keeper.internal.tiering.ConversionPlan.Step;
import io.stowage.client.keeper.internal.writes.WriteGate;
import io.stowage.client.space.internal.ManagerProtocol;

/**
 * Takes a {@link ConversionJob} that changes a replica count from RESERVED to its end. It adds or drops one replica in the
 * table; repairs and orphan collection do the rest.
 */
@SuppressWarnings("doclint:missing")
public final class ReplicaCounts {
    private final ConversionJobs jobs;
    private final ConversionSpread spread;
    private final ExtentAccounting accounting;
    private final GuardedTable guardedTable;
    private final Permits permits;
    private final ChunkMap chunks;
    private final Policies policies;
    private final DiskAccess disks;
    private final WriteGate writes;
    private final OrphanCollector orphans;
    private final Repairs repairs;
    private final TableAccess table;

    public ReplicaCounts(
            final ConversionJobs jobs,
            final ConversionSpread spread,
            final ExtentAccounting accounting,
            final GuardedTable guardedTable,
            final Permits permits,
            final ChunkMap chunks,
            final Policies policies,
            final DiskAccess disks,
            final WriteGate writes,
            final OrphanCollector orphans,
            final Repairs repairs,
            final TableAccess table) {
        this.jobs = jobs;
        this.spread = spread;
        this.accounting = accounting;
        this.guardedTable = guardedTable;
        this.permits = permits;
        this.chunks = chunks;
        this.policies = policies;
        this.disks = disks;
        this.writes = writes;
        this.orphans = orphans;
        this.repairs = repairs;
        this.table = table;
    }

    void begin(final ManagerProtocol protocol, final ConversionJob job, final Extent extent, final long nowNs) {
        if (table.isUnresponsive() || table.hasOpenChange(extent.id())) {
            job.onHeldUp(TableUnavailableException.BUSY);
            return;
        }
        if (job.plan().step() == Step.ADD_REPLICA) {
            add(protocol, job, extent, nowNs);
            return;
        }
        final int surplus = spread.surplus(extent, policies.policy(extent));
        switch (permits.request(extent, new Action.ReplicaDrop(surplus, job.plannedAt()))) {
            case Verdict.Refusal refusal ->
                jobs.giveUp(protocol, job, refusal.rule().text(), nowNs);
            case Verdict.Wait wait -> job.onHeldUp(wait.rule().text());
            case Permit ignored
            when !isQuiet(protocol, extent) ->
                jobs.giveUp(protocol, job, "the extent is being written, or one of its nodes may stop", nowNs);
            case Permit ignored -> drop(protocol, job, extent, surplus, nowNs);
        }
    }

    private void add(final ManagerProtocol protocol, final ConversionJob job, final Extent extent, final long nowNs) {
        job.onSaving();
        accounting
                .addReplica(extent, job.destinations().getFirst(), job.version())
                .whenKnown(isStored -> end(protocol, job, isStored, nowNs));
        repairs.review(extent.id(), nowNs);
    }

    /** Returns false during a write, and if a node may have been cleared to stop on the basis of a replica that would go. */
    private boolean isQuiet(final ManagerProtocol protocol, final Extent extent) {
        return chunks.isCurrent(protocol)
                && !writes.isWriting(extent.id())
                && extent.currentChunks().stream().noneMatch(protocol::isInMaintenance);
    }

    /** Removes the surplus replica from the table, releases its space and queues it for deletion. */
    private void drop(
            final ManagerProtocol protocol,
            final ConversionJob job,
            final Extent extent,
            final int chunk,
            final long nowNs) {
        job.onSaving();
        final TableChange change = guardedTable.dropReplica(extent, chunk, job.plannedAt());
        if (change == null) {
            end(protocol, job, false, nowNs);
        } else {
            change.whenKnown(isStored -> {
                if (isStored) {
                    accounting.drop(protocol, extent, extent.segments().get(extent.indexOf(chunk)));
                    orphans.add(disks.segment(extent.id(), extent.kind(), chunk, 0), nowNs);
                }
                end(protocol, job, isStored, nowNs);
            });
        }
        repairs.review(extent.id(), nowNs);
    }

    private void end(
            final ManagerProtocol protocol, final ConversionJob job, final boolean isStored, final long nowNs) {
        if (isStored) {
            jobs.finish(protocol, job, nowNs);
        } else {
            jobs.giveUp(protocol, job, "the table has not stored the replica count", nowNs);
        }
    }
}

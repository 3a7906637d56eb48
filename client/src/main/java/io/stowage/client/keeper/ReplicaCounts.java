package io.stowage.client.keeper;

import io.stowage.client.keeper.internal.guard.Action;
import io.stowage.client.keeper.internal.guard.Verdict;
import io.stowage.client.space.ExtentProtocol;
import java.io.IOException;

/** Adds or drops one replica in the table, for a conversion. Repairs and orphan collection do the rest. */
final class ReplicaCounts {
    private final ExtentAccounting accounting;
    private final GuardedTable guardedTable;
    private final Permits permits;
    private final ChunkMap chunks;
    private final DiskAccess disks;
    private final WriteGate writes;
    private final OrphanCollector orphans;
    private final CallDispatcher calls;

    ReplicaCounts(
            final ExtentAccounting accounting,
            final GuardedTable guardedTable,
            final Permits permits,
            final ChunkMap chunks,
            final DiskAccess disks,
            final WriteGate writes,
            final OrphanCollector orphans,
            final CallDispatcher calls) {
        this.accounting = accounting;
        this.guardedTable = guardedTable;
        this.permits = permits;
        this.chunks = chunks;
        this.disks = disks;
        this.writes = writes;
        this.orphans = orphans;
        this.calls = calls;
    }

    void add(final ConversionJob job, final Extent extent, final TableAccess.Outcome outcome) {
        try {
            accounting.addReplica(extent, job.destinations.getFirst(), job.version, outcome);
        } catch (final IOException notSaved) {
            calls.reportThrottled("save extent " + extent.id(), notSaved);
        }
    }

    Verdict judgeDrop(final ConversionJob job, final Extent extent) {
        return permits.request(extent, new Action.ReplicaDrop(job.since));
    }

    /** Returns false during a write, and if a node may have been cleared to stop on the basis of a replica that would go. */
    boolean isQuiet(final ExtentProtocol protocol, final Extent extent) {
        return chunks.isCurrent(protocol)
                && !writes.isWriting(extent.id())
                && extent.currentChunks().stream().noneMatch(protocol::isInMaintenance);
    }

    /** Removes the replica on a chunk from the table, releases its space and queues it for deletion. */
    void drop(
            final ExtentProtocol protocol,
            final ConversionJob job,
            final Extent extent,
            final int chunk,
            final long nowNs,
            final TableAccess.Outcome outcome) {
        try {
            final boolean isPermitted = guardedTable.dropReplica(extent, chunk, job.since, isStored -> {
                if (isStored) {
                    accounting.drop(protocol, extent, extent.segments().get(extent.indexOf(chunk)));
                    orphans.add(disks.segment(extent.id(), extent.kind(), chunk, 0), nowNs);
                }
                outcome.onKnown(isStored);
            });
            if (!isPermitted) {
                outcome.onKnown(false);
            }
        } catch (final IOException notSaved) {
            calls.reportThrottled("save extent " + extent.id(), notSaved);
        }
    }
}

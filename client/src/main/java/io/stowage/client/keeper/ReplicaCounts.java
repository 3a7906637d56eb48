package io.stowage.client.keeper;

import io.stowage.client.keeper.SegmentGuard.Verdict;
import io.stowage.client.space.ExtentProtocol;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Adds or drops one replica in the table, for {@link Conversions}. Repairs and orphan collection do the rest. */
record ReplicaCounts(KeeperComponents components, ConversionSpread spread) {
    boolean awaitsListings(final ConversionJob job, final Extent extent) {
        return job.plan.step() == ConversionPlan.Step.DROP_REPLICA
                && components.guard().judgeDrop(extent, job.since) == Verdict.WAIT;
    }

    /** Returns the extent with the job's replica count, or null if it cannot spare a replica now. */
    @Nullable
    Extent resize(final ExtentProtocol protocol, final ConversionJob job, final Extent extent) {
        final List<Segment> segments = new ArrayList<>(extent.segments());
        if (job.plan.step() == ConversionPlan.Step.ADD_REPLICA) {
            segments.add(new Segment(job.destinations.getFirst(), true));
        } else if (mayDrop(protocol, job, extent)) {
            segments.remove(extent.indexOf(spread.surplus(extent, components.policy(extent))));
        } else {
            return null;
        }
        return new Extent(extent.id(), job.plan.target(), extent.generation(), segments);
    }

    /** A node may have been cleared to stop on the basis of the replica that would go. */
    private boolean mayDrop(final ExtentProtocol protocol, final ConversionJob job, final Extent extent) {
        return components.chunks().isCurrent(protocol)
                && !components.writes().isWriting(extent.id())
                && components.guard().judgeDrop(extent, job.since) == Verdict.ALLOWED
                && extent.currentChunks().stream().noneMatch(protocol::isInMaintenance);
    }

    void save(
            final ExtentProtocol protocol,
            final Extent before,
            final Extent after,
            final long version,
            final long nowNs,
            final TableAccess.Outcome outcome) {
        final List<Segment> dropped = new ArrayList<>(before.segments());
        dropped.removeAll(after.segments());
        try {
            components.accounting().change(before, after, isStored -> {
                if (isStored && dropped.isEmpty()) {
                    components.accounting().recordVersion(after.id(), version);
                } else if (isStored) {
                    components.accounting().drop(protocol, before, dropped.getFirst());
                    components
                            .orphans()
                            .add(
                                    components
                                            .disks()
                                            .segment(
                                                    before.id(),
                                                    before.kind(),
                                                    dropped.getFirst().chunk(),
                                                    0),
                                    nowNs);
                }
                outcome.onKnown(isStored);
            });
        } catch (final IOException notSaved) {
            components.calls().reportThrottled("save extent " + before.id(), notSaved);
        }
    }
}

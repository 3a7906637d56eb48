package io.stowage.client.keeper.internal.repair;

import io.stowage.client.keeper.Copy;
import io.stowage.client.keeper.Extent;
import io.stowage.client.keeper.JobState;
import io.stowage.client.keeper.internal.basics.CounterValues;
import io.stowage.client.keeper.internal.basics.KeeperSettings;
import io.stowage.client.keeper.internal.cleanup.OrphanCollector;
import io.stowage.client.keeper.internal.listing.DiskAccess;
import io.stowage.client.keeper.internal.listing.DiskSegment;
import io.stowage.client.keeper.internal.listing.Listings;
import io.stowage.client.keeper.internal.repair.RunningCopies.Outcome;
import io.stowage.client.keeper.internal.writes.WriteGate;
import io.stowage.client.space.internal.ManagerProtocol;
import java.util.function.IntConsumer;

/** Ends the attempt of a {@link RepairJob}: releases what it holds, and queues the segment that is left over for deletion. */
@SuppressWarnings("doclint:missing")
public final class RepairOutcomes {
    private final RepairJobs jobs;
    private final RunningCopies running;
    private final RetryPause pause;
    private final Listings listings;
    private final DiskAccess disks;
    private final OrphanCollector orphans;
    private final WriteGate writes;
    private final CounterValues counters;
    private final KeeperSettings settings;
    private final IntConsumer suspectListener;

    public RepairOutcomes(
            final RepairJobs jobs,
            final RunningCopies running,
            final RetryPause pause,
            final Listings listings,
            final DiskAccess disks,
            final OrphanCollector orphans,
            final WriteGate writes,
            final CounterValues counters,
            final KeeperSettings settings,
            final IntConsumer suspectListener) {
        this.jobs = jobs;
        this.running = running;
        this.pause = pause;
        this.listings = listings;
        this.disks = disks;
        this.orphans = orphans;
        this.writes = writes;
        this.counters = counters;
        this.settings = settings;
        this.suspectListener = suspectListener;
    }

    /** Ends an attempt that the table has stored. {@code before} is the entry that it has replaced. */
    void onSaved(final RepairJob job, final Extent before, final long nowNs) {
        job.history().onSaved();
        pause.onSaved(job.plan(), nowNs);
        jobs.onSaved(job.extent());
        end(job, Outcome.SAVED, "a segment was copied", nowNs, nowNs);
        final DiskSegment replaced =
                segment(job, before.segments().get(job.plan().index()).chunk());
        if (job.plan().isMove()) {
            orphans.onMoved(replaced, before);
        }
        orphans.add(replaced, nowNs);
    }

    /** Ends an attempt without blaming its chunks, and has the extent planned again at {@code reviewAtNs}. */
    void onGivenUp(
            final ManagerProtocol protocol,
            final RepairJob job,
            final String reason,
            final long reviewAtNs,
            final long nowNs) {
        endUnsaved(protocol, job, Outcome.GIVEN_UP, reason, reviewAtNs, nowNs);
    }

    private void endUnsaved(
            final ManagerProtocol protocol,
            final RepairJob job,
            final Outcome outcome,
            final String reason,
            final long reviewAtNs,
            final long nowNs) {
        final boolean hasCopied = job.state() != JobState.RESERVED;
        final boolean isUnsealed = hasCopied && job.attempt().progress().isUnsealed();
        release(protocol, job);
        end(job, outcome, reason, reviewAtNs, nowNs);
        if (isUnsealed) {
            orphans.addUnsealed(segment(job, job.reposition().destination()), nowNs);
        } else if (hasCopied) {
            orphans.add(segment(job, job.reposition().destination()), nowNs);
        }
    }

    /** Ends an attempt, delays the next one, and has the disks that it used compared with the table. */
    void onFailed(final ManagerProtocol protocol, final RepairJob job, final String reason, final long nowNs) {
        final boolean hasCopied = job.state() != JobState.RESERVED;
        countFailure(protocol, job, reason, nowNs);
        endUnsaved(protocol, job, Outcome.FAILED, reason, nowNs, nowNs);
        if (hasCopied) {
            suspectDisks(job);
        }
    }

    private void countFailure(
            final ManagerProtocol protocol, final RepairJob job, final String reason, final long nowNs) {
        final RepairHistory history = job.owner().history();
        final int destination = job.reposition().destination();
        history.endLastResort();
        if (job.overtaken() != null) {
            history.onSiblingFailed();
        } else if (!job.isOptionalMove()) {
            if (history.failsRepeatedly() && (job.hasWaitedForSlot() || running.holdsBackOthers(protocol))) {
                pause.onFailed(job.plan(), history, nowNs);
            }
            history.onFailed(job.plan(), destination, reason, settings.minRedundancy, nowNs);
            if (history.failsRepeatedly()) {
                jobs.onFailing(job.extent(), destination);
                jobs.reviewBlocked(job.extent(), nowNs + RepairJobs.RECHECK_NS);
            }
        }
    }

    private void suspectDisks(final RepairJob job) {
        final Copy copy = job.attempt().copy();
        final int destination = copy.destination().id();
        if (copy.extent().indexOf(destination) >= 0) {
            suspectListener.accept(destination);
            listings.onCopyFailed(
                    segment(job, destination), job.attempt().progress().hasFailedToCreate());
        }
        copy.sources().forEach(source -> suspectListener.accept(source.id()));
    }

    private static void release(final ManagerProtocol protocol, final RepairJob job) {
        if (job.state() != JobState.ABANDONED) {
            protocol.endReposition(job.reposition(), false);
        }
    }

    private void end(
            final RepairJob job, final Outcome outcome, final String reason, final long reviewAtNs, final long nowNs) {
        if (job.state() != JobState.RESERVED) {
            counters.onCopyEnded(
                    outcome == Outcome.SAVED,
                    job.attempt().progress().isCancelled(),
                    job.plan().kind().segmentBytes());
            running.remove(job.extent(), outcome, nowNs);
            job.requireListingsAfter(listings.sequence());
            writes.onCopyEnded(job.extent());
        }
        if (jobs.isRegistered(job)) {
            job.onAttemptEnded(reason);
        } else {
            job.onEnded(reason);
        }
        jobs.review(job.extent(), reviewAtNs);
    }

    private DiskSegment segment(final RepairJob job, final int chunk) {
        return disks.segment(job.extent(), job.plan().kind(), chunk, 0);
    }
}

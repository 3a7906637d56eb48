package io.stowage.client.keeper.internal.repair;

import io.stowage.client.keeper.Chunk;
import io.stowage.client.keeper.Copy;
import io.stowage.client.keeper.Extent;
import io.stowage.client.keeper.JobState;
import io.stowage.client.keeper.internal.basics.ApiFactory;
import io.stowage.client.keeper.internal.basics.Extents;
import io.stowage.client.keeper.internal.calls.CallDispatcher;
import io.stowage.client.keeper.internal.calls.TableUnavailableException;
import io.stowage.client.keeper.internal.cleanup.OrphanCollector;
import io.stowage.client.keeper.internal.cluster.ChunkMap;
import io.stowage.client.keeper.internal.copy.ChunkChoice;
import io.stowage.client.keeper.internal.copy.DestinationCheck;
import io.stowage.client.keeper.internal.guard.Action.Overwrite;
import io.stowage.client.keeper.internal.guard.Evidence.Place;
import io.stowage.client.keeper.internal.guard.OverwriteRules;
import io.stowage.client.keeper.internal.guard.Verdict;
import io.stowage.client.keeper.internal.guard.Verdict.Permit;
import io.stowage.client.keeper.internal.listing.DiskAccess;
import io.stowage.client.keeper.internal.safety.EvidenceCollector;
import io.stowage.client.keeper.internal.safety.Permits;
import io.stowage.client.keeper.internal.table.ExtentAccounting;
import io.stowage.client.keeper.internal.table.TableAccess;
import io.stowage.client.keeper.internal.trust.Fencing;
import io.stowage.client.keeper.internal.writes.CopyProgress;
import io.stowage.client.keeper.internal.writes.WriteGate;
import io.stowage.client.space.internal.ManagerProtocol;
import io.stowage.codecs.ApplicationCall;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Takes a {@link RepairJob} from its grant to the end of its attempt: asks the guard, has the application copy the
 * segment, and saves the result. The extent may change at any time, so it is looked up again before each step.
 */
@SuppressWarnings("doclint:missing")
public final class RepairCopier {
    /** How long a granted copy keeps its slots while it waits for the guard. */
    private static final long MAX_HOLD_NS = TimeUnit.SECONDS.toNanos(2);

    private final RepairJobs jobs;
    private final RepairPlanner planner;
    private final RunningCopies running;
    private final RepairOutcomes outcomes;
    private final ExtentAccounting accounting;
    private final TableAccess table;
    private final ChunkMap chunks;
    private final ChunkChoice choice;
    private final DiskAccess disks;
    private final Permits permits;
    private final EvidenceCollector evidence;
    private final DestinationCheck destinations;
    private final OrphanCollector orphans;
    private final WriteGate writes;
    private final Fencing fencing;
    private final CallDispatcher calls;
    private long nowNs;

    public RepairCopier(
            final RepairJobs jobs,
            final RepairPlanner planner,
            final RunningCopies running,
            final RepairOutcomes outcomes,
            final ExtentAccounting accounting,
            final TableAccess table,
            final ChunkMap chunks,
            final ChunkChoice choice,
            final DiskAccess disks,
            final Permits permits,
            final EvidenceCollector evidence,
            final DestinationCheck destinations,
            final OrphanCollector orphans,
            final WriteGate writes,
            final Fencing fencing,
            final CallDispatcher calls) {
        this.jobs = jobs;
        this.planner = planner;
        this.running = running;
        this.outcomes = outcomes;
        this.accounting = accounting;
        this.table = table;
        this.chunks = chunks;
        this.choice = choice;
        this.disks = disks;
        this.permits = permits;
        this.evidence = evidence;
        this.destinations = destinations;
        this.orphans = orphans;
        this.writes = writes;
        this.fencing = fencing;
        this.calls = calls;
    }

    void onPoll(final long timeNs) {
        nowNs = timeNs;
    }

    /** Advances a RESERVED job. Returns false if it is still in that state. */
    boolean begin(final ManagerProtocol protocol, final RepairJob job) {
        final Extent extent = accounting.extent(job.extent());
        final int destination = job.reposition().destination();
        if (extent == null || writes.isCopying(job.extent()) || !planner.isStillWanted(job, extent)) {
            return giveUp(protocol, job, "its plan has changed");
        }
        if (nowNs - job.reservedAtNs() > MAX_HOLD_NS) {
            return giveUp(protocol, job, job.status().reason());
        }
        if (!chunks.isCurrent(protocol) || !chunks.containsOrRefresh(destination)) {
            return giveUp(protocol, job, "the state of its chunks is not known");
        }
        final Overwrite overwrite = new Overwrite(
                job.sources(choice.sources(extent)),
                List.of(new Place(destination, disks.tierOf(extent.kind()))),
                job.plannedAt(),
                job.history().isLastResort());
        switch (permits.request(extent, overwrite)) {
            case Verdict.Refusal refusal -> {
                calls.reportThrottled(
                        describe(job), new IllegalStateException(refusal.rule().text()));
                outcomes.onFailed(protocol, job, refusal.rule().text(), nowNs);
            }
            case Verdict.Wait wait -> job.onHeldUp(wait.rule().text());
            case Permit ignored
            when orphans.isDeleting(job.extent(), List.of(destination)) ->
                job.onHeldUp("a deletion at its destination has not returned");
            case Permit ignored when table.isUnresponsive() -> job.onHeldUp(TableUnavailableException.BUSY);
            case Permit permit -> startCopy(protocol, job, extent, overwrite, permit);
        }
        return job.state() != JobState.RESERVED;
    }

    private boolean giveUp(final ManagerProtocol protocol, final RepairJob job, final String reason) {
        outcomes.onGivenUp(protocol, job, reason, nowNs + RepairJobs.RECHECK_NS, nowNs);
        return true;
    }

    private void startCopy(
            final ManagerProtocol protocol,
            final RepairJob job,
            final Extent extent,
            final Overwrite overwrite,
            final Permit permit) {
        final int destination = job.reposition().destination();
        if (OverwriteRules.isUnprotected(evidence.collect(extent), overwrite)) {
            running.onUnprotected(job.extent(), nowNs);
        }
        final List<Chunk> sources =
                overwrite.sources().stream().map(this::chunk).toList();
        final CopyProgress progress = new CopyProgress(
                extent, sources, List.of(chunk(destination)), extent.kind().dataShards() == 0);
        final Copy copy = ApiFactory.INSTANCE.copy(
                extent, job.plan().index(), sources, chunk(destination), fencing.next(), progress);
        job.onCopyStarted(new RepairJob.Attempt(copy, progress, chunks.incarnation(destination)));
        final RepairJob owner = jobs.register(job);
        if (owner != null) {
            owner.history().setOvertaken(!owner.equals(job));
            RepairJobs.withdrawSiblings(protocol, owner);
        }
        writes.onCopyStarted(job.extent(), progress);
        running.add(job, nowNs);
        calls.start(
                ApplicationCall.COPY,
                destination,
                describe(job),
                () -> destinations.copy(permit, copy, progress, job::onCopied),
                generation -> store(protocol, job, generation),
                () -> outcomes.onFailed(protocol, job, "the copy to chunk " + destination + " has failed", nowNs));
    }

    private void store(final ManagerProtocol protocol, final RepairJob job, final long generation) {
        final Extent extent;
        try {
            extent = accounting.extent(job.extent());
        } catch (final TableUnavailableException ignored) {
            outcomes.onFailed(protocol, job, TableUnavailableException.REASON, nowNs);
            return;
        }
        final String flaw = extent == null ? "the extent was deleted" : flawOf(job, extent, generation);
        if (flaw != null) {
            outcomes.onFailed(protocol, job, flaw, nowNs);
        } else if (isRiskyReplacement(protocol, job, Objects.requireNonNull(extent))) {
            outcomes.onGivenUp(protocol, job, "its destination may be down or about to stop", nowNs, nowNs);
        } else if (table.isUnresponsive() || table.hasOpenChange(job.extent())) {
            // Writes wait during the save, so an unresponsive table would hold them until it recovers.
            // The outcome of an open change may invalidate the copy.
            outcomes.onGivenUp(protocol, job, TableUnavailableException.BUSY, nowNs, nowNs);
        } else {
            save(protocol, job, extent, generation);
        }
    }

    /** Returns why a finished copy may lack data, or null if it is good. */
    private @Nullable String flawOf(final RepairJob job, final Extent extent, final long generation) {
        final RepairJob.Attempt attempt = job.attempt();
        if (job.state() == JobState.ABANDONED) {
            return "the copy was abandoned";
        }
        if (generation < extent.generation()) {
            return "the copy has missed a write";
        }
        // The disk comparison after the destination's restart did not check this segment.
        if (chunks.incarnation(job.reposition().destination()) != attempt.destinationIncarnation()) {
            return "its destination has restarted";
        }
        final boolean areSourcesCurrent =
                attempt.copy().sources().stream().allMatch(source -> Extents.isCurrentOn(extent, source.id()));
        return areSourcesCurrent ? null : "a source has become stale";
    }

    /**
     * Returns whether the copy would replace a good segment although its destination may have failed, or its node may
     * have been cleared to stop on the basis of that segment.
     */
    private boolean isRiskyReplacement(final ManagerProtocol protocol, final RepairJob job, final Extent extent) {
        final int replaced = job.plan().chunk();
        final int destination = job.reposition().destination();
        // The chunk of a segment that is being rebuilt may have come back.
        final boolean replacesGoodSegment =
                job.plan().isMove() || (Extents.isCurrentOn(extent, replaced) && chunks.isAlive(replaced));
        return replacesGoodSegment
                && (!chunks.isCurrent(protocol)
                        || protocol.isInMaintenance(destination)
                        || !chunks.isAlive(destination));
    }

    private void save(final ManagerProtocol protocol, final RepairJob job, final Extent extent, final long generation) {
        // Unlike a replica, a shard with an unfinished write cannot refresh its siblings, so its generation must not
        // make them stale.
        final long savedGeneration = extent.kind().dataShards() == 0 ? generation : extent.generation();
        job.onSaving();
        accounting
                .replace(protocol, extent, job.plan().index(), savedGeneration, job.reposition())
                .whenKnown(isStored -> {
                    if (isStored) {
                        outcomes.onSaved(job, extent, nowNs);
                    } else {
                        outcomes.onFailed(protocol, job, "the table has not stored the copy", nowNs);
                    }
                });
    }

    private static String describe(final RepairJob job) {
        return "copy a segment of extent " + job.extent() + " to chunk "
                + job.reposition().destination();
    }

    private Chunk chunk(final int id) {
        return Objects.requireNonNull(chunks.get(id));
    }
}

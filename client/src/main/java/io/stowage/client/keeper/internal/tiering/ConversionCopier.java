package io.stowage.client.keeper.internal.tiering;

import io.stowage.client.keeper.Chunk;
import io.stowage.client.keeper.Conversion;
import io.stowage.client.keeper.Extent;
import io.stowage.client.keeper.Segment;
import io.stowage.client.keeper.internal.basics.ApiFactory;
import io.stowage.client.keeper.internal.calls.CallDispatcher;
import io.stowage.client.keeper.internal.calls.TableUnavailableException;
import io.stowage.client.keeper.internal.cleanup.OrphanCollector;
import io.stowage.client.keeper.internal.cluster.ChunkMap;
import io.stowage.client.keeper.internal.cluster.ReportRequests;
import io.stowage.client.keeper.internal.copy.ChunkChoice;
import io.stowage.client.keeper.internal.copy.DestinationCheck;
import io.stowage.client.keeper.internal.guard.Verdict;
import io.stowage.client.keeper.internal.guard.Verdict.Permit;
import io.stowage.client.keeper.internal.listing.DiskAccess;
import io.stowage.client.keeper.internal.repair.Repairs;
import io.stowage.client.keeper.internal.safety.Permits;
import io.stowage.client.keeper.internal.table.ExtentAccounting;
import io.stowage.client.keeper.internal.table.TableAccess;
import io.stowage.client.keeper.internal.table.TableChange;
import io.stowage.client.keeper.internal.trust.Fencing;
import io.stowage.client.keeper.internal.writes.CopyProgress;
import io.stowage.client.keeper.internal.writes.WriteGate;
import io.stowage.client.space.internal.ManagerProtocol;
import io.stowage.codecs.ApplicationCall;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.function.IntConsumer;

/**
 * Takes a {@link ConversionJob} that changes a tier or space class from RESERVED to its end: asks the guard, has the
 * application convert the data, and saves the new layout.
 */
@SuppressWarnings("doclint:missing")
public final class ConversionCopier {
    private final ConversionJobs jobs;
    private final ConversionRetries retries;
    private final ExtentAccounting accounting;
    private final TableAccess table;
    private final ChunkMap chunks;
    private final ChunkChoice choice;
    private final DiskAccess disks;
    private final Permits permits;
    private final DestinationCheck destinations;
    private final OrphanCollector orphans;
    private final WriteGate writes;
    private final Fencing fencing;
    private final Repairs repairs;
    private final ReportRequests reports;
    private final CallDispatcher calls;
    private final IntConsumer suspectListener;
    private long nowNs;

    public ConversionCopier(
            final ConversionJobs jobs,
            final ConversionRetries retries,
            final ExtentAccounting accounting,
            final TableAccess table,
            final ChunkMap chunks,
            final ChunkChoice choice,
            final DiskAccess disks,
            final Permits permits,
            final DestinationCheck destinations,
            final OrphanCollector orphans,
            final WriteGate writes,
            final Fencing fencing,
            final Repairs repairs,
            final ReportRequests reports,
            final CallDispatcher calls,
            final IntConsumer suspectListener) {
        this.jobs = jobs;
        this.retries = retries;
        this.accounting = accounting;
        this.table = table;
        this.chunks = chunks;
        this.choice = choice;
        this.disks = disks;
        this.permits = permits;
        this.destinations = destinations;
        this.orphans = orphans;
        this.writes = writes;
        this.fencing = fencing;
        this.repairs = repairs;
        this.reports = reports;
        this.calls = calls;
        this.suspectListener = suspectListener;
    }

    void onAdvance(final long timeNs) {
        nowNs = timeNs;
    }

    void begin(final ManagerProtocol protocol, final ConversionJob job, final Extent extent) {
        final List<Integer> sources = job.sources(choice.sources(extent), retries.failures(job.extent()));
        switch (permits.request(extent, job.overwrite(sources, disks))) {
            case Verdict.Refusal refusal ->
                jobs.fail(protocol, job, refusal.rule().text(), true, nowNs);
            case Verdict.Wait wait -> holdUp(protocol, job, wait.rule().text());
            case Permit ignored
            when orphans.isDeleting(job.extent(), job.destinations()) ->
                holdUp(protocol, job, "a deletion at a destination has not returned");
            case Permit ignored
            when table.isUnresponsive() || !isFlushed(job, extent) ->
                holdUp(protocol, job, TableUnavailableException.BUSY);
            case Permit permit -> startCopy(protocol, job, extent, sources, permit);
        }
    }

    /** The generation may be in memory only. After a crash, segments newer than the table would not be deleted. */
    private boolean isFlushed(final ConversionJob job, final Extent extent) {
        if (job.plan().isInPlace()) {
            return true;
        }
        if (job.flush() == null && !table.hasOpenChange(job.extent())) {
            final TableChange submitted = table.saveAgain(extent);
            job.setFlush(submitted);
            if (submitted.isPending()) {
                submitted.whenAnswered(jobs::wake);
            }
        }
        final TableChange flush = job.flush();
        if (flush != null && flush.isNotStored()) {
            throw new TableUnavailableException(flush.failure());
        }
        return flush != null && flush.isStored();
    }

    private void holdUp(final ManagerProtocol protocol, final ConversionJob job, final String reason) {
        // The slot may be gone after an outage, and a hung chunk would keep it for good.
        if (chunks.isCurrent(protocol)
                && Collections.disjoint(choice.unusableChunks(job.extent()), job.destinations())) {
            job.onHeldUp(reason);
        } else {
            jobs.fail(protocol, job, reason, false, nowNs);
        }
    }

    private void startCopy(
            final ManagerProtocol protocol,
            final ConversionJob job,
            final Extent extent,
            final List<Integer> sources,
            final Permit permit) {
        final List<Chunk> from = lookUp(sources);
        final List<Chunk> to = lookUp(job.destinations());
        final CopyProgress progress = new CopyProgress(extent, job.plan().isInPlace() ? List.of() : from, to, true);
        final Conversion conversion =
                ApiFactory.INSTANCE.conversion(extent, job.plan().target(), from, to, fencing.next(), progress);
        job.onCopyStarted(new ConversionJob.Attempt(conversion, progress, job.currentIncarnations(chunks)));
        writes.onCopyStarted(job.extent(), progress);
        repairs.review(job.extent(), nowNs);
        calls.start(
                ApplicationCall.CONVERT,
                job.extent(),
                "convert extent " + job.extent() + " on chunks " + job.destinations(),
                () -> destinations.convert(permit, conversion, progress, job::onCopied),
                generation -> {
                    try {
                        store(protocol, job, generation);
                    } catch (final TableUnavailableException ignored) {
                        jobs.fail(protocol, job, TableUnavailableException.REASON, false, nowNs);
                    }
                },
                () -> {
                    jobs.fail(
                            protocol,
                            job,
                            "the conversion on chunks " + job.destinations() + " has failed",
                            true,
                            nowNs);
                    job.plan().chunks().forEach(suspectListener::accept);
                });
    }

    private void store(final ManagerProtocol protocol, final ConversionJob job, final long generation) {
        final ConversionPlan plan = job.plan();
        final Extent extent = accounting.extent(job.extent());
        if (extent == null || !jobs.mayBeSaved(plan, extent)) {
            jobs.giveUp(protocol, job, "the extent or its policy has changed", nowNs);
        } else if (table.isUnresponsive() || table.hasOpenChange(job.extent())) {
            // Writes wait during the save, so an unresponsive table would hold them until it recovers.
            // The outcome of an open change may invalidate the conversion.
            jobs.giveUp(protocol, job, TableUnavailableException.BUSY, nowNs);
        } else if (plan.isInPlace()) {
            save(protocol, job, extent, extent.generation());
        } else if (generation < extent.generation()) {
            jobs.fail(protocol, job, "the conversion has missed a write", false, nowNs);
        } else if (!chunks.isCurrent(protocol) || !job.areDestinationsValid(protocol, chunks)) {
            jobs.fail(protocol, job, "a destination may be down, restarted or about to stop", false, nowNs);
        } else {
            save(protocol, job, extent, generation);
        }
    }

    private void save(
            final ManagerProtocol protocol, final ConversionJob job, final Extent extent, final long generation) {
        final Extent converted = new Extent(
                job.extent(),
                job.plan().target(),
                generation,
                job.destinations().stream().map(id -> new Segment(id, false)).toList());
        final boolean isReported = accounting.isReported(job.extent());
        job.onSaving();
        accounting.convert(protocol, extent, converted, job.version()).whenKnown(isStored -> {
            if (isStored) {
                onStored(protocol, job, isReported);
            } else {
                jobs.fail(protocol, job, "the table has not stored the conversion", false, nowNs);
            }
        });
    }

    private void onStored(final ManagerProtocol protocol, final ConversionJob job, final boolean isReported) {
        if (!isReported) {
            // No report covers the old segments yet, so only a full report can release their space. A full tier cannot
            // wait for the periodic one.
            reports.request();
        }
        jobs.finish(protocol, job, nowNs);
    }

    private List<Chunk> lookUp(final List<Integer> ids) {
        return ids.stream().map(id -> Objects.requireNonNull(chunks.get(id))).toList();
    }
}

package io.stowage.client.keeper.internal;

import io.stowage.client.keeper.Disks;
import io.stowage.client.keeper.Extent;
import io.stowage.client.keeper.ExtentTable;
import io.stowage.client.keeper.KeeperCounters;
import io.stowage.client.keeper.internal.allocation.Allocations;
import io.stowage.client.keeper.internal.allocation.Grants;
import io.stowage.client.keeper.internal.allocation.Prefetcher;
import io.stowage.client.keeper.internal.allocation.UsedIds;
import io.stowage.client.keeper.internal.basics.ApiFactory;
import io.stowage.client.keeper.internal.basics.CounterValues;
import io.stowage.client.keeper.internal.basics.KeeperSettings;
import io.stowage.client.keeper.internal.calls.CallDispatcher;
import io.stowage.client.keeper.internal.cleanup.OrphanCollector;
import io.stowage.client.keeper.internal.cluster.ChunkMap;
import io.stowage.client.keeper.internal.cluster.Lease;
import io.stowage.client.keeper.internal.cluster.LeaseOwners;
import io.stowage.client.keeper.internal.cluster.ReportRequests;
import io.stowage.client.keeper.internal.copy.ChunkChoice;
import io.stowage.client.keeper.internal.copy.DestinationCheck;
import io.stowage.client.keeper.internal.copy.HungDisks;
import io.stowage.client.keeper.internal.listing.DiskAccess;
import io.stowage.client.keeper.internal.listing.DiskSurvey;
import io.stowage.client.keeper.internal.listing.Listings;
import io.stowage.client.keeper.internal.listing.SegmentGenerations;
import io.stowage.client.keeper.internal.reconcile.DiskComparison;
import io.stowage.client.keeper.internal.reconcile.DiskComparisons;
import io.stowage.client.keeper.internal.reconcile.Salvage;
import io.stowage.client.keeper.internal.reconcile.SegmentReview;
import io.stowage.client.keeper.internal.reconcile.SiblingCheck;
import io.stowage.client.keeper.internal.repair.AwaitedRebuilds;
import io.stowage.client.keeper.internal.repair.CopyPace;
import io.stowage.client.keeper.internal.repair.OptionalMoves;
import io.stowage.client.keeper.internal.repair.RepairAdmission;
import io.stowage.client.keeper.internal.repair.RepairCopier;
import io.stowage.client.keeper.internal.repair.RepairJobs;
import io.stowage.client.keeper.internal.repair.RepairOutcomes;
import io.stowage.client.keeper.internal.repair.RepairPlanner;
import io.stowage.client.keeper.internal.repair.RepairScan;
import io.stowage.client.keeper.internal.repair.Repairs;
import io.stowage.client.keeper.internal.repair.RetryPause;
import io.stowage.client.keeper.internal.repair.RunningCopies;
import io.stowage.client.keeper.internal.replicas.DamageLog;
import io.stowage.client.keeper.internal.replicas.ReadOrder;
import io.stowage.client.keeper.internal.replicas.ReplicaAccess;
import io.stowage.client.keeper.internal.replicas.ReplicaLink;
import io.stowage.client.keeper.internal.replicas.ReplicaRequests;
import io.stowage.client.keeper.internal.replicas.Scrub;
import io.stowage.client.keeper.internal.safety.EvidenceCollector;
import io.stowage.client.keeper.internal.safety.GuardedDisks;
import io.stowage.client.keeper.internal.safety.GuardedTable;
import io.stowage.client.keeper.internal.safety.Permits;
import io.stowage.client.keeper.internal.table.ExtentAccounting;
import io.stowage.client.keeper.internal.table.Policies;
import io.stowage.client.keeper.internal.table.RequestedChanges;
import io.stowage.client.keeper.internal.table.TableAccess;
import io.stowage.client.keeper.internal.tiering.AccessHistory;
import io.stowage.client.keeper.internal.tiering.Attachments;
import io.stowage.client.keeper.internal.tiering.ConversionCopier;
import io.stowage.client.keeper.internal.tiering.ConversionJobs;
import io.stowage.client.keeper.internal.tiering.ConversionPlanner;
import io.stowage.client.keeper.internal.tiering.ConversionReservations;
import io.stowage.client.keeper.internal.tiering.ConversionRetries;
import io.stowage.client.keeper.internal.tiering.ConversionSlots;
import io.stowage.client.keeper.internal.tiering.ConversionSpread;
import io.stowage.client.keeper.internal.tiering.Conversions;
import io.stowage.client.keeper.internal.tiering.PolicyObstacles;
import io.stowage.client.keeper.internal.tiering.PolicyScan;
import io.stowage.client.keeper.internal.tiering.PoolModes;
import io.stowage.client.keeper.internal.tiering.ReplicaCounts;
import io.stowage.client.keeper.internal.tiering.SinkCandidates;
import io.stowage.client.keeper.internal.tiering.Tiering;
import io.stowage.client.keeper.internal.trust.Fencing;
import io.stowage.client.keeper.internal.trust.TableDoubts;
import io.stowage.client.keeper.internal.trust.TableProof;
import io.stowage.client.keeper.internal.writes.WriteGate;
import io.stowage.client.space.internal.KeeperChannel;
import java.util.Collection;
import java.util.Objects;
import org.agrona.ErrorHandler;
import org.jspecify.annotations.Nullable;

/** Creates the keeper's components in the order of their packages, and gives each exactly what it uses. */
final class KeeperParts {
    final KeeperSettings settings;
    final CallDispatcher calls;
    final ChunkMap chunks;
    final Lease lease;
    final ReportRequests reports;
    final KeeperCounters publicCounters;
    final ExtentAccounting accounting;
    final TableAccess table;
    final RequestedChanges requests;
    final Policies policies;
    final Listings listings;
    final TableProof proof;
    final TableDoubts doubts;
    final Fencing fencing;
    final WriteGate writes;
    final OrphanCollector orphans;
    final DestinationCheck destinations;
    final HungDisks hung;
    final Prefetcher prefetcher;
    final Allocations allocations;
    final CopyPace pace;
    final RepairJobs repairJobs;
    final Repairs repairs;
    final OptionalMoves optionalMoves;
    final RepairScan repairScan;
    final DiskComparisons comparisons;
    final SiblingCheck siblings;
    final PoolModes modes;
    final ConversionSpread spread;
    final PolicyObstacles obstacles;
    final ConversionReservations reservations;
    final Conversions conversions;
    final Tiering tiering;
    final Attachments attachments;
    final PolicyScan policyScan;
    final LeaseOwners leaseOwners;
    final Findings findings;
    final @Nullable ReplicaRequests replicas;
    final ApplicationChanges changes;

    /** The time of the latest poll, for the components' listeners. */
    long polledAtNs;

    private @Nullable KeeperChannel channel;

    KeeperParts(
            final ExtentTable extentTable,
            final Disks daemons,
            final @Nullable ReplicaLink link,
            final KeeperSettings settings,
            final ErrorHandler errors) {
        this.settings = settings;
        calls = new CallDispatcher(errors);
        chunks = new ChunkMap();
        lease = new Lease(settings);
        reports = new ReportRequests();
        final CounterValues counters = link == null ? new CounterValues() : link.counters;
        publicCounters = ApiFactory.INSTANCE.counters(counters);
        leaseOwners = new LeaseOwners(chunks, calls, settings.leaseHintListener);

        // The table, what the disks hold, and how far the two can be trusted
        table = new TableAccess(extentTable, calls, lease, settings);
        requests = new RequestedChanges(table, settings.maxPendingTableChanges);
        final Collection<Extent> extents = extentTable.extents();
        accounting = new ExtentAccounting(extents, table);
        policies = new Policies(table, chunks);
        final DiskAccess disks = GuardedDisks.readOnly(daemons);
        listings = new Listings(chunks, disks);
        final SegmentGenerations generations = new SegmentGenerations(listings, lease);
        final DiskSurvey survey = new DiskSurvey(chunks, disks, table, settings.surveyTimeoutNs);
        proof = new TableProof(table, extentTable.loadTableIdentity(), extents, survey, settings.random);
        doubts = new TableDoubts(proof, listings);
        fencing = new Fencing(disks.usesFencing(), proof, lease);
        writes = new WriteGate(table, lease, fencing, generations);

        // Safety, deletions and copies
        final EvidenceCollector evidence =
                new EvidenceCollector(table, chunks, disks, listings, generations, proof, doubts, lease, writes);
        final Permits permits = new Permits(evidence, listings, table);
        final GuardedDisks guardedDisks = new GuardedDisks(daemons, permits, fencing);
        final GuardedTable guardedTable = new GuardedTable(accounting, evidence, permits);
        orphans = new OrphanCollector(permits, guardedDisks, table, proof, listings, chunks, disks, calls);
        destinations = new DestinationCheck(guardedDisks, evidence, table, chunks, listings, disks, calls);
        hung = new HungDisks();
        final ChunkChoice choice = new ChunkChoice(evidence, listings, orphans, hung);

        // Allocation
        final Grants grants = new Grants(settings.grantListener, calls);
        prefetcher = new Prefetcher(accounting, chunks, counters, reports, grants, settings);
        allocations = new Allocations(
                prefetcher, new UsedIds(listings, doubts, lease), accounting, table, chunks, counters, reports, grants);

        // Repair
        repairJobs = new RepairJobs(listings);
        pace = new CopyPace(settings);
        final RunningCopies running = new RunningCopies(pace);
        final AwaitedRebuilds awaited = new AwaitedRebuilds(repairJobs, lease);
        final RepairPlanner repairPlanner =
                new RepairPlanner(repairJobs, awaited, chunks, choice, policies, writes, settings);
        final RetryPause retryPause = new RetryPause();
        final RepairOutcomes outcomes = new RepairOutcomes(
                repairJobs, running, retryPause, listings, disks, orphans, writes, counters, settings, this::onSuspect);
        final RepairCopier repairCopier = new RepairCopier(
                repairJobs,
                repairPlanner,
                running,
                outcomes,
                accounting,
                table,
                chunks,
                choice,
                disks,
                permits,
                evidence,
                destinations,
                orphans,
                writes,
                fencing,
                calls);
        repairs = new Repairs(
                repairJobs,
                new RepairAdmission(repairJobs, repairPlanner, table, chunks, listings),
                repairPlanner,
                repairCopier,
                outcomes,
                running,
                retryPause,
                table,
                chunks,
                choice,
                policies,
                listings,
                writes);
        optionalMoves = new OptionalMoves(accounting, repairJobs, repairPlanner, choice, policies, writes);
        repairScan = new RepairScan(accounting, repairs);

        // Reconciliation of the disks with the table
        final SegmentReview review = new SegmentReview(
                table, guardedTable, evidence, listings, generations, doubts, lease, writes, orphans, repairs);
        comparisons = new DiskComparisons(
                chunks,
                listings,
                lease,
                settings.compareIntervalNs,
                chunk -> new DiskComparison(chunk, accounting, table, disks, fencing, listings, review, calls));
        siblings = new SiblingCheck(table, guardedTable, evidence, generations, doubts, lease, writes, repairs);
        final Salvage salvage = new Salvage(guardedTable, evidence, listings, generations, repairs);

        changes = new ApplicationChanges(
                accounting,
                requests,
                disks,
                writes,
                guardedTable,
                orphans,
                allocations,
                repairs,
                comparisons,
                salvage,
                this::isReady);

        // Tiering
        modes = new PoolModes();
        spread = new ConversionSpread(chunks);
        final SinkCandidates candidates = new SinkCandidates(settings);
        final AccessHistory history = new AccessHistory(settings.elevationWindowNs);
        final ConversionRetries retries = new ConversionRetries();
        final ConversionSlots slots = new ConversionSlots(chunks::mayOwnLeases);
        final ConversionPlanner planner =
                new ConversionPlanner(modes, candidates, history, repairs, chunks, policies, disks, settings);
        final ConversionJobs jobs = new ConversionJobs(
                planner, retries, slots, repairs, table, chunks, policies, disks, orphans, writes, counters);
        reservations = new ConversionReservations(
                jobs, planner, retries, spread, candidates, chunks, choice, policies, reports, calls);
        final ConversionCopier copier = new ConversionCopier(
                jobs,
                retries,
                accounting,
                table,
                chunks,
                choice,
                disks,
                permits,
                destinations,
                orphans,
                writes,
                fencing,
                repairs,
                reports,
                calls,
                this::onSuspect);
        final ReplicaCounts replicaCounts = new ReplicaCounts(
                jobs,
                spread,
                accounting,
                guardedTable,
                permits,
                chunks,
                policies,
                disks,
                writes,
                orphans,
                repairs,
                table);
        conversions = new Conversions(
                jobs,
                planner,
                retries,
                slots,
                reservations,
                copier,
                replicaCounts,
                repairs,
                chunks,
                listings,
                settings);
        obstacles = new PolicyObstacles(disks, settings, calls, retries);
        tiering =
                new Tiering(conversions, planner, retries, obstacles, modes, candidates, history, table, chunks, disks);
        attachments = new Attachments(accounting, chunks, reports, settings);
        policyScan = new PolicyScan(accounting, table, chunks, settings, obstacles, tiering, attachments);

        // Reads and writes
        final DamageLog damage = new DamageLog();
        if (link == null) {
            replicas = null;
        } else {
            final ReplicaAccess access = new ReplicaAccess(
                    link,
                    new ReadOrder(link, chunks, policies),
                    table,
                    chunks,
                    lease,
                    fencing,
                    proof,
                    writes,
                    listings,
                    evidence,
                    calls,
                    damage,
                    awaited,
                    (id, chunk) -> changes.markStaleAsync(id, chunk, polledAtNs));
            replicas = new ReplicaRequests(link, access, new Scrub(access, accounting));
            extents.forEach(replicas::onLoaded);
            changes.setDataPath(replicas);
            siblings.setDataPath(replicas::overrulesHighest);
        }

        findings = new Findings(
                accounting,
                chunks,
                listings,
                generations,
                doubts,
                evidence,
                orphans,
                calls,
                retries,
                obstacles,
                damage,
                repairs);

        // A component reaches a later one only through these listeners.
        accounting.setLayoutListeners(doubts::onAllocated, proof::onInserted, (before, after) -> {
            proof.onChanged(before.id());
            listings.onChanged(before, after, chunk -> generations.generation(before, chunk));
        });
        accounting.setChangeListener(this::onChanged);
        table.setListeners(id -> repairs.review(id, polledAtNs), this::onUnchecked, this::onDiscarded);
        orphans.setSuspectListener(this::onSuspect);
        repairs.setBlockedListener(policyScan::review);
        jobs.setListener(tiering);
    }

    void bind(final KeeperChannel newChannel) {
        channel = newChannel;
        chunks.subscribeTo(newChannel.chunkListing());
        lease.bind(newChannel);
    }

    KeeperChannel channel() {
        return Objects.requireNonNull(channel);
    }

    boolean knowsChunks() {
        return chunks.isLoaded() && proof.isAccepted();
    }

    boolean isReady() {
        return knowsChunks() && lease.isStarted();
    }

    /**
     * Schedules a repair check of the extent, and a disk comparison for each of its non-stale segments' chunks. Both
     * may have skipped the extent while the outcome of its last change was not known.
     */
    private void onUnchecked(final Extent extent) {
        repairs.review(extent.id(), polledAtNs);
        extent.currentChunks().forEach(this::onSuspect);
    }

    /** A backup may have the discarded entry, so its segments must stay until the server would refuse that backup. */
    private void onDiscarded(final Extent discarded, final Extent kept) {
        proof.onChanged(kept.id());
        listings.onDiscarded(discarded, kept);
    }

    private void onChanged(final long id) {
        policyScan.review(id);
        if (replicas != null) {
            replicas.onChanged(id);
        }
    }

    private void onSuspect(final int chunk) {
        comparisons.onSuspect(chunk, polledAtNs);
    }
}

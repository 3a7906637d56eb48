package io.stowage.client.keeper.internal;

import io.stowage.client.StowageException;
import io.stowage.client.internal.frame.Refusal;
import io.stowage.client.keeper.Chunk;
import io.stowage.client.keeper.Disks;
import io.stowage.client.keeper.Extent;
import io.stowage.client.keeper.ExtentPolicy;
import io.stowage.client.keeper.ExtentTable;
import io.stowage.client.keeper.ExtentWrite;
import io.stowage.client.keeper.FencingToken;
import io.stowage.client.keeper.JobStatus;
import io.stowage.client.keeper.KeeperCounters;
import io.stowage.client.keeper.KeeperStatus;
import io.stowage.client.keeper.Location;
import io.stowage.client.keeper.PolicyStatus;
import io.stowage.client.keeper.PrefetchStatus;
import io.stowage.client.keeper.ShardWrite;
import io.stowage.client.keeper.StockStatus;
import io.stowage.client.keeper.internal.allocation.Allocations;
import io.stowage.client.keeper.internal.allocation.Grants;
import io.stowage.client.keeper.internal.allocation.Prefetcher;
import io.stowage.client.keeper.internal.allocation.UsedIds;
import io.stowage.client.keeper.internal.basics.ApiFactory;
import io.stowage.client.keeper.internal.basics.CounterValues;
import io.stowage.client.keeper.internal.basics.Extents;
import io.stowage.client.keeper.internal.basics.KeeperSettings;
import io.stowage.client.keeper.internal.calls.CallDispatcher;
import io.stowage.client.keeper.internal.calls.TableUnavailableException;
import io.stowage.client.keeper.internal.cleanup.OrphanCollector;
import io.stowage.client.keeper.internal.cluster.ChunkMap;
import io.stowage.client.keeper.internal.cluster.Lease;
import io.stowage.client.keeper.internal.cluster.LeaseOwners;
import io.stowage.client.keeper.internal.cluster.ReportRequests;
import io.stowage.client.keeper.internal.copy.ChunkChoice;
import io.stowage.client.keeper.internal.copy.DestinationCheck;
import io.stowage.client.keeper.internal.copy.HungDisks;
import io.stowage.client.keeper.internal.guard.Action;
import io.stowage.client.keeper.internal.listing.DiskAccess;
import io.stowage.client.keeper.internal.listing.DiskSurvey;
import io.stowage.client.keeper.internal.listing.Listings;
import io.stowage.client.keeper.internal.listing.SegmentGenerations;
import io.stowage.client.keeper.internal.reconcile.DiskComparison;
import io.stowage.client.keeper.internal.reconcile.DiskComparisons;
import io.stowage.client.keeper.internal.reconcile.Salvage;
import io.stowage.client.keeper.internal.reconcile.SegmentReview;
import io.stowage.client.keeper.internal.reconcile.SiblingCheck;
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
import io.stowage.client.keeper.internal.table.RequestedChanges.Purpose;
import io.stowage.client.keeper.internal.table.TableAccess;
import io.stowage.client.keeper.internal.table.TableChange;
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
import io.stowage.client.space.ExtentLedger;
import io.stowage.client.space.Reposition;
import io.stowage.client.space.ReserveAction;
import io.stowage.client.space.internal.KeeperChannel;
import io.stowage.client.space.internal.KeeperChannel.Claim;
import io.stowage.client.space.internal.ManagerListener;
import io.stowage.client.space.internal.ManagerProtocol;
import io.stowage.codecs.ApplicationCall;
import io.stowage.codecs.CommandKind;
import io.stowage.codecs.DrainMode;
import io.stowage.codecs.LeaseOwnerReplyDecoder;
import io.stowage.codecs.MigrateStrategy;
import io.stowage.codecs.PlacementCheckReplyDecoder;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ReserveForAllocationReplyDecoder;
import io.stowage.codecs.ResultCode;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.agrona.ErrorHandler;
import org.jspecify.annotations.Nullable;

/**
 * The logic of an {@code ExtentKeeper}, without a session or a clock, so that the simulator can run it. It routes the
 * protocol's events to the keeper's components, and is polled after the protocol.
 */
@SuppressWarnings("doclint:missing")
public final class Keeper implements ManagerListener, KeeperChannel.Owner {
    private static final int CHUNKS_PER_POLL = 16;

    private final KeeperSettings settings;
    private final CallDispatcher calls;
    private final ChunkMap chunks;
    private final Lease lease;
    private final ReportRequests reports;
    private final KeeperCounters publicCounters;
    private final ExtentAccounting accounting;
    private final TableAccess table;
    private final RequestedChanges requests;
    private final Policies policies;
    private final DiskAccess disks;
    private final Listings listings;
    private final TableProof proof;
    private final TableDoubts doubts;
    private final Fencing fencing;
    private final WriteGate writes;
    private final GuardedTable guardedTable;
    private final OrphanCollector orphans;
    private final DestinationCheck destinations;
    private final HungDisks hung;
    private final Prefetcher prefetcher;
    private final Allocations allocations;
    private final CopyPace pace;
    private final RepairJobs repairJobs;
    private final Repairs repairs;
    private final OptionalMoves optionalMoves;
    private final RepairScan repairScan;
    private final DiskComparisons comparisons;
    private final SiblingCheck siblings;
    private final Salvage salvage;
    private final PoolModes modes;
    private final ConversionSpread spread;
    private final PolicyObstacles obstacles;
    private final ConversionReservations reservations;
    private final Conversions conversions;
    private final Tiering tiering;
    private final Attachments attachments;
    private final PolicyScan policyScan;
    private final LeaseOwners leaseOwners;
    private final Findings findings;
    private final @Nullable ReplicaRequests replicas;
    private @Nullable KeeperChannel channel;

    /**
     * When the first chunk listing was processed, or null. That listing needs no repair scan for each chunk, because all
     * extents are scanned at startup.
     */
    private @Nullable Long firstListingAtNs;

    private long polledAtNs;

    /** Creates a keeper for an application that has its own data path. */
    public Keeper(
            final ExtentTable extentTable,
            final Disks daemons,
            final KeeperSettings settings,
            final ErrorHandler errors) {
        this(extentTable, daemons, null, settings, errors);
    }

    /**
     * Creates the components in the order of their packages, and gives each exactly what it uses.
     *
     * @param link if not null, the keeper reads and writes replicas, and {@code daemons} are its disks.
     */
    public Keeper(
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
        final CounterValues counters = new CounterValues();
        publicCounters = ApiFactory.INSTANCE.counters(counters);
        leaseOwners = new LeaseOwners(chunks, calls, settings.leaseHintListener);

        // The table, what the disks hold, and how far the two can be trusted
        table = new TableAccess(extentTable, calls, lease, settings);
        requests = new RequestedChanges(table, settings.maxPendingTableChanges);
        final Collection<Extent> extents = extentTable.extents();
        accounting = new ExtentAccounting(extents, table);
        policies = new Policies(table, chunks);
        disks = GuardedDisks.readOnly(daemons);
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
        guardedTable = new GuardedTable(accounting, evidence, permits);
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
        final RepairPlanner repairPlanner = new RepairPlanner(repairJobs, chunks, choice, policies, writes, settings);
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
        salvage = new Salvage(guardedTable, evidence, listings, generations, repairs);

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
            extents.forEach(extent -> link.onSeen(extent.generation()));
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
                    (id, chunk) -> markStaleAsync(id, chunk, polledAtNs));
            replicas = new ReplicaRequests(link, access, new Scrub(access, accounting));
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
        accounting.setChangeListener(policyScan::review);
        table.setListeners(id -> repairs.review(id, polledAtNs), this::onUnchecked, this::onDiscarded);
        orphans.setSuspectListener(this::onSuspect);
        repairs.setBlockedListener(policyScan::review);
        jobs.setListener(tiering);
    }

    public ExtentLedger ledger() {
        return accounting.ledger();
    }

    /** Binds this keeper to its protocol. Must be called before the first poll. */
    public void attach(final ManagerProtocol protocol) {
        accounting.attach(protocol);
        protocol.chunkListing().subscribe(spread);
        obstacles.attach(protocol);
        protocol.reportSpread(accounting.index(), listings::isVerified);
        protocol.balance(optionalMoves);
        repairJobs.attach(protocol);
        protocol.takeMoves(settings.balances);
        protocol.repositions().maxRunning(pace.limit());
    }

    public int poll(final ManagerProtocol protocol, final long nowNs) {
        polledAtNs = nowNs;
        lease.onPoll(nowNs);
        final int work = pollComponents(protocol, nowNs) + (replicas == null ? 0 : replicas.poll(nowNs));
        calls.reportErrors();
        return work;
    }

    private int pollComponents(final ManagerProtocol protocol, final long nowNs) {
        allocations.saveGranted();
        destinations.poll(nowNs);
        int work = writes.poll(nowNs)
                + calls.poll(nowNs)
                + table.poll(nowNs)
                + requests.poll()
                + prefetcher.poll(protocol, nowNs)
                + allocations.poll(protocol, nowNs)
                + leaseOwners.poll(nowNs);
        reports.poll(protocol, nowNs);
        work += proof.poll(channel(), nowNs);
        if (!chunks.isLoaded() || !proof.isAccepted() || table.isReadOnly()) {
            return work;
        }
        fencing.poll();
        work += processChunkChanges(nowNs) + comparisons.poll(nowNs);
        if (!lease.isStarted()) {
            work += pollStartup(protocol, nowNs);
        }
        if (lease.isStarted()) {
            hung.poll(writes.copies(), nowNs);
            work += repairScan.poll(nowNs)
                    + repairs.poll(protocol, nowNs)
                    + policyScan.poll(nowNs)
                    + tiering.poll(protocol, nowNs)
                    + judgeListings(protocol, nowNs);
            channel().backlog(repairs.backlog());
            channel().fillingQueue(repairs.isPlanningFirstPage());
            findings.poll(protocol, channel(), nowNs);
        }
        return work;
    }

    /** Ends the startup once the disks' first listings are judged and the server has recorded it, or the time is up. */
    private int pollStartup(final ManagerProtocol protocol, final long nowNs) {
        final boolean isListed = comparisons.hasTriedAll();
        final int work = isListed ? judgeListings(protocol, nowNs) : 0;
        if ((isListed && work == 0 && proof.isStartRecorded() && table.asyncChanges() == 0)
                || nowNs - Objects.requireNonNull(firstListingAtNs) >= settings.startupWaitNs) {
            lease.onStarted();
            doubts.onStarted();
            findings.onStarted();
        }
        return work;
    }

    private int judgeListings(final ManagerProtocol protocol, final long nowNs) {
        return siblings.poll(nowNs) + orphans.poll(protocol, nowNs);
    }

    private KeeperChannel channel() {
        return Objects.requireNonNull(channel);
    }

    private int processChunkChanges(final long nowNs) {
        int work = 0;
        for (int id; (work < CHUNKS_PER_POLL || firstListingAtNs == null) && (id = chunks.nextChanged()) != 0; work++) {
            comparisons.onChanged(id, nowNs);
            if (firstListingAtNs != null) {
                table.onChunkChanged(id);
                repairScan.onChanged(id);
                repairs.onChunkChanged(id);
            }
            final Chunk chunk = chunks.get(id);
            if (chunk != null) {
                calls.deliver(ApplicationCall.CHUNK_LISTENER, id, () -> settings.chunkListener.accept(chunk));
            }
        }
        if (firstListingAtNs == null) {
            firstListingAtNs = nowNs;
        }
        return work;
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

    // Calls from the application

    public CompletableFuture<Extent> allocate(final long id, final ExtentPolicy policy, final long nowNs) {
        return allocations.allocate(id, policy, nowNs);
    }

    public void prefetch(final ExtentPolicy policy, final long nowNs) {
        prefetcher.warmUp(policy, nowNs);
    }

    public void prefetch(final ExtentPolicy policy, final int extents, final long nowNs) {
        prefetcher.keepAtLeast(policy, extents, nowNs);
    }

    public List<StockStatus> stocks() {
        return prefetcher.stocks();
    }

    public PrefetchStatus prefetchStatus() {
        return prefetcher.status();
    }

    public void touch(final long id, final long nowNs) {
        if (policyScan.hasPolicies() && tiering.touch(id, nowNs)) {
            policyScan.review(id);
        }
    }

    public void policyChanged(final long id) {
        policyScan.review(id);
    }

    public CompletableFuture<List<Chunk>> leaseOwners(final ManagerProtocol protocol, final long id, final long nowNs) {
        try {
            final Extent extent = accounting.extent(id);
            return extent == null
                    ? CompletableFuture.completedFuture(List.of())
                    : leaseOwners.find(
                            protocol, extent, policies.policyOrNone(extent).attachedNode(), nowNs);
        } catch (final TableUnavailableException unavailable) {
            return CompletableFuture.failedFuture(Objects.requireNonNull(unavailable.getCause()));
        }
    }

    public void delete(final ManagerProtocol protocol, final long id, final long nowNs) throws IOException {
        allocations.saveGranted();
        requests.requireNonePending(id);
        allocations.cancel(id);
        requests.runNow(id, deletion(protocol, nowNs));
    }

    public CompletableFuture<Void> deleteAsync(final ManagerProtocol protocol, final long id, final long nowNs) {
        allocations.cancel(id);
        final CompletableFuture<Void> deleted = new CompletableFuture<>();
        // A dependent stage would wrap the failure.
        final CompletableFuture<?> _ = requests.submit(id, Purpose.DELETION, deletion(protocol, nowNs), null)
                .whenComplete((_, failure) -> {
                    if (failure != null) {
                        deleted.completeExceptionally(failure);
                    } else if (replicas == null) {
                        deleted.complete(null);
                    } else {
                        // Like a write, because a deleted extent reads as zeros.
                        replicas.afterPredecessors(() -> deleted.complete(null));
                    }
                });
        return deleted;
    }

    private RequestedChanges.Request deletion(final ManagerProtocol protocol, final long nowNs) {
        return (extent, origin) -> {
            if (extent == null) {
                return TableChange.NEEDLESS;
            }
            if (replicas != null) {
                replicas.onDeleting(extent.id());
            }
            return accounting.remove(protocol, extent, origin).whenKnown(isStored -> {
                if (isStored) {
                    onDeleted(extent, nowNs);
                }
            });
        };
    }

    private void onDeleted(final Extent extent, final long nowNs) {
        repairs.review(extent.id(), nowNs);
        extent.segments()
                .forEach(each -> orphans.add(disks.segment(extent.id(), extent.kind(), each.chunk(), 0), nowNs));
    }

    public boolean markStale(final long id, final int chunk, final long nowNs) throws IOException {
        return requests.runNow(id, marking(staleMark(id, chunk), nowNs));
    }

    public CompletableFuture<Boolean> markStaleAsync(final long id, final int chunk, final long nowNs) {
        final Action.StaleMark mark = staleMark(id, chunk);
        return requests.submit(id, Purpose.STALE_MARK, marking(mark, nowNs), mark);
    }

    /** The cause is that of the call, although the mark may have to wait for its turn. */
    private Action.StaleMark staleMark(final long id, final int chunk) {
        return new Action.StaleMark(
                chunk, writes.isWriting(id) ? Action.StaleMark.Cause.MISSED_WRITE : Action.StaleMark.Cause.UNREADABLE);
    }

    private RequestedChanges.Request marking(final Action.StaleMark action, final long nowNs) {
        final int chunk = action.chunk();
        return (extent, origin) -> {
            if (extent == null || !Extents.isCurrentOn(extent, chunk)) {
                return TableChange.NEEDLESS;
            }
            comparisons.onSuspect(chunk, nowNs);
            final TableChange mark = guardedTable.markStale(extent, chunk, action.cause(), origin);
            if (mark != null && mark.isStored()) {
                repairs.review(extent.id(), nowNs);
            }
            return mark;
        };
    }

    public boolean salvage(final long id, final long nowNs) throws IOException {
        return requests.runNow(id, salvaging(nowNs));
    }

    public CompletableFuture<Boolean> salvageAsync(final long id, final long nowNs) {
        return requests.submit(id, Purpose.SALVAGE, salvaging(nowNs), null);
    }

    private RequestedChanges.Request salvaging(final long nowNs) {
        return (extent, origin) -> extent != null && isReady() ? salvage.salvage(extent, origin, nowNs) : null;
    }

    public @Nullable ExtentWrite tryWrite(final long id, final long offset, final long length) {
        return writes.tryWrite(id, offset, length);
    }

    public CompletableFuture<byte[]> read(final long id, final long offset, final int length) {
        touch(id, polledAtNs);
        return Objects.requireNonNull(replicas).read(id, offset, length);
    }

    public CompletableFuture<Void> write(final long id, final long offset, final byte[] data) {
        touch(id, polledAtNs);
        return Objects.requireNonNull(replicas).write(id, offset, data);
    }

    public CompletableFuture<Void> discard(final long id, final long offset, final long length) {
        return Objects.requireNonNull(replicas).discard(id, offset, length);
    }

    public CompletableFuture<ShardWrite> beginShardWrite(final long id, final long offset, final long length) {
        touch(id, polledAtNs);
        return Objects.requireNonNull(replicas).beginShardWrite(id, offset, length);
    }

    public boolean hasUnansweredWrites() {
        return replicas != null && replicas.hasUnansweredWrites();
    }

    public FencingToken fencingToken() {
        return fencing.next();
    }

    public boolean isCopying(final long id) {
        return writes.holdsUndeclaredWrites(id);
    }

    public List<JobStatus> jobs(final long id) {
        try {
            return jobs(id, isReady() ? accounting.extent(id) : null);
        } catch (final TableUnavailableException ignored) {
            return jobs(id, null);
        }
    }

    private List<JobStatus> jobs(final long id, final @Nullable Extent extent) {
        return Stream.concat(
                        repairs.status(id, extent).stream(),
                        Stream.ofNullable(conversions.status(id, extent, polledAtNs)))
                .toList();
    }

    public boolean knowsChunks() {
        return chunks.isLoaded() && proof.isAccepted();
    }

    public boolean isReady() {
        return knowsChunks() && lease.isStarted();
    }

    public @Nullable Chunk chunk(final int id) {
        return chunks.get(id);
    }

    public @Nullable Location location(final int chunk) {
        return chunks.location(chunk);
    }

    public PolicyStatus policyStatus() {
        return tiering.status(attachments.attached(), attachments.local());
    }

    public KeeperCounters counters() {
        return publicCounters;
    }

    public int pendingTableChanges() {
        return table.asyncChanges() + requests.waitingCount();
    }

    public KeeperStatus status() {
        return findings.status();
    }

    public List<Long> lostExtents() {
        return findings.lostExtents();
    }

    public List<Long> staleExtents() {
        return accounting.staleExtents().stream().sorted().toList();
    }

    public List<Long> unknownExtents() {
        return listings.unexplainedExtents().sorted().toList();
    }

    /**
     * Collects the table's pending changes and records the last ones with the server, before closing. Returns true while
     * it waits for either.
     */
    public boolean recordTable() {
        if (table.isAsync()) {
            table.poll(polledAtNs);
            requests.poll();
            allocations.runCompletions();
            if (table.asyncChanges() > 0 || !requests.isIdle()) {
                return true;
            }
        }
        return proof.flush(channel());
    }

    /**
     * Begins to close: fails unsaved and future allocations, and drops all prefetched placements, whose space the next
     * space report releases. Returns true if any stock of such placements existed, even an empty one.
     */
    public boolean releaseStock() {
        allocations.stop(closed(), true);
        final boolean hasStock = prefetcher.isUsed();
        prefetcher.dropAll();
        return hasStock;
    }

    private static StowageException closed() {
        return new StowageException("the keeper is closed");
    }

    public void close() {
        allocations.stop(closed(), false);
        writes.stop(closed());
        table.close();
        requests.stop(closed());
        requests.poll();
        allocations.runCompletions();
        leaseOwners.close();
        if (replicas != null) {
            replicas.close(closed());
        }
    }

    private void onSuspect(final int chunk) {
        comparisons.onSuspect(chunk, polledAtNs);
    }

    // Replies and events from the server

    @Override
    public void bind(final KeeperChannel newChannel) {
        channel = newChannel;
        chunks.subscribeTo(newChannel.chunkListing());
        lease.bind(newChannel);
    }

    @Override
    public @Nullable Claim claim(final long nowNs) {
        return proof.claim(nowNs);
    }

    @Override
    public void onTableAccepted(final long recordedId, final long recordedVersion) {
        proof.onAccepted(channel().sender(), recordedId, recordedVersion);
    }

    @Override
    public void onReady(final long version) {
        chunks.onNewSession();
        orphans.setReported(false);
    }

    @Override
    public void onTopology(final long topologyVersion, final long nodeMapVersion) {
        chunks.onTopology();
        prefetcher.onTopology(topologyVersion);
    }

    @Override
    public void onReservationsLost() {
        prefetcher.dropAll();
    }

    @Override
    public void onPrefetchAllowance(final long correlationId, final long extents, final long fingerprint) {
        prefetcher.onAllowance(correlationId, extents, fingerprint);
    }

    @Override
    public void onPlacementsChecked(
            final long correlationId, final PlacementCheckReplyDecoder.RejectedDecoder rejected) {
        prefetcher.onChecked(correlationId, rejected);
    }

    @Override
    public ReserveAction onReserved(
            final long correlationId, final long version, final ReserveForAllocationReplyDecoder reply) {
        if (prefetcher.awaits(correlationId)) {
            return prefetcher.onReserved(correlationId, reply);
        }
        return reservations.awaits(correlationId)
                ? reservations.onReserved(correlationId, version, reply)
                : allocations.onReserved(correlationId, version, reply);
    }

    @Override
    public void onRefused(
            final long correlationId,
            final ResultCode result,
            final Reason reason,
            final long expected,
            final long found) {
        if (prefetcher.awaits(correlationId)) {
            prefetcher.onFailed(correlationId);
        } else if (reservations.awaits(correlationId)) {
            reservations.onRefused(correlationId, result, reason);
        } else {
            allocations.onRefused(correlationId, result, reason, expected, found);
        }
    }

    @Override
    public void onUnknown(final long correlationId) {
        if (prefetcher.awaits(correlationId)) {
            prefetcher.onFailed(correlationId);
        } else if (reservations.awaits(correlationId)) {
            reservations.onUnknown(correlationId);
        } else {
            allocations.onUnknown(correlationId);
        }
    }

    @Override
    public void onReposition(final Reposition reposition) {
        repairs.onGranted(reposition);
    }

    @Override
    public void onNoDestination(final Reposition reposition) {
        repairs.onNoDestination(reposition);
    }

    @Override
    public void onStopReposition(final long number) {
        repairs.cancel(number);
    }

    @Override
    public void onStopCommands() {
        conversions.cancelAll();
    }

    @Override
    public void onSlots(final CommandKind kind, final int chunk, final int slots) {
        conversions.wake();
    }

    @Override
    public void onModes(final MigrateStrategy migrate, final DrainMode drain, final boolean elevate) {
        modes.onClusterModes(new PoolModes.Modes(drain, elevate));
    }

    @Override
    public boolean wantsPoolModes() {
        return true;
    }

    @Override
    public void onPoolModes(
            final int pool, final MigrateStrategy migrate, final DrainMode drain, final boolean elevate) {
        modes.onPoolModes(pool, new PoolModes.Modes(drain, elevate));
    }

    @Override
    public void onLeaseOwners(final long correlationId, final LeaseOwnerReplyDecoder.RankedDecoder ranked) {
        leaseOwners.onRanked(correlationId, ranked);
    }

    @Override
    public void onChunkCapabilities(final long enabled) {
        calls.defer(() -> calls.deliver(
                ApplicationCall.CAPABILITY_LISTENER, 0, () -> settings.chunkCapabilityListener.accept(enabled)));
    }

    @Override
    public long localBytes(final int chunk, final int spaceClass) {
        return attachments.localBytes(chunk, spaceClass);
    }

    @Override
    public void onReported(final long version, final long rows, final long position) {
        accounting.onReported(version);
        prefetcher.onReported(version);
        orphans.setReported(true);
        findings.onSpaceReported();
    }

    @Override
    public long extentWidths() {
        return accounting.widths();
    }

    @Override
    public void onStopped(final ResultCode result, final Reason reason, final long expected, final long found) {
        final StowageException cause = new StowageException(
                "stopped permanently: "
                        + new Refusal(result, reason, expected, found, true)
                                .text(channel().sender()),
                result,
                reason);
        allocations.stop(cause, false);
        requests.stop(cause);
        writes.stop(cause);
        if (replicas != null) {
            replicas.stop(cause);
        }
        table.makeReadOnly(cause);
        prefetcher.dropAll();
        orphans.setReported(false);
        calls.reportError(cause);
    }
}

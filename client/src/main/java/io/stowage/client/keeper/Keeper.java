package io.stowage.client.keeper;

import io.stowage.client.StowageException;
import io.stowage.client.frame.Refusal;
import io.stowage.client.keeper.internal.guard.Action;
import io.stowage.client.space.ExtentLedger;
import io.stowage.client.space.ExtentListener;
import io.stowage.client.space.ExtentProtocol;
import io.stowage.client.space.KeeperChannel;
import io.stowage.client.space.KeeperChannel.Claim;
import io.stowage.client.space.Reposition;
import io.stowage.client.space.ReserveAction;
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
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.agrona.ErrorHandler;
import org.jspecify.annotations.Nullable;

/**
 * The logic of an {@link ExtentKeeper}, without a session or a clock, so that the simulator can run it. It routes the
 * protocol's events to the keeper's components, and is polled after the protocol.
 */
@SuppressWarnings("doclint:missing") // Public only for the simulator; not part of the SDK.
public final class Keeper implements ExtentListener, KeeperChannel.Owner {
    private static final int CHUNKS_PER_POLL = 16;

    private final KeeperComponents components;
    private final ExtentAccounting accounting;
    private final ChunkMap chunks;
    private final CallDispatcher calls;
    private final Prefetcher prefetcher;
    private final Allocations allocations;
    private final OrphanCollector orphans;
    private final DiskComparisons comparisons;
    private final Repairs repairs;
    private final Tiering tiering;
    private final Conversions conversions;
    private final Attachments attachments;
    private final PolicyScan policies;
    private final LeaseOwners leaseOwners;
    private final RepairScan repairScan;
    private final Findings findings;
    private final SiblingCheck siblings;
    private final Salvage salvage;
    private @Nullable KeeperChannel channel;

    /**
     * When the first chunk listing was processed, or null. That listing needs no repair scan for each chunk, because all
     * extents are scanned at startup.
     */
    private @Nullable Long firstListingAtNs;

    private long polledAtNs;

    public Keeper(
            final ExtentTable table, final Disks disks, final KeeperSettings settings, final ErrorHandler errors) {
        components = KeeperComponents.of(table, disks, settings, errors);
        accounting = components.accounting();
        chunks = components.chunks();
        calls = components.calls();

        orphans = components.orphans();
        prefetcher = new Prefetcher(components);
        allocations = new Allocations(components, prefetcher);
        repairs = new Repairs(components, this::onSuspect);
        repairScan = new RepairScan(accounting, repairs);
        final SegmentReview review = new SegmentReview(
                accounting.table(),
                components.guardedTable(),
                components.evidence(),
                components.listings(),
                components.generations(),
                components.doubts(),
                components.lease(),
                components.writes(),
                orphans,
                repairs);
        comparisons = new DiskComparisons(
                chunks,
                components.listings(),
                components.lease(),
                settings.compareIntervalNs,
                chunk -> new DiskComparison(
                        chunk,
                        accounting,
                        components.disks(),
                        components.fencing(),
                        components.listings(),
                        review,
                        calls));
        siblings = new SiblingCheck(
                accounting.table(),
                components.guardedTable(),
                components.evidence(),
                components.generations(),
                components.doubts(),
                components.writes(),
                repairs,
                calls);
        salvage = new Salvage(
                components.guardedTable(),
                components.evidence(),
                components.listings(),
                components.generations(),
                repairs);
        tiering = new Tiering(components, repairs);
        conversions = tiering.conversions();
        attachments = new Attachments(components);
        policies = new PolicyScan(components, tiering, attachments);
        leaseOwners = new LeaseOwners(chunks, calls, settings.leaseHintListener);
        findings = new Findings(components, repairs, tiering);
        accounting.setChangeListener(policies::review);
        accounting.table().setResolvedListener(this::onResolved);
        repairs.setBlockedListener(policies::review);
        orphans.setSuspectListener(this::onSuspect);
    }

    public ExtentLedger ledger() {
        return accounting.ledger();
    }

    /** Binds this keeper to its protocol. Must be called before the first poll. */
    public void attach(final ExtentProtocol protocol) {
        accounting.attach(protocol);
        tiering.attach(protocol);
        protocol.reportSpread(accounting.index(), components.listings()::isVerified);
        repairs.pickMoves(protocol);
        protocol.takeMoves(components.settings().balances);
        protocol.repositions().maxRunning(components.settings().maxCopies);
    }

    public int poll(final ExtentProtocol protocol, final long nowNs) {
        polledAtNs = nowNs;
        components.lease().onPoll(nowNs);
        final int work = pollComponents(protocol, nowNs);
        calls.reportErrors();
        return work;
    }

    private int pollComponents(final ExtentProtocol protocol, final long nowNs) {
        allocations.saveGranted();
        components.destinations().poll(nowNs);
        int work = components.writes().poll(nowNs)
                + calls.poll(nowNs)
                + accounting.table().poll(nowNs)
                + prefetcher.poll(protocol, nowNs)
                + allocations.poll(protocol, nowNs)
                + leaseOwners.poll(nowNs);
        components.reports().poll(protocol, nowNs);
        work += components.proof().poll(channel(), nowNs);
        if (!chunks.isLoaded()
                || !components.proof().isAccepted()
                || accounting.table().isReadOnly()) {
            return work;
        }
        components.fencing().poll();
        work += processChunkChanges(nowNs) + comparisons.poll(nowNs);
        if (!components.lease().isStarted()) {
            work += pollStartup(protocol, nowNs);
        }
        if (components.lease().isStarted()) {
            components.hung().poll(components.writes().copies(), nowNs);
            work += repairScan.poll(nowNs)
                    + repairs.poll(protocol, nowNs)
                    + policies.poll(nowNs)
                    + tiering.poll(protocol, nowNs)
                    + judgeListings(protocol, nowNs);
            findings.poll(protocol, channel(), nowNs);
        }
        return work;
    }

    /** Ends the startup once the disks' first listings are judged and the server has recorded it, or the time is up. */
    private int pollStartup(final ExtentProtocol protocol, final long nowNs) {
        final boolean isListed = comparisons.hasTriedAll();
        final int work = isListed ? judgeListings(protocol, nowNs) : 0;
        if ((isListed && work == 0 && components.proof().isStartRecorded())
                || nowNs - Objects.requireNonNull(firstListingAtNs) >= components.settings().startupWaitNs) {
            components.lease().onStarted();
            components.doubts().onStarted();
            findings.onStarted();
        }
        return work;
    }

    private int judgeListings(final ExtentProtocol protocol, final long nowNs) {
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
                repairScan.onChanged(id);
                repairs.onChunkChanged(id);
            }
            final Chunk chunk = chunks.get(id);
            if (chunk != null) {
                calls.deliver(
                        ApplicationCall.CHUNK_LISTENER,
                        id,
                        () -> components.settings().chunkListener.accept(chunk));
            }
        }
        if (firstListingAtNs == null) {
            firstListingAtNs = nowNs;
        }
        return work;
    }

    /**
     * Schedules a repair check of the extent, and a disk comparison for each of its non-stale segments' chunks. Both
     * skipped the extent while the outcome of its last table write was unknown.
     */
    private void onResolved(final Extent extent) {
        repairs.review(extent.id(), polledAtNs);
        extent.currentChunks().forEach(this::onSuspect);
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
        if (policies.hasPolicies() && tiering.touch(id, nowNs)) {
            policies.review(id);
        }
    }

    public void policyChanged(final long id) {
        policies.review(id);
    }

    public CompletableFuture<List<Chunk>> leaseOwners(final ExtentProtocol protocol, final long id, final long nowNs) {
        try {
            final Extent extent = accounting.extent(id);
            return extent == null
                    ? CompletableFuture.completedFuture(List.of())
                    : leaseOwners.find(
                            protocol, extent, components.policyOrNone(extent).attachedNode(), nowNs);
        } catch (final TableUnavailableException unavailable) {
            return CompletableFuture.failedFuture(Objects.requireNonNull(unavailable.getCause()));
        }
    }

    public void delete(final ExtentProtocol protocol, final long id, final long nowNs) throws IOException {
        allocations.cancel(id);
        final Extent extent = accounting.table().extentToChange(id);
        if (extent != null) {
            accounting.remove(protocol, extent, () -> {
                repairs.review(id, nowNs);
                extent.segments()
                        .forEach(each ->
                                orphans.add(components.disks().segment(id, extent.kind(), each.chunk(), 0), nowNs));
            });
        }
    }

    public boolean markStale(final long id, final int chunk, final long nowNs) throws IOException {
        final Extent extent = accounting.table().extentToChange(id);
        if (extent == null || !extent.isCurrentOn(chunk)) {
            return true;
        }
        comparisons.onSuspect(chunk, nowNs);
        final Action.StaleMark.Cause cause = components.writes().isWriting(id)
                ? Action.StaleMark.Cause.MISSED_WRITE
                : Action.StaleMark.Cause.UNREADABLE;
        if (!components.guardedTable().markStale(extent, chunk, cause)) {
            return false;
        }
        repairs.review(id, nowNs);
        return true;
    }

    public boolean salvage(final long id, final long nowNs) throws IOException {
        final Extent extent = accounting.table().extentToChange(id);
        return extent != null && isReady() && salvage.salvage(extent, nowNs);
    }

    public @Nullable ExtentWrite tryWrite(final long id, final long offset, final long length) {
        return components.writes().tryWrite(id, offset, length);
    }

    public FencingToken fencingToken() {
        return components.fencing().next();
    }

    public boolean isCopying(final long id) {
        return repairs.isCopying(id);
    }

    public boolean knowsChunks() {
        return chunks.isLoaded() && components.proof().isAccepted();
    }

    public boolean isReady() {
        return knowsChunks() && components.lease().isStarted();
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
        return components.counters();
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
        return components.listings().unexplainedExtents().sorted().toList();
    }

    /** Records the table's last changes with the server, before closing. Returns true while it waits for a reply. */
    public boolean recordTable() {
        return components.proof().flush(channel());
    }

    /**
     * Begins to close: fails unsaved and future allocations, and drops all prefetched placements, whose space the next
     * space report releases. Returns true if any stock of such placements existed, even an empty one.
     */
    public boolean releaseStock() {
        stopAllocating();
        final boolean hasStock = prefetcher.isUsed();
        prefetcher.dropAll();
        return hasStock;
    }

    private void stopAllocating() {
        allocations.stop(new StowageException("the keeper is closed"));
    }

    public void close() {
        stopAllocating();
        components.writes().stop(new StowageException("the keeper is closed"));
        allocations.runCompletions();
        leaseOwners.close();
    }

    private void onSuspect(final int chunk) {
        comparisons.onSuspect(chunk, polledAtNs);
    }

    // Replies and events from the server

    @Override
    public void bind(final KeeperChannel newChannel) {
        channel = newChannel;
        chunks.subscribeTo(newChannel.chunkListing());
        components.lease().bind(newChannel);
    }

    @Override
    public @Nullable Claim claim(final long nowNs) {
        return components.proof().claim(nowNs);
    }

    @Override
    public void onTableAccepted(final long recordedId, final long recordedVersion) {
        components.proof().onAccepted(channel().sender(), recordedId, recordedVersion);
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
        return conversions.awaits(correlationId)
                ? conversions.onReserved(correlationId, version, reply)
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
        } else if (conversions.awaits(correlationId)) {
            conversions.onRefused(correlationId, result, reason);
        } else {
            allocations.onRefused(correlationId, result, reason, expected, found);
        }
    }

    @Override
    public void onUnknown(final long correlationId) {
        if (prefetcher.awaits(correlationId)) {
            prefetcher.onFailed(correlationId);
        } else if (conversions.awaits(correlationId)) {
            conversions.onUnknown(correlationId);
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
        tiering.modes().onClusterModes(new PoolModes.Modes(drain, elevate));
    }

    @Override
    public boolean wantsPoolModes() {
        return true;
    }

    @Override
    public void onPoolModes(
            final int pool, final MigrateStrategy migrate, final DrainMode drain, final boolean elevate) {
        tiering.modes().onPoolModes(pool, new PoolModes.Modes(drain, elevate));
    }

    @Override
    public void onLeaseOwners(final long correlationId, final LeaseOwnerReplyDecoder.RankedDecoder ranked) {
        leaseOwners.onRanked(correlationId, ranked);
    }

    @Override
    public void onChunkCapabilities(final long enabled) {
        calls.defer(() -> calls.deliver(
                ApplicationCall.CAPABILITY_LISTENER,
                0,
                () -> components.settings().chunkCapabilityListener.accept(enabled)));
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
        allocations.stop(cause);
        components.writes().stop(cause);
        accounting.table().makeReadOnly(cause);
        prefetcher.dropAll();
        orphans.setReported(false);
        calls.reportError(cause);
    }
}

package io.stowage.client.keeper.internal.allocation;

import io.stowage.client.ResultText;
import io.stowage.client.StowageException;
import io.stowage.client.blocking.AllocatedItem;
import io.stowage.client.keeper.Extent;
import io.stowage.client.keeper.ExtentKind;
import io.stowage.client.keeper.ExtentPolicy;
import io.stowage.client.keeper.KeeperCounter;
import io.stowage.client.keeper.Segment;
import io.stowage.client.keeper.internal.basics.CounterValues;
import io.stowage.client.keeper.internal.basics.DeadlineQueue;
import io.stowage.client.keeper.internal.calls.TableUnavailableException;
import io.stowage.client.keeper.internal.cluster.ChunkMap;
import io.stowage.client.keeper.internal.cluster.ReportRequests;
import io.stowage.client.keeper.internal.table.ExtentAccounting;
import io.stowage.client.keeper.internal.table.TableAccess;
import io.stowage.client.keeper.internal.table.TableChange;
import io.stowage.client.space.ReserveAction;
import io.stowage.client.space.ReserveRequest;
import io.stowage.client.space.internal.ManagerProtocol;
import io.stowage.codecs.Purpose;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ReserveForAllocationReplyDecoder;
import io.stowage.codecs.ResultCode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Allocates new extents, from prefetched placements or by requests to the server, and retries after transient refusals.
 */
@SuppressWarnings("doclint:missing")
public final class Allocations {
    private static final long RETRY_DELAY_NS = TimeUnit.MILLISECONDS.toNanos(200);
    private static final int ALLOCATIONS_PER_POLL = 256;
    private static final long SEND_RETRY_NS = TimeUnit.MILLISECONDS.toNanos(1);

    /** How long to retry a refusal that may be transient although the server does not say so. */
    private static final long AMBIGUOUS_REFUSAL_RETRY_NS = TimeUnit.SECONDS.toNanos(30);

    /**
     * How long an allocation waits for the server's reply before it accepts a prefetched placement in either tier of
     * its policy.
     */
    private static final long OVERDUE_NS = TimeUnit.MILLISECONDS.toNanos(500);

    private static final class PendingAllocation {
        final long id;
        final ExtentPolicy policy;
        final long burst;
        final CompletableFuture<Extent> result = new CompletableFuture<>();

        /** Whether the PERFORMANCE tier has just refused this allocation, so that the CAPACITY tier is tried next. */
        boolean isFallingBack;

        /** Whether the PERFORMANCE tier's refusal was transient. */
        boolean mayWaitForPerformance;

        boolean isOverdue;

        /** Whether the extent was written to the table, possibly with an unknown outcome. */
        boolean isWritten;

        /** Whether it waits for the table's answer. Nothing else advances it meanwhile. */
        boolean isSaving;

        PendingAllocation(final long id, final ExtentPolicy policy, final long burst) {
            this.id = id;
            this.policy = policy;
            this.burst = burst;
        }

        ExtentKind kind() {
            return Objects.requireNonNull(
                    isFallingBack || policy.performance() == null ? policy.capacity() : policy.performance());
        }

        /**
         * Returns the policy's extent kind for the tier that is not being requested, or null if the policy has only one
         * kind.
         */
        @Nullable
        ExtentKind otherKind() {
            return isFallingBack || policy.performance() == null ? policy.performance() : policy.capacity();
        }

        boolean mayFallBack() {
            return !isFallingBack && policy.performance() != null && policy.capacity() != null;
        }
    }

    private record Grant(PendingAllocation allocation, Extent extent, long position) {}

    private final ExtentAccounting accounting;
    private final TableAccess table;
    private final boolean savesTogether;
    private final ChunkMap chunks;
    private final UsedIds usedIds;
    private final CounterValues counters;
    private final ReportRequests reports;
    private final Prefetcher prefetcher;
    private final Grants grants;
    private final ReserveRequest request = new ReserveRequest();
    private final Map<Long, PendingAllocation> pending = new HashMap<>();
    private final DeadlineQueue<PendingAllocation> due = new DeadlineQueue<>();
    private final DeadlineQueue<PendingAllocation> overdue = new DeadlineQueue<>();
    private final Map<Long, PendingAllocation> inFlight = new HashMap<>();

    /**
     * The allocations that wait because the table's slots are taken, or are promised to requests in flight. Those that
     * were asked for between the same two polls are one burst, so a write's allocation passes a mass allocation.
     */
    private final BurstQueue<PendingAllocation> awaitingSlot = new BurstQueue<>();

    /**
     * Completions of futures. They are deferred to the keeper's poll, because the application's callbacks may
     * call the keeper.
     */
    private final List<Runnable> completions = new ArrayList<>();

    /** The grants of the protocol's current poll, which are counted but not saved yet. */
    private final List<Grant> unsaved = new ArrayList<>();

    private @Nullable StowageException stopCause;
    private long currentBurst;
    private long nowNs;

    /** When the table last had no slot for an allocation; null if never. */
    private @Nullable Long tableFullAtNs;

    /** When the server last replied to an allocation request with a grant or a per-item refusal; null if never. */
    private @Nullable Long repliedAtNs;

    /** When the loss of a reply was last detected; null if never. */
    private @Nullable Long replyLostAtNs;

    public Allocations(
            final Prefetcher prefetcher,
            final UsedIds usedIds,
            final ExtentAccounting accounting,
            final TableAccess table,
            final ChunkMap chunks,
            final CounterValues counters,
            final ReportRequests reports,
            final Grants grants) {
        this.prefetcher = prefetcher;
        this.usedIds = usedIds;
        this.accounting = accounting;
        this.table = table;
        this.chunks = chunks;
        this.counters = counters;
        this.reports = reports;
        this.grants = grants;
        savesTogether = table.isAsync() || table.overridesSaveTogether();
    }

    public CompletableFuture<Extent> allocate(final long id, final ExtentPolicy policy, final long timeNs) {
        saveGranted();
        final PendingAllocation existing = pending.isEmpty() ? null : pending.get(id);
        if (existing != null && !existing.result.isDone()) {
            return hasKindOf(policy, existing.policy)
                    ? existing.result
                    : CompletableFuture.failedFuture(otherKind(id, existing.kind()));
        }
        final PendingAllocation allocation = new PendingAllocation(id, policy, currentBurst);
        if (stopCause != null) {
            failNow(allocation, stopCause);
            return allocation.result;
        }
        if (prefetcher.isEnabled() && isNew(id)) {
            final boolean isHit = awaitingSlot.isEmpty() && freeSlots() > 0 && takeFromStock(allocation);
            prefetcher.onAllocation(allocation.kind(), policy, isHit, timeNs);
            if (isHit) {
                return allocation.result;
            }
        }
        if (prefetcher.isEnabled()) {
            overdue.add(allocation, timeNs + OVERDUE_NS);
        }
        pending.put(id, allocation);
        due.add(allocation, timeNs);
        return allocation.result;
    }

    /**
     * Tries to create and save the extent on chunks that were reserved in advance; if the server is slow or
     * disconnected, those in the policy's other tier qualify too. Returns true if the allocation's future is then done,
     * or waits only for the table's answer. Returns false if no such reservation is left, or the save is in doubt.
     */
    private boolean takeFromStock(final PendingAllocation allocation) {
        TableChange save = prefetcher.take(allocation.id, allocation.kind(), allocation.policy);
        final ExtentKind other = allocation.otherKind();
        if (save == null && other != null && (allocation.isOverdue || !prefetcher.isServerResponsive())) {
            save = prefetcher.take(allocation.id, other, allocation.policy);
        }
        if (save == null) {
            return false;
        }
        allocation.isWritten |= !save.isNotStored();
        if (save.isKnown()) {
            forget(allocation);
            if (save.isStored()) {
                completeNow(allocation, save.extent());
            } else {
                failNow(allocation, save.failureAsIoException());
            }
            return true;
        }
        // The placement is used, so the reply to a request in flight must not decide this allocation.
        if (allocation.isOverdue && inFlight.values().remove(allocation)) {
            scheduleRetry(allocation, RETRY_DELAY_NS);
        }
        if (save.isPending()) {
            pending.put(allocation.id, allocation);
            awaitAnswer(allocation, save);
        }
        return save.isPending();
    }

    private void forget(final PendingAllocation allocation) {
        if (!pending.isEmpty()) {
            pending.remove(allocation.id, allocation);
        }
    }

    private void awaitAnswer(final PendingAllocation allocation, final TableChange save) {
        allocation.isSaving = true;
        save.whenAnswered(() -> completions.add(() -> {
            allocation.isSaving = false;
            if (save.isStored()) {
                complete(allocation, save.extent());
            } else if (save.isInDoubt()) {
                scheduleRetry(allocation, RETRY_DELAY_NS);
            } else {
                reports.request();
                forget(allocation);
                failNow(allocation, save.failureAsIoException());
            }
        }));
    }

    private int freeSlots() {
        return table.freeAllocationSlots() - unsaved.size();
    }

    private boolean hasSlotForRequest() {
        return inFlight.size() < freeSlots();
    }

    /** Returns whether the id is known to be neither in the table nor on a disk. */
    private boolean isNew(final long id) {
        try {
            return usedIds.areKnown()
                    && !table.hasOpenChange(id)
                    && accounting.extent(id) == null
                    && usedIds.isFree(id);
        } catch (final TableUnavailableException ignored) {
            return false;
        }
    }

    /** An extent differs from its policy until it has been converted. */
    private boolean isRequested(final Extent extent, final ExtentPolicy requested) {
        return names(requested, extent.kind()) || hasKindOf(requested, table.policyOrNone(extent));
    }

    private static boolean hasKindOf(final ExtentPolicy policy, final ExtentPolicy other) {
        return names(policy, other.performance()) || names(policy, other.capacity());
    }

    private static boolean names(final ExtentPolicy policy, final @Nullable ExtentKind kind) {
        return kind != null && (kind.equals(policy.performance()) || kind.equals(policy.capacity()));
    }

    private static StowageException otherKind(final long id, final ExtentKind kind) {
        return new StowageException(
                "cannot allocate extent " + id + ": that id is in use with another kind, " + kind + "; use a new id");
    }

    /** Cancels the pending allocation of an extent, if there is one. */
    public void cancel(final long id) {
        saveGranted();
        final PendingAllocation allocation = pending.remove(id);
        if (allocation != null) {
            allocation.result.cancel(false);
        }
    }

    /**
     * Completes the pending allocations that are saved, and fails all other and future ones with the given exception.
     *
     * @param awaitsSaves whether those that wait for the table's answer go on waiting.
     */
    public void stop(final StowageException cause, final boolean awaitsSaves) {
        stopCause = cause;
        unsaved.forEach(grant -> accounting.removeUnsaved(grant.extent));
        unsaved.clear();
        for (final PendingAllocation allocation : List.copyOf(pending.values())) {
            if (!allocation.isSaving) {
                endOnStop(allocation, cause);
            } else if (!awaitsSaves) {
                failAsUncertain(allocation, cause, "has not answered");
            }
        }
    }

    private void endOnStop(final PendingAllocation allocation, final StowageException cause) {
        try {
            final Extent saved = allocation.isWritten ? accounting.extent(allocation.id) : null;
            if (saved == null) {
                fail(allocation, cause);
            } else {
                pending.remove(allocation.id, allocation);
                completions.add(() -> completeNow(allocation, saved));
            }
        } catch (final TableUnavailableException ignored) {
            failAsUncertain(allocation, cause, "fails");
        }
    }

    private void failAsUncertain(final PendingAllocation allocation, final StowageException cause, final String why) {
        fail(
                allocation,
                new StowageException(
                        cause.getMessage() + "; the table " + why + ", and extent " + allocation.id
                                + " may have been saved",
                        cause.result(),
                        cause.reason()));
    }

    public int poll(final ManagerProtocol protocol, final long timeNs) {
        nowNs = timeNs;
        int work = 0;
        // An application may cancel and repeat its allocations throughout an outage.
        while (!awaitingSlot.isEmpty() && awaitingSlot.element().result.isDone()) {
            forget(awaitingSlot.remove());
        }
        // These go first, because the callbacks of completed allocations would take the free slots.
        while (stopCause == null
                && work < ALLOCATIONS_PER_POLL / 4
                && hasSlotForRequest()
                && !awaitingSlot.isEmpty()
                && advance(protocol, awaitingSlot.remove())) {
            work++;
        }
        if (freeSlots() <= 0) {
            tableFullAtNs = nowNs;
        }
        // What the callbacks ask for is a burst of its own.
        currentBurst++;
        work += runCompletions() + serveOverdue();
        currentBurst++;
        for (PendingAllocation allocation;
                work < ALLOCATIONS_PER_POLL
                        && (allocation = due.pollDue(nowNs)) != null
                        && advance(protocol, allocation); ) {
            work++;
        }
        return work;
    }

    /** Takes the next step of an allocation. Returns false if the others need not be tried in this poll. */
    private boolean advance(final ManagerProtocol protocol, final PendingAllocation allocation) {
        if (allocation.isSaving) {
            return true;
        }
        if (allocation.result.isDone()) {
            forget(allocation);
            return true;
        }
        final Extent extent;
        try {
            extent = accounting.extent(allocation.id);
        } catch (final TableUnavailableException ignored) {
            scheduleRetry(allocation, RETRY_DELAY_NS);
            return true;
        }
        if (table.holdsWrites(allocation.id)) {
            // An earlier allocation or a removal of this id may be pending.
            scheduleRetry(allocation, RETRY_DELAY_NS / 10);
        } else if (extent != null && !isRequested(extent, allocation.policy)) {
            fail(allocation, otherKind(allocation.id, extent.kind()));
        } else if (extent != null) {
            complete(allocation, extent);
        } else if (!usedIds.areKnown()) {
            scheduleRetry(allocation, SEND_RETRY_NS);
            return false;
        } else if (!usedIds.isFree(allocation.id)) {
            fail(
                    allocation,
                    new StowageException(
                            "extent " + allocation.id
                                    + " is not in the table, but a disk has a segment with that id; check that this is the right table, and never reuse an id",
                            ResultCode.CONFLICT,
                            Reason.NONE));
        } else if (freeSlots() <= 0) {
            awaitingSlot.add(allocation.burst, allocation);
        } else {
            return place(protocol, allocation);
        }
        return true;
    }

    /** Takes a prefetched placement, or else asks the server. Returns false if no request can be sent now. */
    private boolean place(final ManagerProtocol protocol, final PendingAllocation allocation) {
        if (prefetcher.isEnabled() && takeFromStock(allocation)) {
            return true;
        }
        if (table.hasOpenChange(allocation.id)) {
            scheduleRetry(allocation, RETRY_DELAY_NS);
        } else if (!hasSlotForRequest()) {
            awaitingSlot.add(allocation.burst, allocation);
        } else if (!sendRequest(protocol, allocation)) {
            scheduleRetry(allocation, SEND_RETRY_NS);
            return false;
        }
        return true;
    }

    /**
     * Tries prefetched placements, in either tier of the policy, for allocations that have waited too long for the
     * server. If a request is in flight, its late grant is released. An allocation that finds no placement is checked
     * again later. Returns the number of allocations examined.
     */
    private int serveOverdue() {
        int work = 0;
        for (PendingAllocation allocation;
                work < ALLOCATIONS_PER_POLL / 2 && (allocation = overdue.pollDue(nowNs)) != null;
                work++) {
            if (allocation.result.isDone() || allocation.isSaving || !allocation.equals(pending.get(allocation.id))) {
                continue;
            }
            if (freeSlots() <= 0 || (!awaitingSlot.isEmpty() && wasTableJustFull())) {
                // It waits for the table, not for the server.
                overdue.add(allocation, nowNs + OVERDUE_NS);
                continue;
            }
            allocation.isOverdue = true;
            if (repliedAtNs == null || nowNs - repliedAtNs >= OVERDUE_NS) {
                prefetcher.onOverdue();
            }
            if (!isNew(allocation.id) || !takeFromStock(allocation)) {
                overdue.add(allocation, nowNs + OVERDUE_NS);
            }
        }
        return work;
    }

    private boolean wasTableJustFull() {
        return tableFullAtNs != null && nowNs - tableFullAtNs < OVERDUE_NS;
    }

    public int runCompletions() {
        if (completions.isEmpty()) {
            return 0;
        }
        final List<Runnable> now = List.copyOf(completions);
        completions.clear();
        now.forEach(Runnable::run);
        return now.size();
    }

    /**
     * Completes an allocation's future with the extent. If the chunk of a non-stale segment is unknown, requests the
     * chunk list and schedules a retry instead.
     */
    private void complete(final PendingAllocation allocation, final Extent extent) {
        if (extent.currentChunks().stream().allMatch(chunks::containsOrRefresh)) {
            pending.remove(allocation.id, allocation);
            completeNow(allocation, extent);
        } else {
            due.add(allocation, nowNs + RETRY_DELAY_NS / 10);
        }
    }

    /** Resets {@code request}, fills it in to reserve space for one extent of the given kind, and returns it. */
    public static ReserveRequest describe(final ReserveRequest request, final ExtentKind kind, final Purpose purpose) {
        return describe(request, kind, purpose, 1);
    }

    /**
     * Resets {@code request}, fills it in to reserve space for {@code extents} new extents, and returns it. It prefers
     * the policy's zone and, for replicas only, the policy's node; the server must know both.
     */
    static ReserveRequest describeNew(
            final ReserveRequest request, final ExtentKind kind, final ExtentPolicy policy, final int extents) {
        return describe(request, kind, Purpose.NEW, extents)
                .preferZone(policy.preferredZone())
                .strictSpread(policy.hasStrictSpread())
                .localNode(kind.dataShards() == 0 ? policy.attachedNode() : 0);
    }

    private static ReserveRequest describe(
            final ReserveRequest request, final ExtentKind kind, final Purpose purpose, final int extents) {
        request.clear()
                .item(kind.spaceClass(), purpose, extents)
                .segmentBytes(kind.segmentBytes())
                .pool(kind.pool());
        return kind.dataShards() == 0
                ? request.replicas(kind.segments())
                : request.erasureCode(kind.dataShards(), kind.segments() - kind.dataShards());
    }

    private boolean sendRequest(final ManagerProtocol protocol, final PendingAllocation allocation) {
        if (!chunks.isLoaded() && (allocation.policy.attachedNode() != 0 || allocation.policy.preferredZone() != 0)) {
            return false;
        }
        describeNew(request, allocation.kind(), chunks.withKnownLocations(allocation.policy), 1);
        final long correlationId = protocol.reserve(request, nowNs);
        if (correlationId > 0) {
            inFlight.put(correlationId, allocation);
        }
        return correlationId > 0;
    }

    public ReserveAction onReserved(
            final long correlationId, final long version, final ReserveForAllocationReplyDecoder reply) {
        repliedAtNs = nowNs;
        final PendingAllocation allocation = inFlight.remove(correlationId);
        // An overdue allocation may have been served from stock, with a save whose outcome was unknown.
        if (allocation == null
                || stopCause != null
                || allocation.result.isDone()
                || freeSlots() <= 0
                || table.hasOpenChange(allocation.id)
                || !usedIds.areKnown()
                || !usedIds.isFree(allocation.id)
                || (allocation.isOverdue && !isNew(allocation.id))) {
            scheduleRetry(allocation, 0);
            return ReserveAction.ABANDON;
        }
        final AllocatedItem item = AllocatedItem.listOf(reply).getFirst();
        if (item.result() != ResultCode.OK) {
            final boolean waits = prefetcher.releaseSpaceFor(allocation.kind(), item.reason()) || isWorthWaiting(item);
            if (waits) {
                // A space report frees the reserved space that thin extents do not use.
                reports.request();
            }
            if (allocation.mayFallBack()
                    && (item.result() == ResultCode.NO_SPACE || item.result() == ResultCode.NO_DOMAIN)) {
                allocation.isFallingBack = true;
                prefetcher.onFallback(allocation.kind(), allocation.policy);
                allocation.mayWaitForPerformance = waits;
                scheduleRetry(allocation, 0);
            } else {
                retryOrFail(
                        allocation,
                        waits || (allocation.isFallingBack && allocation.mayWaitForPerformance),
                        item.result(),
                        item.reason(),
                        item.message());
            }
            return ReserveAction.ABANDON;
        }
        final List<Segment> segments = item.locations().getFirst().stream()
                .map(chunk -> new Segment(chunk, false))
                .toList();
        final Extent extent = new Extent(allocation.id, allocation.kind(), 0, segments);
        if (usedIds.isFirstAllocation()
                && !extent.currentChunks().stream()
                        .allMatch(id -> chunks.containsOrRefresh(id) && !chunks.isChanged(id))) {
            // The keeper has not yet seen that this disk is up, so it has not asked for its ids.
            scheduleRetry(allocation, RETRY_DELAY_NS / 10);
            return ReserveAction.ABANDON;
        }
        final long position = reply.header().position();
        if (savesTogether) {
            accounting.addUnsaved(extent, version);
            unsaved.add(new Grant(allocation, extent, position));
            return ReserveAction.ACCEPT;
        }
        final TableChange save = accounting.add(extent, version);
        if (save.isNotStored()) {
            fail(allocation, save.failureAsIoException());
            return ReserveAction.ABANDON;
        }
        allocation.isWritten = true;
        grants.onSaving(save, position, 1);
        scheduleRetry(allocation, 0);
        return ReserveAction.ACCEPT;
    }

    /** Saves the extents that were granted since the last call. Must precede anything else that may change them. */
    public void saveGranted() {
        if (unsaved.isEmpty()) {
            return;
        }
        final List<Grant> batch = List.copyOf(unsaved);
        unsaved.clear();
        final List<TableChange> saves =
                accounting.saveUnsaved(batch.stream().map(Grant::extent).toList());
        for (int i = 0; i < saves.size(); i++) {
            final PendingAllocation allocation = batch.get(i).allocation;
            final TableChange save = saves.get(i);
            grants.onSaving(save, batch.get(i).position, 1);
            allocation.isWritten |= !save.isNotStored();
            if (save.isPending()) {
                awaitAnswer(allocation, save);
            } else if (save.isNotStored()) {
                // Only a report releases a reservation that was accepted.
                reports.request();
                fail(allocation, save.failureAsIoException());
            } else {
                scheduleRetry(allocation, 0);
            }
        }
    }

    /**
     * Returns whether to retry a refused allocation. It is always retried if the server's reason is transient. It is
     * retried for up to 30 s if space is lacking after a lost reply, whose reservation holds space until the next
     * report.
     */
    private boolean isWorthWaiting(final AllocatedItem item) {
        return item.waitingHelps()
                || (item.result() == ResultCode.NO_SPACE
                        && replyLostAtNs != null
                        && nowNs - replyLostAtNs < AMBIGUOUS_REFUSAL_RETRY_NS);
    }

    public void onRefused(
            final long correlationId,
            final ResultCode result,
            final Reason reason,
            final long expected,
            final long found) {
        final PendingAllocation allocation = inFlight.remove(correlationId);
        if (allocation != null) {
            retryOrFail(
                    allocation, isTransient(result), result, reason, ResultText.of(result, reason, expected, found));
        }
    }

    /** Retries an allocation whose reply was lost. The next space report frees whatever the first attempt reserved. */
    public void onUnknown(final long correlationId) {
        final PendingAllocation allocation = inFlight.remove(correlationId);
        if (allocation != null) {
            replyLostAtNs = nowNs;
            scheduleRetry(allocation, 0);
        }
    }

    public static boolean isTransient(final ResultCode result) {
        return switch (result) {
            case BUSY, NOT_READY, NOT_LEADER, STALE_VERSION, UNKNOWN_EM -> true;
            default -> false;
        };
    }

    private void retryOrFail(
            final PendingAllocation allocation,
            final boolean waitingHelps,
            final ResultCode result,
            final Reason reason,
            final String message) {
        if (waitingHelps) {
            allocation.isFallingBack = false;
            scheduleRetry(allocation, RETRY_DELAY_NS);
        } else {
            fail(allocation, new StowageException(message, result, reason));
        }
    }

    private void scheduleRetry(final @Nullable PendingAllocation allocation, final long afterNs) {
        if (allocation != null) {
            due.add(allocation, nowNs + afterNs);
        }
    }

    private void fail(final PendingAllocation allocation, final Exception cause) {
        pending.remove(allocation.id, allocation);
        completions.add(() -> failNow(allocation, cause));
    }

    private void failNow(final PendingAllocation allocation, final Exception cause) {
        if (allocation.result.completeExceptionally(cause)) {
            counters.increment(KeeperCounter.ALLOCATIONS_FAILED);
        }
    }

    private void completeNow(final PendingAllocation allocation, final Extent extent) {
        if (allocation.result.complete(extent) && allocation.isWritten) {
            counters.increment(KeeperCounter.ALLOCATIONS);
        }
    }
}

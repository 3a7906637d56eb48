package io.stowage.client.keeper;

import io.stowage.client.ResultText;
import io.stowage.client.StowageException;
import io.stowage.client.blocking.AllocatedItem;
import io.stowage.client.space.ExtentProtocol;
import io.stowage.client.space.ReserveAction;
import io.stowage.client.space.ReserveRequest;
import io.stowage.client.space.SpaceClass;
import io.stowage.codecs.Provision;
import io.stowage.codecs.Purpose;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ReserveForAllocationReplyDecoder;
import io.stowage.codecs.ResultCode;
import java.io.IOException;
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
final class Allocations {
    private static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(200);
    private static final int WISHES_PER_POLL = 1_024;
    private static final long SOON_NS = TimeUnit.MILLISECONDS.toNanos(1);

    /** How long to retry a refusal that may be transient although the server does not say so. */
    private static final long DOUBT_NS = TimeUnit.SECONDS.toNanos(30);

    /**
     * How long an allocation waits for a grant before it accepts a prefetched placement in either tier of its policy.
     */
    private static final long OVERDUE_NS = TimeUnit.MILLISECONDS.toNanos(500);

    private static final class Wish {
        final long id;
        final ExtentPolicy policy;
        final CompletableFuture<Extent> result = new CompletableFuture<>();

        @Nullable
        Long doubtedSinceNs;

        /** Whether the PERFORMANCE tier has just refused this allocation, so that the CAPACITY tier is tried next. */
        boolean isFallingBack;

        /** Whether the PERFORMANCE tier's refusal was transient. */
        boolean mayWaitForFirst;

        boolean isOverdue;

        Wish(final long id, final ExtentPolicy policy) {
            this.id = id;
            this.policy = policy;
        }

        ExtentKind kind() {
            return Objects.requireNonNull(
                    isFallingBack || policy.performance() == null ? policy.capacity() : policy.performance());
        }

        /**
         * Returns the policy's kind for the tier that is not being requested, or null if the policy has only one kind.
         */
        @Nullable
        ExtentKind otherKind() {
            return isFallingBack || policy.performance() == null ? policy.performance() : policy.capacity();
        }

        boolean mayFallBack() {
            return !isFallingBack && policy.performance() != null && policy.capacity() != null;
        }
    }

    private final Books books;
    private final ChunkMap chunks;
    private final ReportRequests reports;
    private final Prefetcher prefetcher;
    private final ReserveRequest request = new ReserveRequest();
    private final Map<Long, Wish> wishes = new HashMap<>();
    private final Agenda<Wish> due = new Agenda<>();
    private final Agenda<Wish> overdue = new Agenda<>();
    private final Map<Long, Wish> asked = new HashMap<>();

    /**
     * Completions of failed futures. They are deferred to the keeper's poll, because the application's callbacks may
     * call the keeper.
     */
    private final List<Runnable> answers = new ArrayList<>();

    private @Nullable StowageException stopped;
    private long nowNs;

    /** When the server last granted or refused an item. */
    private @Nullable Long repliedAtNs;

    /** When the loss of a reply was last detected; null if never. */
    private @Nullable Long lostAtNs;

    Allocations(final Parts parts, final Prefetcher prefetcher) {
        this.prefetcher = prefetcher;
        books = parts.books();
        chunks = parts.chunks();
        reports = parts.reports();
    }

    CompletableFuture<Extent> allocate(final long id, final ExtentPolicy policy, final long timeNs) {
        final Wish known = wishes.isEmpty() ? null : wishes.get(id);
        if (known != null && !known.result.isDone()) {
            return known.result;
        }
        final Wish wish = new Wish(id, policy);
        if (stopped != null) {
            wish.result.completeExceptionally(stopped);
            return wish.result;
        }
        if (prefetcher.isEnabled() && isNew(id)) {
            final boolean isHit = takeFromStock(wish);
            prefetcher.onAllocation(wish.kind(), policy, isHit, timeNs);
            if (isHit) {
                return wish.result;
            }
        }
        if (prefetcher.isEnabled()) {
            overdue.add(wish, timeNs + OVERDUE_NS);
        }
        wishes.put(id, wish);
        due.add(wish, timeNs);
        return wish.result;
    }

    /**
     * Tries to serve an allocation with a prefetched placement. Returns true if its future was completed or failed, and
     * false if the stock is empty or the outcome of the save is unknown.
     */
    private boolean takeFromStock(final Wish wish) {
        try {
            Extent extent = prefetcher.take(wish.id, wish.kind(), wish.policy);
            final ExtentKind other = wish.otherKind();
            if (extent == null && other != null && (wish.isOverdue || !prefetcher.isServerResponsive())) {
                extent = prefetcher.take(wish.id, other, wish.policy);
            }
            if (extent == null) {
                return false;
            }
            if (books.table().isInDoubt(wish.id)) {
                // The placement is used, so the reply to a request in flight must not decide this allocation.
                if (asked.values().remove(wish)) {
                    askAgain(wish, PAUSE_NS);
                }
                return false;
            }
            wish.result.complete(extent);
        } catch (final IOException notSaved) {
            wish.result.completeExceptionally(notSaved);
        }
        return true;
    }

    /** Returns true if the table has no extent with this id, and false if it has one or cannot be read. */
    private boolean isNew(final long id) {
        try {
            return books.extent(id) == null;
        } catch (final TableUnavailableException _) {
            return false;
        }
    }

    /** Cancels the pending allocation of an extent, if there is one. */
    void cancel(final long id) {
        final Wish wish = wishes.remove(id);
        if (wish != null) {
            wish.result.cancel(false);
        }
    }

    /** Fails all pending and future allocations with the given exception. */
    void stop(final StowageException why) {
        stopped = why;
        List.copyOf(wishes.values()).forEach(wish -> fail(wish, why));
    }

    int poll(final ExtentProtocol protocol, final long timeNs) {
        nowNs = timeNs;
        int work = answer() + serveOverdue();
        for (Wish wish; work < WISHES_PER_POLL && (wish = due.next(nowNs)) != null; work++) {
            final Extent extent;
            try {
                extent = wish.result.isDone() ? null : books.extent(wish.id);
            } catch (final TableUnavailableException _) {
                askAgain(wish, PAUSE_NS);
                continue;
            }
            if (wish.result.isDone()) {
                wishes.remove(wish.id, wish);
            } else if (extent != null) {
                complete(wish, extent);
            } else if (prefetcher.isEnabled() && takeFromStock(wish)) {
                wishes.remove(wish.id, wish);
            } else if (books.table().isInDoubt(wish.id)) {
                askAgain(wish, PAUSE_NS);
            } else if (!ask(protocol, wish)) {
                due.add(wish, nowNs + SOON_NS);
                break;
            }
        }
        return work;
    }

    /**
     * Serves overdue allocations from stock, including those with a request in flight, whose late grant is then
     * released. Returns the work done.
     */
    private int serveOverdue() {
        int work = 0;
        for (Wish wish; work < WISHES_PER_POLL / 2 && (wish = overdue.next(nowNs)) != null; work++) {
            if (wish.result.isDone() || !wish.equals(wishes.get(wish.id))) {
                continue;
            }
            wish.isOverdue = true;
            if (repliedAtNs == null || nowNs - repliedAtNs >= OVERDUE_NS) {
                prefetcher.onOverdue();
            }
            if (isNew(wish.id) && takeFromStock(wish)) {
                wishes.remove(wish.id, wish);
            } else {
                overdue.add(wish, nowNs + OVERDUE_NS);
            }
        }
        return work;
    }

    int answer() {
        if (answers.isEmpty()) {
            return 0;
        }
        final List<Runnable> now = List.copyOf(answers);
        answers.clear();
        now.forEach(Runnable::run);
        return now.size();
    }

    /** Completes an allocation's future, or postpones that until the addresses of all its chunks are known. */
    private void complete(final Wish wish, final Extent extent) {
        if (extent.currentChunks().stream().allMatch(chunks::require)) {
            wishes.remove(wish.id, wish);
            wish.result.complete(extent);
        } else {
            due.add(wish, nowNs + PAUSE_NS / 10);
        }
    }

    /** Resets the request and fills it in for one extent. */
    static ReserveRequest describe(final ReserveRequest request, final ExtentKind kind, final Purpose purpose) {
        return describe(request, kind, purpose, 1);
    }

    /** Resets the request and fills it in for new extents. The policy's node and zone must be known to the server. */
    static ReserveRequest describeNew(
            final ReserveRequest request, final ExtentKind kind, final ExtentPolicy policy, final int extents) {
        return describe(request, kind, Purpose.NEW, extents)
                .preferZone(policy.preferredZone())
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

    private boolean ask(final ExtentProtocol protocol, final Wish wish) {
        if (!chunks.isKnown() && (wish.policy.attachedNode() != 0 || wish.policy.preferredZone() != 0)) {
            return false;
        }
        describeNew(request, wish.kind(), chunks.withKnownLocations(wish.policy), 1);
        final long correlationId = protocol.reserve(request, nowNs);
        if (correlationId > 0) {
            asked.put(correlationId, wish);
        }
        return correlationId > 0;
    }

    ReserveAction onReserved(
            final long correlationId, final long version, final ReserveForAllocationReplyDecoder reply) {
        repliedAtNs = nowNs;
        final Wish wish = asked.remove(correlationId);
        // An overdue allocation may have been served from stock, with a save whose outcome was unknown.
        if (wish == null || wish.result.isDone() || (wish.isOverdue && !isNew(wish.id))) {
            askAgain(wish, 0);
            return ReserveAction.ABANDON;
        }
        final AllocatedItem item = AllocatedItem.listOf(reply).getFirst();
        if (item.result() != ResultCode.OK) {
            final boolean waits = prefetcher.makesSpace(wish.kind(), item.reason()) || isWorthWaiting(wish, item);
            if (waits) {
                // A space report frees the reserved space that thin extents do not use.
                reports.want();
            }
            if (wish.mayFallBack() && (item.result() == ResultCode.NO_SPACE || item.result() == ResultCode.NO_DOMAIN)) {
                wish.isFallingBack = true;
                prefetcher.onFallback(wish.kind(), wish.policy);
                wish.mayWaitForFirst = waits;
                askAgain(wish, 0);
            } else {
                refuse(wish, waits || (wish.isFallingBack && wish.mayWaitForFirst), item.result(), item.reason(), 0, 0);
            }
            return ReserveAction.ABANDON;
        }
        final List<Segment> segments = item.locations().getFirst().stream()
                .map(chunk -> new Segment(chunk, false))
                .toList();
        try {
            books.add(new Extent(wish.id, wish.kind(), 0, segments), version);
        } catch (final IOException notSaved) {
            fail(wish, notSaved);
            return ReserveAction.ABANDON;
        }
        askAgain(wish, 0);
        return ReserveAction.ACCEPT;
    }

    /**
     * Returns whether to retry a refused allocation. Two ambiguous cases are retried for a limited time: a 0.2 server
     * gives no reason, and a grant whose reply was lost holds space until the next report.
     */
    private boolean isWorthWaiting(final Wish wish, final AllocatedItem item) {
        final boolean isTold = item.reason() != Reason.NONE;
        if (isTold && item.waitingHelps()) {
            return true;
        }
        final boolean lacksSpace = item.result() == ResultCode.NO_SPACE;
        if (lacksSpace && lostAtNs != null && nowNs - lostAtNs < DOUBT_NS) {
            return true;
        }
        final boolean isThin = SpaceClass.provision(wish.kind().spaceClass()) == Provision.THIN;
        if (isTold || !(item.waitingHelps() || (lacksSpace && isThin))) {
            return false;
        }
        if (wish.doubtedSinceNs == null) {
            wish.doubtedSinceNs = nowNs;
        }
        return nowNs - wish.doubtedSinceNs < DOUBT_NS;
    }

    void onRefused(
            final long correlationId,
            final ResultCode result,
            final Reason reason,
            final long expected,
            final long found) {
        final Wish wish = asked.remove(correlationId);
        if (wish != null) {
            refuse(wish, isPassing(result), result, reason, expected, found);
        }
    }

    /** Retries an allocation whose reply was lost. The next space report frees whatever the first attempt reserved. */
    void onUnknown(final long correlationId) {
        final Wish wish = asked.remove(correlationId);
        if (wish != null) {
            lostAtNs = nowNs;
            askAgain(wish, 0);
        }
    }

    static boolean isPassing(final ResultCode result) {
        return switch (result) {
            case BUSY, NOT_READY, NOT_LEADER, STALE_VERSION, UNKNOWN_EM -> true;
            default -> false;
        };
    }

    private void refuse(
            final Wish wish,
            final boolean waitingHelps,
            final ResultCode result,
            final Reason reason,
            final long expected,
            final long found) {
        if (waitingHelps) {
            wish.isFallingBack = false;
            askAgain(wish, PAUSE_NS);
        } else {
            fail(wish, new StowageException(ResultText.of(result, reason, expected, found), result, reason));
        }
    }

    private void askAgain(final @Nullable Wish wish, final long afterNs) {
        if (wish != null) {
            due.add(wish, nowNs + afterNs);
        }
    }

    private void fail(final Wish wish, final Exception why) {
        wishes.remove(wish.id, wish);
        answers.add(() -> wish.result.completeExceptionally(why));
    }
}

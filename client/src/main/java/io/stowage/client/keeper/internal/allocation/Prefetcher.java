package io.stowage.client.keeper.internal.allocation;

import io.stowage.client.keeper.Extent;
import io.stowage.client.keeper.ExtentKind;
import io.stowage.client.keeper.ExtentPolicy;
import io.stowage.client.keeper.KeeperCounter;
import io.stowage.client.keeper.PrefetchStatus;
import io.stowage.client.keeper.StockStatus;
import io.stowage.client.keeper.internal.basics.CounterValues;
import io.stowage.client.keeper.internal.basics.KeeperSettings;
import io.stowage.client.keeper.internal.cluster.ChunkMap;
import io.stowage.client.keeper.internal.cluster.ReportRequests;
import io.stowage.client.keeper.internal.table.ExtentAccounting;
import io.stowage.client.keeper.internal.table.TableChange;
import io.stowage.client.space.ExtentState;
import io.stowage.client.space.ReserveAction;
import io.stowage.client.space.ReserveRequest;
import io.stowage.client.space.internal.ManagerProtocol;
import io.stowage.client.space.internal.SpaceAccess;
import io.stowage.codecs.PlacementCheckReplyDecoder;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ReserveForAllocationReplyDecoder;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.Tier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the {@link Stock}s of prefetched placements (chunks and space reserved for future extents) filled and valid,
 * and records their space in the ledger. Without a session it only hands out placements. See docs/internals/space.md.
 */
@SuppressWarnings("doclint:missing")
public final class Prefetcher {
    private static final int MAX_STOCKS = 1_024;
    private static final int MAX_REFILLS_IN_FLIGHT = 4;
    private static final int MAX_CHECKS_IN_FLIGHT = 16;
    private static final int SWEEP_SLICE = 256;

    /**
     * The usual limit on the segments in one request for prefetched placements. The engine handles no other request
     * while it places them.
     */
    private static final int SEGMENTS_PER_REFILL = 1_536;

    private static final long PLAN_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long AFTER_FAILURE_NS = TimeUnit.SECONDS.toNanos(1);

    /**
     * The delay before prefetching again if most placements just granted were unusable. That is common in a small pool
     * while nodes are being checked for a stop, because the server does not avoid them.
     */
    private static final long AFTER_UNUSABLE_REFILL_NS = TimeUnit.SECONDS.toNanos(5);

    private static final long AFTER_RELEASE_NS = TimeUnit.SECONDS.toNanos(30);

    /**
     * The longest delay before a change in the prefetched placements triggers a space report. Until then, the server
     * counts a used placement as prefetched, and a newly prefetched one as data.
     */
    private static final long REPORT_DELAY_NS = TimeUnit.SECONDS.toNanos(10);

    private record Refill(Stock stock, int extents) {}

    private final KeeperSettings settings;
    private final ExtentAccounting accounting;
    private final ChunkMap chunks;
    private final CounterValues counters;
    private final ReportRequests reports;
    private final Grants grants;
    private final StockTargets targets;
    private final ReplacementDelay replacements = new ReplacementDelay();
    private final Map<Stock.Key, Stock> stocks = new LinkedHashMap<>();
    private final Map<Long, Refill> refills = new HashMap<>();
    private final ReserveRequest request = new ReserveRequest();

    /**
     * Deferred releases of unusable placements from recent refills. A placement enters the ledger only after its reply
     * has been handled.
     */
    private final List<Runnable> rejected = new ArrayList<>();

    /**
     * The most recently used stock of prefetched placements. Consecutive allocations are mostly of one kind, and
     * comparing a key costs less than hashing it.
     */
    private @Nullable Stock lastFound;

    private boolean isConnected;

    /**
     * Whether an allocation has waited too long for the server, and the server has answered no prefetch query since.
     */
    private boolean isServerSlow;

    /** Whether the server can check that prefetched placements are still valid; false below feature level 5. */
    private boolean serverChecksPlacements;

    /**
     * The round-robin index of the stock of prefetched placements last considered for a validity check. Only a few
     * checks may be in flight at once.
     */
    private int nextToCheck;

    private boolean isSweeping;
    private boolean isPlanDue;
    private long plannedAtNs;
    private long nowNs;
    private long topologyVersion = -1;

    /**
     * The ledger's space version when a prefetched placement was last discarded; 0 once a space report has released
     * that space.
     */
    private long droppedInVersion;

    private @Nullable Long changedAtNs;
    private long reportedExtents;

    private long dropped;

    public Prefetcher(
            final ExtentAccounting accounting,
            final ChunkMap chunks,
            final CounterValues counters,
            final ReportRequests reports,
            final Grants grants,
            final KeeperSettings settings) {
        this.accounting = accounting;
        this.chunks = chunks;
        this.counters = counters;
        this.reports = reports;
        this.grants = grants;
        this.settings = settings;
        targets = new StockTargets(settings);
        chunks.setCloseListener(this::onChunkClosed);
    }

    boolean isEnabled() {
        return settings.maxPrefetchedExtents > 0 && settings.maxPrefetchedBytes > 0;
    }

    public boolean isUsed() {
        return !stocks.isEmpty();
    }

    /**
     * Returns whether the server was connected at the last poll and does not count as slow. It counts as slow from when
     * an allocation has waited too long for it until it next answers a query for the prefetch limit.
     */
    boolean isServerResponsive() {
        return isConnected && !isServerSlow;
    }

    void onOverdue() {
        isServerSlow = true;
    }

    public List<StockStatus> stocks() {
        return stocks.values().stream().map(stock -> stock.status(nowNs)).toList();
    }

    public PrefetchStatus status() {
        long extents = 0;
        long bytes = 0;
        for (final Stock stock : stocks.values()) {
            extents += stock.placements.size();
            bytes += stock.placements.size() * stock.extentBytes();
        }
        return new PrefetchStatus(
                extents,
                bytes,
                counters.get(KeeperCounter.STOCK_HITS),
                counters.get(KeeperCounter.STOCK_MISSES),
                dropped);
    }

    // Demand
    // ----------------------------------------------------------------------------------------------------

    /**
     * Saves a new extent on chunks that were reserved in advance (a prefetched placement) for this kind and the policy's
     * node and zone. Returns null if none is in stock. If the table refuses it at once, the placement stays in stock.
     */
    @Nullable
    TableChange take(final long id, final ExtentKind kind, final ExtentPolicy policy) {
        final Stock stock = find(Stock.Key.of(kind, policy));
        if (stock == null || !stock.sweep.skipUnusable()) {
            return null;
        }
        final Extent extent = new Extent(id, kind, 0, stock.placements.first());
        final TableChange change = accounting.addPrefetched(extent);
        if (change.isNotStored()) {
            return change;
        }
        if (grants.hasListener()) {
            grants.onSaving(change, stock.placements.firstPosition(), stock.placements.firstIndexInItem());
        }
        stock.placements.removeFirst();
        // If no further refill may be sent, the end of one triggers the plan.
        isPlanDue |= refills.size() < MAX_REFILLS_IN_FLIGHT && stock.missing() > 0;
        onChanged();
        return change;
    }

    void onAllocation(final ExtentKind kind, final ExtentPolicy policy, final boolean isHit, final long timeNs) {
        counters.increment(isHit ? KeeperCounter.STOCK_HITS : KeeperCounter.STOCK_MISSES);
        isPlanDue |= !isHit;
        onDemand(kind, policy, 1, timeNs);
    }

    /**
     * Counts one extent of demand for the CAPACITY-tier {@code kind}, so that placements of that kind are reserved in
     * advance. Called when the PERFORMANCE tier has refused an allocation.
     */
    void onFallback(final ExtentKind kind, final ExtentPolicy policy) {
        onDemand(kind, policy, 1, nowNs);
    }

    /**
     * Creates or keeps alive the stock of placements reserved in advance for a policy's PERFORMANCE kind, or else its
     * CAPACITY kind, and returns it. A later poll fills it. Returns null if prefetching is off, or if a new stock would
     * exceed the limit on their number.
     */
    public @Nullable Stock warmUp(final ExtentPolicy policy, final long timeNs) {
        final ExtentKind first = policy.performance() == null ? policy.capacity() : policy.performance();
        isPlanDue = true;
        return onDemand(Objects.requireNonNull(first), policy, 0, timeNs);
    }

    public void keepAtLeast(final ExtentPolicy policy, final int extents, final long timeNs) {
        final Stock stock = warmUp(policy, timeNs);
        if (stock != null) {
            stock.setMinimum(policy, extents);
        }
    }

    private @Nullable Stock onDemand(
            final ExtentKind kind, final ExtentPolicy policy, final int extents, final long timeNs) {
        final Stock stock = findOrAdd(Stock.Key.of(kind, policy), timeNs);
        if (stock != null) {
            stock.onDemand(extents, timeNs);
            if (kind.tier() == Tier.PERFORMANCE && policy.capacity() != null) {
                stock.fallbacks.add(Stock.Key.of(policy.capacity(), policy));
            }
        }
        return stock;
    }

    private @Nullable Stock findOrAdd(final Stock.Key key, final long timeNs) {
        Stock stock = find(key);
        if (stock == null && isEnabled() && stocks.size() < MAX_STOCKS) {
            stock = new Stock(
                    key,
                    grants.hasListener(),
                    chunk -> !chunks.isOpen(chunk, key.kind().tier()),
                    this::drop,
                    timeNs);
            stocks.put(key, stock);
        }
        return stock;
    }

    /**
     * Adds the prefetched placements that each PERFORMANCE stock cannot obtain to the demand of the CAPACITY stocks
     * that allocations would use instead.
     */
    private void planFallbacks(final List<Stock> all) {
        all.forEach(stock -> stock.fallbackDemand = 0);
        for (final Stock stock : all) {
            for (final Stock.Key key : stock.fallbacks) {
                final long shortfall = targets.shortfall(stock, nowNs);
                final Stock fallback = shortfall == 0 ? null : findOrAdd(key, nowNs);
                if (fallback != null) {
                    fallback.fallbackDemand += shortfall;
                }
            }
        }
    }

    private @Nullable Stock find(final Stock.Key key) {
        if (lastFound == null || !lastFound.key.equals(key)) {
            lastFound = stocks.get(key);
        }
        return lastFound;
    }

    // Refills
    // ----------------------------------------------------------------------------------------------------

    public int poll(final ManagerProtocol protocol, final long timeNs) {
        nowNs = timeNs;
        if (isConnected && protocol.state() != ExtentState.READY) {
            targets.onDisconnected(nowNs);
            stocks.values().forEach(stock -> stock.check.reset());
        }
        isConnected = protocol.state() == ExtentState.READY;
        rejected.forEach(Runnable::run);
        rejected.clear();
        final int swept = isSweeping ? sweep() : 0;
        if (stocks.isEmpty()
                || !isConnected
                || !chunks.isLoaded()
                || (!isPlanDue && Math.abs(nowNs - plannedAtNs) < PLAN_INTERVAL_NS)) {
            return swept;
        }
        isPlanDue = false;
        plannedAtNs = nowNs;
        final List<Stock> all = List.copyOf(stocks.values());
        if (replacements.tryEnd(droppedInVersion == 0, nowNs)) {
            all.forEach(stock -> stock.deferred = 0);
        }
        planFallbacks(all);
        targets.update(protocol, stocks.values(), nowNs);
        stocks.values().forEach(stock -> release(stock, stock.surplus()));
        stocks.values().removeIf(stock -> stock.wanted(nowNs) == 0 && stock.requested == 0);
        lastFound = null;
        requestReport();
        return swept + refill(protocol) + check(protocol, all);
    }

    private void requestReport() {
        final long extents = status().extents();
        if (changedAtNs != null
                && (nowNs - changedAtNs >= REPORT_DELAY_NS || extents > reportedExtents + reportedExtents / 4)) {
            changedAtNs = null;
            reportedExtents = extents;
            reports.request();
        }
    }

    private int refill(final ManagerProtocol protocol) {
        long extentsLeft = settings.maxPrefetchedExtents;
        long bytesLeft = settings.maxPrefetchedBytes;
        for (final Stock stock : stocks.values()) {
            extentsLeft -= stock.placements.size() + stock.requested;
            bytesLeft -= (stock.placements.size() + stock.requested) * stock.extentBytes();
        }
        int sent = 0;
        for (Stock stock;
                refills.size() < MAX_REFILLS_IN_FLIGHT && (stock = emptiest(extentsLeft, bytesLeft)) != null; ) {
            final int extents = refillSize(stock, extentsLeft, bytesLeft);
            final ExtentPolicy locality = chunks.withKnownLocations(stock.key.policy());
            final long correlationId = protocol.reserve(
                    Allocations.describeNew(request, stock.key.kind(), locality, extents)
                            .partial(true),
                    nowNs);
            if (correlationId < 0) {
                isPlanDue = true;
                break;
            }
            refills.put(correlationId, new Refill(stock, extents));
            stock.requested += extents;
            extentsLeft -= extents;
            bytesLeft -= extents * stock.extentBytes();
            sent++;
        }
        return sent;
    }

    /**
     * Returns the stock of prefetched placements that lacks the largest share of its target, among those that can be
     * refilled now; null if there is none. {@code extentsLeft} and {@code bytesLeft} are what the configured limits
     * still allow to be prefetched.
     */
    private @Nullable Stock emptiest(final long extentsLeft, final long bytesLeft) {
        Stock found = null;
        for (final Stock stock : stocks.values()) {
            if (refillSize(stock, extentsLeft, bytesLeft) > 0
                    && (found == null
                            || (long) stock.missing() * found.target > (long) found.missing() * stock.target)) {
                found = stock;
            }
        }
        return found;
    }

    private int refillSize(final Stock stock, final long extentsLeft, final long bytesLeft) {
        final long extents = Math.min(stock.missing(), Math.min(extentsLeft, bytesLeft / stock.extentBytes()));
        if (nowNs - stock.refillFromNs < 0 || (extents < stock.smallestRefill() && !stock.placements.isEmpty())) {
            return 0;
        }
        return (int) Math.min(
                extents,
                Math.max(Stock.BATCH, SEGMENTS_PER_REFILL / stock.key.kind().segments()));
    }

    public void onAllowance(final long correlationId, final long extents, final long fingerprint) {
        final ExtentKind kind = targets.onAllowance(correlationId, extents);
        for (final Stock stock : stocks.values()) {
            if (stock.key.kind().equals(kind)) {
                stock.check.onFingerprint(fingerprint);
            }
        }
        // A kind that cannot be granted has no fingerprint at any feature level.
        serverChecksPlacements = fingerprint != 0 || (serverChecksPlacements && extents == 0);
        isServerSlow = false;
        isPlanDue = true;
    }

    public boolean awaits(final long correlationId) {
        return refills.containsKey(correlationId);
    }

    public ReserveAction onReserved(final long correlationId, final ReserveForAllocationReplyDecoder reply) {
        final Stock stock = end(correlationId);
        final long position = reply.header().position();
        final ReserveForAllocationReplyDecoder.ItemsDecoder item = reply.items().next();
        final long extents = item.extents();
        if (item.result() != ResultCode.OK) {
            stock.refillFromNs = nowNs + AFTER_FAILURE_NS;
        }
        final ReserveForAllocationReplyDecoder.ItemsDecoder.ChunksDecoder granted = item.chunks();
        final int[] placement = new int[stock.key.kind().segments()];
        long usable = 0;
        for (long extent = 0; extent < extents; extent++) {
            boolean isUsable = true;
            for (int i = 0; i < placement.length; i++) {
                placement[i] = (int) granted.next().chunk();
                isUsable &= chunks.isOpen(placement[i], stock.key.kind().tier());
            }
            if (isUsable) {
                stock.placements.add(placement, position, (int) extent + 1);
                usable++;
            } else {
                final int[] unusable = placement.clone();
                Arrays.stream(unusable).forEach(chunks::containsOrRefresh);
                rejected.add(() -> drop(stock, unusable));
            }
        }
        if (2 * usable < extents) {
            stock.refillFromNs = nowNs + AFTER_UNUSABLE_REFILL_NS;
        }
        onChanged();
        return ReserveAction.PREFETCH;
    }

    /**
     * Handles a request for prefetched placements that was refused or whose reply was lost. Pauses that stock's refills
     * for a second, and requests a space report, which frees whatever was reserved.
     */
    public void onFailed(final long correlationId) {
        end(correlationId).refillFromNs = nowNs + AFTER_FAILURE_NS;
        reports.request();
    }

    private Stock end(final long correlationId) {
        final Refill refill = Objects.requireNonNull(refills.remove(correlationId));
        refill.stock.requested -= refill.extents;
        isPlanDue = true;
        return refill.stock;
    }

    private void onChanged() {
        if (changedAtNs == null) {
            changedAtNs = nowNs;
        }
    }

    // Drops
    // ----------------------------------------------------------------------------------------------------

    private int check(final ManagerProtocol protocol, final List<Stock> all) {
        final long free = MAX_CHECKS_IN_FLIGHT
                - all.stream().filter(stock -> stock.check.isInFlight(nowNs)).count();
        int sent = 0;
        for (int i = 0; i < all.size() && sent < free; i++) {
            nextToCheck = (nextToCheck + 1) % all.size();
            sent += all.get(nextToCheck).check.send(protocol, nowNs) ? 1 : 0;
        }
        return sent;
    }

    public void onChecked(final long correlationId, final PlacementCheckReplyDecoder.RejectedDecoder indexes) {
        for (final Stock stock : stocks.values()) {
            if (stock.check.awaits(correlationId)) {
                stock.check.onReply(indexes, placement -> {
                    drop(stock, placement);
                    stock.deferred++;
                    replacements.onRejected(nowNs);
                });
                isPlanDue = true;
            }
        }
    }

    public void onTopology(final long version) {
        if (version != topologyVersion && !serverChecksPlacements) {
            dropAll();
        } else if (version != topologyVersion) {
            dropStrict();
        }
        topologyVersion = version;
    }

    /** What strict spread demands depends on the topology, and the server does not check it again. */
    private void dropStrict() {
        stocks.values().stream()
                .filter(stock -> stock.key.isStrict())
                .forEach(stock -> release(stock, stock.placements.size()));
    }

    public void dropAll() {
        stocks.values().forEach(stock -> release(stock, stock.placements.size()));
        targets.clearAllowances();
    }

    /**
     * If {@code reason} says that an allocation was refused for lack of space, releases the placements reserved in
     * advance in the kind's tier and pool, and pauses their refills for 30 s. Does nothing for other reasons.
     *
     * @return true if space was lacking and a retry may succeed: released placements still await a space report, or a
     *     refill there is in flight.
     */
    boolean releaseSpaceFor(final ExtentKind kind, final Reason reason) {
        if (reason != Reason.CHUNKS_FULL
                && reason != Reason.OVERSUBSCRIBED
                && reason != Reason.REBUILD_HEADROOM
                && reason != Reason.SURVIVAL_DOMAIN_FULL
                && reason != Reason.SPACE_UNSETTLED) {
            return false;
        }
        boolean isRefilling = false;
        for (final Stock stock : stocks.values()) {
            final ExtentKind held = stock.key.kind();
            // Pool 0 means the default pool, which the other kind may name by its real id.
            if (held.tier() == kind.tier() && (held.pool() == kind.pool() || held.pool() == 0 || kind.pool() == 0)) {
                release(stock, stock.placements.size());
                stock.refillFromNs = nowNs + AFTER_RELEASE_NS;
                isRefilling |= stock.requested > 0;
            }
        }
        return isRefilling || droppedInVersion != 0;
    }

    public void onReported(final long version) {
        if (version > droppedInVersion) {
            droppedInVersion = 0;
        }
    }

    /**
     * Begins to drop the prefetched placements that use a chunk which has stopped accepting segments. From now on,
     * none of them is handed out. This cannot wait for the server to validate them: a stop check (a request to take
     * nodes down) is answered right afterwards, and no placements are validated below feature level 5.
     */
    private void onChunkClosed() {
        stocks.values().forEach(stock -> stock.sweep.restart());
        // Many chunks may close in one poll. Once a slice was not enough, the polls do the rest.
        if (!isSweeping) {
            sweep();
        }
    }

    private int sweep() {
        int work = 0;
        for (final Stock stock : stocks.values()) {
            work += stock.sweep.step(SWEEP_SLICE - work);
        }
        isSweeping = work == SWEEP_SLICE;
        return work;
    }

    private void release(final Stock stock, final int extents) {
        stock.placements.removeFirst(extents, placement -> drop(stock, placement));
    }

    private void drop(final Stock stock, final int[] placement) {
        final ExtentKind kind = stock.key.kind();
        for (final int chunk : placement) {
            SpaceAccess.INSTANCE.dropPrefetched(accounting.ledger(), chunk, kind.spaceClass(), kind.segmentBytes());
        }
        dropped++;
        droppedInVersion = accounting.ledger().version();
        reportedExtents = Math.max(0, reportedExtents - 1);
        isPlanDue = true;
        reports.request();
    }
}

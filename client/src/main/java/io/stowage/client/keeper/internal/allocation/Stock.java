package io.stowage.client.keeper.internal.allocation;

import io.stowage.client.keeper.ExtentKind;
import io.stowage.client.keeper.ExtentPolicy;
import io.stowage.client.keeper.StockStatus;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.IntPredicate;

/**
 * The prefetched placements (chunks and space reserved for future extents) for one extent kind, node, zone and
 * strictness of spread, and the demand for them.
 */
@SuppressWarnings("doclint:missing")
public final class Stock {
    /**
     * The minimum number of prefetched placements that a stock in use aims for, and the usual minimum requested at
     * once.
     */
    static final int BATCH = 64;

    private static final long WINDOW_NS = TimeUnit.SECONDS.toNanos(10);
    private static final long IDLE_NS = TimeUnit.HOURS.toNanos(1);

    record Key(ExtentKind kind, int node, int zone, boolean isStrict) {
        /**
         * Returns the key of the stock of prefetched placements for a kind and policy. The attached node is ignored for
         * an erasure code, which has no local replica.
         */
        static Key of(final ExtentKind kind, final ExtentPolicy policy) {
            return new Key(
                    kind,
                    kind.dataShards() == 0 ? policy.attachedNode() : 0,
                    policy.preferredZone(),
                    policy.hasStrictSpread());
        }

        /** Returns the part of a policy that decides where the placements are. */
        ExtentPolicy policy() {
            return ExtentPolicy.NONE.attachedTo(node).preferZone(zone).strictSpread(isStrict);
        }
    }

    final Key key;

    final Placements placements;
    final StockCheck check;
    final StockSweep sweep;

    /**
     * The keys of the CAPACITY-tier stocks of prefetched placements that allocations use if this one cannot serve them.
     */
    final Set<Key> fallbacks = new LinkedHashSet<>();

    /** The number of placements that this stock should hold in place of PERFORMANCE stocks that cannot be filled. */
    long fallbackDemand;

    /** The minimum number of prefetched placements that the application has requested, by policy and in total. */
    private final Map<ExtentPolicy, Integer> minimums = new HashMap<>();

    private long minimum;

    /**
     * The number of placements to hold: this stock's share of the server's prefetch limit and the configured limits.
     */
    int target;

    /** The number of placements requested by refills in flight. */
    int requested;

    /** The number of rejected placements whose replacement waits for the {@link ReplacementDelay}. */
    int deferred;

    long refillFromNs;

    private long usedAtNs;
    private long windowFromNs;
    private long inWindow;
    private long inLastWindow;

    /**
     * Creates an empty stock.
     *
     * @param unusable receives each placement that is removed because one of its chunks is closed.
     */
    Stock(
            final Key key,
            final boolean keepsOrigins,
            final IntPredicate isClosed,
            final BiConsumer<Stock, int[]> unusable,
            final long nowNs) {
        this.key = key;
        placements = new Placements(key.kind.segments(), keepsOrigins);
        check = new StockCheck(key, placements);
        sweep = new StockSweep(placements, isClosed, placement -> {
            check.reset();
            unusable.accept(this, placement);
        });
        refillFromNs = nowNs;
        usedAtNs = nowNs - IDLE_NS;
        windowFromNs = nowNs;
    }

    /** Returns the nominal size of all segments of one placement. */
    long extentBytes() {
        return Math.min(key.kind.segmentBytes(), Long.MAX_VALUE / Long.SIZE) * key.kind.segments();
    }

    void onDemand(final int extents, final long nowNs) {
        usedAtNs = nowNs;
        inWindow += extents;
    }

    /**
     * Returns the number of extents that would be allocated at the given rate during a server outage of the given
     * length, rounded up.
     */
    public static int extentsForOutage(final double extentsPerSecond, final Duration outage) {
        if (!Double.isFinite(extentsPerSecond) || extentsPerSecond < 0 || outage.isNegative()) {
            throw new IllegalArgumentException("the rate and the outage must be finite and not negative, found "
                    + extentsPerSecond + " extents per second and " + outage);
        }
        return (int) Math.ceil(extentsPerSecond * TimeUnit.MILLISECONDS.convert(outage) / 1_000);
    }

    void setMinimum(final ExtentPolicy policy, final int extents) {
        final Integer before = extents == 0 ? minimums.remove(policy) : minimums.put(policy, extents);
        minimum += extents - (before == null ? 0 : before);
    }

    /**
     * Returns how many prefetched placements the CAPACITY tier must hold instead if this stock can get only
     * {@code obtainable} of those it wants; 0 if that suffices. A non-zero result is raised by one batch if the
     * application has set a minimum, because both stocks may be a batch below their targets.
     */
    long shortfall(final long obtainable, final long nowNs) {
        final long lacking = Math.max(0, wanted(nowNs) - obtainable);
        return lacking > 0 && minimum > 0 ? lacking + BATCH : lacking;
    }

    StockStatus status(final long nowNs) {
        return new StockStatus(key.kind, key.node, key.zone, placements.size(), target, wanted(nowNs));
    }

    /**
     * Returns how many placements this stock should reserve in advance, before limits apply; 0 if it is no longer
     * needed. That is the larger of two figures. The first is twice the allocations in the busier of the last two 10 s
     * windows, and at least one batch for an hour after the last use. The second is the PERFORMANCE tier's shortfall
     * plus, if the application set a minimum, that minimum and one batch. Also advances the window.
     */
    long wanted(final long nowNs) {
        if (nowNs - windowFromNs >= WINDOW_NS) {
            windowFromNs = nowNs;
            inLastWindow = inWindow;
            inWindow = 0;
        }
        final long demand = nowNs - usedAtNs >= IDLE_NS ? 0 : Math.max(BATCH, 2 * Math.max(inWindow, inLastWindow));
        // Add a batch to the minimum, because a refill starts only when a batch is missing.
        return Math.max(demand, fallbackDemand + (minimum == 0 ? 0 : minimum + BATCH));
    }

    /**
     * Returns how many placements to prefetch for this stock: its target minus those held, those already requested, and
     * rejected ones whose replacement is delayed. Returns 0 if that is less than the smallest refill.
     */
    int missing() {
        final int missing = target - placements.size() - requested - deferred;
        return missing >= smallestRefill() ? missing : 0;
    }

    int smallestRefill() {
        return Math.clamp(target / 2, 1, BATCH);
    }

    /**
     * Returns how many prefetched placements to release: all above the target if the stock exceeds it by more than
     * half, otherwise 0. The margin keeps a refill from causing a release.
     */
    int surplus() {
        final int surplus = placements.size() - target;
        return surplus > target / 2 ? surplus : 0;
    }
}

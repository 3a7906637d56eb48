package io.stowage.client.keeper;

import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** The prefetched placements of one extent kind and locality, and the demand for them. */
final class Stock {
    /** The minimum size, and the usual minimum of a refill. */
    static final int BATCH = 64;

    private static final long WINDOW_NS = TimeUnit.SECONDS.toNanos(10);
    private static final long IDLE_NS = TimeUnit.HOURS.toNanos(1);

    record Key(ExtentKind kind, int node, int zone) {
        /** An erasure code has no local replica. */
        static Key of(final ExtentKind kind, final ExtentPolicy policy) {
            return new Key(kind, kind.dataShards() == 0 ? policy.attachedNode() : 0, policy.preferredZone());
        }
    }

    final Key key;

    final Placements placements;
    final StockCheck check;

    /** The CAPACITY stocks of the tiered policies that use this one. */
    final Set<Key> fallbacks = new LinkedHashSet<>();

    /** What it holds in place of PERFORMANCE stocks that cannot be filled. */
    long substituted;

    /** The extents that the application wants to have in stock at all times, by policy and in total. */
    private final Map<ExtentPolicy, Integer> minimums = new HashMap<>();

    private long minimum;

    /** Its share of the limits. */
    int target;

    /** Extents of the refills in flight. */
    int requested;

    long refillFromNs;

    private long usedAtNs;
    private long windowFromNs;
    private long inWindow;
    private long inLastWindow;

    Stock(final Key key, final long nowNs) {
        this.key = key;
        placements = new Placements(key.kind.segments());
        check = new StockCheck(key, placements);
        refillFromNs = nowNs;
        usedAtNs = nowNs - IDLE_NS;
        windowFromNs = nowNs;
    }

    /** Of all segments of one placement. */
    long extentBytes() {
        return Math.min(key.kind.segmentBytes(), Long.MAX_VALUE / Long.SIZE) * key.kind.segments();
    }

    void onDemand(final int extents, final long nowNs) {
        usedAtNs = nowNs;
        inWindow += extents;
    }

    /** The number of extents that are allocated during an outage. */
    static int covering(final double extentsPerSecond, final Duration outage) {
        if (!Double.isFinite(extentsPerSecond) || extentsPerSecond < 0 || outage.isNegative()) {
            throw new IllegalArgumentException("the rate and the outage must be finite and not negative, found "
                    + extentsPerSecond + " extents per second and " + outage);
        }
        return (int) Math.ceil(extentsPerSecond * TimeUnit.MILLISECONDS.convert(outage) / 1_000);
    }

    void minimum(final ExtentPolicy policy, final int extents) {
        final Integer before = extents == 0 ? minimums.remove(policy) : minimums.put(policy, extents);
        minimum += extents - (before == null ? 0 : before);
    }

    /** What its fallbacks must hold if it gets only so many placements. Each of the two may be a batch below its target. */
    long shortfall(final long obtainable, final long nowNs) {
        final long lacking = Math.max(0, wanted(nowNs) - obtainable);
        return lacking > 0 && minimum > 0 ? lacking + BATCH : lacking;
    }

    StockStatus status(final long nowNs) {
        return new StockStatus(key.kind, key.node, key.zone, placements.size(), target, wanted(nowNs));
    }

    /** The size that recent demand and the application call for; 0 if neither needs it any more. */
    long wanted(final long nowNs) {
        if (nowNs - windowFromNs >= WINDOW_NS) {
            windowFromNs = nowNs;
            inLastWindow = inWindow;
            inWindow = 0;
        }
        final long demand = nowNs - usedAtNs >= IDLE_NS ? 0 : Math.max(BATCH, 2 * Math.max(inWindow, inLastWindow));
        // A refill waits until a batch is missing.
        return Math.max(demand, substituted + (minimum == 0 ? 0 : minimum + BATCH));
    }

    /** How many placements to request; 0 until a batch is missing. */
    int missing() {
        final int missing = target - placements.size() - requested;
        return missing >= smallestRefill() ? missing : 0;
    }

    int smallestRefill() {
        return Math.clamp(target / 2, 1, BATCH);
    }

    /** How many placements to release; 0 unless it exceeds the target by half, so that a refill never causes a release. */
    int surplus() {
        final int surplus = placements.size() - target;
        return surplus > target / 2 ? surplus : 0;
    }
}

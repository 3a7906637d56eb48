package io.stowage.client.keeper;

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
        refillFromNs = nowNs;
        usedAtNs = nowNs;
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

    /** The size that the recent demand calls for; 0 once it has been idle for long. */
    long wanted(final long nowNs) {
        if (nowNs - windowFromNs >= WINDOW_NS) {
            windowFromNs = nowNs;
            inLastWindow = inWindow;
            inWindow = 0;
        }
        return nowNs - usedAtNs >= IDLE_NS ? 0 : Math.max(BATCH, 2 * Math.max(inWindow, inLastWindow));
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

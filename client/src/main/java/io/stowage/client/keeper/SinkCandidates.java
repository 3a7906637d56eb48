package io.stowage.client.keeper;

import io.stowage.codecs.DrainMode;
import java.util.TreeSet;
import org.agrona.collections.Int2ObjectHashMap;
import org.agrona.collections.Long2ObjectHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The extents in the PERFORMANCE tier that may sink, least recently used first. An access only notes its time; the extent takes its new place in the order when a
 * pass reaches the old one.
 */
final class SinkCandidates {
    /** {@link #next} has done a step without finding an extent. */
    static final Candidate SKIPPED = new Candidate(0, new Pool(), 0, 0);

    static final class Candidate {
        final long extent;
        private final Pool pool;
        private final long bytes;
        private long usedAtNs;
        private long sortedAtNs;

        /** The mildest mode in which it was due when it was last reviewed or used. */
        private DrainMode dueFrom = DrainMode.FAST;

        private Candidate(final long extent, final Pool pool, final long bytes, final long usedAtNs) {
            this.extent = extent;
            this.pool = pool;
            this.bytes = bytes;
            this.usedAtNs = usedAtNs;
            sortedAtNs = usedAtNs;
        }
    }

    private static final class Pool {
        private final TreeSet<Candidate> order = new TreeSet<>((one, other) -> one.sortedAtNs == other.sortedAtNs
                ? Long.compare(one.extent, other.extent)
                : Long.signum(one.sortedAtNs - other.sortedAtNs));

        /** By {@link Candidate#dueFrom}. */
        private final long[] bytes = new long[DrainMode.FAST.value() + 1];

        /** Where the current pass is; null at its start. */
        private @Nullable Candidate cursor;
    }

    private final long slowIdleNs;
    private final long normalIdleNs;
    private final Long2ObjectHashMap<Candidate> candidates = new Long2ObjectHashMap<>();
    private final Int2ObjectHashMap<Pool> pools = new Int2ObjectHashMap<>();

    SinkCandidates(final KeeperSettings settings) {
        slowIdleNs = settings.slowIdleNs;
        normalIdleNs = settings.normalIdleNs;
    }

    /** Adds an extent as just used, or updates how idle it is. */
    void review(final Extent extent, final int poolId, final long nowNs) {
        final Pool pool = pools.computeIfAbsent(poolId, _ -> new Pool());
        Candidate candidate = candidates.get(extent.id());
        if (candidate == null || !candidate.pool.equals(pool)) {
            remove(extent.id());
            candidate = new Candidate(
                    extent.id(), pool, extent.kind().segments() * extent.kind().segmentBytes(), nowNs);
            candidates.put(extent.id(), candidate);
            pool.order.add(candidate);
            pool.bytes[candidate.dueFrom.value()] += candidate.bytes;
        }
        classify(candidate, dueFrom(candidate, nowNs));
    }

    void remove(final long extent) {
        final Candidate candidate = candidates.remove(extent);
        if (candidate != null) {
            candidate.pool.order.remove(candidate);
            candidate.pool.bytes[candidate.dueFrom.value()] -= candidate.bytes;
        }
    }

    /** Returns false if the extent is no candidate. */
    boolean touch(final long extent, final long nowNs) {
        final Candidate candidate = candidates.get(extent);
        if (candidate != null) {
            candidate.usedAtNs = nowNs;
            classify(candidate, DrainMode.FAST);
        }
        return candidate != null;
    }

    boolean isDue(final long extent, final DrainMode mode, final long nowNs) {
        final Candidate candidate = candidates.get(extent);
        return candidate != null && dueFrom(candidate, nowNs).value() <= mode.value();
    }

    /** One step of the pass over a pool: an extent that is due, {@link #SKIPPED}, or null at the end, after which the next pass begins. */
    @Nullable
    Candidate next(final int poolId, final DrainMode mode, final long nowNs) {
        final Pool pool = pools.computeIfAbsent(poolId, _ -> new Pool());
        final Candidate next =
                pool.cursor != null ? pool.order.higher(pool.cursor) : pool.order.isEmpty() ? null : pool.order.first();
        if (next != null && next.usedAtNs != next.sortedAtNs) {
            pool.order.remove(next);
            next.sortedAtNs = next.usedAtNs;
            pool.order.add(next);
            return SKIPPED;
        }
        if (next == null || !isDue(next.extent, mode, nowNs)) {
            pool.cursor = null;
            return null;
        }
        // A copy, because the candidate may change its place.
        pool.cursor = new Candidate(next.extent, pool, 0, next.sortedAtNs);
        return next;
    }

    /** The next pass begins with the least recently used extent. */
    void rewind(final int poolId) {
        pools.computeIfAbsent(poolId, _ -> new Pool()).cursor = null;
    }

    /** Exact in {@link DrainMode#FAST}. In the other modes it lacks the extents that have become idle since their last review. */
    long bytesDue(final int poolId, final DrainMode mode) {
        final Pool pool = pools.get(poolId);
        long bytes = 0;
        for (int from = 0; pool != null && from <= Math.min(mode.value(), DrainMode.FAST.value()); from++) {
            bytes += pool.bytes[from];
        }
        return bytes;
    }

    private DrainMode dueFrom(final Candidate candidate, final long nowNs) {
        final long idleNs = nowNs - candidate.usedAtNs;
        return idleNs >= slowIdleNs ? DrainMode.SLOW : idleNs >= normalIdleNs ? DrainMode.NORMAL : DrainMode.FAST;
    }

    private static void classify(final Candidate candidate, final DrainMode dueFrom) {
        candidate.pool.bytes[candidate.dueFrom.value()] -= candidate.bytes;
        candidate.pool.bytes[dueFrom.value()] += candidate.bytes;
        candidate.dueFrom = dueFrom;
    }
}

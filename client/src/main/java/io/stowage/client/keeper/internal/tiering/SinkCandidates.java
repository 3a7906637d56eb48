package io.stowage.client.keeper.internal.tiering;

import io.stowage.client.keeper.Extent;
import io.stowage.client.keeper.internal.basics.KeeperSettings;
import io.stowage.codecs.DrainMode;
import java.util.TreeSet;
import org.agrona.collections.Int2ObjectHashMap;
import org.agrona.collections.Long2ObjectHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Orders the extents that may sink from the PERFORMANCE tier, least recently used first. An access only records its
 * time; the extent is re-sorted when a scan reaches its old position.
 */
@SuppressWarnings("doclint:missing")
public final class SinkCandidates {
    /** Returned by {@link #next} for a step that only re-sorted an extent. */
    static final Candidate SKIPPED = new Candidate(0, new Pool(), 0, 0);

    static final class Candidate {
        final long extent;
        private final Pool pool;
        private final long bytes;
        private long usedAtNs;
        private long sortedAtNs;

        /**
         * The least aggressive tiering mode in which the extent is idle enough to move down to the CAPACITY tier, as of
         * its last review or access.
         */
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

        /** The nominal bytes of the candidates, indexed by {@link Candidate#dueFrom}. */
        private final long[] bytes = new long[DrainMode.FAST.value() + 1];

        /** The position of the current scan; null at its start. */
        private @Nullable Candidate cursor;
    }

    private final long slowIdleNs;
    private final long normalIdleNs;
    private final Long2ObjectHashMap<Candidate> candidates = new Long2ObjectHashMap<>();
    private final Int2ObjectHashMap<Pool> pools = new Int2ObjectHashMap<>();

    public SinkCandidates(final KeeperSettings settings) {
        slowIdleNs = settings.slowIdleNs;
        normalIdleNs = settings.normalIdleNs;
    }

    /**
     * Adds an extent as a candidate for moving down to the CAPACITY tier, counting it as just used. If it already is
     * one in this pool, keeps its last access time and only recomputes in which tiering modes it is idle enough to
     * move.
     */
    void review(final Extent extent, final int poolId, final long nowNs) {
        final Pool pool = pools.computeIfAbsent(poolId, ignored -> new Pool());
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

    /**
     * Restarts an extent's idle time after an access, which postpones its move down to the CAPACITY tier. Returns
     * false, and does nothing, if it is not a candidate for that move.
     */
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

    /**
     * Advances the least-recently-used scan of a pool by one step. Returns the next extent that is idle enough, in the
     * given mode, to move down to the CAPACITY tier, or {@link #SKIPPED} if the step only re-sorted a used extent.
     * Returns null if no further extent is due; the next call restarts the scan.
     */
    @Nullable
    Candidate next(final int poolId, final DrainMode mode, final long nowNs) {
        final Pool pool = pools.computeIfAbsent(poolId, ignored -> new Pool());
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
        // Use a copy, because the candidate may be re-sorted.
        pool.cursor = new Candidate(next.extent, pool, 0, next.sortedAtNs);
        return next;
    }

    /** Restarts a pool's scan at the least recently used extent. */
    void rewind(final int poolId) {
        pools.computeIfAbsent(poolId, ignored -> new Pool()).cursor = null;
    }

    /**
     * Returns the nominal bytes of all segments of a pool's extents that would be due to move down to the CAPACITY tier
     * in the given mode. {@link DrainMode#FAST} counts every candidate; the other modes count only those that were idle
     * enough at their last {@link #review} and unused since.
     */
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

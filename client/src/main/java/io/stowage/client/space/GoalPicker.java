package io.stowage.client.space;

import io.stowage.codecs.Reason;
import java.util.ArrayDeque;
import java.util.concurrent.TimeUnit;
import java.util.function.LongPredicate;
import java.util.function.LongSupplier;
import org.agrona.collections.Hashing;
import org.agrona.collections.Long2LongCounterMap;
import org.agrona.collections.Long2ObjectHashMap;
import org.agrona.collections.LongArrayList;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the moves for one {@link Goal}, a wider spread over failure domains or a replica on the volume's node. It
 * scans the index buckets that are known to hold extents that need such a move, and keeps a bounded number of moves in
 * the queue.
 *
 * <p>An extent whose move fails, or is refused for all its segments, is marked and retried after a delay, so that it
 * blocks neither other extents nor balancing. Extents that do not meet the survival rule are spread before the others.
 */
final class GoalPicker {
    /** The maximum number of moves that wait in the queue. */
    private static final int MAX_WAITING = 64;

    /**
     * The number of consecutive refusals after which the other previously refused extents wait for the next retry pass.
     */
    private static final int MAX_REFUSALS = 256;

    private static final int CHECKS_PER_POLL = 256;
    private static final long PASS_PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long FIRST_SUSPENSION_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long FIRST_RETRY_NS = TimeUnit.SECONDS.toNanos(1);

    /**
     * A pending attempt to improve an extent's spread by moving another of its segments, after the last choice was
     * refused. {@code number} counts these retries from 1; see {@link ExtentSpread#move}.
     */
    private record Attempt(long extent, int number) {}

    /**
     * The backoff while the server refuses all moves for this goal in one tier of a pool. After each pause, a single
     * move tests whether that has ended.
     */
    private record Suspension(long untilNs, long pauseNs) {}

    private final class Move implements Pick {
        private final long extent;
        private final int attempt;
        private final long poolTierKey;
        private final Reposition reposition;
        private final int source;
        private final long bytes;
        private boolean isWithdrawn;

        private Move(
                final long extent,
                final int attempt,
                final long poolTierKey,
                final int source,
                final Reposition reposition) {
            this.source = source;
            bytes = reposition.nominalBytes(extentBytes.getAsLong());
            this.extent = extent;
            this.attempt = attempt;
            this.poolTierKey = poolTierKey;
            this.reposition = reposition;
        }

        @Override
        public boolean isWithdrawn() {
            return isWithdrawn;
        }

        @Override
        public void onGranted() {
            waiting--;
            suspensions.remove(poolTierKey);
        }

        @Override
        public void onEnded(final boolean succeeded) {
            picks.remove(extent);
            if (succeeded) {
                moved.incrementAndGet(poolTierKey);
                movedInAll++;
                monitor.fills().add(reposition.destination(), tier(), bytes);
                refusals = 0;
                retryNs = FIRST_RETRY_NS;
            } else {
                monitor.fills().add(source, tier(), bytes);
                markRefused(extent);
            }
        }

        private int tier() {
            return SpaceClass.tier(reposition.spaceClass()).value();
        }

        @Override
        public void onDropped() {
            monitor.fills().add(source, tier(), bytes);
            picks.remove(extent);
            waiting--;
            if (reposition.reason() == goal.suspension) {
                if (!suspensions.containsKey(poolTierKey)) {
                    suspensions.put(poolTierKey, new Suspension(nowNs + FIRST_SUSPENSION_NS, FIRST_SUSPENSION_NS));
                }
            } else if (!isWithdrawn) {
                suspensions.remove(poolTierKey);
                if (reposition.reason() == Reason.SPREAD_NOT_IMPROVED) {
                    nextAttempts.add(new Attempt(extent, attempt + 1));
                } else {
                    markRefused(extent);
                }
            }
        }
    }

    private final Goal goal;
    private final SpreadMonitor monitor;
    private final ExtentIndex index;
    private final MovableSegments segments;
    private final RepositionQueue queue;
    private final LongPredicate isPickedByAny;
    private final LongSupplier extentBytes;
    private final Long2ObjectHashMap<Move> picks = new Long2ObjectHashMap<>();

    /** The extents in the current hash bucket of the extent index that need a move. */
    private final LongArrayList candidates = new LongArrayList();

    /** Extents for which one segment found no destination, so that another segment is tried next. */
    private final ArrayDeque<Attempt> nextAttempts = new ArrayDeque<>();

    /** The number of segments moved since the current repair began, by pool and tier. */
    private final Long2LongCounterMap moved = new Long2LongCounterMap(0);

    /** The backoffs, by pool and tier, where the server currently refuses all moves for this goal. */
    private final Long2ObjectHashMap<Suspension> suspensions = new Long2ObjectHashMap<>();

    private @Nullable SpreadCensus census;
    private boolean isRepairing;
    private int waiting;
    private int refusals;
    private long movedInAll;

    private int bucket;
    private int bucketsLeft;
    private boolean isRetrying;
    private long nowNs;
    private long resumeAtNs;
    private long retryAtNs;
    private long retryNs = FIRST_RETRY_NS;

    GoalPicker(
            final Goal goal,
            final SpreadMonitor monitor,
            final MovableSegments segments,
            final RepositionQueue queue,
            final LongPredicate isPickedByAny,
            final LongSupplier extentBytes) {
        this.goal = goal;
        this.extentBytes = extentBytes;
        this.monitor = monitor;
        this.segments = segments;
        this.queue = queue;
        this.isPickedByAny = isPickedByAny;
        index = monitor.index();
    }

    boolean isPicked(final long extent) {
        return picks.containsKey(extent);
    }

    void withdraw(final long extent) {
        final Move move = picks.get(extent);
        if (move != null) {
            move.isWithdrawn = true;
            queue.remove(move.reposition);
        }
    }

    int moved(final int pool, final int tier) {
        return (int) Math.min(Integer.MAX_VALUE, moved.get(Hashing.compoundKey(pool, tier)));
    }

    long movedInAll() {
        return movedInAll;
    }

    int poll(final long timeNs) {
        nowNs = timeNs;
        final SpreadCensus newest = monitor.census();
        if (newest == null || newest.backlog(goal).isEmpty()) {
            isRepairing &= newest == null;
            return 0;
        }
        if (!isRepairing) {
            isRepairing = true;
            moved.clear();
            suspensions.clear();
            resumeAtNs = nowNs;
        }
        if (!newest.equals(census)) {
            // The chunks have changed, so earlier refusals may no longer apply.
            census = newest;
            retryNs = FIRST_RETRY_NS;
            retryAtNs = nowNs;
        }
        return nowNs - resumeAtNs < 0 ? 0 : pick(newest);
    }

    private int pick(final SpreadCensus counts) {
        int checks = 0;
        for (int work = 0; waiting < MAX_WAITING && checks < CHECKS_PER_POLL && work < SpreadCensus.SLICE; ) {
            if (!nextAttempts.isEmpty()) {
                final Attempt next = nextAttempts.remove();
                pick(counts, next.extent, next.number);
                checks++;
            } else if (!candidates.isEmpty()) {
                pick(counts, candidates.removeAt(candidates.size() - 1), 0);
                checks++;
            } else if (bucketsLeft > 0) {
                bucketsLeft--;
                bucket = (bucket + 1) % ExtentIndex.BUCKETS;
                work += collect(counts);
            } else {
                beginPass(counts);
                break;
            }
        }
        return checks;
    }

    private void beginPass(final SpreadCensus counts) {
        resumeAtNs = nowNs + PASS_PAUSE_NS;
        isRetrying = nowNs - retryAtNs >= 0;
        bucketsLeft = hasWork(counts) ? ExtentIndex.BUCKETS : 0;
        if (isRetrying) {
            refusals = 0;
            retryAtNs = nowNs + retryNs;
            retryNs = Math.min(goal.longestRetryNs, 2 * retryNs);
        }
    }

    private boolean hasWork(final SpreadCensus counts) {
        for (final SpreadCensus.Row row : counts.rows()) {
            final int extents = row.waiting[goal.ordinal()] + (isRetrying ? row.refused[goal.ordinal()] : 0);
            if (extents > 0 && !isSuspended(Hashing.compoundKey(row.pool, row.tier))) {
                return true;
            }
        }
        return false;
    }

    private boolean isSuspended(final long poolTierKey) {
        final Suspension suspension = suspensions.get(poolTierKey);
        return suspension != null && nowNs - suspension.untilNs < 0;
    }

    private static long poolTierKey(final ExtentSpread extent) {
        return Hashing.compoundKey(extent.pool(), extent.tier());
    }

    /**
     * Scans the current hash bucket of the extent index, adds the extents that need a move to the candidates, and
     * returns the cost of the scan. Skips pools where these moves are suspended and, except in a retry pass, extents
     * that were refused before. Ends a retry pass instead, and returns 0, after too many refusals.
     */
    private int collect(final SpreadCensus counts) {
        if (isRetrying && refusals >= MAX_REFUSALS) {
            // End this pass. The next one resumes here, so that every marked extent is retried eventually.
            bucketsLeft = 0;
            return 0;
        }
        int work = 0;
        final int[] records = index.records(bucket);
        final int end = counts.backlog(goal).hasExtents(bucket, isRetrying) ? ExtentIndex.end(records) : 0;
        for (int offset = ExtentIndex.FIRST; offset < end; offset = ExtentIndex.next(records, offset)) {
            final ExtentSpread extent = counts.evaluate(records, offset);
            if ((isRetrying || !counts.isRefused(goal, records, offset))
                    && mayMoveNow(counts, extent)
                    && counts.wantsMove(goal, records, offset)) {
                candidates.addLong(ExtentIndex.id(records, offset));
            }
            work += SpreadCensus.cost(records, offset);
        }
        return work;
    }

    private boolean mayMoveNow(final SpreadCensus counts, final ExtentSpread extent) {
        return !isSuspended(poolTierKey(extent)) && !(goal == Goal.SPREAD && counts.yieldsToRule());
    }

    private void pick(final SpreadCensus counts, final long id, final int attempt) {
        final int offset = index.find(id);
        if (offset == 0 || isPickedByAny.test(id)) {
            return;
        }
        final int[] records = index.records(ExtentIndex.bucketOf(id));
        final ExtentSpread extent = counts.evaluate(records, offset);
        final long poolTierKey = poolTierKey(extent);
        final int tier = extent.tier();
        if (!counts.wantsMove(goal, records, offset) || !mayMoveNow(counts, extent)) {
            return;
        }
        final int source = goal == Goal.SPREAD
                ? extent.move(attempt)
                : extent.localityMove(ordinal -> monitor.fills().fill(index.chunkId(ordinal), tier));
        final Reposition reposition = source == ExtentSpread.NO_MOVE ? null : segments.move(id, index.chunkId(source));
        if (reposition == null) {
            markRefused(id);
            return;
        }
        final Move move = new Move(id, attempt, poolTierKey, index.chunkId(source), reposition);
        queue.add(goal == Goal.SPREAD ? reposition.forSpread() : reposition.forLocality());
        reposition.pick = move;
        picks.put(id, move);
        monitor.fills().add(move.source, tier, -move.bytes);
        waiting++;
        final Suspension last = suspensions.get(poolTierKey);
        if (last != null) {
            final long pauseNs = Math.min(goal.longestSuspensionNs, 2 * last.pauseNs);
            suspensions.put(poolTierKey, new Suspension(nowNs + pauseNs, pauseNs));
        }
    }

    private void markRefused(final long extent) {
        refusals++;
        final int offset = index.find(extent);
        final SpreadCensus counts = monitor.census();
        if (goal == Goal.LOCALITY) {
            index.markLocalityRefused(extent);
        } else if (offset != 0 && counts != null) {
            final int[] records = index.records(ExtentIndex.bucketOf(extent));
            index.mark(extent, counts.evaluate(records, offset).refusalMark());
        }
    }
}

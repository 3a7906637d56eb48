package io.stowage.client.space;

import io.stowage.codecs.Reason;
import java.util.ArrayDeque;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.LongPredicate;
import org.agrona.collections.Hashing;
import org.agrona.collections.Long2LongCounterMap;
import org.agrona.collections.Long2ObjectHashMap;
import org.agrona.collections.LongArrayList;
import org.jspecify.annotations.Nullable;

/**
 * Picks the moves that repair poor spread. It passes over the buckets of the index in which the census counts such extents, and keeps a bounded number of moves
 * in the queue. An extent whose move fails, or is refused for each of its segments, is marked, so that it holds up neither the others nor balance, and is tried again after a pause.
 */
final class SpreadPicker {
    /** Moves that wait for their turn. */
    private static final int WAITING = 64;

    /** After so many refusals in a row, the other marked extents wait for the next retry. */
    private static final int REFUSALS = 256;

    private static final int LOOKS_PER_POLL = 256;
    private static final long PASS_PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long SUSPENDED_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long FIRST_RETRY_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long LONGEST_RETRY_NS = TimeUnit.MINUTES.toNanos(1);

    /** Which of the segments of an extent is asked for; see {@link ExtentSpread#move}. */
    private record Attempt(long extent, int number) {}

    private final class Move implements Pick {
        private final long extent;
        private final int attempt;
        private final long place;
        private final Reposition reposition;
        private boolean isWithdrawn;

        private Move(final long extent, final int attempt, final long place, final Reposition reposition) {
            this.extent = extent;
            this.attempt = attempt;
            this.place = place;
            this.reposition = reposition;
        }

        @Override
        public boolean isWithdrawn() {
            return isWithdrawn;
        }

        @Override
        public void onGranted() {
            waiting--;
            isSuspended = false;
        }

        @Override
        public void onEnded(final boolean succeeded) {
            picks.remove(extent);
            if (succeeded) {
                moved.incrementAndGet(place);
                refusals = 0;
                retryNs = FIRST_RETRY_NS;
            } else {
                refuse(extent);
            }
        }

        @Override
        public void onDropped() {
            picks.remove(extent);
            waiting--;
            if (reposition.reason() == Reason.SPREAD_REPAIR_SUSPENDED) {
                isSuspended = true;
                resumeAtNs = nowNs + SUSPENDED_NS;
            } else if (!isWithdrawn) {
                isSuspended = false;
                if (reposition.reason() == Reason.SPREAD_NOT_IMPROVED) {
                    nextAttempts.add(new Attempt(extent, attempt + 1));
                } else {
                    refuse(extent);
                }
            }
        }
    }

    private final SpreadMonitor monitor;
    private final ExtentIndex index;
    private final MovableSegments segments;
    private final RepositionQueue queue;
    private final LongPredicate isMovedForBalance;
    private final Long2ObjectHashMap<Move> picks = new Long2ObjectHashMap<>();

    /** The poor extents of the bucket at hand. */
    private final LongArrayList candidates = new LongArrayList();

    /** Extents of which one segment has found no destination, so that another has its turn. */
    private final ArrayDeque<Attempt> nextAttempts = new ArrayDeque<>();

    /** Segments moved since the present repair began, by pool and tier. */
    private final Long2LongCounterMap moved = new Long2LongCounterMap(0);

    private @Nullable SpreadCensus census;
    private boolean isRepairing;
    private int waiting;
    private int refusals;

    /** The server grants no such moves at present: one at a time asks whether it does again. */
    private boolean isSuspended;

    private int bucket;
    private int bucketsLeft;
    private boolean isRetrying;
    private long nowNs;
    private long resumeAtNs;
    private long retryAtNs;
    private long retryNs = FIRST_RETRY_NS;

    SpreadPicker(
            final SpreadMonitor monitor,
            final MovableSegments segments,
            final RepositionQueue queue,
            final LongPredicate isMovedForBalance) {
        this.monitor = monitor;
        this.segments = segments;
        this.queue = queue;
        this.isMovedForBalance = isMovedForBalance;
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

    int poll(final long timeNs) {
        nowNs = timeNs;
        final SpreadCensus newest = monitor.census();
        if (newest == null || newest.poorExtents() == 0) {
            isRepairing &= newest == null;
            return 0;
        }
        if (!isRepairing) {
            isRepairing = true;
            moved.clear();
            resumeAtNs = nowNs;
        }
        if (!newest.equals(census)) {
            // The chunks have changed, so a refusal may not hold any more.
            census = newest;
            retryNs = FIRST_RETRY_NS;
            retryAtNs = nowNs;
        }
        return nowNs - resumeAtNs < 0 ? 0 : pick(newest);
    }

    private int pick(final SpreadCensus counts) {
        int looks = 0;
        for (int work = 0;
                waiting < (isSuspended ? 1 : WAITING) && looks < LOOKS_PER_POLL && work < SpreadCensus.SLICE; ) {
            if (!nextAttempts.isEmpty()) {
                final Attempt next = nextAttempts.remove();
                pick(counts, next.extent, next.number);
                looks++;
            } else if (!candidates.isEmpty()) {
                pick(counts, candidates.removeAt(candidates.size() - 1), 0);
                looks++;
            } else if (bucketsLeft > 0) {
                bucketsLeft--;
                bucket = (bucket + 1) % ExtentIndex.BUCKETS;
                work += collect(counts);
            } else {
                beginPass(counts);
                break;
            }
        }
        return looks;
    }

    private void beginPass(final SpreadCensus counts) {
        resumeAtNs = nowNs + PASS_PAUSE_NS;
        isRetrying = nowNs - retryAtNs >= 0;
        bucketsLeft = isRetrying || counts.hasWaitingExtents() ? ExtentIndex.BUCKETS : 0;
        if (isRetrying) {
            refusals = 0;
            retryAtNs = nowNs + retryNs;
            retryNs = Math.min(LONGEST_RETRY_NS, 2 * retryNs);
        }
    }

    /** Returns the work done. */
    private int collect(final SpreadCensus counts) {
        if (isRetrying && refusals >= REFUSALS) {
            // The next pass begins here, so that each marked extent has its turn.
            bucketsLeft = 0;
            return 0;
        }
        int work = 0;
        final int[] records = index.records(bucket);
        final int end = counts.hasPoorExtents(bucket, isRetrying) ? ExtentIndex.end(records) : 0;
        for (int offset = ExtentIndex.FIRST; offset < end; offset = ExtentIndex.next(records, offset)) {
            if ((isRetrying || !counts.isRefused(records, offset))
                    && counts.judge(records, offset).bestMove() != ExtentSpread.NO_MOVE) {
                candidates.addLong(ExtentIndex.id(records, offset));
            }
            work += SpreadCensus.cost(records, offset);
        }
        return work;
    }

    private void pick(final SpreadCensus counts, final long id, final int attempt) {
        final int offset = index.find(id);
        if (offset == 0 || picks.containsKey(id) || isMovedForBalance.test(id)) {
            return;
        }
        final ExtentSpread extent = counts.judge(index.records(ExtentIndex.bucketOf(id)), offset);
        final int source = extent.move(attempt);
        if (source == ExtentSpread.NO_MOVE) {
            if (attempt > 0) {
                refuse(id);
            }
            return;
        }
        final long place = Hashing.compoundKey(extent.pool(), extent.tier());
        final Reposition reposition = segments.move(id, index.chunkId(source));
        if (reposition == null) {
            refuse(id);
            return;
        }
        final Move move = new Move(id, attempt, place, reposition);
        queue.add(reposition.forSpread());
        reposition.pick = move;
        picks.put(id, move);
        waiting++;
    }

    private void refuse(final long extent) {
        refusals++;
        index.mark(extent, Objects.requireNonNull(census).view().refusalMark());
    }
}

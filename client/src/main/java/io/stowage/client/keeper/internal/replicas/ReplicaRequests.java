package io.stowage.client.keeper.internal.replicas;

import io.stowage.client.StowageException;
import io.stowage.client.keeper.Extent;
import io.stowage.client.keeper.KeeperCounter;
import io.stowage.client.keeper.ShardWrite;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import org.agrona.collections.Long2ObjectHashMap;
import org.jspecify.annotations.Nullable;

/** Admits the application's reads and writes within the queue's limit, and runs them in a {@link Lane} for each extent. */
@SuppressWarnings("doclint:missing")
public final class ReplicaRequests {
    /** A storage may write the zeros of a discard, in one atomic step. */
    private static final long MAX_DISCARD_BYTES = 4 << 20;

    private final ReplicaLink link;
    private final ReplicaAccess access;
    private final Scrub scrub;
    private final Long2ObjectHashMap<Lane> lanesByExtent = new Long2ObjectHashMap<>();
    private final List<Lane> lanes = new ArrayList<>();
    private final Queue<Runnable> completions = new ArrayDeque<>();
    private final Queue<Runnable> awaitingTakeover = new ArrayDeque<>();
    private long queuedBytes;
    private @Nullable StowageException stopCause;

    public ReplicaRequests(final ReplicaLink link, final ReplicaAccess access, final Scrub scrub) {
        this.link = link;
        this.scrub = scrub;
        this.access = access;
        link.bind(access);
    }

    public CompletableFuture<byte[]> read(final long id, final long offset, final int length) {
        access.count(KeeperCounter.READS);
        return submit(new ReplicaRead(access, id, offset, length));
    }

    @SuppressWarnings("NullAway") // A future of Void completes with null.
    public CompletableFuture<Void> write(final long id, final long offset, final byte[] data) {
        access.count(KeeperCounter.WRITES);
        // A request that has timed out may still be read from its array, long after the caller has reused its own.
        return submit(new ReplicaWrite(access, id, offset, data.clone()));
    }

    @SuppressWarnings("NullAway") // A future of Void completes with null.
    public CompletableFuture<Void> discard(final long id, final long offset, final long length) {
        if (offset < 0 || length < 0 || offset + length < 0) {
            throw new IllegalArgumentException("cannot discard " + length + " bytes at offset " + offset);
        }
        access.count(KeeperCounter.WRITES);
        final long end = offset + length;
        final List<CompletableFuture<Void>> pieces = new ArrayList<>();
        long at = offset;
        do {
            // The pieces end at block boundaries, because only a whole block can be freed.
            final long bytes = Math.min(end - at, MAX_DISCARD_BYTES - at % MAX_DISCARD_BYTES);
            pieces.add(submit(ReplicaWrite.discard(access, id, at, bytes, end)));
            at += bytes;
        } while (at < end && !pieces.getLast().isDone());
        return CompletableFuture.allOf(pieces.toArray(CompletableFuture<?>[]::new));
    }

    public CompletableFuture<ShardWrite> beginShardWrite(final long id, final long offset, final long length) {
        return submit(new ShardTurn(access, id, offset, length));
    }

    /**
     * Returns whether the replicas that have a listed generation are to give it up, because the majority lacks it. An
     * empty write then moves the majority past it, and marks them stale. Also returns true while that majority may still
     * come about, because only a read or write needs the decision at once.
     */
    public boolean overrulesHighest(final Extent extent, final List<Long> listed) {
        if (Recovery.awaitsVotes(access, extent, listed)) {
            return true;
        }
        if (Recovery.choose(access, extent, listed) == Collections.max(listed)) {
            return false;
        }
        // A write of the application does the same. If this one fails, the next check asks again.
        if (!hasWrite(extent.id())) {
            final CompletableFuture<?> _ = writeNothing(extent.id());
        }
        return true;
    }

    /** A write of the application creates them too. */
    private CompletableFuture<?> createSegments(final long id) {
        final Lane lane = lanesByExtent.get(id);
        final CompletableFuture<?> running = lane == null ? null : lane.firstWrite();
        return running == null ? writeNothing(id) : running;
    }

    @SuppressWarnings("NullAway") // A future of Void completes with null.
    private CompletableFuture<?> writeNothing(final long id) {
        return submit(new ReplicaWrite(access, id, 0, DaemonCalls.NO_DATA));
    }

    private boolean hasWrite(final long id) {
        final Lane lane = lanesByExtent.get(id);
        return lane != null && lane.firstWrite() != null;
    }

    /** Returns whether the application still waits for the result of a write. */
    public boolean hasUnansweredWrites() {
        return stopCause == null && lanes.stream().anyMatch(Lane::hasUnansweredWrite);
    }

    /** Notes an extent that the table had at the start. */
    public void onLoaded(final Extent extent) {
        link.onSeen(extent.generation());
        access.thickSpace.onExtent(extent);
    }

    /** Notes an extent that is new, or whose layout has changed. */
    public void onChanged(final long id) {
        access.thickSpace.onChanged(id);
    }

    /** Keeps the reads that were called so far from taking the extent for one that was never allocated. */
    public void onDeleting(final long id) {
        final Lane lane = lanesByExtent.get(id);
        if (lane != null) {
            lane.onDeleting();
        }
    }

    public boolean mayPredecessorRead() {
        return !access.readLease.admitsWrites();
    }

    /** Runs an action once no earlier extent manager can read any more, or this keeper has stopped. */
    public void afterPredecessors(final Runnable action) {
        if (stopCause != null || access.readLease.admitsWrites()) {
            action.run();
        } else {
            awaitingTakeover.add(action);
        }
    }

    private <T extends @Nullable Object> CompletableFuture<T> submit(final Request<T> request) {
        if (stopCause != null) {
            return CompletableFuture.failedFuture(stopCause);
        }
        final int maxBytes = link.settings.transport.maxDataBytes();
        if (request.bytes() > maxBytes) {
            return CompletableFuture.failedFuture(new IllegalArgumentException(request.message(
                    "the transport carries at most " + maxBytes + " bytes at once; divide the " + request.bytes())));
        }
        Lane lane = lanesByExtent.get(request.id);
        if (lane != null && request.isWrite() && access.stuckWrites.isFull() && lane.isStuck()) {
            return CompletableFuture.failedFuture(request.failure(StuckWrites.FULL));
        }
        final long cost = Lane.costOf(request);
        if (!hasSpace(lane, cost)) {
            return CompletableFuture.failedFuture(request.failure("it needs " + cost + " bytes of a queue of "
                    + link.settings.maxQueuedBytes + ", which holds " + queuedBytes + ", with "
                    + (lane == null ? 0 : lane.bytes())
                    + " for this extent; try again later, or raise maxQueuedBytes"));
        }
        if (lane == null) {
            lane = new Lane(access, request.id);
            lanesByExtent.put(request.id, lane);
            lanes.add(lane);
        }
        lane.add(request);
        queuedBytes += cost;
        return request.future;
    }

    /** The last quarter is for idle extents, so that the requests behind a hung disk cannot shut out the others. */
    private boolean hasSpace(final @Nullable Lane lane, final long cost) {
        final long limit = link.settings.maxQueuedBytes;
        return lane == null
                ? queuedBytes + cost <= limit
                : queuedBytes + cost <= limit - limit / 4 && lane.bytes() + cost <= limit / 4;
    }

    public int poll(final long nowNs) {
        int work = link.calls.poll(nowNs);
        if (stopCause != null) {
            failAll(stopCause);
        } else {
            work += access.thickSpace.poll(this::createSegments);
            access.readLease.poll(!lanes.isEmpty(), nowNs);
            // The lanes go second, so that the writes which a repair has held go on before a read asks for the next.
            work += access.rangeRepairs.poll() + (lanes.isEmpty() ? 0 : pollLanes());
            scrub.poll();
            access.damage.expire(access.runningNs());
        }
        link.counters.set(KeeperCounter.QUEUED_BYTES, queuedBytes);
        return work + runCompletions();
    }

    private int pollLanes() {
        int work = 0;
        access.stuckWrites.beginCount();
        for (int i = 0; i < lanes.size(); i++) {
            work += lanes.get(i).poll(completions);
            access.stuckWrites.count(lanes.get(i));
        }
        lanes.removeIf(lane -> lane.isEmpty() && lanesByExtent.remove(lane.id) != null);
        queuedBytes = 0;
        for (final Lane lane : lanes) {
            queuedBytes += lane.bytes();
        }
        return work;
    }

    private int runCompletions() {
        if (!awaitingTakeover.isEmpty() && (stopCause != null || access.readLease.admitsWrites())) {
            completions.addAll(awaitingTakeover);
            awaitingTakeover.clear();
        }
        int work = 0;
        for (Runnable completion; (completion = completions.poll()) != null; work++) {
            completion.run();
        }
        return work;
    }

    private void failAll(final StowageException cause) {
        access.rangeRepairs.failAll(cause);
        lanes.forEach(lane -> lane.failAll(cause, completions));
        lanes.clear();
        lanesByExtent.clear();
        queuedBytes = 0;
    }

    /** Fails all further requests at once, and the unfinished ones in the next poll. */
    public void stop(final StowageException cause) {
        stopCause = cause;
    }

    public void close(final StowageException cause) {
        stop(cause);
        failAll(cause);
        link.calls.close(cause);
        runCompletions();
    }
}

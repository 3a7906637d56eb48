package io.stowage.client.keeper.internal.replicas;

import io.stowage.client.StowageException;
import io.stowage.client.keeper.ShardWrite;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import org.agrona.collections.Long2ObjectHashMap;
import org.jspecify.annotations.Nullable;

/** Admits the application's reads and writes within the queue's limit, and runs them in a {@link Lane} for each extent. */
@SuppressWarnings("doclint:missing")
public final class ReplicaRequests {
    private final ReplicaLink link;
    private final ReplicaAccess access;
    private final Long2ObjectHashMap<Lane> lanesByExtent = new Long2ObjectHashMap<>();
    private final List<Lane> lanes = new ArrayList<>();
    private final Queue<Runnable> completions = new ArrayDeque<>();
    private long queuedBytes;
    private @Nullable StowageException stopCause;

    public ReplicaRequests(final ReplicaLink link, final ReplicaAccess access) {
        this.link = link;
        this.access = access;
    }

    public CompletableFuture<byte[]> read(final long id, final long offset, final int length) {
        return submit(new ReplicaRead(access, id, offset, length));
    }

    @SuppressWarnings("NullAway") // A future of Void completes with null.
    public CompletableFuture<Void> write(final long id, final long offset, final byte[] data) {
        // A request that has timed out may still be read from its array, long after the caller has reused its own.
        return submit(new ReplicaWrite(access, id, offset, data.clone()));
    }

    public CompletableFuture<ShardWrite> beginShardWrite(final long id, final long offset, final long length) {
        return submit(new ShardTurn(access, id, offset, length));
    }

    private <T extends @Nullable Object> CompletableFuture<T> submit(final Request<T> request) {
        if (stopCause != null) {
            return CompletableFuture.failedFuture(stopCause);
        }
        Lane lane = lanesByExtent.get(request.id);
        final long cost = Lane.costOf(request);
        if (!hasSpace(lane, cost)) {
            return CompletableFuture.failedFuture(request.failure("it needs " + cost + " bytes of a queue of "
                    + link.settings.maxQueuedBytes + ", which holds " + queuedBytes + ", with "
                    + (lane == null ? 0 : lane.bytes())
                    + " for this extent; try again later, or raise maxQueuedBytes"));
        }
        if (lane == null) {
            lane = new Lane(request.id);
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
        } else if (!lanes.isEmpty()) {
            work += pollLanes();
        }
        return work + runCompletions();
    }

    private int pollLanes() {
        int work = 0;
        for (int i = 0; i < lanes.size(); i++) {
            work += lanes.get(i).poll(completions);
        }
        lanes.removeIf(lane -> lane.isEmpty() && lanesByExtent.remove(lane.id) != null);
        queuedBytes = 0;
        for (final Lane lane : lanes) {
            queuedBytes += lane.bytes();
        }
        return work;
    }

    private int runCompletions() {
        int work = 0;
        for (Runnable completion; (completion = completions.poll()) != null; work++) {
            completion.run();
        }
        return work;
    }

    private void failAll(final StowageException cause) {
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

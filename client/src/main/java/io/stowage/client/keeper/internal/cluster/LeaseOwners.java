package io.stowage.client.keeper.internal.cluster;

import io.stowage.client.StowageException;
import io.stowage.client.keeper.Chunk;
import io.stowage.client.keeper.Extent;
import io.stowage.client.keeper.LeaseHintListener;
import io.stowage.client.keeper.internal.basics.DeadlineQueue;
import io.stowage.client.keeper.internal.calls.CallDispatcher;
import io.stowage.client.space.internal.ManagerProtocol;
import io.stowage.codecs.ApplicationCall;
import io.stowage.codecs.LeaseOwnerReplyDecoder;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Queries the server for the best lease owners (the chunks that serve the I/O of extents), and passes the chunk map's
 * hints on which chunks may own leases to the application.
 */
@SuppressWarnings("doclint:missing")
public final class LeaseOwners {
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(5);

    private final ChunkMap chunks;
    private final CallDispatcher calls;
    private final Map<Long, CompletableFuture<List<Chunk>>> inFlight = new HashMap<>();
    private final DeadlineQueue<Long> deadlines = new DeadlineQueue<>();

    public LeaseOwners(final ChunkMap chunks, final CallDispatcher calls, final LeaseHintListener listener) {
        this.chunks = chunks;
        this.calls = calls;
        chunks.setLeaseHintListener((chunk, mayOwn) -> calls.defer(
                () -> calls.deliver(ApplicationCall.LEASE_LISTENER, chunk, () -> listener.onLeaseHint(chunk, mayOwn))));
    }

    /**
     * Requests a ranking of an extent's current chunks as lease owners, which serve its I/O. The server breaks ties by
     * request order, so a chunk on the attached node is listed first.
     */
    public CompletableFuture<List<Chunk>> find(
            final ManagerProtocol protocol, final Extent extent, final int attachedNode, final long nowNs) {
        final List<Integer> candidates = new ArrayList<>(extent.currentChunks());
        candidates.sort(
                (one, other) -> Boolean.compare(chunks.isOn(other, attachedNode), chunks.isOn(one, attachedNode)));
        final long correlationId = protocol.findLeaseOwners(
                candidates.stream().mapToInt(Integer::intValue).toArray());
        if (correlationId < 0) {
            return CompletableFuture.failedFuture(unanswered());
        }
        final CompletableFuture<List<Chunk>> result = new CompletableFuture<>();
        inFlight.put(correlationId, result);
        deadlines.add(correlationId, nowNs + TIMEOUT_NS);
        return result;
    }

    public void onRanked(final long correlationId, final LeaseOwnerReplyDecoder.RankedDecoder ranked) {
        final CompletableFuture<List<Chunk>> result = inFlight.get(correlationId);
        if (result == null) {
            return;
        }
        deadlines.remove(correlationId);
        final List<Chunk> owners = new ArrayList<>();
        while (ranked.hasNext()) {
            final Chunk chunk = chunks.get((int) ranked.next().chunk());
            if (chunk != null) {
                owners.add(chunk);
            }
        }
        // The query stays in flight until then, so that close() can still end it.
        calls.defer(() -> {
            inFlight.remove(correlationId);
            result.complete(List.copyOf(owners));
        });
    }

    public int poll(final long nowNs) {
        int work = 0;
        for (Long correlationId; (correlationId = deadlines.pollDue(nowNs)) != null; work++) {
            fail(correlationId);
        }
        return work;
    }

    public void close() {
        List.copyOf(inFlight.keySet()).forEach(this::fail);
    }

    private void fail(final long correlationId) {
        final CompletableFuture<List<Chunk>> result = inFlight.remove(correlationId);
        if (result != null) {
            result.completeExceptionally(unanswered());
        }
    }

    private static StowageException unanswered() {
        return new StowageException("the server did not rank the lease owners; use any current chunk, or ask again");
    }
}

package io.stowage.examples.blockstore;

import io.stowage.client.keeper.Chunk;
import io.stowage.client.keeper.SegmentReply;
import io.stowage.client.keeper.SegmentRequest;
import io.stowage.client.keeper.SegmentTransport;
import java.util.concurrent.CompletableFuture;

/** Wakes whichever thread polls the keeper after each reply. A store that polls from one thread needs no such class. */
record WakingTransport(SegmentTransport transport, Waiter waiter) implements SegmentTransport {
    @Override
    public CompletableFuture<SegmentReply> send(final Chunk chunk, final SegmentRequest request) {
        final CompletableFuture<SegmentReply> sent = transport.send(chunk, request);
        final boolean beginsCopy = request.operation() == SegmentRequest.Operation.CREATE && request.generation() == 0;
        final CompletableFuture<SegmentReply> reply = new CompletableFuture<>();
        final var _ = (beginsCopy ? Copier.paced(sent) : sent).whenComplete((result, failure) -> {
            if (failure == null) {
                reply.complete(result);
            } else {
                Errors.haltIfOutOfMemory(failure);
                reply.completeExceptionally(failure);
            }
            // Only now does a poll find the reply.
            waiter.wake();
        });
        // Otherwise a request to a hung daemon would keep its data in memory.
        final var _ = reply.whenComplete((_, _) -> sent.cancel(true));
        return reply;
    }

    @Override
    public int maxDataBytes() {
        return transport.maxDataBytes();
    }
}

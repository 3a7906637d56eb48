package io.stowage.testkit.replicas;

import io.stowage.client.keeper.Chunk;
import io.stowage.client.keeper.SegmentReply;
import io.stowage.client.keeper.SegmentRequest;
import io.stowage.client.keeper.SegmentRequest.Operation;
import io.stowage.client.keeper.SegmentTransport;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

/** A transport that records its requests, and refuses or holds those that a test chooses. */
final class FaultyNetwork implements SegmentTransport {
    /** A request that has not been delivered, with the future that its sender got. */
    record Held(Chunk chunk, SegmentRequest request, CompletableFuture<SegmentReply> future) {}

    final List<SegmentRequest> sent = new ArrayList<>();
    final List<Held> held = new ArrayList<>();
    private final SegmentTransport daemons;

    Predicate<SegmentRequest> refuses = _ -> false;
    Predicate<SegmentRequest> holds = _ -> false;

    /** By default, a test sees each read and write of a copy. */
    boolean copiesDirectly;

    FaultyNetwork(final SegmentTransport daemons) {
        this.daemons = daemons;
    }

    static boolean isWrite(final SegmentRequest request) {
        return request.generation() != 0;
    }

    @Override
    public CompletableFuture<SegmentReply> send(final Chunk chunk, final SegmentRequest request) {
        if (request.operation() == Operation.COPY && !copiesDirectly) {
            return CompletableFuture.failedFuture(new IOException("unknown operation"));
        }
        sent.add(request);
        if (refuses.test(request)) {
            return CompletableFuture.failedFuture(new IOException("connection refused"));
        }
        if (holds.test(request)) {
            held.add(new Held(chunk, request, new CompletableFuture<>()));
            return held.getLast().future;
        }
        return daemons.send(chunk, request);
    }

    /** Delivers a held request, even if its sender has given up. */
    CompletableFuture<SegmentReply> deliver(final Held late) {
        return daemons.send(late.chunk, late.request).whenComplete((reply, _) -> late.future.complete(reply));
    }

    void heal() {
        refuses = _ -> false;
        holds = _ -> false;
    }

    /** Returns the chunk of each read of data. A probe reads none. */
    List<Integer> chunksRead() {
        return sent.stream()
                .filter(request -> request.operation() == Operation.READ && request.length() > 0)
                .map(SegmentRequest::chunk)
                .toList();
    }
}

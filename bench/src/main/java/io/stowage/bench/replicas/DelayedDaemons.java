package io.stowage.bench.replicas;

import io.stowage.client.keeper.Chunk;
import io.stowage.client.keeper.SegmentReply;
import io.stowage.client.keeper.SegmentRequest;
import io.stowage.client.keeper.SegmentTransport;
import io.stowage.client.keeper.StoredSegment;
import io.stowage.client.keeper.internal.daemon.Offers;
import io.stowage.codecs.Tier;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;

/** Daemons that keep only the generations, and reply after 1 ms, in a poll on the keeper's thread. */
final class DelayedDaemons implements SegmentTransport {
    private static final long DELAY_NS = 1_000_000;

    private record Due(long atNs, CompletableFuture<SegmentReply> future, SegmentReply reply) {}

    private final Queue<Due> replies = new ArrayDeque<>();
    private final Map<Integer, Map<Long, Long>> generations = new HashMap<>();

    @Override
    public CompletableFuture<SegmentReply> send(final Chunk chunk, final SegmentRequest request) {
        final Due due = new Due(
                System.nanoTime() + DELAY_NS,
                new CompletableFuture<>(),
                Offers.isQuestion(request) ? Offers.answer(true) : serve(request));
        replies.add(due);
        return due.future;
    }

    private SegmentReply serve(final SegmentRequest request) {
        final Map<Long, Long> stored = generations.computeIfAbsent(request.chunk(), _ -> new HashMap<>());
        if (request.generation() != 0) {
            stored.put(request.extent(), request.generation());
        }
        final List<StoredSegment> listing =
                request.operation() == SegmentRequest.Operation.LIST && request.tier() == Tier.CAPACITY
                        ? stored.entrySet().stream()
                                .map(each -> new StoredSegment(each.getKey(), request.chunk(), each.getValue()))
                                .toList()
                        : List.of();
        return new SegmentReply(
                SegmentReply.Status.OK,
                request.token().epoch(),
                stored.getOrDefault(request.extent(), 0L),
                new byte[0],
                listing);
    }

    /** Returns more than 0 while a reply is due, so that the loop's pauses do not add to the delay. */
    int poll() {
        for (final long nowNs = System.nanoTime(); !replies.isEmpty() && nowNs - replies.element().atNs >= 0; ) {
            final Due due = replies.remove();
            due.future.complete(due.reply);
        }
        return replies.size();
    }
}

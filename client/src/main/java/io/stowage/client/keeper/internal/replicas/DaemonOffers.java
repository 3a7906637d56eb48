package io.stowage.client.keeper.internal.replicas;

import io.stowage.client.keeper.Chunk;
import io.stowage.client.keeper.SegmentRequest.Operation;
import io.stowage.client.keeper.internal.daemon.Offers;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Knows which daemons offer which of the optional operations. See {@link Offers}. */
final class DaemonOffers {
    /** After this time a no is doubted, because the daemon may have been upgraded, or was only down. */
    private static final long DOUBTED_NS = TimeUnit.MINUTES.toNanos(1);

    private record Question(int chunk, Operation operation) {}

    private record Offer(CompletableFuture<Boolean> isYes, long askedAtNs) {}

    private final DaemonCalls calls;
    private final Map<Question, Offer> offers = new HashMap<>();

    DaemonOffers(final DaemonCalls calls) {
        this.calls = calls;
    }

    /** Asks the daemon if necessary, and returns false until it has said yes. */
    boolean has(final Chunk chunk, final Operation operation) {
        final Question question = new Question(chunk.id(), operation);
        Offer offer = offers.get(question);
        if (offer == null || (!offer.isYes.getNow(false) && calls.runningNs() - offer.askedAtNs >= DOUBTED_NS)) {
            offer = new Offer(
                    calls.ask(chunk, operation).handle((reply, failure) -> failure == null && Offers.isYes(reply)),
                    calls.runningNs());
            offers.put(question, offer);
        }
        return offer.isYes.getNow(false);
    }

    /** Takes a failure for a no, because another program may have replaced the daemon. */
    void onFailed(final int chunk, final Operation operation) {
        offers.put(
                new Question(chunk, operation), new Offer(CompletableFuture.completedFuture(false), calls.runningNs()));
    }
}

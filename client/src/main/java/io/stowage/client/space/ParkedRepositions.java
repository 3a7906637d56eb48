package io.stowage.client.space;

import java.util.LinkedHashSet;
import java.util.SequencedSet;
import java.util.function.Consumer;
import org.agrona.collections.IntHashSet;

/**
 * Holds rebuilds and moves that are not worth retrying until one of their chunks changes state, because they have too
 * few sources, are invalid for the server, or would move a segment to a worse chunk. They are requeued when such a
 * change is reported, or may have been missed.
 */
final class ParkedRepositions {
    /**
     * The number of one-second retry rounds after which a few parked rebuilds or moves are retried without any event,
     * because events can be dropped even within a session.
     */
    private static final int PERIODIC_RETRY_ROUNDS = 10;

    private static final int PERIODIC_RETRY_COUNT = 16;

    private final SequencedSet<Reposition> parked = new LinkedHashSet<>();
    private final IntHashSet changed = new IntHashSet();
    private boolean mayHaveMissedEvents;
    private int rounds;

    void add(final Reposition segment) {
        parked.add(segment);
    }

    boolean remove(final Reposition segment) {
        return parked.remove(segment);
    }

    int size() {
        return parked.size();
    }

    void onChunkChanged(final int chunk) {
        if (!parked.isEmpty()) {
            changed.add(chunk);
        }
    }

    void onDisconnected() {
        mayHaveMissedEvents = !parked.isEmpty();
    }

    /**
     * Passes to {@code requeue} the blocked rebuilds and moves that depend on a chunk that has changed, or all of them
     * after a disconnection. While any are blocked, every tenth call also passes the 16 oldest, in case an event was
     * dropped. It runs once per retry round instead of once per event, so that a returning rack costs only one pass.
     */
    void wake(final Consumer<Reposition> requeue) {
        if (mayHaveMissedEvents || !changed.isEmpty()) {
            for (final var each = parked.iterator(); each.hasNext(); ) {
                final Reposition segment = each.next();
                if (mayHaveMissedEvents || segment.dependsOnAny(changed)) {
                    each.remove();
                    requeue.accept(segment);
                }
            }
            changed.clear();
            mayHaveMissedEvents = false;
        }
        rounds = parked.isEmpty() ? 0 : (rounds + 1) % PERIODIC_RETRY_ROUNDS;
        for (int i = 0; rounds == 0 && i < PERIODIC_RETRY_COUNT && !parked.isEmpty(); i++) {
            requeue.accept(parked.removeFirst());
        }
    }
}

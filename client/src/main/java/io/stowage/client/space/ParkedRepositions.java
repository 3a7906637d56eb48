package io.stowage.client.space;

import java.util.LinkedHashSet;
import java.util.SequencedSet;
import java.util.function.Consumer;
import org.agrona.collections.IntHashSet;

/**
 * Segments for which asking again is of no use before one of their chunks changes: they have too few sources, or name what the server does not know. They have another turn
 * when such a change is told, or may have been missed.
 */
final class ParkedRepositions {
    /** An event may be dropped within a session too: every so many rounds, some are asked for without news. */
    private static final int ROUNDS = 10;

    private static final int WITHOUT_NEWS = 16;

    private final SequencedSet<Reposition> parked = new LinkedHashSet<>();
    private final IntHashSet changed = new IntHashSet();
    private boolean mayHaveMissedNews;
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
        mayHaveMissedNews = !parked.isEmpty();
    }

    /** Once a round, and not at each event: a rack that comes back costs one pass over the segments. */
    void wake(final Consumer<Reposition> line) {
        if (mayHaveMissedNews || !changed.isEmpty()) {
            for (final var each = parked.iterator(); each.hasNext(); ) {
                final Reposition segment = each.next();
                if (mayHaveMissedNews || segment.dependsOnAny(changed)) {
                    each.remove();
                    line.accept(segment);
                }
            }
            changed.clear();
            mayHaveMissedNews = false;
        }
        rounds = parked.isEmpty() ? 0 : (rounds + 1) % ROUNDS;
        for (int i = 0; rounds == 0 && i < WITHOUT_NEWS && !parked.isEmpty(); i++) {
            line.accept(parked.removeFirst());
        }
    }
}

package io.stowage.client.keeper.internal.writes;

import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Queue;
import java.util.SequencedSet;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the running copies that a poll advances, so that its work does not grow with their number. A copy that has
 * something to do is woken. All copies also take turns, so that they notice timeouts and changes of their extents.
 */
final class CopyTurns<T> {
    static final int TURNS_PER_POLL = 64;
    static final int WOKEN_PER_POLL = 64;

    /** Turns in every poll would cost a busy keeper more than its reads and writes. */
    private static final long TURNS_NS = TimeUnit.MILLISECONDS.toNanos(5);

    /** The copy whose last turn was longest ago comes first. */
    private final SequencedSet<T> copies = new LinkedHashSet<>();

    private final Queue<T> woken = new ConcurrentLinkedQueue<>();

    /** The copies in {@link #woken}, so that each is queued once. */
    private final Set<T> queued = ConcurrentHashMap.newKeySet();

    private @Nullable Long turnedAtNs;

    void add(final T copy) {
        copies.add(copy);
    }

    void remove(final T copy) {
        copies.remove(copy);
    }

    /** Has a copy advanced soon, out of turn. Unlike the other methods, it may be called on any thread. */
    void wake(final T copy) {
        if (queued.add(copy)) {
            woken.add(copy);
        }
    }

    /** Returns the copies for this poll, each once. */
    Collection<T> next(final long nowNs) {
        final boolean areTurnsDue = !copies.isEmpty() && (turnedAtNs == null || nowNs - turnedAtNs >= TURNS_NS);
        if (areTurnsDue) {
            turnedAtNs = nowNs;
        } else if (woken.isEmpty()) {
            return List.of();
        }
        final Set<T> chosen = new LinkedHashSet<>();
        for (int i = areTurnsDue ? Math.min(copies.size(), TURNS_PER_POLL) : 0; i > 0; i--) {
            final T copy = copies.removeFirst();
            copies.add(copy);
            chosen.add(copy);
        }
        T copy;
        for (int i = 0; i < WOKEN_PER_POLL && (copy = woken.poll()) != null; i++) {
            queued.remove(copy);
            if (copies.contains(copy)) {
                chosen.add(copy);
            }
        }
        return Collections.unmodifiableSet(chosen);
    }
}

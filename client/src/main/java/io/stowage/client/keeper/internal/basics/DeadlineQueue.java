package io.stowage.client.keeper.internal.basics;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * A queue of items ordered by due time. An item that is added repeatedly is queued once, with the earliest of its due
 * times.
 */
@SuppressWarnings("doclint:missing")
public final class DeadlineQueue<T> {
    private record Entry<T>(long dueNs, long sequence, T item) {}

    private final Map<T, Entry<T>> entries = new HashMap<>();
    private final TreeSet<Entry<T>> byTime = new TreeSet<>((one, other) ->
            Long.signum(one.dueNs == other.dueNs ? one.sequence - other.sequence : one.dueNs - other.dueNs));
    private long nextSequence;

    public void add(final T item, final long dueNs) {
        final Entry<T> existing = entries.get(item);
        if (existing != null) {
            if (existing.dueNs - dueNs <= 0) {
                return;
            }
            byTime.remove(existing);
        }
        final Entry<T> entry = new Entry<>(dueNs, nextSequence++, item);
        entries.put(item, entry);
        byTime.add(entry);
    }

    public boolean hasDue(final long nowNs) {
        return !byTime.isEmpty() && byTime.first().dueNs - nowNs <= 0;
    }

    /** Removes and returns the item that has been due longest, or returns null if none is due. */
    public @Nullable T pollDue(final long nowNs) {
        if (!hasDue(nowNs)) {
            return null;
        }
        final T item = byTime.removeFirst().item;
        entries.remove(item);
        return item;
    }

    public void remove(final T item) {
        final Entry<T> existing = entries.remove(item);
        if (existing != null) {
            byTime.remove(existing);
        }
    }

    public Set<T> items() {
        return entries.keySet();
    }
}

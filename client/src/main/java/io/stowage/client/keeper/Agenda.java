package io.stowage.client.keeper;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * A queue of items ordered by due time. An item that is added repeatedly is queued once, with the earliest of its due
 * times.
 */
final class Agenda<T> {
    private record Entry<T>(long dueNs, long number, T thing) {}

    private final Map<T, Entry<T>> entries = new HashMap<>();
    private final TreeSet<Entry<T>> byTime = new TreeSet<>((one, other) ->
            Long.signum(one.dueNs == other.dueNs ? one.number - other.number : one.dueNs - other.dueNs));
    private long added;

    void add(final T thing, final long dueNs) {
        final Entry<T> known = entries.get(thing);
        if (known != null) {
            if (known.dueNs - dueNs <= 0) {
                return;
            }
            byTime.remove(known);
        }
        final Entry<T> entry = new Entry<>(dueNs, added++, thing);
        entries.put(thing, entry);
        byTime.add(entry);
    }

    /** Removes and returns the item that has been due longest, or returns null if none is due. */
    @Nullable
    T next(final long nowNs) {
        if (byTime.isEmpty() || byTime.first().dueNs - nowNs > 0) {
            return null;
        }
        final T thing = byTime.removeFirst().thing;
        entries.remove(thing);
        return thing;
    }

    void remove(final T thing) {
        final Entry<T> known = entries.remove(thing);
        if (known != null) {
            byTime.remove(known);
        }
    }

    Set<T> things() {
        return entries.keySet();
    }
}

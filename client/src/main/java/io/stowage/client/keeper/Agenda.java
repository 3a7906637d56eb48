package io.stowage.client.keeper;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** What is to be looked at, and when. Each thing stands in it once, at the earliest time that was asked for. */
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

    /** Takes out the thing that has been due longest; null if none is due. */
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

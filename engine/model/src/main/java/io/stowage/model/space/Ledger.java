package io.stowage.model.space;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/** The space that one extent manager last reported, and has reserved since, by chunk and space class. */
final class Ledger {
    private final Map<RowKey, Amount> reported = new HashMap<>();
    private final NavigableMap<Long, Map<RowKey, Amount>> pending = new TreeMap<>();
    private long incarnation;

    Ledger() {}

    /**
     * Returns the mutable space totals of the extent manager's last report, with the deltas that it has sent since
     * applied.
     */
    Map<RowKey, Amount> reported() {
        return reported;
    }

    /**
     * Returns the mutable map of the reservations made under a space version (the extent manager's report counter),
     * creating it if absent.
     */
    Map<RowKey, Amount> pending(final long version) {
        return pending.computeIfAbsent(version, absent -> new HashMap<>());
    }

    /**
     * Returns the open reservations by space version (the extent manager's report counter), omitting empty versions.
     */
    NavigableMap<Long, Map<RowKey, Amount>> pending() {
        pending.values().removeIf(Map::isEmpty);
        return pending;
    }

    /**
     * Handles a connection of the extent manager. If {@code newIncarnation} is higher than before, it has restarted,
     * and its reservations are renumbered so that its next space report replaces them all. Otherwise does nothing.
     */
    void connected(final long newIncarnation) {
        if (newIncarnation > incarnation) {
            incarnation = newIncarnation;
            final List<Map<RowKey, Amount>> left = List.copyOf(pending.values());
            pending.clear();
            left.forEach(rows -> pending.put(Long.MIN_VALUE + pending.size(), rows));
        }
    }

    /**
     * Removes the reservations made while the extent manager's report counter was below {@code version}, and returns
     * their sums by chunk and space class.
     */
    Map<RowKey, Amount> dropBelow(final long version) {
        final NavigableMap<Long, Map<RowKey, Amount>> below = pending.headMap(version, false);
        final Map<RowKey, Amount> dropped = new HashMap<>();
        below.values().forEach(rows -> rows.forEach((key, amount) -> dropped.merge(key, amount, Amount::plus)));
        below.clear();
        return dropped;
    }

    void addReportedTo(final Map<RowKey, Amount> sums) {
        reported.forEach((key, amount) -> sums.merge(key, amount, Amount::plus));
    }

    void addPendingTo(final Map<RowKey, Amount> sums) {
        pending.values().forEach(rows -> rows.forEach((key, amount) -> sums.merge(key, amount, Amount::plus)));
    }
}

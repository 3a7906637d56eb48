package io.stowage.model.space;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/** The rows of one extent manager's last space report and of its reservations since. */
final class Ledger {
    private final Map<RowKey, Amount> reported = new HashMap<>();
    private final NavigableMap<Long, Map<RowKey, Amount>> pending = new TreeMap<>();
    private long incarnation;

    Ledger() {}

    /** Returns the rows of the last report, with later deltas applied. */
    Map<RowKey, Amount> reported() {
        return reported;
    }

    /** Returns the mutable rows reserved under a space version. */
    Map<RowKey, Amount> pending(final long version) {
        return pending.computeIfAbsent(version, absent -> new HashMap<>());
    }

    /** Returns the reserved rows by space version, omitting versions without rows. */
    NavigableMap<Long, Map<RowKey, Amount>> pending() {
        pending.values().removeIf(Map::isEmpty);
        return pending;
    }

    /**
     * Records a connection. Reservations of earlier incarnations move to the lowest possible space versions, so that
     * the next report covers them regardless of its version.
     */
    void connected(final long newIncarnation) {
        if (newIncarnation > incarnation) {
            incarnation = newIncarnation;
            final List<Map<RowKey, Amount>> left = List.copyOf(pending.values());
            pending.clear();
            left.forEach(rows -> pending.put(Long.MIN_VALUE + pending.size(), rows));
        }
    }

    /** Removes all reservations below a space version and returns their sums. */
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

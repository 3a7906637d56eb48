package io.stowage.system.growth;

import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;

/**
 * Tells long-lived things from those that come and go. Aeron keeps a closed stream's file for up to a minute, so the
 * plain number of files or mappings follows the recent load. A leaked one stays.
 */
final class Survivors<T> {
    static final Duration MIN_AGE = Duration.ofMinutes(2);

    private final Map<T, Long> firstSeenNs = new HashMap<>();

    /** Records what exists now, and returns what has been in every sample for {@link #MIN_AGE}. */
    List<T> among(final Collection<T> present, final long nowNs) {
        firstSeenNs.keySet().retainAll(new HashSet<>(present));
        present.forEach(thing -> firstSeenNs.putIfAbsent(thing, nowNs));
        return firstSeenNs.entrySet().stream()
                .filter(entry -> nowNs - entry.getValue() >= MIN_AGE.toNanos())
                .map(Map.Entry::getKey)
                .toList();
    }
}

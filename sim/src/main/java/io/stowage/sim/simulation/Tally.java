package io.stowage.sim.simulation;

import java.util.SortedMap;
import java.util.TreeMap;

/** A set of named counters. */
public final class Tally {
    private final SortedMap<String, Long> counts = new TreeMap<>();

    public void add(final String name) {
        counts.merge(name, 1L, Long::sum);
    }

    public void add(final String name, final long count) {
        counts.merge(name, count, Long::sum);
    }

    public SortedMap<String, Long> counts() {
        return new TreeMap<>(counts);
    }
}

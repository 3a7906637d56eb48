package io.stowage.sim.simulation;

import java.util.Collection;
import java.util.List;
import java.util.TreeSet;

/** The chunks whose accounting or real usage may have changed since they were last checked. */
public final class TouchedChunks {
    private final TreeSet<Integer> ids = new TreeSet<>();

    public void add(final int chunk) {
        ids.add(chunk);
    }

    public void addAll(final Collection<Integer> chunks) {
        ids.addAll(chunks);
    }

    /** Returns the chunk IDs in ascending order, and clears the set. */
    public List<Integer> take() {
        final List<Integer> taken = List.copyOf(ids);
        ids.clear();
        return taken;
    }
}

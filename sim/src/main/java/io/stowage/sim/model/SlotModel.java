package io.stowage.sim.model;

import java.util.List;
import java.util.TreeMap;

/**
 * Reference model of the slots that repositions hold. For simplicity, it lists every running reposition and keeps no
 * totals.
 */
public final class SlotModel {
    /** A running reposition, which holds one slot on each of its chunks. */
    private record Running(int em, long version, List<Integer> chunks) {}

    private final TreeMap<Long, Running> running = new TreeMap<>();

    /** Creates a model in which no slot is held. */
    public SlotModel() {}

    /** Returns the number of slots held on a chunk. */
    public long held(final int chunk) {
        return running.values().stream()
                .filter(each -> each.chunks.contains(chunk))
                .count();
    }

    /** Records a granted reposition, which takes one slot on each of the chunks. */
    public void granted(final long number, final int em, final long version, final List<Integer> chunks) {
        running.put(number, new Running(em, version, List.copyOf(chunks)));
    }

    /**
     * Frees the slots of an extent manager's repositions numbered {@code first} to {@code last}, inclusive.
     *
     * @param below only repositions granted at a lower space version end; 0 for no such limit.
     */
    public void ended(final int em, final long first, final long last, final long below) {
        running.subMap(first, true, last, true)
                .values()
                .removeIf(each -> each.em == em && (below == 0 || each.version < below));
    }

    /** Frees all slots of an extent manager that was removed or was unresponsive for too long. */
    public void forget(final int em) {
        running.values().removeIf(each -> each.em == em);
    }
}

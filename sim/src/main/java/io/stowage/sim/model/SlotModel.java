package io.stowage.sim.model;

import java.util.List;
import java.util.TreeMap;

/** The slots that repositions hold, as naive as can be: who holds which, one by one. */
public final class SlotModel {
    /** A reposition that runs. */
    private record Running(int em, long version, List<Integer> chunks) {}

    private final TreeMap<Long, Running> running = new TreeMap<>();

    /** Nobody holds any. */
    public SlotModel() {}

    /** Slots that are held at a chunk. */
    public long held(final int chunk) {
        return running.values().stream()
                .filter(each -> each.chunks.contains(chunk))
                .count();
    }

    /** A reposition was granted. */
    public void granted(final long number, final int em, final long version, final List<Integer> chunks) {
        running.put(number, new Running(em, version, List.copyOf(chunks)));
    }

    /**
     * An extent manager said that repositions ended.
     *
     * @param below space version below which it holds; 0: any.
     */
    public void ended(final int em, final long first, final long last, final long below) {
        running.subMap(first, true, last, true)
                .values()
                .removeIf(each -> each.em == em && (below == 0 || each.version < below));
    }

    /** An extent manager is gone, or was silent for too long. */
    public void forget(final int em) {
        running.values().removeIf(each -> each.em == em);
    }
}

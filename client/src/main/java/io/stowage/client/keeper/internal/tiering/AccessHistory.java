package io.stowage.client.keeper.internal.tiering;

import org.agrona.collections.Long2LongCounterMap;

/**
 * Detects hot extents by counting the successive time windows in which each was accessed. It remembers only the extents
 * accessed in the last two windows.
 */
@SuppressWarnings("doclint:missing")
public final class AccessHistory {
    /**
     * The number of successive windows that make an extent hot. A burst of accesses shorter than one window overlaps at
     * most two.
     */
    private static final int HOT_WINDOWS = 3;

    private final long windowNs;
    private Long2LongCounterMap current = new Long2LongCounterMap(0);
    private Long2LongCounterMap previous = new Long2LongCounterMap(0);
    private long window;

    public AccessHistory(final long windowNs) {
        this.windowNs = windowNs;
    }

    /**
     * Counts an access to an extent. Returns true only if it is the extent's first access in the current time window,
     * and the extent was also accessed in each of the two preceding windows, which makes it hot.
     */
    boolean touch(final long extent, final long nowNs) {
        advance(nowNs);
        if (current.containsKey(extent)) {
            return false;
        }
        final long windows = previous.get(extent) + 1;
        current.put(extent, windows);
        return windows >= HOT_WINDOWS;
    }

    boolean isHot(final long extent, final long nowNs) {
        advance(nowNs);
        return Math.max(current.get(extent), previous.get(extent)) >= HOT_WINDOWS;
    }

    void forget(final long extent) {
        current.remove(extent);
        previous.remove(extent);
    }

    private void advance(final long nowNs) {
        final long now = Math.floorDiv(nowNs, windowNs);
        if (now != window) {
            previous = now == window + 1 ? current : new Long2LongCounterMap(0);
            current = new Long2LongCounterMap(0);
            window = now;
        }
    }
}

package io.stowage.client.keeper;

import org.agrona.collections.Long2LongCounterMap;

/** Counts in how many successive time windows each extent was accessed. It remembers only the extents of the last two windows. */
final class AccessHistory {
    /** An access pattern that is shorter than one window meets at most two. */
    private static final int HOT_WINDOWS = 3;

    private final long windowNs;
    private Long2LongCounterMap current = new Long2LongCounterMap(0);
    private Long2LongCounterMap previous = new Long2LongCounterMap(0);
    private long window;

    AccessHistory(final long windowNs) {
        this.windowNs = windowNs;
    }

    /** Returns true for the first access of a window if the extent is hot. */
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

package io.stowage.engine.candidate;

import java.util.Arrays;

/**
 * Packs extents onto hosts if failure domains of several levels each limit an extent's segments. A domain can supply n
 * extents with the sum of what its parts can, up to its limit times n. A host's limit is 1.
 */
final class NestedPacking {
    /** The level of a single host, below those of {@link TopologyOrder}. */
    private static final int HOST = TopologyOrder.NODE - 1;

    private static final int POOL = TopologyOrder.ZONE + 1;
    private static final int UNLIMITED = 1 << 10;

    private final TopologyOrder order;
    private final int[] starts;
    private final long[] free;
    private final long[] saved;

    /** By level and first host of a domain, the host after its last, and its supply at the last evaluation. */
    private final int[][] ends = new int[POOL + 1][];

    private final long[][] supplies = new long[POOL + 1][];
    private final int[] limits = new int[POOL + 1];
    private boolean skipsUnlocated;
    private int hosts;

    NestedPacking(final TopologyOrder order, final int maxHosts) {
        this.order = order;
        starts = new int[maxHosts];
        free = new long[maxHosts];
        saved = new long[maxHosts];
        Arrays.setAll(ends, _ -> new int[maxHosts]);
        Arrays.setAll(supplies, _ -> new long[maxHosts]);
    }

    void clear() {
        hosts = 0;
    }

    /** Adds the host at a topology position, after all before it. */
    void addHost(final int start, final long freeSegments) {
        starts[hosts] = start;
        free[hosts++] = freeSegments;
    }

    /** Groups the hosts into their domains. */
    void endHosts() {
        for (int level = TopologyOrder.NODE; level <= POOL; level++) {
            for (int first = 0, end = 0; first < hosts; first = end) {
                final int position = level == POOL ? Integer.MAX_VALUE : order.end(starts[first], level);
                while (end < hosts && starts[end] < position) {
                    end++;
                }
                ends[level][first] = end;
            }
        }
    }

    int hosts() {
        return hosts;
    }

    long freeSegments(final int host) {
        return free[host];
    }

    /** Returns the host after the last of the domain that begins with {@code first}. */
    int end(final int level, final int first) {
        return level == HOST ? first + 1 : ends[level][first];
    }

    void removeLimits() {
        Arrays.fill(limits, UNLIMITED);
        skipsUnlocated = false;
    }

    void limit(final int level, final int segments) {
        limits[level] = segments;
    }

    void skipUnlocated() {
        skipsUnlocated = order.unlocatedRanges() > 0;
    }

    /** Returns how many extents fit within the limits, which is at most {@code most}. */
    long fitting(final int width, final long most) {
        if (most <= 0 || hosts == 0 || supply(POOL, 0, 1) < width) {
            return 0;
        } else if (supply(POOL, 0, most) >= width * most) {
            return most;
        }
        long low = 1;
        for (long high = most - 1; low < high; ) {
            final long tried = (low + high + 1) / 2;
            if (supply(POOL, 0, tried) >= width * tried) {
                low = tried;
            } else {
                high = tried - 1;
            }
        }
        return low;
    }

    private long supply(final int level, final int first, final long extents) {
        if (level == HOST) {
            return skipsUnlocated && order.isUnlocated(starts[first]) ? 0 : Math.min(free[first], extents);
        }
        long sum = 0;
        for (int part = first; part < ends[level][first]; part = end(level - 1, part)) {
            sum += supply(level - 1, part, extents);
        }
        supplies[level][first] = Math.min(sum, limits[level] * extents);
        return supplies[level][first];
    }

    /**
     * Takes the segments of extents that fit. The parts of a domain all give the same number while they can, as the
     * preference for spread makes them. That uses up the small ones early, and so errs on the safe side.
     */
    void take(final int width, final long extents) {
        if (extents > 0) {
            supply(POOL, 0, extents);
            take(POOL, 0, width * extents, extents);
        }
    }

    private void take(final int level, final int first, final long segments, final long extents) {
        if (level == HOST) {
            free[first] -= segments;
            return;
        } else if (end(level - 1, first) == ends[level][first]) {
            take(level - 1, first, segments, extents);
            return;
        }
        long share = 0;
        for (long most = segments; share < most; ) {
            final long tried = (share + most + 1) / 2;
            if (given(level, first, tried, extents) <= segments) {
                share = tried;
            } else {
                most = tried - 1;
            }
        }
        long remainder = segments - given(level, first, share, extents);
        for (int part = first; part < ends[level][first]; part = end(level - 1, part)) {
            final long given = Math.min(evaluated(level - 1, part, extents), remainder > 0 ? share + 1 : share);
            remainder -= given > share ? 1 : 0;
            take(level - 1, part, given, extents);
        }
    }

    private long given(final int level, final int first, final long share, final long extents) {
        long given = 0;
        for (int part = first; part < ends[level][first]; part = end(level - 1, part)) {
            given += Math.min(evaluated(level - 1, part, extents), share);
        }
        return given;
    }

    private long evaluated(final int level, final int first, final long extents) {
        return level == HOST ? supply(HOST, first, extents) : supplies[level][first];
    }

    /** Remembers the hosts' free space, for {@link #restore}. */
    void save() {
        System.arraycopy(free, 0, saved, 0, hosts);
    }

    void restore() {
        System.arraycopy(saved, 0, free, 0, hosts);
    }

    /** Returns how many extents fit if only the hosts limit them. */
    long best(final int width) {
        return hosts == 0 ? 0 : FittingExtents.count(free, hosts, width);
    }
}

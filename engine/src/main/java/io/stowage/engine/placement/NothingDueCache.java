package io.stowage.engine.placement;

import io.stowage.engine.candidate.PoolFill;
import io.stowage.engine.state.SpaceClass;
import java.util.Arrays;

/**
 * Remembers for which kinds of request {@link CriticalDomains} has found no due segment, and by how much the pool may
 * change before one could be due. An entry only saves a scan that would have the same result, so decisions do not
 * depend on it. Requests with excluded chunks are not cached.
 */
final class NothingDueCache {
    /** The result of {@link #perDomain} if the pool must be scanned. */
    static final int UNKNOWN = 0;

    private static final int ENTRIES = 16;

    private final PoolFill fill;
    private final Entry[] entries = new Entry[ENTRIES];
    private Entry current;
    private int replaced;

    private static final class Entry {
        private long kind;
        private long segmentBytes;
        private long stateChanges;
        private long untilChurnBytes;
        private int perDomain;
    }

    NothingDueCache(final PoolFill fill) {
        this.fill = fill;
        Arrays.setAll(entries, i -> new Entry());
        current = entries[0];
    }

    /** Returns the most segments per domain for such a request if certainly none is due, or else {@link #UNKNOWN}. */
    int perDomain(final PlacementRequest request, final int level, final boolean areNodesApart) {
        final long layout = (request.pool() * 64L + request.width()) * 64L + request.dataSegments();
        final long kind = ((layout * 64L + request.limitedClass()) * 4L + level) * 2L + (areNodesApart ? 1 : 0);
        current = entryOf(kind, request.segmentBytes());
        final boolean isValid = request.excludedCount() == 0
                && current.stateChanges == fill.stateChanges()
                && churnBytes(request) < current.untilChurnBytes;
        return isValid ? current.perDomain : UNKNOWN;
    }

    /**
     * Stores the result of the scan that followed {@link #perDomain}.
     *
     * @param stableSegments how many segments can be added or removed before one could be due.
     */
    void remember(final PlacementRequest request, final int perDomain, final long stableSegments) {
        if (request.excludedCount() == 0) {
            current.stateChanges = fill.stateChanges();
            current.untilChurnBytes =
                    churnBytes(request) + stableSegments * Math.min(request.segmentBytes(), fill.extentBytes());
            current.perDomain = perDomain;
        }
    }

    void clear() {
        for (final Entry entry : entries) {
            entry.untilChurnBytes = 0;
        }
    }

    private Entry entryOf(final long kind, final long segmentBytes) {
        for (final Entry entry : entries) {
            if (entry.kind == kind && entry.segmentBytes == segmentBytes) {
                return entry;
            }
        }
        replaced = (replaced + 1) % ENTRIES;
        final Entry entry = entries[replaced];
        entry.kind = kind;
        entry.segmentBytes = segmentBytes;
        entry.untilChurnBytes = 0;
        return entry;
    }

    private long churnBytes(final PlacementRequest request) {
        return fill.churnBytes(request.pool() * SpaceClass.TIERS + SpaceClass.tier(request.spaceClass()));
    }
}

package io.stowage.tools.journal.whatif;

import java.util.Comparator;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Counts where a replay with changed settings (the what-if run) placed the segments that, in the recorded history, one
 * extent manager has on one chunk in one space class.
 */
final class Counterparts {
    /**
     * The placeholder chunk ID for a segment that exists only in the recorded history or only in the what-if replay.
     */
    static final int NOWHERE = 0;

    private final TreeMap<SegmentLocation, Long> locations = new TreeMap<>();
    private long segments;

    /**
     * A segment's location and size in the what-if run.
     *
     * @param chunk the chunk ID, or {@link #NOWHERE} if that run refused the segment.
     * @param bytes the nominal segment size.
     */
    record SegmentLocation(int chunk, long bytes) implements Comparable<SegmentLocation> {
        private static final Comparator<SegmentLocation> ORDER =
                Comparator.comparingInt(SegmentLocation::chunk).thenComparingLong(SegmentLocation::bytes);

        @Override
        public int compareTo(final SegmentLocation other) {
            return ORDER.compare(this, other);
        }
    }

    /** Receives each signed change in the number of segments at a location. */
    interface Listener {
        void onChange(SegmentLocation location, long segments);
    }

    long segments() {
        return segments;
    }

    long bytes() {
        long bytes = 0;
        for (final Map.Entry<SegmentLocation, Long> each : locations.entrySet()) {
            bytes += each.getKey().bytes() * each.getValue();
        }
        return bytes;
    }

    boolean isEmpty() {
        return segments == 0;
    }

    /** Returns the number of segments at each location, ordered by chunk. */
    Map<SegmentLocation, Long> locations() {
        return locations;
    }

    void add(final SegmentLocation location, final long count) {
        segments += count;
        final long now = locations.getOrDefault(location, 0L) + count;
        if (now == 0) {
            locations.remove(location);
        } else {
            locations.put(location, now);
        }
    }

    /**
     * Returns the entry for segments of any size that the replay with changed settings placed on this chunk, or null if
     * there is none.
     */
    @Nullable
    SegmentLocation on(final int chunk) {
        final SegmentLocation location = locations.ceilingKey(new SegmentLocation(chunk, 0));
        return location != null && location.chunk() == chunk ? location : null;
    }

    /**
     * Chooses where the replay with changed settings should remove a segment, since a recorded command does not
     * identify one. Prefers locations with the wanted segment size, then the one with the most segments. Throws only if
     * there are no segments at all.
     */
    SegmentLocation fullest(final long wantedBytes) {
        @Nullable SegmentLocation best = null;
        long most = 0;
        for (final Map.Entry<SegmentLocation, Long> each : locations.entrySet()) {
            final boolean fits = each.getKey().bytes() == wantedBytes;
            final boolean bestFits = best != null && best.bytes() == wantedBytes;
            final boolean isBetter = fits == bestFits ? best == null || each.getValue() > most : fits;
            if (isBetter) {
                best = each.getKey();
                most = each.getValue();
            }
        }
        if (best == null) {
            throw new IllegalStateException("nothing is left to take");
        }
        return best;
    }
}

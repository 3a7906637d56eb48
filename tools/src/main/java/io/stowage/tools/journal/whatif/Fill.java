package io.stowage.tools.journal.whatif;

import io.stowage.engine.Engine;
import io.stowage.tools.journal.source.StateListing;
import java.util.Map;
import java.util.TreeMap;

/**
 * The fill of a tier's chunks, based on allocated space: reported, reserved and measured bytes.
 *
 * @param capacityBytes the total capacity.
 * @param allocatedBytes the total allocated space.
 * @param fullest the fill of the fullest chunk, as a fraction.
 * @param emptiest the fill of the emptiest chunk.
 */
record Fill(long capacityBytes, long allocatedBytes, double fullest, double emptiest) {
    private static final Fill NONE = new Fill(0, 0, 0, Double.MAX_VALUE);

    /** Returns the fill of each tier of an engine, by tier name. */
    static Map<String, Fill> of(final StateListing listing, final Engine engine) {
        final Map<String, Fill> tiers = new TreeMap<>();
        listing.rows(engine, StateListing.Kind.SPACE).values().forEach(row -> {
            final long capacity = Long.parseLong(row.getOrDefault("capacity", "0"));
            final long allocated = Long.parseLong(row.getOrDefault("allocated", "0"));
            if (capacity > 0) {
                tiers.merge(row.getOrDefault("tier", ""), NONE.plus(capacity, allocated), Fill::plus);
            }
        });
        return tiers;
    }

    private Fill plus(final long capacity, final long allocated) {
        final double share = (double) allocated / capacity;
        return plus(new Fill(capacity, allocated, share, share));
    }

    private Fill plus(final Fill other) {
        return new Fill(
                capacityBytes + other.capacityBytes,
                allocatedBytes + other.allocatedBytes,
                Math.max(fullest, other.fullest),
                Math.min(emptiest, other.emptiest));
    }

    /** Returns the fill of the whole tier, as a fraction. */
    double mean() {
        return capacityBytes == 0 ? 0 : (double) allocatedBytes / capacityBytes;
    }

    /** Returns the ratio of the fullest chunk's fill to the mean, or 1 for an empty tier. */
    double fullestByMean() {
        return mean() == 0 ? 1 : fullest / mean();
    }
}

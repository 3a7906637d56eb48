package io.stowage.sim.simulation;

import io.stowage.client.space.SpaceClass;
import io.stowage.codecs.Priority;
import io.stowage.codecs.Tier;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/**
 * One measurement by a chunk: the tiers that it reports, and the used bytes of each of its thin segments at that
 * moment.
 */
final class ThinUsageReading {
    private final Set<Tier> reportedTiers = EnumSet.noneOf(Tier.class);
    private final Map<Segment, Long> used = new LinkedHashMap<>();

    /** Adds a tier to those that this measurement reports. */
    void addTier(final Tier tier) {
        reportedTiers.add(tier);
    }

    boolean reports(final Tier tier) {
        return reportedTiers.contains(tier);
    }

    void add(final Segment segment) {
        used.put(segment, segment.usedBytes());
    }

    /** Returns whether this measurement reports the segment's tier. */
    boolean covers(final Segment segment) {
        return reports(tierOf(segment));
    }

    boolean holds(final Segment segment) {
        return used.containsKey(segment);
    }

    long usedOf(final Segment segment) {
        return used.getOrDefault(segment, 0L);
    }

    /**
     * Returns this measurement merged with an earlier one, which supplies the values for the tiers that this one does
     * not report.
     */
    ThinUsageReading mergedWith(final ThinUsageReading earlier) {
        final ThinUsageReading known = new ThinUsageReading();
        known.reportedTiers.addAll(reportedTiers);
        used.forEach((segment, bytes) -> {
            if (reports(tierOf(segment))) {
                known.used.put(segment, bytes);
            }
        });
        earlier.used.forEach((segment, bytes) -> {
            if (!reports(tierOf(segment))) {
                known.used.put(segment, bytes);
            }
        });
        return known;
    }

    long sum(final Tier tier, final Priority priority) {
        long sum = 0;
        for (final Map.Entry<Segment, Long> entry : used.entrySet()) {
            if (tierOf(entry.getKey()) == tier
                    && SpaceClass.priority(entry.getKey().spaceClass()) == priority) {
                sum += entry.getValue();
            }
        }
        return sum;
    }

    private static Tier tierOf(final Segment segment) {
        return SpaceClass.tier(segment.spaceClass());
    }
}

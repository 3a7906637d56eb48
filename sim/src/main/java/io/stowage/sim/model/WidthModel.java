package io.stowage.sim.model;

import io.stowage.codecs.Tier;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Reference model of the extent widths (segments per extent) in use, for each extent manager, pool and tier.
 *
 * <p>A granted width counts until a space report covers the grant. After that it remains only if the report lists it,
 * or lists no widths at all. A reported width that was never granted counts wherever the extent manager had wider
 * extents, which it may have narrowed. No width remains in a tier where the extent manager holds nothing.
 */
public final class WidthModel {
    /** Identifies the extents of one extent manager in one tier of a pool. */
    private record Key(int em, int pool, Tier tier) {}

    /**
     * The extent widths (segments per extent) of one extent manager in one tier of a pool: those that remained after
     * its last space report, and those of grants that no report has covered yet.
     */
    private static final class KnownWidths {
        private final Set<Integer> reported = new TreeSet<>();
        private final TreeMap<Long, Set<Integer>> granted = new TreeMap<>();

        Set<Integer> all() {
            final Set<Integer> all = new TreeSet<>(reported);
            granted.values().forEach(all::addAll);
            return all;
        }
    }

    private final Map<Key, KnownWidths> places = new HashMap<>();

    /** Creates a cluster without extents. */
    public WidthModel() {}

    /**
     * Marks extents of {@code width} segments as in use in a pool's tier, at least until extent manager {@code em}
     * completes a space report with a version above {@code version}.
     */
    public void granted(final int em, final long version, final int pool, final Tier tier, final int width) {
        known(new Key(em, pool, tier))
                .granted
                .computeIfAbsent(version, first -> new TreeSet<>())
                .add(width);
    }

    /**
     * Updates the extent widths (segments per extent) that extent manager {@code em} uses in each pool and tier, from
     * its completed space report.
     *
     * @param version the report's version; widths granted under lower versions now remain only if the report supports
     *     them.
     * @param reportedWidths the widths that the report lists, for all pools together; empty if it does not report
     *     widths.
     * @param held for each pool ID, the tiers in which the report has any space.
     */
    public void reported(
            final int em, final long version, final Set<Integer> reportedWidths, final Map<Integer, Set<Tier>> held) {
        held.forEach((pool, tiers) -> tiers.forEach(tier -> known(new Key(em, pool, tier))));
        final Set<Integer> ungranted = new TreeSet<>(reportedWidths);
        places.forEach((place, known) -> ungranted.removeAll(place.em == em ? known.all() : Set.of()));
        places.forEach((place, known) -> {
            if (place.em == em) {
                final int widest = known.all().stream().max(Integer::compare).orElse(0);
                final boolean holds = held.getOrDefault(place.pool, Set.of()).contains(place.tier);
                final Set<Integer> remaining = holds ? remainingWidths(known.all(), reportedWidths) : Set.of();
                known.reported.clear();
                known.reported.addAll(remaining);
                ungranted.stream().filter(width -> holds && width < widest).forEach(known.reported::add);
                known.granted.headMap(version).clear();
            }
        });
    }

    /**
     * Returns the extent widths (segments per extent) that remain in one tier after a report: {@code known} if none are
     * reported, otherwise those in both sets, or all reported ones if the sets are disjoint. Modifies {@code known}.
     * The intersection is preferred because reported widths may belong to another pool.
     */
    private static Set<Integer> remainingWidths(final Set<Integer> known, final Set<Integer> reportedWidths) {
        if (reportedWidths.isEmpty()) {
            return known;
        }
        known.retainAll(reportedWidths);
        return known.isEmpty() ? reportedWidths : known;
    }

    /** Drops the recorded extent widths (segments per extent) of a removed extent manager. */
    public void forget(final int em) {
        places.keySet().removeIf(place -> place.em == em);
    }

    /**
     * Returns the extent widths (segments per extent) in use in a tier of a pool; empty if no extent is known there.
     */
    public Set<Integer> inUse(final int pool, final Tier tier) {
        final Set<Integer> widths = new TreeSet<>();
        places.forEach((place, known) -> {
            if (place.pool == pool && place.tier == tier) {
                widths.addAll(known.all());
            }
        });
        return widths;
    }

    private KnownWidths known(final Key place) {
        return places.computeIfAbsent(place, first -> new KnownWidths());
    }
}

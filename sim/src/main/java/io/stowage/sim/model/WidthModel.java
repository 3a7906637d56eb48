package io.stowage.sim.model;

import io.stowage.codecs.Tier;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * How many segments the extents have that are in use. An extent manager has in a tier of a pool what it was granted there, until a report covers that. Of what was
 * covered, those widths are left that the report tells; one that tells none leaves all. A width that it was granted nowhere counts wherever it had wider extents, which it may have cut
 * down. Where it holds nothing any more, nothing is left.
 */
public final class WidthModel {
    /** Whose extents, and where. */
    private record Place(int em, int pool, Tier tier) {}

    /** The widths that a report left, and those that were granted since, by the space version of the request. */
    private static final class Known {
        private final Set<Integer> reported = new TreeSet<>();
        private final TreeMap<Long, Set<Integer>> granted = new TreeMap<>();

        Set<Integer> all() {
            final Set<Integer> all = new TreeSet<>(reported);
            granted.values().forEach(all::addAll);
            return all;
        }
    }

    private final Map<Place, Known> places = new HashMap<>();

    /** Creates a cluster without extents. */
    public WidthModel() {}

    /** Extents were granted. */
    public void granted(final int em, final long version, final int pool, final Tier tier, final int width) {
        known(new Place(em, pool, tier))
                .granted
                .computeIfAbsent(version, first -> new TreeSet<>())
                .add(width);
    }

    /**
     * A report took effect.
     *
     * @param version of the report: it covers what was granted below.
     * @param told    widths of its extents, in whatever pool; none: it does not tell.
     * @param held    tiers, by the id of the pool, in which the report has anything.
     */
    public void reported(
            final int em, final long version, final Set<Integer> told, final Map<Integer, Set<Tier>> held) {
        held.forEach((pool, tiers) -> tiers.forEach(tier -> known(new Place(em, pool, tier))));
        final Set<Integer> ungranted = new TreeSet<>(told);
        places.forEach((place, known) -> ungranted.removeAll(place.em == em ? known.all() : Set.of()));
        places.forEach((place, known) -> {
            if (place.em == em) {
                final int widest = known.all().stream().max(Integer::compare).orElse(0);
                final boolean holds = held.getOrDefault(place.pool, Set.of()).contains(place.tier);
                final Set<Integer> left = holds ? left(known.all(), told) : Set.of();
                known.reported.clear();
                known.reported.addAll(left);
                ungranted.stream().filter(width -> holds && width < widest).forEach(known.reported::add);
                known.granted.headMap(version).clear();
            }
        });
    }

    /** What is told may stand in another pool: where some of it is known here, the rest of it does not count here. */
    private static Set<Integer> left(final Set<Integer> known, final Set<Integer> told) {
        if (told.isEmpty()) {
            return known;
        }
        known.retainAll(told);
        return known.isEmpty() ? told : known;
    }

    /** An extent manager is gone with all that it had. */
    public void forget(final int em) {
        places.keySet().removeIf(place -> place.em == em);
    }

    /** Widths in use: segments of the extents; none: no extent is known. */
    public Set<Integer> inUse(final int pool, final Tier tier) {
        final Set<Integer> widths = new TreeSet<>();
        places.forEach((place, known) -> {
            if (place.pool == pool && place.tier == tier) {
                widths.addAll(known.all());
            }
        });
        return widths;
    }

    private Known known(final Place place) {
        return places.computeIfAbsent(place, first -> new Known());
    }
}

package io.stowage.model.placement;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.SequencedMap;
import java.util.TreeMap;

/**
 * The rule for a node with neither zone nor rack, from feature level 9: it counts as part of the rack of the oldest
 * located node in its pool. If that pool has several racks, the node is {@link Place#isUnlocated unlocated}. The pool of
 * a node is that of its oldest chunk.
 */
public final class UnknownLocations {
    private UnknownLocations() {}

    /** Returns the chunks with the places that count. Those in the rack {@code unknownRack} have no location. */
    public static SequencedMap<Integer, Chunk> assume(
            final SequencedMap<Integer, Chunk> chunks, final int unknownRack) {
        final SequencedMap<Integer, Chunk> assumed = new TreeMap<>();
        chunks.forEach((id, chunk) -> assumed.put(
                id, chunk.place().rack() == unknownRack ? chunk.at(assume(chunk.place(), chunks.values())) : chunk));
        return assumed;
    }

    private static Place assume(final Place unknown, final Collection<Chunk> all) {
        final int pool = all.stream()
                .filter(chunk -> chunk.place().node() == unknown.node())
                .min(Comparator.comparingInt(Chunk::id))
                .orElseThrow()
                .pool();
        final List<Place> located = all.stream()
                .filter(chunk -> chunk.pool() == pool && chunk.place().rack() != unknown.rack())
                .map(Chunk::place)
                .sorted(Comparator.comparingInt(Place::node))
                .toList();
        if (located.isEmpty()) {
            return unknown;
        }
        final Place oldest = located.getFirst();
        final boolean hasOtherRacks = located.stream().anyMatch(place -> place.rack() != oldest.rack());
        return new Place(oldest.zone(), oldest.rack(), unknown.brick(), unknown.node(), hasOtherRacks);
    }
}

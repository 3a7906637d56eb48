package io.stowage.engine.placement;

import io.stowage.codecs.Priority;
import io.stowage.codecs.Tier;
import io.stowage.model.placement.Chunk;
import io.stowage.model.placement.Cluster;
import io.stowage.model.placement.HardRules;
import io.stowage.model.placement.PreferenceRules;
import io.stowage.model.space.Settings;
import io.stowage.model.space.Space;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * An immutable view of a cluster to which the reference model's rules can be applied. {@code zones} lists all zones,
 * including empty ones.
 */
record ClusterState(
        Settings settings, SequencedMap<Integer, Chunk> chunks, List<Integer> zones, Map<Integer, Integer> widths) {
    private static final Comparator<Chunk> BY_PLACE = Comparator.comparingInt(
                    (Chunk chunk) -> chunk.place().zone())
            .thenComparingInt(chunk -> chunk.place().rack())
            .thenComparingInt(chunk -> chunk.place().brick())
            .thenComparingInt(chunk -> chunk.place().node());

    Cluster model() {
        return new Cluster(settings, chunks);
    }

    Chunk chunk(final int id) {
        return model().chunk(id);
    }

    HardRules hardRules(final AllocationSpec request) {
        return new HardRules(model(), request.model(settings));
    }

    PreferenceRules preferences(final AllocationSpec request, final List<Integer> placed) {
        return new PreferenceRules(model(), request.model(settings), List.copyOf(placed));
    }

    /** Returns the size in bytes of the largest segment of the request's class and purpose that fits on the chunk. */
    long freeBytes(final AllocationSpec request, final Chunk chunk) {
        return request.model(settings).freeBytes(model(), chunk);
    }

    /** Returns a copy in which one segment of the request is allocated on chunk {@code id}. */
    ClusterState withSegment(final int id, final AllocationSpec request) {
        final Chunk old = chunk(id);
        final Tier tier = request.kind().tier();
        final Space space = old.space(tier);
        final long bytes = request.segmentBytes(settings);
        final Space more = new Space(
                space.offered(),
                space.capacity(),
                space.allocated() + bytes,
                space.prioritized() + (request.kind().priority() == Priority.PRIORITIZED ? bytes : 0),
                space.nominal() + bytes,
                space.rx());
        final SequencedMap<Integer, Chunk> changed = new TreeMap<>(chunks);
        changed.put(
                id,
                new Chunk(
                        id,
                        old.pool(),
                        old.place(),
                        old.adminState(),
                        old.health(),
                        old.isolation(),
                        old.running(),
                        tier == Tier.CAPACITY ? more : old.capacity(),
                        tier == Tier.CAPACITY ? old.performance() : more,
                        old.score()));
        return new ClusterState(settings, changed, zones, widths);
    }

    /**
     * Returns the largest number of segments in any extent granted so far in the request's pool and tier, or 0 if there
     * is none.
     */
    int width(final AllocationSpec request) {
        return widths.getOrDefault(request.poolAndTier(), 0);
    }

    @Override
    public String toString() {
        return "%s%nzones %s%n".formatted(settings, zones)
                + chunks.values().stream().sorted(BY_PLACE).map(Chunk::toString).collect(Collectors.joining("\n"));
    }
}

package io.stowage.sim.protocol;

import io.stowage.codecs.ConfigKey;
import io.stowage.model.placement.Chunk;
import io.stowage.model.placement.Cluster;
import io.stowage.model.placement.MoveRules;
import io.stowage.model.placement.Request;
import io.stowage.model.space.Settings;
import io.stowage.sim.model.SlotModel;
import io.stowage.sim.simulation.InvariantBroken;
import java.util.List;

/**
 * Checks segment moves against the {@link MoveRules} and the per-chunk limit on concurrent moves. It does not check
 * that the emptiest chunk was chosen, because that depends on other moves that the model does not track.
 */
record MoveCheck(SlotModel slots) {
    /**
     * Checks a granted move: it may reduce the extent's spread over failure domains only if its source chunk accepts no
     * new segments, as in a drain, and no suitable destination would keep the spread.
     */
    void checkGranted(final Cluster cluster, final Request request, final int source, final int destination) {
        final MoveRules rules = new MoveRules(cluster, request, cluster.chunk(source));
        if (rules.source().isReady() && !rules.keepsSpread(cluster.chunk(destination))) {
            throw new InvariantBroken(
                    "S5", "a move from chunk " + source + " to " + destination + " lowers the spread: " + request);
        }
        final Chunk chosen = cluster.chunk(destination);
        final List<Chunk> better = rules.keepsSpread(chosen) ? List.of() : rules.preferredOver(chosen);
        if (!better.isEmpty()) {
            throw new InvariantBroken(
                    "S5",
                    "a move from chunk " + source + " to " + destination + " lowers the spread, which "
                            + PreferenceCheck.ids(better) + " would keep: " + request);
        }
    }

    /**
     * Checks a move that the engine postponed to await a better spread over failure domains. The source chunk must be
     * healthy but accept no new segments, as in a drain, and another chunk of the pool must be temporarily unavailable.
     */
    void checkPostponed(final Cluster cluster, final Request request, final int source) {
        final MoveRules rules = new MoveRules(cluster, request, cluster.chunk(source));
        if (rules.source().isReady()
                || !rules.mayWait()
                || cluster.inPool(request.pool()).stream()
                        .noneMatch(chunk -> chunk.isTemporarilyUnavailable() && chunk.id() != source)) {
            throw new InvariantBroken("S5", "a segment waits on chunk " + source + " without cause: " + request);
        }
    }

    /**
     * Checks a move that was refused because it would worsen the balance or the spread over failure domains. That is a
     * violation if the source chunk is draining, isolated or not healthy.
     */
    void checkRefused(final Cluster cluster, final Request request, final int source) {
        if (!cluster.chunk(source).isReady()) {
            throw new InvariantBroken(
                    "S5", "a segment is kept on chunk " + source + ", which accepts no segments: " + request);
        }
    }

    /**
     * Checks that each of a move's source and destination chunks, {@code ends}, runs fewer copies than the concurrency
     * limit for moves. Call this before the new move is counted.
     */
    void requireShare(final Cluster cluster, final List<Integer> ends) {
        for (final int chunk : ends) {
            final Settings settings =
                    cluster.settings().ofPool(cluster.chunk(chunk).pool());
            if (slots.held(chunk) >= settings.value(ConfigKey.MOVE_SLOTS_PER_CHUNK)) {
                throw new InvariantBroken(
                        "S4", "a move over " + ends + " takes more than the share of moves at chunk " + chunk);
            }
        }
    }
}

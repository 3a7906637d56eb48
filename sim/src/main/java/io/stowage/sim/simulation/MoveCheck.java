package io.stowage.sim.simulation;

import io.stowage.codecs.ConfigKey;
import io.stowage.model.placement.Chunk;
import io.stowage.model.placement.Cluster;
import io.stowage.model.placement.MoveRules;
import io.stowage.model.placement.Request;
import io.stowage.model.space.Settings;
import io.stowage.sim.model.SlotModel;
import java.util.List;

/** Holds moves to the {@link MoveRules} and to their share of the slots. Which chunk is the emptiest depends on moves that nobody here follows, so that is left out. */
record MoveCheck(SlotModel slots) {
    /** Only what has to leave its chunk may lose spread, and only where no chunk would keep it. */
    void granted(final Cluster cluster, final Request asked, final int source, final int destination) {
        final MoveRules rules = new MoveRules(cluster, asked, cluster.chunk(source));
        if (rules.source().isReady() && !rules.keepsSpread(cluster.chunk(destination))) {
            throw new InvariantBroken(
                    "S5", "a move from chunk " + source + " to " + destination + " lowers the spread: " + asked);
        }
        final Chunk chosen = cluster.chunk(destination);
        final List<Chunk> better = rules.keepsSpread(chosen) ? List.of() : rules.ratherThan(chosen);
        if (!better.isEmpty()) {
            throw new InvariantBroken(
                    "S5",
                    "a move from chunk " + source + " to " + destination + " lowers the spread, which "
                            + PreferenceCheck.ids(better) + " would keep: " + asked);
        }
    }

    /** A move waits only on a sound chunk that it has to leave, and only while another one is expected back. */
    void waits(final Cluster cluster, final Request asked, final int source) {
        final MoveRules rules = new MoveRules(cluster, asked, cluster.chunk(source));
        if (rules.source().isReady()
                || !rules.mayWait()
                || cluster.inPool(asked.pool()).stream().noneMatch(chunk -> chunk.isAway() && chunk.id() != source)) {
            throw new InvariantBroken("S5", "a segment waits on chunk " + source + " without cause: " + asked);
        }
    }

    /** What has to leave its chunk is never kept there for good, for fill or spread. */
    void refused(final Cluster cluster, final Request asked, final int source) {
        if (!cluster.chunk(source).isReady()) {
            throw new InvariantBroken("S5", "a segment is kept on chunk " + source + ", which takes none: " + asked);
        }
    }

    /** Before the move takes its slots. */
    void requireShare(final Settings settings, final List<Integer> ends) {
        for (final int chunk : ends) {
            if (slots.held(chunk) >= settings.value(ConfigKey.MOVE_SLOTS_PER_CHUNK)) {
                throw new InvariantBroken(
                        "S4", "a move over " + ends + " takes more than the share of moves at chunk " + chunk);
            }
        }
    }
}

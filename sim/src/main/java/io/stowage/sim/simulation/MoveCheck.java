package io.stowage.sim.simulation;

import io.stowage.codecs.ConfigKey;
import io.stowage.model.placement.Cluster;
import io.stowage.model.placement.MoveRules;
import io.stowage.model.placement.Request;
import io.stowage.model.space.Settings;
import io.stowage.sim.model.SlotModel;
import java.util.List;

/** Holds moves to the {@link MoveRules} and to their share of the slots. Which chunk is the emptiest depends on moves that nobody here follows, so that is left out. */
record MoveCheck(SlotModel slots) {
    /** Only what has to leave its chunk may lose spread. */
    void granted(final Cluster cluster, final Request asked, final int source, final int destination) {
        final MoveRules rules = new MoveRules(cluster, asked, cluster.chunk(source));
        if (rules.source().isReady() && !rules.keepsSpread(cluster.chunk(destination))) {
            throw new InvariantBroken(
                    "S5", "a move from chunk " + source + " to " + destination + " lowers the spread: " + asked);
        }
    }

    /** What has to leave its chunk is never kept there for fill or spread. */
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

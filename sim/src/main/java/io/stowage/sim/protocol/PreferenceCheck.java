package io.stowage.sim.protocol;

import io.stowage.codecs.ConfigKey;
import io.stowage.model.placement.Chunk;
import io.stowage.model.placement.PreferenceRules;
import io.stowage.model.placement.Request;
import io.stowage.model.space.Settings;
import io.stowage.model.space.Space;
import io.stowage.sim.simulation.InvariantBroken;
import java.util.List;

/**
 * Checks the chunk chosen for one segment against the {@link PreferenceRules}. The load is not checked, because the
 * engine's random draw of candidates is not visible here.
 */
record PreferenceCheck(PreferenceRules rules, DecodedItem wanted) {
    private static final double TOO_CLOSE_PPM = 1e-3;

    /**
     * Checks that {@code chosen} ranks best among the {@code feasible} chunks. It must be the request's preferred chunk
     * if the rules demand that, and otherwise be among those that the rules rank emptiest.
     */
    void check(final List<Chunk> feasible, final Chunk chosen) {
        final Request request = rules.request();
        final List<Chunk> best = rules.best(feasible);
        if (!best.contains(chosen)) {
            throw broken(chosen, "better by free space, zone and spread are " + ids(best));
        }
        final Chunk preferred = rules.cluster().chunks().get(request.preferredChunk());
        final boolean isUndecided = preferred != null && request.isFirst(rules.placed()) && isBorderline(preferred);
        if (isUndecided && chosen.equals(preferred)) {
            return;
        }
        final List<Chunk> emptiest = rules.emptiest(best);
        if (!isUndecided && rules.mustTakePreferred(best)) {
            if (!chosen.equals(preferred)) {
                throw broken(chosen, "the preferred chunk is eligible");
            }
        } else if (!emptiest.contains(chosen)) {
            throw broken(
                    chosen,
                    "the most free space is on " + ids(emptiest) + ", "
                            + request.freeBytes(rules.cluster(), emptiest.getFirst()) + " bytes beside "
                            + request.freeBytes(rules.cluster(), chosen));
        }
    }

    /**
     * Returns whether the preferred chunk's fill, with the new segment added, would be so close to
     * {@code LOCALITY_LOAD_PPM} that the engine's floating-point comparison could go either way.
     */
    private boolean isBorderline(final Chunk preferred) {
        final Space space = rules.request().space(preferred);
        final double loadPpm =
                (double) Settings.MILLION * (space.allocated() + rules.request().segmentBytes()) / space.capacity();
        return Math.abs(loadPpm - rules.cluster().settings().value(ConfigKey.LOCALITY_LOAD_PPM)) <= TOO_CLOSE_PPM;
    }

    private InvariantBroken broken(final Chunk chosen, final String why) {
        return new InvariantBroken(
                "S5", "chunk " + chosen.id() + " was chosen beside " + rules.placed() + ", but " + why + ": " + wanted);
    }

    static List<Integer> ids(final List<Chunk> chunks) {
        return chunks.stream().map(Chunk::id).toList();
    }
}

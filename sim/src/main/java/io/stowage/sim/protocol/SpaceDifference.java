package io.stowage.sim.protocol;

import io.stowage.codecs.Tier;
import io.stowage.model.space.Terms;
import io.stowage.sim.simulation.EngineView;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * A difference between the engine's and the reference model's accounting for one tier of a chunk.
 *
 * @param expected the model's bytes for each space counter that differs, keyed by the counter's name in the space
 *     query's reply.
 */
public record SpaceDifference(int chunk, Tier tier, Map<String, Long> expected) {
    static SpaceDifference of(final EngineView.SpaceRow row, final Terms normal, final Terms prioritized) {
        final Map<String, Long> expected = terms(normal.plus(prioritized), "");
        expected.putAll(terms(prioritized, "Prioritized"));
        expected.put("allocated", normal.allocated() + prioritized.allocated());
        final Map<String, Long> found = terms(row.normal().plus(row.prioritized()), "");
        found.putAll(terms(row.prioritized(), "Prioritized"));
        found.put("allocated", row.allocated());
        expected.entrySet().removeIf(term -> term.getValue().equals(found.get(term.getKey())));
        return new SpaceDifference(row.chunk(), row.tier(), expected);
    }

    private static Map<String, Long> terms(final Terms terms, final String suffix) {
        final Map<String, Long> named = new LinkedHashMap<>();
        named.put("thick" + suffix, terms.thick());
        named.put("thickPending" + suffix, terms.thickPending());
        named.put("thickRx" + suffix, terms.thickRx());
        named.put("thinUsed" + suffix, terms.thinUsed());
        named.put("thinNewFresh" + suffix, terms.thinNewFresh());
        named.put("thinNewAging" + suffix, terms.thinNewAging());
        named.put("thinPending" + suffix, terms.thinPending());
        named.put("thinRx" + suffix, terms.thinRx());
        named.put("thinNominal" + suffix, terms.thinNominal());
        named.put("prefetched" + suffix, terms.prefetched());
        return named;
    }
}

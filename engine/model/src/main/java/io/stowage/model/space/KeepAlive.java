package io.stowage.model.space;

import io.stowage.codecs.Tier;
import java.util.Map;

/**
 * A chunk's periodic status message that the engine accepted.
 *
 * @param position the log position after it.
 * @param fence the log position that the chunk echoed to show how recent its measurements are; negative for none.
 * @param tiers the tiers that the chunk offers, with their measurements.
 */
public record KeepAlive(int chunk, long position, long fence, Map<Tier, TierReading> tiers) {
    /**
     * The measurements of one tier, in bytes.
     *
     * @param failed the part of the total that has failed.
     * @param thinUsedNormal the measured bytes of NORMAL thin segments.
     * @param thinUsedPrioritized the measured bytes of PRIORITIZED thin segments.
     */
    public record TierReading(long total, long failed, long thinUsedNormal, long thinUsedPrioritized) {}
}

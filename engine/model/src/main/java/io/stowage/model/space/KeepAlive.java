package io.stowage.model.space;

import io.stowage.codecs.Tier;
import java.util.Map;

/**
 * A keepalive that the engine accepted.
 *
 * @param position the log position after it.
 * @param fence the fence that the chunk echoed; negative for none.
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

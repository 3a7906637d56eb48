package io.stowage.server.cluster.session;

import io.stowage.engine.state.FeatureLevel;
import io.stowage.engine.state.LoggedLimits;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The feature level and the limits with which a new cluster starts. */
public record InitialRules(int level, LoggedLimits limits) {
    /**
     * Returns the rules that also suit the other members. The level is never below 8, and above that only if a majority
     * is known to accept it.
     *
     * @param offers those of the members that have replied; null for one of version 0.8 that holds the level.
     * @param size the number of all members.
     */
    public InitialRules commonWith(final List<@Nullable InitialRules> offers, final int size) {
        int lowestLevel = 1 + offers.size() > size / 2 ? level : FeatureLevel.V0_8;
        LoggedLimits lowestLimits = limits;
        for (final InitialRules offer : offers) {
            lowestLevel = Math.min(lowestLevel, offer == null ? FeatureLevel.V0_8 : offer.level);
            lowestLimits = offer == null ? lowestLimits : lowestLimits.min(offer.limits);
        }
        return new InitialRules(Math.max(lowestLevel, FeatureLevel.V0_8), lowestLimits);
    }
}

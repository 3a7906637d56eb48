package io.stowage.server.config;

import io.stowage.engine.state.FeatureLevel;

/** Whether to raise the feature level of data that an older release wrote. See {@code FeatureLevelUpgrade}. */
public enum UpgradePolicy {
    /** Raises the feature level to the newest that this release supports; in a cluster, once all members support it. */
    AUTO,
    /** Keeps the current level, so that a rollback to the older release remains possible. */
    HOLD;

    /**
     * Returns the highest feature level that this policy accepts: the active level, {@code inForce}, for HOLD,
     * otherwise this release's newest.
     */
    public int agreedLevel(final int inForce) {
        return this == HOLD ? inForce : FeatureLevel.NEWEST;
    }

    /** Returns the level at which a new cluster starts: for HOLD that of the last release, otherwise the newest. */
    public int firstLevel() {
        return agreedLevel(FeatureLevel.V0_8);
    }
}

package io.stowage.server;

import io.stowage.engine.state.FeatureLevel;

/** Whether to raise the feature level of data that an older release wrote. See {@code FeatureLevelUpgrade}. */
public enum UpgradePolicy {
    /** Raises it to the newest level that this release supports; in a cluster, once all members support it. */
    AUTO,
    /** Keeps the current level, so that a rollback to the older release remains possible. */
    HOLD;

    /** Returns the highest feature level that a host with this policy accepts. */
    public int agreedLevel(final int inForce) {
        return this == HOLD ? inForce : FeatureLevel.NEWEST;
    }
}

package io.stowage.server;

import io.stowage.engine.state.RulesLevel;

/** What becomes of the level of the rules where the data is of an older version: see {@code RulesUpgrade}. */
public enum UpgradePolicy {
    /** It is raised to the newest one that the program knows; in a cluster, once all members know it. */
    AUTO,
    /** It stays, and with it the way back to the older program. */
    HOLD;

    /** The highest level that a host agrees to. */
    public int agreedLevel(final int inForce) {
        return this == HOLD ? inForce : RulesLevel.NEWEST;
    }
}

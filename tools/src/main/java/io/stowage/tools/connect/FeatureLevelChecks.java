package io.stowage.tools.connect;

import io.stowage.client.blocking.BlockingQueries;
import io.stowage.client.blocking.internal.ClusterQueries;
import io.stowage.client.blocking.internal.RulesStatus;
import io.stowage.common.text.ToolException;
import io.stowage.engine.state.FeatureLevel;

/** Checks that a server's feature level (the version of its rules and formats) is high enough for a command. */
public final class FeatureLevelChecks {
    private FeatureLevelChecks() {}

    /**
     * Throws unless the cluster runs at feature level 3 (version 0.3) or later, which balancing, drains of several
     * chunks and {@code node may-stop} require.
     *
     * @param what the feature's name for the error message, such as {@code balance}.
     */
    public static void requireLevel3(final BlockingQueries state, final String what) {
        final RulesStatus levels = new ClusterQueries(state).rules();
        if (levels.newestLevel() < FeatureLevel.V0_3) {
            throw new ToolException(
                    what + " needs a server of version 0.3 or later; upgrade this one (docs/operating/upgrade.md)");
        }
        if (levels.level() < FeatureLevel.V0_3) {
            throw new ToolException(what + " needs feature level 3, and the cluster is at level " + levels.level()
                    + "; 'stowage status' shows what blocks the upgrade");
        }
    }

    /**
     * Throws unless the cluster runs at feature level 4 or later, which adds the lock that lets only one operator at a
     * time stop nodes.
     */
    public static void requireStopLock(final BlockingQueries state, final String what) {
        require(state, FeatureLevel.V0_4, what);
    }

    /** Throws unless the cluster runs at the given feature level or a later one. */
    public static void require(final BlockingQueries state, final int needed, final String what) {
        final int level = new ClusterQueries(state).rules().level();
        if (level < needed) {
            throw new ToolException(what + " needs feature level " + needed + ", and the cluster is at level " + level
                    + "; see docs/operating/upgrade.md");
        }
    }
}

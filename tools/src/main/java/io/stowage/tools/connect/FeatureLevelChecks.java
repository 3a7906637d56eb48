package io.stowage.tools.connect;

import io.stowage.client.blocking.BlockingQueries;
import io.stowage.client.blocking.internal.ClusterQueries;
import io.stowage.common.text.ToolException;

/** Checks that a server's feature level (the version of its rules and formats) is high enough for a command. */
public final class FeatureLevelChecks {
    private FeatureLevelChecks() {}

    /** Throws unless the cluster runs at the given feature level or a later one. */
    public static void require(final BlockingQueries state, final int needed, final String what) {
        final int level = new ClusterQueries(state).rules().level();
        if (level < needed) {
            throw new ToolException(what + " needs feature level " + needed + ", and the cluster is at level " + level
                    + "; finish the upgrade (docs/operating/upgrade.md)");
        }
    }
}

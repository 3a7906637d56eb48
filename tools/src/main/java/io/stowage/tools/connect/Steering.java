package io.stowage.tools.connect;

import io.stowage.client.blocking.BlockingQueries;
import io.stowage.client.blocking.RulesStatus;
import io.stowage.common.text.ToolException;
import io.stowage.engine.state.RulesLevel;

/** Balance, drains of sets and the stop check came with level 3 of the rules. */
public final class Steering {
    private Steering() {}

    /**
     * Goes on only where the server knows them.
     *
     * @param what as in {@code balance}.
     */
    public static void require(final BlockingQueries state, final String what) {
        final RulesStatus rules = state.rules();
        if (rules.newestLevel() < RulesLevel.V0_3) {
            throw new ToolException(
                    what + " needs a server of version 0.3 or later; upgrade this one (docs/operating/upgrade.md)");
        }
        if (rules.level() < RulesLevel.V0_3) {
            throw new ToolException(what + " needs feature level 3, and the cluster is at level " + rules.level()
                    + "; 'stowage status' shows what blocks the upgrade");
        }
    }

    /** Goes on only at a feature level that has the stop lock. */
    public static void requireStopLock(final BlockingQueries state, final String what) {
        final int level = state.rules().level();
        if (level < RulesLevel.V0_4) {
            throw new ToolException(what + " needs feature level 4, and the cluster is at level " + level
                    + "; see docs/operating/upgrade.md");
        }
    }
}

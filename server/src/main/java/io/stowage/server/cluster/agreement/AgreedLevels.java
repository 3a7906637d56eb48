package io.stowage.server.cluster.agreement;

import io.stowage.engine.state.FeatureLevel;
import java.util.Arrays;

/**
 * Tracks the feature level that each member accepts, as reported with its state hash. Only reports for the same log
 * position are combined, because a member may have been downgraded since an earlier report. Not thread-safe.
 */
final class AgreedLevels {
    private final long[] positions;
    private final int[] levels;

    AgreedLevels(final int members) {
        positions = new long[members];
        levels = new int[members];
        Arrays.fill(levels, FeatureLevel.V0_1);
    }

    /**
     * Records the feature level that a member accepts.
     *
     * @param member the member's index, or -1 for an unknown member, which is ignored.
     * @param position the log position that the report refers to.
     */
    void onReport(final int member, final long position, final int level) {
        if (member >= 0) {
            positions[member] = position;
            levels[member] = level;
        }
    }

    /**
     * Returns the highest feature level that all members accept, or level 1 if their last reports are for different log
     * positions.
     */
    int commonLevel() {
        return Arrays.stream(positions).distinct().count() == 1
                ? Arrays.stream(levels).min().orElseThrow()
                : FeatureLevel.V0_1;
    }

    /**
     * Returns a bit mask, by index, of the members that last reported a feature level below this release's newest, or
     * have not reported one.
     */
    long heldBy() {
        long members = 0;
        for (int i = 0; i < levels.length; i++) {
            members |= levels[i] < FeatureLevel.NEWEST ? 1L << i : 0;
        }
        return members;
    }
}

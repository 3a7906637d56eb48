package io.stowage.server.cluster.agreement;

import io.stowage.engine.state.RulesLevel;
import java.util.Arrays;

/**
 * To which level of the rules each member agrees, as it told with the hash of its state. Only what all have told of one and the same position counts together: a
 * member that told something earlier may run an older program by now. Single-threaded.
 */
final class AgreedLevels {
    private final long[] positions;
    private final int[] levels;

    /** Nobody has told anything. */
    AgreedLevels(final int members) {
        positions = new long[members];
        levels = new int[members];
        Arrays.fill(levels, RulesLevel.V0_1);
    }

    /**
     * A member tells.
     *
     * @param member   number of the member, from 0; -1: none of them.
     * @param position of the log at which it does.
     */
    void told(final int member, final long position, final int level) {
        if (member >= 0) {
            positions[member] = position;
            levels[member] = level;
        }
    }

    /** The newest level that all agree to; the first one where not all have told of the same position. */
    int ofAll() {
        return Arrays.stream(positions).distinct().count() == 1
                ? Arrays.stream(levels).min().orElseThrow()
                : RulesLevel.V0_1;
    }

    /** Who has not agreed to the newest level that this program knows: a bit for each member. */
    long heldBy() {
        long members = 0;
        for (int i = 0; i < levels.length; i++) {
            members |= levels[i] < RulesLevel.NEWEST ? 1L << i : 0;
        }
        return members;
    }
}

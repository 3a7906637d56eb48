package io.stowage.server.cluster.agreement;

import io.stowage.engine.state.FeatureLevel;
import io.stowage.engine.state.LoggedLimits;
import java.util.Arrays;
import java.util.List;
import org.agrona.collections.Int2ObjectHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the feature level and the limits that each member accepts, as reported with its state hash. Only reports for the same log
 * position are combined, because a member may have been downgraded since an earlier report. Not thread-safe.
 */
final class AgreedLevels {
    private final long[] positions;
    private final int[] levels;
    private final Int2ObjectHashMap<LoggedLimits> limits = new Int2ObjectHashMap<>();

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
    void onReport(final int member, final long position, final int level, final @Nullable LoggedLimits configured) {
        if (member >= 0) {
            positions[member] = position;
            levels[member] = level;
            limits.compute(Integer.valueOf(member), (index, previous) -> configured);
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

    /** Returns {@code current} with the changes that all members have reported. Table limits never fall. */
    LoggedLimits commonLimits(final LoggedLimits current) {
        final var all = limits.size() == levels.length ? limits.values() : List.of(current);
        final LoggedLimits min = all.stream().reduce(LoggedLimits::min).orElseThrow();
        final boolean isUnanimous = all.stream().allMatch(each -> min.equals(each.withTables(min.tables())));
        return (isUnanimous ? min : current).withTables(min.tables().max(current.tables()));
    }
}

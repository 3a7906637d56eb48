package io.stowage.engine.balance;

import io.stowage.codecs.BalanceRole;
import io.stowage.engine.state.ClusterTable;
import io.stowage.engine.state.ConfigTable;
import io.stowage.engine.state.PlanTable;
import io.stowage.engine.state.PlanTable.Correction;
import io.stowage.engine.state.PoolTable;
import io.stowage.engine.state.PoolTable.Feedback;
import io.stowage.engine.state.PoolTable.Run;
import io.stowage.engine.state.Setting;
import io.stowage.engine.state.Tables;

/**
 * Adjusts the chunks' target loads with the results stored by {@link BalanceSearch}, as long as the pool's chunks and
 * their roles are unchanged. It changes no table.
 *
 * <ul>
 *   <li>After a search, or after rebalancing thin data, each target is shifted to the load that its chunk had at the
 *       end.
 *   <li>While thin data is rebalanced, a chunk only sends or only receives, unless it deviates enough to start
 *       rebalancing. Fluctuating usage therefore does not move data back and forth.
 * </ul>
 */
final class TargetCorrections {
    private final ClusterTable cluster;
    private final ConfigTable config;
    private final PoolTable pools;
    private final PlanTable plan;

    /** The targets before correction, indexed by topology position. */
    private final long[] uncorrected;

    private long layout;
    private boolean isSearching;
    private boolean isSettled;
    private boolean keepsDirections;

    TargetCorrections(final Tables tables) {
        cluster = tables.cluster;
        config = tables.config;
        pools = tables.pools;
        plan = tables.plan;
        uncorrected = new long[tables.chunks.capacity()];
    }

    /**
     * Adjusts newly computed target loads in place, using the results of earlier rebalancing, unless the pool's chunks
     * or their roles have changed since. {@code targets} and {@code roles} are the arrays of {@code found}, indexed by
     * topology position.
     */
    void apply(final BalanceTargets found, final long[] targets, final BalanceRole[] roles) {
        final int pool = found.pool();
        final int tier = found.tier();
        layout = layoutOf(found);
        final boolean holds = layout == pools.feedback(pool, tier, Feedback.LAYOUT);
        isSearching = holds && pools.is(pool, tier, Feedback.IS_SEARCHING);
        isSettled = holds && pools.is(pool, tier, Feedback.SETTLED_AT);
        keepsDirections = holds
                && !isSearching
                && !isSettled
                && found.hasThinData()
                && pools.run(pool, tier, Run.IS_RUNNING) != 0;
        System.arraycopy(targets, found.start(), uncorrected, found.start(), found.end() - found.start());
        for (int position = found.start(); (isSettled || keepsDirections) && position < found.end(); position++) {
            if (found.isLevelled(position)) {
                final long offset = isSettled ? plan.get(found.chunk(position), tier, Correction.OFFSET) : 0;
                targets[position] = Math.max(0, targets[position] + offset);
                if (Math.abs(offset) > Imbalance.TOLERANCE_EXTENTS * config.value(Setting.EXTENT_BYTES)) {
                    roles[position] = BalanceRole.BOUND;
                }
                if (keepsDirections && isSlightlyPast(found, position)) {
                    targets[position] = found.load(position);
                }
            }
        }
    }

    private boolean isSlightlyPast(final BalanceTargets found, final int position) {
        final long past = (found.target(position) - found.load(position))
                * plan.get(found.chunk(position), found.tier(), Correction.DIRECTION);
        // Thin segments count twice until they are measured, so such an overshoot must not end the run.
        return past > 0
                && found.inputs().unmeasured(position) == 0
                && past < ConfigTable.share(found.capacity(position), config.value(Setting.BALANCE_START_PPM));
    }

    private long layoutOf(final BalanceTargets found) {
        long hash = mix(cluster.topologyChangedAtMs(), found.widths());
        for (int position = found.start(); position < found.end(); position++) {
            final BalanceRole role = found.isLevelled(position) ? BalanceRole.SHARES : found.role(position);
            hash = mix(mix(hash, found.capacity(position)), role.value());
        }
        return hash;
    }

    private static long mix(final long hash, final long value) {
        return ClusterTable.random(hash + value, 0);
    }

    /** Returns the chunk's target load in bytes as computed from totals, before this class adjusted it. */
    long uncorrected(final int position) {
        return uncorrected[position];
    }

    long layout() {
        return layout;
    }

    boolean isSearching() {
        return isSearching;
    }

    boolean isSettled() {
        return isSettled;
    }

    boolean keepsDirections() {
        return keepsDirections;
    }
}

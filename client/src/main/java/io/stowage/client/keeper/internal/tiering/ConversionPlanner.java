package io.stowage.client.keeper.internal.tiering;

import io.stowage.client.keeper.Chunk;
import io.stowage.client.keeper.Extent;
import io.stowage.client.keeper.ExtentPolicy;
import io.stowage.client.keeper.internal.basics.KeeperSettings;
import io.stowage.client.keeper.internal.cluster.ChunkMap;
import io.stowage.client.keeper.internal.listing.DiskAccess;
import io.stowage.client.keeper.internal.repair.Repairs;
import io.stowage.client.keeper.internal.table.Policies;
import io.stowage.client.keeper.internal.tiering.ConversionPlan.Cause;
import io.stowage.client.keeper.internal.tiering.ConversionPlan.Step;
import io.stowage.codecs.DrainMode;
import io.stowage.codecs.Health;
import io.stowage.codecs.Isolation;
import io.stowage.codecs.SurvivalRule;
import io.stowage.codecs.Tier;
import org.jspecify.annotations.Nullable;

/** Decides which conversion an extent needs: by its policy, its accesses and the server's tiering modes for its pool. */
@SuppressWarnings("doclint:missing")
public final class ConversionPlanner {
    private final PoolModes modes;
    private final SinkCandidates candidates;
    private final AccessHistory history;
    private final Repairs repairs;
    private final ChunkMap chunks;
    private final Policies policies;
    private final DiskAccess disks;
    private final KeeperSettings settings;
    private long nowNs;

    public ConversionPlanner(
            final PoolModes modes,
            final SinkCandidates candidates,
            final AccessHistory history,
            final Repairs repairs,
            final ChunkMap chunks,
            final Policies policies,
            final DiskAccess disks,
            final KeeperSettings settings) {
        this.modes = modes;
        this.candidates = candidates;
        this.history = history;
        this.repairs = repairs;
        this.chunks = chunks;
        this.policies = policies;
        this.disks = disks;
        this.settings = settings;
    }

    void onTime(final long timeNs) {
        nowNs = timeNs;
    }

    /** Returns the conversion that an extent needs, or null. */
    @Nullable
    ConversionPlan plan(final Extent extent) {
        return plan(extent, policies.policy(extent), chunks.poolOf(extent));
    }

    @Nullable
    ConversionPlan plan(final Extent extent, final ExtentPolicy policy, final int pool) {
        if (pool == 0) {
            return null;
        }
        final boolean isDue = extent.kind().tier() == Tier.PERFORMANCE
                ? candidates.isDue(extent.id(), modes.of(pool).drain(), nowNs)
                : modes.of(pool).mayElevate() && history.isHot(extent.id(), nowNs);
        final ConversionPlan plan = ConversionPlan.of(extent, policy, pool, isDue, repairs.blockedPlan(extent));
        final ConversionPlan resize =
                settings.appliesReplicaCounts ? ConversionPlan.resize(extent, policy, pool) : null;
        return resize == null || breaksSurvivalRule(resize) || (plan != null && isPossible(plan)) ? plan : resize;
    }

    /** Returns whether the policy asks to drop one of the extent's last two replicas, which the survival rule needs. */
    boolean isHeldBySurvivalRule(final Extent extent, final ExtentPolicy policy, final int pool) {
        final ConversionPlan resize =
                settings.appliesReplicaCounts ? ConversionPlan.resize(extent, policy, pool) : null;
        return resize != null && breaksSurvivalRule(resize);
    }

    private boolean breaksSurvivalRule(final ConversionPlan resize) {
        return resize.target().segments() == 1 && chunks.survivalRule(resize.pool()) != SurvivalRule.NONE;
    }

    boolean isPossible(final ConversionPlan plan) {
        return plan.isResize() || disks.isTiered();
    }

    /**
     * Returns whether a change of tier is urgent: it serves a rebuild, moves down from a pool in the mode FAST, or
     * drains an extent that has a segment on a failing chunk. An urgent change may reduce the extent's spread over
     * failure domains and need not wait for rebuilds.
     */
    boolean isUrgent(final ConversionPlan plan) {
        return plan.cause() == Cause.REBUILD
                || (plan.step() == Step.SINK && modes.of(plan.pool()).drain() == DrainMode.FAST)
                || (plan.cause() == Cause.DRAIN && !plan.chunks().stream().allMatch(this::isSafeToWaitOn));
    }

    /**
     * Returns whether a segment can stay on a chunk while a drain waits: the chunk is known, is not in health state
     * WARNING, and is either not isolated or only in maintenance. It need not be reachable.
     */
    private boolean isSafeToWaitOn(final int id) {
        final Chunk chunk = chunks.get(id);
        return chunk != null
                && chunk.health() != Health.WARNING
                && (chunk.isolation() == Isolation.NONE || chunk.isolation() == Isolation.MAINTENANCE);
    }
}

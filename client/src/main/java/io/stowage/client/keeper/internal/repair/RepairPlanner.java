package io.stowage.client.keeper.internal.repair;

import io.stowage.client.keeper.Extent;
import io.stowage.client.keeper.ExtentPolicy;
import io.stowage.client.keeper.internal.basics.KeeperSettings;
import io.stowage.client.keeper.internal.cluster.ChunkMap;
import io.stowage.client.keeper.internal.copy.ChunkChoice;
import io.stowage.client.keeper.internal.repair.RepairPlan.Avoided;
import io.stowage.client.keeper.internal.table.Policies;
import io.stowage.client.keeper.internal.writes.WriteGate;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Makes {@link RepairPlan}s from the present state of an extent, its chunks and its job. It changes nothing. */
@SuppressWarnings("doclint:missing")
public final class RepairPlanner {
    private final RepairJobs jobs;
    private final AwaitedRebuilds awaited;
    private final ChunkMap chunks;
    private final ChunkChoice choice;
    private final Policies policies;
    private final WriteGate writes;
    private final KeeperSettings settings;

    public RepairPlanner(
            final RepairJobs jobs,
            final AwaitedRebuilds awaited,
            final ChunkMap chunks,
            final ChunkChoice choice,
            final Policies policies,
            final WriteGate writes,
            final KeeperSettings settings) {
        this.jobs = jobs;
        this.awaited = awaited;
        this.chunks = chunks;
        this.choice = choice;
        this.policies = policies;
        this.writes = writes;
        this.settings = settings;
    }

    /** Returns the most urgent repair or drain move of an extent, or null if there is nothing to do now. */
    @Nullable
    RepairPlan repair(final Extent extent, final RepairHistory history) {
        return RepairPlan.of(
                extent, chunks, avoided(extent, history), settings.minRedundancy, awaited.chunkOf(extent.id()));
    }

    /** Returns a plan to move an extent's segment off a chunk for balance, spread or locality, or null if it must stay. */
    @Nullable
    RepairPlan optionalMove(final Extent extent, final int chunk) {
        if (jobs.get(extent.id()) == null) {
            return RepairPlan.forBalance(extent, chunks, chunk, avoided(extent, 0, false));
        }
        final RepairPlan waiting = planWithoutDestination(extent);
        return waiting == null
                ? null
                : waiting.siblingMove(RepairPlan.Action.BALANCE, extent, chunks, chunk, avoided(extent, 0, false));
    }

    /** Returns a plan to refresh or drain the segment on a chunk while {@code owner} has no destination, or null. */
    @Nullable
    RepairPlan siblingCopy(final RepairJob owner, final Extent extent, final int chunk) {
        final RepairPlan waiting = planWithoutDestination(extent);
        return waiting == null ? null : waiting.siblingCopy(extent, chunks, chunk, avoided(extent, owner.history()));
    }

    /** Returns whether a job would get the plan of its latest request again. */
    boolean isUpToDate(final RepairJob job, final Extent extent) {
        return Objects.equals(repair(extent, job.history()), job.lastPlan());
    }

    /** Returns whether a granted request is still what the extent needs. */
    boolean isStillWanted(final RepairJob job, final Extent extent) {
        final RepairPlan plan = job.plan();
        final RepairJob overtaken = job.overtaken();
        if (job.isOptionalMove()) {
            // The server granted the move for the node and zone that the policy had at the time of the request.
            final ExtentPolicy policy = policies.policy(extent);
            return policy.attachedNode() == job.policy().attachedNode()
                    && policy.preferredZone() == job.policy().preferredZone()
                    && plan.equals(optionalMove(extent, plan.chunk()));
        }
        return overtaken == null ? isUpToDate(job, extent) : plan.equals(siblingCopy(overtaken, extent, plan.chunk()));
    }

    /** Returns the plan of an extent's queued job if it is up to date and has no destination; otherwise null. */
    private @Nullable RepairPlan planWithoutDestination(final Extent extent) {
        final RepairJob job = jobs.get(extent.id());
        return job != null && job.lacksDestination() && !writes.isCopying(extent.id()) && isUpToDate(job, extent)
                ? job.plan()
                : null;
    }

    private Avoided avoided(final Extent extent, final RepairHistory history) {
        return avoided(extent, history.avoidedChunk(), history.isLastResort());
    }

    private Avoided avoided(final Extent extent, final int failingChunk, final boolean isLastResort) {
        final List<Integer> excluded = new ArrayList<>(choice.keptChunks(extent, isLastResort));
        excluded.addAll(choice.unusableChunks(extent.id()));
        if (choice.isUnwritable(extent.id(), failingChunk)) {
            // Otherwise it remains the last choice, and no other stale segment gets its turn.
            excluded.add(failingChunk);
        }
        return new Avoided(failingChunk, excluded);
    }
}

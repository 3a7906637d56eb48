package io.stowage.client.keeper.internal.repair;

import io.stowage.client.keeper.Extent;
import io.stowage.client.keeper.internal.calls.TableUnavailableException;
import io.stowage.client.keeper.internal.copy.ChunkChoice;
import io.stowage.client.keeper.internal.table.ExtentAccounting;
import io.stowage.client.keeper.internal.table.Policies;
import io.stowage.client.keeper.internal.writes.WriteGate;
import io.stowage.client.space.MovableSegments;
import io.stowage.client.space.Reposition;
import java.util.Arrays;
import java.util.Iterator;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * Offers the segments that may move for balance, spread or locality. Such a move becomes its extent's job only when its
 * copy starts, so that no repair waits behind it in the queue. Only the move picker retries it.
 */
@SuppressWarnings("doclint:missing")
public final class OptionalMoves implements MovableSegments {
    private final ExtentAccounting accounting;
    private final RepairJobs jobs;
    private final RepairPlanner planner;
    private final ChunkChoice choice;
    private final Policies policies;
    private final WriteGate writes;

    public OptionalMoves(
            final ExtentAccounting accounting,
            final RepairJobs jobs,
            final RepairPlanner planner,
            final ChunkChoice choice,
            final Policies policies,
            final WriteGate writes) {
        this.accounting = accounting;
        this.jobs = jobs;
        this.planner = planner;
        this.choice = choice;
        this.policies = policies;
        this.writes = writes;
    }

    @Override
    public long[] extentsOn(final int chunk) {
        final LongStream.Builder ids = LongStream.builder();
        pagesOn(chunk).forEachRemaining(page -> Arrays.stream(page).forEach(ids));
        return ids.build().toArray();
    }

    @Override
    public Iterator<long[]> pagesOn(final int chunk) {
        return accounting.pagesForBalance(chunk);
    }

    @Override
    public @Nullable Reposition move(final long id, final int chunk) {
        try {
            final Extent extent = accounting.extent(id);
            final RepairPlan plan = extent == null || writes.isCopying(id) ? null : planner.optionalMove(extent, chunk);
            return extent == null || plan == null
                    ? null
                    : jobs.create(id).onPlanned(plan, policies.policy(extent), choice.sources(extent), false);
        } catch (final TableUnavailableException ignored) {
            return null;
        }
    }
}

package io.stowage.client.keeper;

import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the segment copies in progress. Cancels a copy that can no longer succeed, and cancels a move that would delay
 * a repair of its extent.
 */
final class RunningCopies {
    /**
     * How long rebuilding still counts as active after a rebuild ends. This bridges the gap until the next one is
     * granted.
     */
    private static final long REBUILD_GAP_NS = TimeUnit.SECONDS.toNanos(1);

    /**
     * A segment copy in progress.
     *
     * @param number identifies the copy when the server reclaims its concurrency slots.
     * @param isRebuild whether it is a rebuild on another chunk, for which non-urgent moves between tiers wait; false
     *     for one that keeps failing.
     */
    private record Running(long number, Copy copy, boolean isMove, boolean isRebuild) {}

    private final Map<Long, Running> byExtent = new HashMap<>();
    private int rebuilds;
    private @Nullable Long rebuiltAtNs;

    void add(final long number, final Copy copy, final RepairPlan plan, final boolean failsRepeatedly) {
        final boolean isRebuild = plan.action() == RepairPlan.Action.REBUILD && !failsRepeatedly;
        byExtent.put(copy.extent().id(), new Running(number, copy, plan.isMove(), isRebuild));
        rebuilds += isRebuild ? 1 : 0;
    }

    void remove(final long extent, final long nowNs) {
        if (Objects.requireNonNull(byExtent.remove(extent)).isRebuild) {
            rebuilds--;
            rebuiltAtNs = nowNs;
        }
    }

    boolean isRebuilding(final long nowNs) {
        return rebuilds > 0 || (rebuiltAtNs != null && nowNs - rebuiltAtNs < REBUILD_GAP_NS);
    }

    void onSlotsLost(final long number) {
        cancelIf(each -> each.number == number);
    }

    void onChunkLost(final int chunk) {
        cancelIf(each -> each.copy.destination().id() == chunk
                || each.copy.sources().stream().anyMatch(source -> source.id() == chunk)
                || (each.isMove && each.copy.extent().isCurrentOn(chunk)));
    }

    /**
     * Cancels an extent's running copy if the extent was deleted. Also cancels a move, but not a rebuild, if the
     * extent's segments have changed since it began, for example by becoming stale. The extent is looked up in
     * {@code books}.
     */
    void review(final long id, final ExtentAccounting books) {
        final Running running = byExtent.get(id);
        if (running != null) {
            final Extent extent = books.extent(id);
            if (extent == null
                    || (running.isMove
                            && !extent.segments().equals(running.copy.extent().segments()))) {
                running.copy.cancel();
            }
        }
    }

    private void cancelIf(final Predicate<Running> isObsolete) {
        byExtent.values().stream().filter(isObsolete).forEach(each -> each.copy.cancel());
    }
}

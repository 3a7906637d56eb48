package io.stowage.client.keeper.internal.replicas;

import io.stowage.client.keeper.internal.calls.TableUnavailableException;
import io.stowage.client.keeper.internal.replicas.RangeRepair.Intact;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import org.agrona.collections.LongHashSet;

/**
 * Runs the {@link RangeRepair}s, one at a time for each extent. The extent's writes wait meanwhile, or a busy extent would
 * change its generation during every repair. They are not in the {@link Lane}, because a copy may wait for a repair while
 * a write waits for that copy.
 */
final class RangeRepairs {
    /** Bounds the memory and the load if a whole disk is damaged. The next read finds a range again. */
    private static final int MAX_EXTENTS = 16;

    private static final int MAX_PER_EXTENT = 8;

    private final Map<Long, Queue<RangeRepair>> byExtent = new LinkedHashMap<>();

    /** The extents whose repair has ended in this poll. Their writes may begin before the next one does. */
    private final LongHashSet yielding = new LongHashSet();

    /** Queues a repair. Its future completes in a poll, or has failed already if too many are queued. */
    CompletableFuture<Intact> repair(final RangeRepair repair) {
        final Queue<RangeRepair> queued = byExtent.get(repair.id);
        if (queued == null ? byExtent.size() == MAX_EXTENTS : queued.size() == MAX_PER_EXTENT) {
            return CompletableFuture.failedFuture(new IOException("too many damaged ranges wait for their repair"));
        }
        byExtent.computeIfAbsent(repair.id, _ -> new ArrayDeque<>()).add(repair);
        return repair.result;
    }

    boolean holdsWrites(final long id) {
        return !byExtent.isEmpty() && byExtent.containsKey(id) && !yielding.contains(id);
    }

    int poll() {
        yielding.clear();
        if (byExtent.isEmpty()) {
            return 0;
        }
        int work = 0;
        // The callback of a finished repair may queue another.
        for (final Queue<RangeRepair> queued : List.copyOf(byExtent.values())) {
            final RangeRepair repair = queued.element();
            while (step(repair)) {
                work++;
            }
            if (repair.result.isDone()) {
                queued.remove();
                yielding.add(repair.id);
            }
        }
        byExtent.values().removeIf(Queue::isEmpty);
        return work;
    }

    private static boolean step(final RangeRepair repair) {
        try {
            return repair.step();
        } catch (final TableUnavailableException ignored) {
            return repair.fail(TableUnavailableException.REASON);
        }
    }

    void failAll(final Exception cause) {
        final List<RangeRepair> repairs = new ArrayList<>();
        byExtent.values().forEach(repairs::addAll);
        byExtent.clear();
        repairs.forEach(repair -> repair.result.completeExceptionally(cause));
    }
}

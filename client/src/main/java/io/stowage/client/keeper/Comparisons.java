package io.stowage.client.keeper;

import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Compares what stands on each disk with the table: at the start, when a chunk comes back or is in doubt, and regularly. It costs one listing a chunk, and reads no data.
 */
final class Comparisons {
    private static final int AT_ONCE = 4;

    /** In lookups of the table. */
    private static final int WORK_PER_POLL = 1_024;

    /** Doubts come in bursts: a dead disk fails every write. */
    private static final long DOUBT_NS = TimeUnit.SECONDS.toNanos(1);

    private static final long AFTER_FAILURE_NS = TimeUnit.SECONDS.toNanos(3);

    /** An operator who puts it right wants to see the finding go. */
    private static final long AFTER_FINDING_NS = TimeUnit.SECONDS.toNanos(30);

    private final Parts parts;
    private final Repairs repairs;
    private final long intervalNs;
    private final Agenda<Integer> due = new Agenda<>();
    private final Map<Integer, Comparison> running = new LinkedHashMap<>();

    /** Chunks that nothing has put in doubt since their last listing began. */
    private final Set<Integer> undoubted = new HashSet<>();

    private final Set<Integer> compared = new HashSet<>();
    private final Map<Integer, Long> lostByChunk = new HashMap<>();
    private final Map<Integer, Long> unknownByChunk = new HashMap<>();

    Comparisons(final Parts parts, final Repairs repairs) {
        this.repairs = repairs;
        this.parts = parts;
        intervalNs = parts.settings().compareIntervalNs;
    }

    /** A chunk is new, back, restarted or gone. */
    void onChanged(final int chunk, final long atNs) {
        undoubted.remove(chunk);
        compared.remove(chunk);
        due.add(chunk, atNs);
    }

    void onDoubt(final int chunk, final long atNs) {
        onChanged(chunk, atNs + DOUBT_NS);
    }

    /** Whether the disk had all that the table counts on, and nothing has put it in doubt since. */
    boolean isCompared(final int chunk) {
        return compared.contains(chunk);
    }

    /** Segments that are gone from their disks, and of whose extents too little is left; by chunk. */
    Map<Integer, Long> lost() {
        return lostByChunk;
    }

    /** Segments for which the table cannot account; by chunk. */
    Map<Integer, Long> unknown() {
        return unknownByChunk;
    }

    int poll(final long nowNs) {
        int work = 0;
        for (Integer id; running.size() < AT_ONCE && (id = due.next(nowNs)) != null; work++) {
            final Chunk chunk = parts.chunks().get(id);
            if (chunk == null || !chunk.isAlive()) {
                lostByChunk.remove(id);
                unknownByChunk.remove(id);
            } else if (running.containsKey(id)) {
                due.add(id, nowNs + DOUBT_NS);
            } else {
                undoubted.add(id);
                running.put(id, new Comparison(parts, repairs, chunk));
            }
        }
        for (final int chunk : running.isEmpty() ? List.<Integer>of() : List.copyOf(running.keySet())) {
            final Comparison comparison = Objects.requireNonNull(running.get(chunk));
            for (int step; work < WORK_PER_POLL && (step = comparison.step(nowNs)) > 0; ) {
                work += step;
            }
            if (comparison.hasFailed()) {
                running.remove(chunk);
                onChanged(chunk, nowNs + AFTER_FAILURE_NS);
            } else if (comparison.isDone()) {
                running.remove(chunk);
                end(chunk, comparison, nowNs);
            }
        }
        return work;
    }

    private void end(final int chunk, final Comparison result, final long nowNs) {
        note(lostByChunk, chunk, result.lost());
        note(unknownByChunk, chunk, result.unknown());
        if (result.isComplete() && result.lost() == 0 && undoubted.contains(chunk)) {
            compared.add(chunk);
        }
        final long pauseNs =
                result.lost() + result.unknown() > 0 ? Math.min(AFTER_FINDING_NS, spread(chunk)) : spread(chunk);
        due.add(chunk, nowNs + (result.isComplete() ? pauseNs : AFTER_FAILURE_NS));
    }

    /** A little less than the interval, and not the same for all chunks, so that their turns drift apart. */
    private long spread(final int chunk) {
        return intervalNs - intervalNs / 256 * Math.floorMod(chunk * 37, 64);
    }

    private static void note(final Map<Integer, Long> byChunk, final int chunk, final long count) {
        byChunk.compute(chunk, (_, _) -> count == 0 ? null : count);
    }
}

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
 * Schedules the comparison of each disk with the extent table: at startup, when a chunk changes or its I/O fails, and
 * periodically. A comparison lists the chunk's segments and reads no data.
 */
final class Comparisons {
    private static final int AT_ONCE = 4;

    /** The work limit of one poll, in table lookups. */
    private static final int WORK_PER_POLL = 1_024;

    /** The delay before a suspect disk is compared. It merges bursts of errors: a dead disk fails every write. */
    private static final long DOUBT_NS = TimeUnit.SECONDS.toNanos(1);

    private static final long AFTER_FAILURE_NS = TimeUnit.SECONDS.toNanos(3);

    /**
     * The shorter interval for a disk with lost or unknown segments, so that the finding clears soon after an operator
     * fixes the cause.
     */
    private static final long AFTER_FINDING_NS = TimeUnit.SECONDS.toNanos(30);

    private final Parts parts;
    private final Repairs repairs;
    private final long intervalNs;
    private final Agenda<Integer> due = new Agenda<>();
    private final Map<Integer, Comparison> running = new LinkedHashMap<>();

    /** Chunks that have neither changed nor become suspect since their last comparison began. */
    private final Set<Integer> undoubted = new HashSet<>();

    private final Set<Integer> compared = new HashSet<>();
    private final Map<Integer, Long> lostByChunk = new HashMap<>();
    private final Map<Integer, Long> unknownByChunk = new HashMap<>();

    Comparisons(final Parts parts, final Repairs repairs) {
        this.repairs = repairs;
        this.parts = parts;
        intervalNs = parts.settings().compareIntervalNs;
    }

    /** Marks a chunk as unverified and schedules its comparison for the given time. */
    void onChanged(final int chunk, final long atNs) {
        undoubted.remove(chunk);
        compared.remove(chunk);
        due.add(chunk, atNs);
    }

    void onDoubt(final int chunk, final long atNs) {
        onChanged(chunk, atNs + DOUBT_NS);
    }

    /**
     * Returns whether a comparison has completed without finding lost segments since the chunk last changed or became
     * suspect.
     */
    boolean isCompared(final int chunk) {
        return compared.contains(chunk);
    }

    /** Returns, by chunk id, the number of missing segments whose extents have too few others to rebuild them. */
    Map<Integer, Long> lost() {
        return lostByChunk;
    }

    /** Returns, by chunk id, the number of segments on the disk that the table cannot account for. */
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

    /**
     * Returns the comparison interval shortened by up to a quarter, depending on the chunk id, so that the chunks are
     * not all compared at once.
     */
    private long spread(final int chunk) {
        return intervalNs - intervalNs / 256 * Math.floorMod(chunk * 37, 64);
    }

    private static void note(final Map<Integer, Long> byChunk, final int chunk, final long count) {
        byChunk.compute(chunk, (_, _) -> count == 0 ? null : count);
    }
}

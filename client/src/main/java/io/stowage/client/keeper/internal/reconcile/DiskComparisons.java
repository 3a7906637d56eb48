package io.stowage.client.keeper.internal.reconcile;

import io.stowage.client.keeper.Chunk;
import io.stowage.client.keeper.internal.basics.DeadlineQueue;
import io.stowage.client.keeper.internal.cluster.ChunkMap;
import io.stowage.client.keeper.internal.cluster.Lease;
import io.stowage.client.keeper.internal.listing.Listings;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * Schedules and runs the comparison of each disk with the extent table: at startup, when a chunk changes or its I/O
 * fails, and periodically. A comparison lists the chunk's segments and reads no data.
 */
@SuppressWarnings("doclint:missing")
public final class DiskComparisons {
    private static final int MAX_CONCURRENT = 4;
    private static final int MAX_CONCURRENT_AT_STARTUP = 16;

    /** After this time, an outstanding listing does not delay those of other disks. */
    private static final long SLOW_NS = TimeUnit.SECONDS.toNanos(2);

    /** After this time, an outstanding listing is requested again. */
    private static final long GIVE_UP_NS = TimeUnit.MINUTES.toNanos(15);

    /** The work limit of one poll, in table lookups. */
    private static final int WORK_PER_POLL = 1_024;

    /** The delay before a suspect disk is compared. It merges bursts of errors: a dead disk fails every write. */
    private static final long SUSPECT_DELAY_NS = TimeUnit.SECONDS.toNanos(1);

    /** The pause between a disk's comparisons that confirm copies. A drain would otherwise list its destinations nonstop. */
    private static final long CONFIRMATION_PAUSE_NS = TimeUnit.SECONDS.toNanos(1);

    private static final long AFTER_FAILURE_NS = TimeUnit.SECONDS.toNanos(3);

    /**
     * The shorter interval between comparisons with the extent table for a disk with lost or unknown segments, so that
     * the finding clears soon after an operator fixes the cause.
     */
    private static final long AFTER_FINDING_NS = TimeUnit.SECONDS.toNanos(30);

    private final ChunkMap chunks;
    private final Lease lease;
    private final Function<Chunk, DiskComparison> newComparison;
    private final long intervalNs;
    private final DeadlineQueue<Integer> due = new DeadlineQueue<>();
    private final Map<Integer, DiskComparison> running = new LinkedHashMap<>();

    /**
     * Chunks that have neither changed nor had a suspected I/O failure since their last comparison with the extent
     * table began.
     */
    private final Set<Integer> unchangedSinceStart = new HashSet<>();

    private final Listings listings;

    /** The incarnation of each live chunk at its last change. */
    private final Map<Integer, Long> incarnations = new HashMap<>();

    /** When the pause after each live chunk's last comparison ends. */
    private final Map<Integer, Long> pausedUntilNs = new HashMap<>();

    public DiskComparisons(
            final ChunkMap chunks,
            final Listings listings,
            final Lease lease,
            final long intervalNs,
            final Function<Chunk, DiskComparison> newComparison) {
        this.chunks = chunks;
        this.listings = listings;
        this.lease = lease;
        this.intervalNs = intervalNs;
        this.newComparison = newComparison;
    }

    /**
     * Marks a chunk as unverified and schedules the comparison of its disk with the extent table for {@code atNs},
     * unless one is due earlier.
     */
    private void schedule(final int chunk, final long atNs) {
        unchangedSinceStart.remove(chunk);
        listings.setVerified(chunk, false);
        due.add(chunk, atNs);
    }

    public void onChanged(final int chunk, final long nowNs) {
        schedule(chunk, nowNs);
        final Long before = incarnations.remove(chunk);
        if (chunks.isAlive(chunk)) {
            incarnations.put(chunk, chunks.incarnation(chunk));
        }
        if (before == null || !before.equals(incarnations.get(chunk))) {
            running.remove(chunk);
            pausedUntilNs.remove(chunk);
            listings.invalidate(chunk);
        }
    }

    public void onSuspect(final int chunk, final long atNs) {
        schedule(chunk, atNs + SUSPECT_DELAY_NS);
    }

    /** Returns whether every live disk has been listed since startup, or has failed to answer. */
    public boolean hasTriedAll() {
        return listings.neverListed().stream().allMatch(listings::isUnresponsive);
    }

    private void request(final int chunk, final long atNs) {
        // A request that a running listing does not satisfy is repeated.
        if (!listings.isUnresponsive(chunk) && !running.containsKey(chunk)) {
            due.add(chunk, atNs);
        }
    }

    private int startDue(final long nowNs) {
        listings.drainRequests(chunk -> request(chunk, nowNs));
        listings.drainConfirmationRequests(chunk ->
                request(chunk, nowNs + Math.max(0, pausedUntilNs.getOrDefault(chunk, nowNs) - nowNs)));
        int limit = lease.isStarted() ? MAX_CONCURRENT : MAX_CONCURRENT_AT_STARTUP;
        for (final DiskComparison each : running.values()) {
            limit += each.waitedNs(nowNs) >= SLOW_NS ? 1 : 0;
        }
        int work = 0;
        for (Integer id; running.size() < limit && (id = due.pollDue(nowNs)) != null; work++) {
            final Chunk chunk = chunks.get(id);
            if (running.containsKey(id)) {
                due.add(id, nowNs + SUSPECT_DELAY_NS);
            } else if (chunk != null && chunk.isAlive()) {
                unchangedSinceStart.add(id);
                running.put(id, newComparison.apply(chunk));
            }
        }
        return work;
    }

    public int poll(final long nowNs) {
        int work = startDue(nowNs);
        for (final int chunk : running.isEmpty() ? List.<Integer>of() : List.copyOf(running.keySet())) {
            final DiskComparison comparison = Objects.requireNonNull(running.get(chunk));
            for (int step; work < WORK_PER_POLL && (step = comparison.step(nowNs)) > 0; ) {
                work += step;
            }
            if (comparison.contradictsTable()) {
                listings.setVerified(chunk, false);
            }
            if (comparison.hasFailed() || comparison.waitedNs(nowNs) >= Listings.UNRESPONSIVE_NS) {
                listings.setUnresponsive(chunk, true);
            }
            if (comparison.hasFailed() || comparison.waitedNs(nowNs) >= GIVE_UP_NS) {
                running.remove(chunk);
                schedule(chunk, nowNs + AFTER_FAILURE_NS);
            } else if (comparison.isDone()) {
                running.remove(chunk);
                end(chunk, comparison, nowNs);
            }
        }
        return work;
    }

    private void end(final int chunk, final DiskComparison result, final long nowNs) {
        listings.onListed(chunk, result.began(), result.isComplete());
        listings.setUnresponsive(chunk, false);
        pausedUntilNs.put(chunk, nowNs + CONFIRMATION_PAUSE_NS);
        if (result.isComplete() && !result.contradictsTable() && unchangedSinceStart.contains(chunk)) {
            listings.setVerified(chunk, true);
        }
        final long pauseNs = listings.hasFindings(chunk)
                ? Math.min(AFTER_FINDING_NS, jitteredIntervalNs(chunk))
                : jitteredIntervalNs(chunk);
        due.add(chunk, nowNs + (result.isComplete() ? pauseNs : AFTER_FAILURE_NS));
    }

    /**
     * Returns the comparison interval shortened by up to a quarter, depending on the chunk id, so that the chunks are
     * not all compared at once.
     */
    private long jitteredIntervalNs(final int chunk) {
        return intervalNs - intervalNs / 256 * Math.floorMod(chunk * 37, 64);
    }
}

package io.stowage.engine.space;

import io.stowage.engine.candidate.CandidateIndex;
import io.stowage.engine.candidate.PlacedSegments;
import io.stowage.engine.state.ChunkSpaceTable;
import io.stowage.engine.state.ChunkTable;
import io.stowage.engine.state.ClusterTable;
import io.stowage.engine.state.SpaceClass;
import io.stowage.engine.state.SpaceLimits;
import io.stowage.engine.state.Tables;
import io.stowage.engine.state.Term;
import io.stowage.engine.table.Invariant;

/**
 * Makes all changes to the chunks' space counters ({@link Term}), and keeps the totals derived from them consistent.
 * Each change is O(1).
 */
public final class SpaceAccounting {
    private final ChunkSpaceTable space;
    private final ClusterTable cluster;
    private final SpaceLimits limits;
    private final CandidateIndex candidates;

    public SpaceAccounting(final Tables tables, final CandidateIndex candidates) {
        space = tables.chunkSpace;
        cluster = tables.cluster;
        limits = tables.limits;
        this.candidates = candidates;
    }

    /** Creates the space row of a newly registered chunk. */
    public void open(final int chunk) {
        final int row = space.create();
        Invariant.check(row == chunk, "chunk and space tables run in step");
        candidates.invalidate();
    }

    /** Deletes the space row of a chunk that is being removed. */
    public void close(final int chunk) {
        for (int tier = 0; tier < SpaceClass.TIERS; tier++) {
            cluster.addCapacity(tier, -space.capacity(chunk, tier));
            cluster.addAllocated(tier, -space.allocated(chunk, tier));
        }
        space.remove(chunk);
        limits.close(chunk);
        candidates.invalidate();
    }

    /**
     * Adds {@code delta} bytes to one of a chunk's space counters ({@link Term}), and updates the cluster's totals and
     * the candidate index.
     */
    void add(final int chunk, final int tier, final int priority, final int term, final long delta) {
        if (delta == 0) {
            return;
        }
        final long value = space.add(chunk, tier, priority, term, delta);
        Invariant.check(value >= 0, "no term of a chunk's space is negative");
        final boolean isAllocated = term != Term.THIN_NOMINAL;
        if (isAllocated) {
            cluster.addAllocated(tier, delta);
        }
        candidates.spaceChanged(chunk, tier, isAllocated ? delta : 0, Term.isNominal(term) ? delta : 0);
        if (term == Term.THICK_RX || term == Term.THIN_RX) {
            candidates.copiesChanged(chunk, tier);
        }
    }

    void addToClass(final int chunk, final int spaceClass, final int thickTerm, final int thinTerm, final long delta) {
        final int term = SpaceClass.isThin(spaceClass) ? thinTerm : thickTerm;
        add(chunk, SpaceClass.tier(spaceClass), SpaceClass.priority(spaceClass), term, delta);
    }

    /**
     * Adds segments to their chunks' reserved-byte counters. It does not update the candidate index; {@link Grant} does
     * that.
     */
    void reserve(final PlacedSegments segments, final int from, final int to) {
        final int tier = SpaceClass.tier(segments.spaceClass());
        final int priority = SpaceClass.priority(segments.spaceClass());
        final long bytes = segments.bytes();
        final int term = SpaceClass.isThin(segments.spaceClass()) ? Term.THIN_PENDING : Term.THICK_PENDING;
        for (int i = from; i < to; i++) {
            space.add(segments.chunk(i), tier, priority, term, bytes);
        }
        cluster.addAllocated(tier, (to - from) * bytes);
    }

    /**
     * Reads the chunk's space counters to bring them into the CPU cache before a reservation. The result only keeps the
     * read from being optimised away.
     */
    long touch(final int chunk, final int spaceClass) {
        return space.allocated(chunk, SpaceClass.tier(spaceClass));
    }

    /**
     * Stores a keepalive's measurements for one tier.
     *
     * @param total the total capacity in bytes.
     * @param failed the failed part of the capacity.
     * @param usedByNormal the measured thin bytes of NORMAL segments.
     * @param usedByPrioritized the measured thin bytes of PRIORITIZED segments.
     * @param fence the log position in the last reply that the chunk received before measuring, or negative if none.
     * @param position the keepalive's log position, which a later fence must reach to cover the thin data that is live
     *     now.
     * @return whether the capacity changed; if so, call {@link CandidateIndex#chunkChanged}.
     */
    public boolean applyMeasurement(
            final int chunk,
            final int tier,
            final long total,
            final long failed,
            final long usedByNormal,
            final long usedByPrioritized,
            final long fence,
            final long position) {
        final boolean isResized = resize(chunk, tier, total, failed);
        final boolean covered = fence >= space.seal(chunk, tier);
        final boolean ages = space.term(chunk, tier, Term.THIN_NEW_FRESH) != 0;
        applyThinUsage(chunk, tier, 0, usedByNormal, covered);
        applyThinUsage(chunk, tier, 1, usedByPrioritized, covered);
        // Keep the log position that a measurement must reach unless bytes were added or covered. If it moved with
        // every keepalive, a chunk whose fence always lags would never reach it.
        if (covered || ages) {
            space.seal(chunk, tier, position);
        }
        return isResized;
    }

    /**
     * Sets the size of a chunk's tier, and how much of that has failed.
     *
     * @return whether the capacity changed; if so, call {@link CandidateIndex#chunkChanged}.
     */
    public boolean resize(final int chunk, final int tier, final long total, final long failed) {
        final long growth = total - failed - space.capacity(chunk, tier);
        space.capacity(chunk, tier, total, failed);
        if (growth != 0) {
            cluster.addCapacity(tier, growth);
            candidates.capacityChanged(chunk, tier, growth);
            limits.capacityChanged(chunk, tier);
        }
        return growth != 0;
    }

    /**
     * Stores {@code used}, the measured thin bytes, and ages the two generations of unmeasured thin bytes. The older
     * one is dropped if {@code covered}, meaning that the measurement is recent enough to include it. In either case,
     * the newer one is then merged into the older, so data that became live after the measurement is never dropped.
     */
    private void applyThinUsage(
            final int chunk, final int tier, final int priority, final long used, final boolean covered) {
        add(chunk, tier, priority, Term.THIN_USED, used - space.term(chunk, tier, priority, Term.THIN_USED));
        if (covered) {
            add(chunk, tier, priority, Term.THIN_NEW_AGING, -space.term(chunk, tier, priority, Term.THIN_NEW_AGING));
        }
        final long fresh = space.term(chunk, tier, priority, Term.THIN_NEW_FRESH);
        add(chunk, tier, priority, Term.THIN_NEW_FRESH, -fresh);
        add(chunk, tier, priority, Term.THIN_NEW_AGING, fresh);
    }

    /**
     * Returns whether {@link #applyMeasurement} would change no byte count: the values equal the stored ones, and no thin data
     * awaits measurement.
     */
    public boolean isMeasurementUnchanged(
            final int chunk,
            final int tier,
            final long total,
            final long failed,
            final long usedByNormal,
            final long usedByPrioritized) {
        return space.total(chunk, tier) == total
                && space.failed(chunk, tier) == failed
                && space.term(chunk, tier, 0, Term.THIN_USED) == usedByNormal
                && space.term(chunk, tier, SpaceClass.PRIORITIZED, Term.THIN_USED) == usedByPrioritized
                && space.term(chunk, tier, Term.THIN_NEW_FRESH) == 0
                && space.term(chunk, tier, Term.THIN_NEW_AGING) == 0;
    }

    /**
     * Returns the session of the latest keepalive accepted from the chunk's daemon, or 0 if there was none since
     * {@link #clearSessions}.
     */
    public long measurementSession(final int chunk) {
        return space.session(chunk);
    }

    /** Records the session that delivered the chunk's latest measurement. */
    public void measurementSession(final int chunk, final long sessionId) {
        space.session(chunk, sessionId);
    }

    /** Clears all recorded sessions after a server restart, because session IDs may be reused. */
    public void clearSessions() {
        for (int chunk = 0; chunk < space.highWater(); chunk++) {
            space.session(chunk, 0);
        }
    }

    /**
     * Returns the chunk's last accepted capacity in a tier, in bytes, including failed space; 0 if it does not offer
     * the tier.
     */
    public long total(final int chunk, final int tier) {
        return space.total(chunk, tier);
    }

    /**
     * Returns the bytes reserved on both tiers of the chunk: for new segments, in advance for future extents, and for
     * incoming copies. Incoming copies count even after a space report covers them, so use this only for a chunk
     * without reported segments.
     */
    public long reserved(final int chunk) {
        long bytes = 0;
        for (int tier = 0; tier < SpaceClass.TIERS; tier++) {
            bytes += space.term(chunk, tier, Term.THICK_PENDING)
                    + space.term(chunk, tier, Term.THICK_RX)
                    + space.term(chunk, tier, Term.THIN_PENDING)
                    + space.term(chunk, tier, Term.THIN_RX)
                    + space.term(chunk, tier, Term.PREFETCHED);
        }
        return bytes;
    }

    /** Sets the capacity of a tier that the chunk no longer offers to zero. Its allocated space still counts. */
    public void withdrawTier(final int chunk, final int tier) {
        cluster.addCapacity(tier, -space.capacity(chunk, tier));
        candidates.capacityChanged(chunk, tier, -space.capacity(chunk, tier));
        space.capacity(chunk, tier, 0, 0);
        limits.capacityChanged(chunk, tier);
    }

    /**
     * Caps the chunk's thin usage in a tier that it no longer offers at the full size of the thin segments that extent
     * managers report there. The tier is no longer measured, so only their reports can reduce its usage.
     */
    public void cutToReported(final int chunk, final int tier) {
        for (int priority = 0; priority < SpaceClass.PRIORITIES; priority++) {
            long excess = -space.term(chunk, tier, priority, Term.THIN_NOMINAL);
            for (int term = Term.THIN_USED; term <= Term.THIN_NEW_AGING; term++) {
                excess += space.term(chunk, tier, priority, term);
            }
            for (int term = Term.THIN_USED; term <= Term.THIN_NEW_AGING && excess > 0; term++) {
                final long cut = Math.min(excess, space.term(chunk, tier, priority, term));
                add(chunk, tier, priority, term, -cut);
                excess -= cut;
            }
        }
    }

    /** Checks the allocated totals of the chunks and the cluster against the individual space counters. */
    public void verify(final ChunkTable chunks) {
        final long[] capacity = new long[SpaceClass.TIERS];
        final long[] allocated = new long[SpaceClass.TIERS];
        for (int chunk = 0; chunk < chunks.highWater(); chunk++) {
            if (!chunks.isUsed(chunk)) {
                continue;
            }
            for (int tier = 0; tier < SpaceClass.TIERS; tier++) {
                capacity[tier] += space.capacity(chunk, tier);
                for (int priority = 0; priority < SpaceClass.PRIORITIES; priority++) {
                    long sum = space.term(chunk, tier, priority, Term.PREFETCHED);
                    for (int term = 0; term < Term.THIN_NOMINAL; term++) {
                        sum += space.term(chunk, tier, priority, term);
                    }
                    Invariant.checkEquals(
                            sum, space.allocated(chunk, tier, priority), "allocated is the sum of its terms", chunk);
                    allocated[tier] += sum;
                }
            }
        }
        for (int tier = 0; tier < SpaceClass.TIERS; tier++) {
            Invariant.checkEquals(capacity[tier], cluster.capacity(tier), "cluster capacity", tier);
            Invariant.checkEquals(allocated[tier], cluster.allocated(tier), "cluster allocated", tier);
        }
        for (int chunk = 0; chunk < chunks.highWater(); chunk++) {
            if (chunks.isUsed(chunk)) {
                limits.verify(chunk);
            }
        }
    }
}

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

/** The only code that changes a byte of any space term, and with it every sum above. Each change is O(1). */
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

    /** Makes the space row of a chunk that was just registered. */
    public void open(final int chunk) {
        final int row = space.create();
        Invariant.check(row == chunk, "chunk and space tables run in step");
        candidates.invalidate();
    }

    /** Forgets the space row of a chunk on which nothing is left. */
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
     * Changes a term.
     *
     * @param term  of {@link Term}.
     * @param delta bytes.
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

    /** Counts segments as pending. The index of candidates is not told: a {@link Grant} does that. */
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

    /** Loads what a reservation is going to change. */
    long touch(final int chunk, final int spaceClass) {
        return space.allocated(chunk, SpaceClass.tier(spaceClass));
    }

    /**
     * Takes over what a keepalive measured of one tier.
     *
     * @param total             capacity, bytes.
     * @param failed            of it, bytes.
     * @param usedByNormal      measured thin bytes of NORMAL segments.
     * @param usedByPrioritized measured thin bytes of PRIORITIZED segments.
     * @param fence             newest position that the chunk had received before it measured; negative: none.
     * @param position          of the keepalive: seals what became live before it.
     * @return whether the capacity changed; {@link CandidateIndex#chunkChanged} must hear of it.
     */
    public boolean measured(
            final int chunk,
            final int tier,
            final long total,
            final long failed,
            final long usedByNormal,
            final long usedByPrioritized,
            final long fence,
            final long position) {
        final long growth = total - failed - space.capacity(chunk, tier);
        space.capacity(chunk, tier, total, failed);
        if (growth != 0) {
            cluster.addCapacity(tier, growth);
            candidates.capacityChanged(chunk, tier, growth);
            limits.capacityChanged(chunk, tier);
        }
        final boolean covered = fence >= space.seal(chunk, tier);
        final boolean ages = space.term(chunk, tier, Term.THIN_NEW_FRESH) != 0;
        measuredPriority(chunk, tier, 0, usedByNormal, covered);
        measuredPriority(chunk, tier, 1, usedByPrioritized, covered);
        // An aging generation that nothing joins keeps its seal: a chunk whose fence always lags would never reach a
        // seal that moved with every keepalive.
        if (covered || ages) {
            space.seal(chunk, tier, position);
        }
        return growth != 0;
    }

    /**
     * The generations of thinNew: what the measurement covers is dropped, what is fresh ages, and nothing that became
     * live after the measurement can be erased by it.
     */
    private void measuredPriority(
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
     * Whether a measurement tells nothing new, and nothing waits for one.
     *
     * @param total             capacity, bytes.
     * @param failed            of it, bytes.
     * @param usedByNormal      measured thin bytes of NORMAL segments.
     * @param usedByPrioritized measured thin bytes of PRIORITIZED segments.
     * @return true if {@link #measured} would change no figure.
     */
    public boolean isAsMeasured(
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

    /** Session over which a chunk's newest measurement came: session; 0: none that is known. */
    public long measuredOver(final int chunk) {
        return space.session(chunk);
    }

    /** Notes over which session a measurement came. */
    public void measuredOver(final int chunk, final long sessionId) {
        space.session(chunk, sessionId);
    }

    /** The host started again: every session is gone, and session ids may start anew. */
    public void forgetSessions() {
        for (int chunk = 0; chunk < space.highWater(); chunk++) {
            space.session(chunk, 0);
        }
    }

    /** Total capacity that a chunk told of a tier, bytes. */
    public long total(final int chunk, final int tier) {
        return space.total(chunk, tier);
    }

    /**
     * Bytes that are reserved on a chunk on which no report counts a segment.
     *
     * @return what is pending or prefetched, and the rx, which can only be pending there.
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

    /** A chunk no longer offers a tier: it has no capacity there, but nothing that was counted is dropped. */
    public void withdrawn(final int chunk, final int tier) {
        cluster.addCapacity(tier, -space.capacity(chunk, tier));
        candidates.capacityChanged(chunk, tier, -space.capacity(chunk, tier));
        space.capacity(chunk, tier, 0, 0);
        limits.capacityChanged(chunk, tier);
    }

    /**
     * Nobody measures a tier any more that a chunk does not offer: what is counted of its thin segments goes as they go from the reports.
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

    /** Recomputes every sum from the terms. */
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

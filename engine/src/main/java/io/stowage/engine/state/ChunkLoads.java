package io.stowage.engine.state;

import io.stowage.engine.state.PlanTable.OfTier;

/**
 * Computes the <i>load</i> that balance evens out: the bytes that a chunk will store once all running moves finish.
 *
 * <p>Space accounting counts a thin segment in full until it is measured, to avoid overcommitting. That would make a
 * move of 1 MiB look like one of 256 MiB, so here such segments count at their pool's mean written share.
 * <i>Sparseness</i> is the unwritten share of nominal bytes.
 */
public final class ChunkLoads {
    /** 100 % in parts per million. */
    public static final long WHOLE_PPM = 1_000_000;

    private final ChunkSpaceTable space;
    private final PlanTable plan;

    ChunkLoads(final ChunkSpaceTable space, final PlanTable plan) {
        this.space = space;
        this.plan = plan;
    }

    /**
     * Estimates the bytes that the chunk will store once all running moves finish, using the unwritten shares saved by
     * the latest balance plan.
     */
    public long of(final int chunk, final int tier) {
        return of(chunk, tier, plan.get(chunk, tier, OfTier.SPARSE_PPM), plan.get(chunk, tier, OfTier.THIN_SPARSE_PPM));
    }

    /**
     * Estimates the bytes that the chunk will store once all running moves finish. {@code sparsePpm} is the unwritten
     * share of its own data, applied to outgoing segments; {@code thinSparsePpm} is that of the pool's thin data,
     * applied to segments not yet measured.
     */
    public long of(final int chunk, final int tier, final long sparsePpm, final long thinSparsePpm) {
        final long held =
                space.withoutPrefetched(chunk, tier) - ConfigTable.share(unmeasured(chunk, tier), thinSparsePpm);
        return Math.max(0, held - stored(plan.leaving(chunk, tier), sparsePpm));
    }

    /**
     * Returns the bytes, as if fully written, of the thin segments on the chunk's tier that are reserved, being copied
     * in, or so new that its last usage measurement may have missed them.
     */
    public long unmeasured(final int chunk, final int tier) {
        return space.term(chunk, tier, Term.THIN_PENDING)
                + space.term(chunk, tier, Term.THIN_RX)
                + space.term(chunk, tier, Term.THIN_NEW_FRESH)
                + space.term(chunk, tier, Term.THIN_NEW_AGING);
    }

    /**
     * Returns the bytes, as if fully written, of the segments whose copy to the chunk's tier was granted but is not yet
     * reported as finished.
     */
    public long arriving(final int chunk, final int tier) {
        return space.term(chunk, tier, Term.THICK_RX) + space.term(chunk, tier, Term.THIN_RX);
    }

    /**
     * Estimates the bytes that a segment occupies on the chunk: all of {@code nominalBytes} if thick, or the pool's
     * mean written share of them if thin.
     */
    public long ofSegment(final int chunk, final int spaceClass, final long nominalBytes) {
        return SpaceClass.isThin(spaceClass)
                ? stored(nominalBytes, plan.get(chunk, SpaceClass.tier(spaceClass), OfTier.THIN_SPARSE_PPM))
                : nominalBytes;
    }

    /**
     * Returns the size, as if fully written, of the segments that extent managers have reported on the chunk's tier.
     * Excludes reservations and incoming copies.
     */
    public long reported(final int chunk, final int tier) {
        return space.term(chunk, tier, Term.THICK) + space.term(chunk, tier, Term.THIN_NOMINAL);
    }

    /**
     * Returns the unwritten share, in parts per million, of the segments that extent managers have reported on the
     * chunk's tier. Thick segments count as fully written.
     */
    public long sparsePpm(final int chunk, final int tier) {
        return sparsePpm(
                space.term(chunk, tier, Term.THICK) + space.term(chunk, tier, Term.THIN_USED), reported(chunk, tier));
    }

    /**
     * Returns the unwritten share of data, {@code 1 - storedBytes / nominalBytes}, in parts per million and at least 0.
     */
    public static long sparsePpm(final long storedBytes, final long nominalBytes) {
        return storedBytes >= nominalBytes ? 0 : WHOLE_PPM - ppm(storedBytes, nominalBytes);
    }

    /**
     * Returns the bytes occupied by data whose full size is {@code nominalBytes}, if {@code sparsePpm} parts per
     * million of it are unwritten.
     */
    public static long stored(final long nominalBytes, final long sparsePpm) {
        return ConfigTable.share(nominalBytes, WHOLE_PPM - sparsePpm);
    }

    /**
     * Returns {@code part / whole} in parts per million, capped at {@link Integer#MAX_VALUE}, or 0 if {@code whole} is
     * 0.
     */
    public static long ppm(final long part, final long whole) {
        return whole == 0 ? 0 : Math.min(Integer.MAX_VALUE, (long) ((double) part * WHOLE_PPM / whole));
    }
}

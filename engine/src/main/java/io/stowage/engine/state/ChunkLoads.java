package io.stowage.engine.state;

import io.stowage.engine.state.PlanTable.OfTier;

/**
 * The <i>load</i> of a chunk, which balance evens out: what it stores once all moves under way are done.
 *
 * <p>Accounting counts a thin segment in full until its chunk has measured it, for it must never promise too much. Here that would make a move of 1 MiB look like one of
 * 256 MiB, so such segments count as much as the others of their pool store.
 */
public final class ChunkLoads {
    /** All of something, parts per million. */
    public static final long WHOLE_PPM = 1_000_000;

    private final ChunkSpaceTable space;
    private final PlanTable plan;

    ChunkLoads(final ChunkSpaceTable space, final PlanTable plan) {
        this.space = space;
        this.plan = plan;
    }

    /** By the weights of the newest plan, bytes. */
    public long of(final int chunk, final int tier) {
        return of(chunk, tier, plan.get(chunk, tier, OfTier.SPARSE_PPM), plan.get(chunk, tier, OfTier.THIN_SPARSE_PPM));
    }

    /** By other weights, bytes. */
    public long of(final int chunk, final int tier, final long sparsePpm, final long thinSparsePpm) {
        final long held =
                space.withoutPrefetched(chunk, tier) - ConfigTable.share(unmeasured(chunk, tier), thinSparsePpm);
        return Math.max(0, held - stored(plan.leaving(chunk, tier), sparsePpm));
    }

    /** Nominal bytes of thin segments that a measurement may lack. It may as well have them already: then the load counts them twice. */
    public long unmeasured(final int chunk, final int tier) {
        return space.term(chunk, tier, Term.THIN_PENDING)
                + space.term(chunk, tier, Term.THIN_RX)
                + space.term(chunk, tier, Term.THIN_NEW_FRESH)
                + space.term(chunk, tier, Term.THIN_NEW_AGING);
    }

    /** Nominal bytes of copies to a chunk that run, or whose end is not reported yet. */
    public long arriving(final int chunk, final int tier) {
        return space.term(chunk, tier, Term.THICK_RX) + space.term(chunk, tier, Term.THIN_RX);
    }

    /** What a segment of a chunk is taken to weigh, bytes. */
    public long ofSegment(final int chunk, final int spaceClass, final long nominalBytes) {
        return SpaceClass.isThin(spaceClass)
                ? stored(nominalBytes, plan.get(chunk, SpaceClass.tier(spaceClass), OfTier.THIN_SPARSE_PPM))
                : nominalBytes;
    }

    /** Nominal bytes of the segments that extent managers have reported. */
    public long reported(final int chunk, final int tier) {
        return space.term(chunk, tier, Term.THICK) + space.term(chunk, tier, Term.THIN_NOMINAL);
    }

    /** The share of these that is not stored, parts per million. */
    public long sparsePpm(final int chunk, final int tier) {
        return sparsePpm(
                space.term(chunk, tier, Term.THICK) + space.term(chunk, tier, Term.THIN_USED), reported(chunk, tier));
    }

    /** The share of nominal bytes that is not stored, parts per million. */
    public static long sparsePpm(final long storedBytes, final long nominalBytes) {
        return storedBytes >= nominalBytes ? 0 : WHOLE_PPM - ppm(storedBytes, nominalBytes);
    }

    /** What is stored of nominal bytes. */
    public static long stored(final long nominalBytes, final long sparsePpm) {
        return ConfigTable.share(nominalBytes, WHOLE_PPM - sparsePpm);
    }

    /** A part as parts per million of a whole, within 32 bits; 0 of nothing. */
    public static long ppm(final long part, final long whole) {
        return whole == 0 ? 0 : Math.min(Integer.MAX_VALUE, (long) ((double) part * WHOLE_PPM / whole));
    }
}

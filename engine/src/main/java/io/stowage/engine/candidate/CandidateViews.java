package io.stowage.engine.candidate;

import io.stowage.engine.state.ChunkTable;
import io.stowage.engine.table.TableMemory;

/**
 * Holds the chunks of each {@link CandidateView} for weighted random draws and load comparisons, and the free space of
 * the chunks that are nearly full.
 *
 * <p>Allocations update the trees only when a chunk enters or leaves a view, or is nearly full.
 */
public final class CandidateViews {
    private static final int MIB_SHIFT = CandidateBlocks.MIB_SHIFT;
    private static final long MIB = 1L << MIB_SHIFT;

    /** Marks a chunk as near a space limit, so that every change re-evaluates which candidate sets it is in. */
    private static final int NO_SLACK = -1;

    private final TopologyOrder order;
    private final ChunkEligibility eligibility;
    private final CandidateBlocks blocks;
    private final WeightTree weights;
    private final MaxTree nearlyFull;
    private final HeaviestChunks heaviest;
    private final GuideTable guide;
    private long changes;
    private int guidedView;
    private long guidedAt = -1;
    private int searches;

    CandidateViews(
            final TableMemory memory, final TopologyOrder order, final ChunkEligibility eligibility, final int chunks) {
        this.order = order;
        this.eligibility = eligibility;
        blocks = new CandidateBlocks(memory, chunks);
        weights = new WeightTree(memory, CandidateView.COUNT, CandidateBlocks.count(chunks));
        nearlyFull = new MaxTree(memory, CandidateView.LIMIT_SETS, chunks);
        heaviest = new HeaviestChunks(memory, order, chunks);
        guide = new GuideTable(memory, chunks);
    }

    /** Empties all candidate sets. Call it after the topology order is rebuilt. */
    void clear() {
        blocks.clear();
        weights.clear(CandidateBlocks.count(order.count()));
        nearlyFull.clear();
        heaviest.clear();
    }

    /** Adds a chunk while this index is being rebuilt, between {@link #clear} and {@link #finishBuild}. */
    void collect(final int chunk, final int tier, final int position) {
        final int weight = eligibility.weightOf(chunk, tier);
        final int bits = eligibility.viewsOf(chunk, tier);
        final int lane = blocks.lane(position, tier);
        blocks.weight(lane, weight);
        heaviest.collect(tier, position, eligibility.takesSegments(chunk, tier) ? weight : 0);
        blocks.filled(lane, eligibility.filledOf(chunk, tier));
        measureSlack(chunk, tier, lane, bits);
        blocks.changeMask(position, tier, bits);
        for (int left = bits; left != 0; left &= left - 1) {
            weights.collect(Integer.numberOfTrailingZeros(left), CandidateBlocks.of(position), weight);
        }
        if ((bits & CandidateView.AMPLE_BITS) != (CandidateView.maskOf(tier) & CandidateView.AMPLE_BITS)) {
            updateNearlyFull(chunk, tier, position, bits);
        }
    }

    /** Builds the trees after all chunks have been collected. */
    void finishBuild() {
        for (int view = 0; view < CandidateView.COUNT; view++) {
            weights.sumUp(view, CandidateBlocks.count(order.count()));
        }
        heaviest.finishBuild();
        changes++;
    }

    /**
     * Adds each segment's size to its chunk; the chunks must be distinct. Returns false and changes nothing if a chunk
     * might become too full for a candidate set, or the size is not a whole number of MiB.
     */
    boolean fill(final PlacedSegments segments, final int from, final int to) {
        final boolean isWhole = (segments.bytes() & (MIB - 1)) == 0;
        return isWhole && blocks.fill(segments, from, to, (int) (segments.bytes() >> MIB_SHIFT));
    }

    /**
     * Stores, in the entry at offset {@code lane}, how many MiB the chunk can take before it drops out of a candidate
     * set. Stores {@link #NO_SLACK} if {@code bits}, the mask of its sets, already lacks one of the tier's.
     */
    private void measureSlack(final int chunk, final int tier, final int lane, final int bits) {
        final boolean isInAll = bits == CandidateView.maskOf(tier);
        final long slack = isInAll ? eligibility.maxSlack(chunk, tier) >> MIB_SHIFT : NO_SLACK;
        blocks.slack(lane, CandidateBlocks.clampToInt(slack));
    }

    /**
     * Updates a chunk after its state, tiers or capacity have changed. Returns whether it entered or left a candidate
     * set.
     */
    boolean changed(final int chunk, final int tier, final int position) {
        final int weight = eligibility.weightOf(chunk, tier);
        final int lane = blocks.lane(position, tier);
        final int old = blocks.weight(lane);
        if (weight != old) {
            addToViews(position, blocks.mask(position, tier), weight - old);
            blocks.weight(lane, weight);
        }
        heaviest.change(order.pool(position), tier, position, eligibility.takesSegments(chunk, tier) ? weight : 0);
        return update(chunk, tier, position);
    }

    /**
     * Rereads a chunk's allocated space after a change that brings it {@code taken} MiB closer to its space limits.
     * Returns true if it certainly was and remains in all of the tier's candidate sets; otherwise recomputes its sets
     * and returns false.
     */
    boolean filled(final int chunk, final int tier, final int position, final long taken) {
        final int lane = blocks.lane(position, tier);
        final int slack = blocks.slack(lane);
        final long left = slack - taken;
        blocks.filled(lane, eligibility.filledOf(chunk, tier));
        final boolean isFarFromLimits = slack >= 0 && left >= 0;
        if (isFarFromLimits) {
            blocks.slack(lane, CandidateBlocks.clampToInt(left));
        } else {
            update(chunk, tier, position);
        }
        return isFarFromLimits;
    }

    /**
     * Recomputes which candidate sets the chunk is in, and its margin to the nearest space limit. Returns whether it
     * entered or left a set.
     */
    private boolean update(final int chunk, final int tier, final int position) {
        final int all = CandidateView.maskOf(tier);
        final int lane = blocks.lane(position, tier);
        final int mask = blocks.mask(position, tier);
        final int bits = eligibility.viewsOf(chunk, tier);
        measureSlack(chunk, tier, lane, bits);
        final int changed = mask ^ bits;
        if (changed != 0) {
            final int weight = blocks.weight(lane);
            addToViews(position, changed & bits, weight);
            addToViews(position, changed & mask, -weight);
            blocks.changeMask(position, tier, changed);
        }
        if (changed != 0 || (bits & CandidateView.AMPLE_BITS) != (all & CandidateView.AMPLE_BITS)) {
            updateNearlyFull(chunk, tier, position, bits);
        }
        return changed != 0;
    }

    private void addToViews(final int position, final int views, final int weight) {
        changes++;
        for (int left = views; left != 0; left &= left - 1) {
            weights.add(Integer.numberOfTrailingZeros(left), CandidateBlocks.of(position), weight);
        }
    }

    private void updateNearlyFull(final int chunk, final int tier, final int position, final int bits) {
        final boolean takesSegments = eligibility.takesSegments(chunk, tier);
        final int first = CandidateView.firstLimitSet(tier);
        for (int limitSet = first; limitSet < first + CandidateView.limitSets(tier); limitSet++) {
            final boolean isAmple = (bits & 1 << (2 * limitSet)) != 0;
            nearlyFull.set(
                    limitSet,
                    position,
                    isAmple || !takesSegments ? 0 : Math.max(0, eligibility.freeBytes(chunk, tier, limitSet)));
        }
    }

    /** {@return a modification count; weights read earlier stay valid while it is unchanged} */
    public long changes() {
        return changes;
    }

    /**
     * Returns whether the chunk at a topology position is in the candidate set {@code view}, from which placement draws
     * at random; see {@link CandidateView}.
     */
    public boolean contains(final int view, final int position) {
        return ((blocks.mask(position, CandidateView.tier(view)) >>> view) & 1) != 0;
    }

    /**
     * Returns the total sampling weight of the chunks in the candidate set {@code view} before a position, which may be
     * the end of the topology order.
     */
    public long weightBefore(final int view, final int position) {
        long sum = weights.before(view, CandidateBlocks.of(position));
        final int block = CandidateBlocks.start(position);
        if (block != position) {
            final int tier = CandidateView.tier(view);
            for (int at = block; at < position; at++) {
                sum += blocks.weightIn(view, tier, at);
            }
        }
        return sum;
    }

    /**
     * Performs one rejection-sampling test: accepts the chunk at a position with probability (its weight) /
     * {@code largest}.
     *
     * @param random 32 random bits.
     * @return 1 if accepted; 0 if rejected or not in the candidate set {@code view}.
     */
    public int hit(final int view, final int position, final long random, final int largest) {
        return blocks.hit(view, CandidateView.tier(view), position, random, largest);
    }

    /**
     * Returns the largest sampling weight (health-weighted capacity in MiB) among the pool's eligible chunks, or 0 if
     * there are none. The candidate set {@code view} only selects the tier; the chunks need not be in it.
     */
    public int maxWeight(final int view, final int pool) {
        return heaviest.largest(pool, CandidateView.tier(view));
    }

    /**
     * Returns whether any chunk in a position range is in a state that allows new segments and offers the tier of the
     * candidate set {@code view}, regardless of free space.
     */
    public boolean takesSegments(final int view, final int from, final int to) {
        return heaviest.anyIn(CandidateView.tier(view), from, to);
    }

    /**
     * Returns the position of the chunk at which the running sum of sampling weights in the candidate set {@code view}
     * exceeds {@code weight}.
     *
     * @param weight from 0 to the set's total weight, exclusive.
     */
    public int find(final int view, final long weight) {
        return view == guidedView && changes == guidedAt ? guide.find(weight) : search(view, weight);
    }

    /**
     * Returns the position of the chunk at which the running sum of sampling weights in the candidate set {@code view}
     * exceeds {@code weight}, by a tree search. After as many searches as there are chunks, it also builds a faster
     * lookup table, whose cost is thus amortized even if it is outdated at once.
     */
    private int search(final int view, final long weight) {
        final int tier = CandidateView.tier(view);
        if (++searches >= order.count()) {
            searches = 0;
            guidedView = view;
            guidedAt = changes;
            guide.clear();
            for (int position = 0; position < order.count(); position++) {
                guide.add(position, blocks.weightIn(view, tier, position));
            }
            guide.finishBuild();
        }
        final int block = weights.find(view, weight);
        return blocks.find(view, tier, block, weights.remainder());
    }

    /**
     * {@return the free bytes of each eligible chunk that lacks space for a whole extent, with one tree per
     * {@link CandidateView#limitSet}; 0 for all other chunks}
     */
    public MaxTree nearlyFull() {
        return nearlyFull;
    }

    /** Converts bytes to MiB, rounding up. */
    public static long mib(final long bytes) {
        return (bytes + MIB - 1) >> MIB_SHIFT;
    }

    /** Returns the chunk's allocated space plus {@code addedMib} MiB, divided by its health-weighted capacity. */
    public double filledShare(final int position, final int tier, final long addedMib) {
        return blocks.filledShare(blocks.lane(position, tier), addedMib);
    }

    /**
     * Returns 1 if the chunk at {@code position} would be less full than the one at {@code other} with {@code addedMib}
     * MiB added to each, or else 0; see {@link #filledShare}.
     */
    public int lessFilled(final int position, final int other, final int tier, final long addedMib) {
        return blocks.lessFilled(blocks.lane(position, tier), blocks.lane(other, tier), addedMib);
    }

    long totalWeight(final int view) {
        return weights.total(view);
    }

    /** Checks every mask, sum, weight and maximum against the tables. */
    void verify(final ChunkTable chunks) {
        new CandidateCheck(chunks, order, blocks, heaviest, eligibility, this).verify();
    }
}

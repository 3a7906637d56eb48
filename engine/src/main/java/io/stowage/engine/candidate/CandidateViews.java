package io.stowage.engine.candidate;

import io.stowage.engine.state.ChunkTable;
import io.stowage.engine.table.TableMemory;

/**
 * The chunks of each {@link CandidateView}, to be drawn by their weights and compared by what they are filled by, and the room of those that are nearly full.
 *
 * <p>Trees are changed only when a chunk enters or leaves a view, or while it is nearly full.
 */
public final class CandidateViews {
    private static final int MIB_SHIFT = CandidateBlocks.MIB_SHIFT;
    private static final long MIB = 1L << MIB_SHIFT;

    /** Whatever changes, it is looked at. */
    private static final int NO_SLACK = -1;

    private final TopologyOrder order;
    private final ChunkEligibility eligibility;
    private final CandidateBlocks blocks;
    private final WeightTree weights;
    private final MaxTree rooms;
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
        rooms = new MaxTree(memory, CandidateView.ROOMS, chunks);
        heaviest = new HeaviestChunks(memory, order, chunks);
        guide = new GuideTable(memory, chunks);
    }

    /** Empties all views, for the chunks of an order that was just built. */
    void clear() {
        blocks.clear();
        weights.clear(CandidateBlocks.count(order.count()));
        rooms.clear();
        heaviest.clear();
    }

    /** Adds a chunk to views that were cleared; {@link #close} must follow. */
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
            updateRooms(chunk, tier, position, bits);
        }
    }

    /** All chunks are collected. */
    void close() {
        for (int view = 0; view < CandidateView.COUNT; view++) {
            weights.sumUp(view, CandidateBlocks.count(order.count()));
        }
        heaviest.raise();
        changes++;
    }

    /** Fills each of some chunks, none of which comes twice. False and nothing done where one may leave a view, or for parts of a MiB. */
    boolean fill(final PlacedSegments segments, final int from, final int to) {
        final boolean isWhole = (segments.bytes() & (MIB - 1)) == 0;
        return isWhole && blocks.fill(segments, from, to, (int) (segments.bytes() >> MIB_SHIFT));
    }

    /** A chunk that is in every view has as much slack as it takes to leave the first. */
    private void measureSlack(final int chunk, final int tier, final int lane, final int bits) {
        final boolean isInAll = bits == CandidateView.maskOf(tier);
        final long slack = isInAll ? eligibility.mostSlack(chunk, tier) >> MIB_SHIFT : NO_SLACK;
        blocks.slack(lane, CandidateBlocks.atMostInt(slack));
    }

    /** Follows a chunk's state, tiers and capacity; true if it entered or left a view. */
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

    /** Follows what a chunk is filled by, after a change that takes so many MiB of its slack. False where it was near a limit before, or is now. */
    boolean filled(final int chunk, final int tier, final int position, final long taken) {
        final int lane = blocks.lane(position, tier);
        final int slack = blocks.slack(lane);
        final long left = slack - taken;
        blocks.filled(lane, eligibility.filledOf(chunk, tier));
        final boolean isFar = slack >= 0 && left >= 0;
        if (isFar) {
            blocks.slack(lane, CandidateBlocks.atMostInt(left));
        } else {
            update(chunk, tier, position);
        }
        return isFar;
    }

    /** True if the chunk entered or left a view. */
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
            updateRooms(chunk, tier, position, bits);
        }
        return changed != 0;
    }

    private void addToViews(final int position, final int views, final int weight) {
        changes++;
        for (int left = views; left != 0; left &= left - 1) {
            weights.add(Integer.numberOfTrailingZeros(left), CandidateBlocks.of(position), weight);
        }
    }

    private void updateRooms(final int chunk, final int tier, final int position, final int bits) {
        final boolean takesSegments = eligibility.takesSegments(chunk, tier);
        final int first = CandidateView.firstRoom(tier);
        for (int room = first; room < first + CandidateView.rooms(tier); room++) {
            final boolean isAmple = (bits & 1 << (2 * room)) != 0;
            rooms.set(
                    room, position, isAmple || !takesSegments ? 0 : Math.max(0, eligibility.roomOf(chunk, tier, room)));
        }
    }

    /** {@return how often any sum has changed: a weight that was read is true while this stays the same} */
    public long changes() {
        return changes;
    }

    /**
     * Whether the chunk at a position is in a view.
     *
     * @param view of {@link CandidateView}.
     * @return true if it can be drawn.
     */
    public boolean contains(final int view, final int position) {
        return ((blocks.mask(position, CandidateView.tier(view)) >>> view) & 1) != 0;
    }

    /**
     * Weight of a view before a position.
     *
     * @param view     of {@link CandidateView}.
     * @param position in the order, or behind its end.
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
     * Whether a position that was tried is taken: as often as its weight is of the largest.
     *
     * @param view   of {@link CandidateView}.
     * @param random 32 bits.
     * @return 1 if it is, else 0, as always where the chunk is not in the view.
     */
    public int hit(final int view, final int position, final long random, final int largest) {
        return blocks.hit(view, CandidateView.tier(view), position, random, largest);
    }

    /**
     * The largest weight of the chunks of a pool that take segments, whether or not they are in a view.
     *
     * @param view of {@link CandidateView}.
     * @return MiB; 0 where none does.
     */
    public int maxWeight(final int view, final int pool) {
        return heaviest.largest(pool, CandidateView.tier(view));
    }

    /**
     * Whether any chunk of an interval takes segments, whatever its space.
     *
     * @param view of {@link CandidateView}, for its tier.
     * @return true if one does.
     */
    public boolean takesSegments(final int view, final int from, final int to) {
        return heaviest.anyIn(CandidateView.tier(view), from, to);
    }

    /**
     * The position in which a weight falls.
     *
     * @param view   of {@link CandidateView}.
     * @param weight from 0 to the whole weight of the view, exclusive.
     * @return position of a chunk in the view.
     */
    public int find(final int view, final long weight) {
        return view == guidedView && changes == guidedAt ? guide.find(weight) : search(view, weight);
    }

    /** A guide costs a look at all chunks. So one is made after as many searches without it, and costs little even if it is outdated at once. */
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
            guide.close();
        }
        final int block = weights.find(view, weight);
        return blocks.find(view, tier, block, weights.remainder());
    }

    /** {@return by {@link CandidateView#room}, the bytes that a chunk can take which has not room for a whole extent; of any other zero} */
    public MaxTree rooms() {
        return rooms;
    }

    /** Bytes as shares and products count them. */
    public static long mib(final long bytes) {
        return (bytes + MIB - 1) >> MIB_SHIFT;
    }

    /** Share of a chunk's capacity that is allocated after another segment: ratio; what is allocated and the capacity count in MiB. */
    public double filledShare(final int position, final int tier, final long more) {
        return blocks.filledShare(blocks.lane(position, tier), more);
    }

    /** Whether a chunk is filled by a smaller share of its capacity than another, were each given a segment: 1 if it is, else 0. */
    public int lessFilled(final int position, final int other, final int tier, final long more) {
        return blocks.lessFilled(blocks.lane(position, tier), blocks.lane(other, tier), more);
    }

    long totalWeight(final int view) {
        return weights.total(view);
    }

    /** Recomputes every mask, sum, weight and maximum from the tables. */
    void verify(final ChunkTable chunks) {
        new CandidateCheck(chunks, order, blocks, heaviest, eligibility, this).verify();
    }
}

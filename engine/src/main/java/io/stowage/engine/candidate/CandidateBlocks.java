package io.stowage.engine.candidate;

import io.stowage.engine.state.SpaceClass;
import io.stowage.engine.table.TableBuffer;
import io.stowage.engine.table.TableMemory;

/**
 * What a candidate is found and compared by, and what a grant changes while the chunk has slack, in a quarter of a line.
 *
 * <pre>
 *  for each tier and position, 16 bytes
 *    0 weight      4 views: a bit for each of the tier       8 filled: what is allocated
 *   12 slack: what may come while no view changes, at least so much
 * </pre>
 *
 * All of these count MiB; the weight is the capacity by the health score, at least 1. Four positions are a block, which is a cache line and what trees count
 * by. A position is told by its <i>lane</i> where several of its figures are looked at.
 */
final class CandidateBlocks {
    static final int MIB_SHIFT = 20;

    private static final int LANES_SHIFT = 2;
    private static final int LANES = 1 << LANES_SHIFT;
    private static final int WEIGHT = 0;
    private static final int VIEWS = WEIGHT + Integer.BYTES;
    private static final int FILLED = VIEWS + Integer.BYTES;
    private static final int SLACK = FILLED + Integer.BYTES;
    private static final int LANE_LENGTH = SLACK + Integer.BYTES;

    private final TableBuffer buffer;
    private final int tierLength;

    CandidateBlocks(final TableMemory memory, final int positions) {
        tierLength = count(positions) * LANES * LANE_LENGTH;
        buffer = memory.allocate((long) SpaceClass.TIERS * tierLength);
    }

    void clear() {
        buffer.setMemory(0, buffer.capacity(), (byte) 0);
    }

    static int atMostInt(final long mib) {
        return (int) Math.min(mib, Integer.MAX_VALUE);
    }

    /** Blocks for so many positions. */
    static int count(final int positions) {
        return (positions + LANES - 1) / LANES;
    }

    /** The block in which a position stands. */
    static int of(final int position) {
        return position >> LANES_SHIFT;
    }

    /** First position of the block in which a position stands. */
    static int start(final int position) {
        return position & -LANES;
    }

    int lane(final int position, final int tier) {
        return tier * tierLength + position * LANE_LENGTH;
    }

    int weight(final int lane) {
        return buffer.getInt(lane + WEIGHT);
    }

    void weight(final int lane, final int weight) {
        buffer.putInt(lane + WEIGHT, weight);
    }

    int filled(final int lane) {
        return buffer.getInt(lane + FILLED);
    }

    void filled(final int lane, final int filled) {
        buffer.putInt(lane + FILLED, filled);
    }

    int slack(final int lane) {
        return buffer.getInt(lane + SLACK);
    }

    void slack(final int lane, final int slack) {
        buffer.putInt(lane + SLACK, slack);
    }

    /**
     * Fills each of some chunks, none of which comes twice, by so many MiB. False and nothing done where one has not as much slack: then
     * it may leave a view.
     */
    boolean fill(final PlacedSegments segments, final int from, final int to, final int mib) {
        final int tier = SpaceClass.tier(segments.spaceClass());
        int least = Integer.MAX_VALUE;
        for (int i = from; i < to; i++) {
            least = Math.min(least, slack(lane(segments.position(i), tier)));
        }
        if (least < mib) {
            return false;
        }
        for (int i = from; i < to; i++) {
            final int lane = lane(segments.position(i), tier);
            filled(lane, filled(lane) + mib);
            slack(lane, slack(lane) - mib);
        }
        return true;
    }

    /** Share of the capacity that is allocated after another segment of so many MiB. */
    double filledShare(final int lane, final long more) {
        return (double) (filled(lane) + more) / weight(lane);
    }

    /**
     * 1 if the share of the capacity that is allocated after another segment of so many MiB is smaller than that of another lane, else 0:
     * the sign of a difference of products, which are exact.
     */
    int lessFilled(final int lane, final int other, final long more) {
        final long here = (filled(lane) + more) * weight(other);
        final long there = (filled(other) + more) * weight(lane);
        return (int) ((here - there) >>> (Long.SIZE - 1));
    }

    /** Bits of the views of one tier that a position is in. */
    int mask(final int position, final int tier) {
        return buffer.getInt(lane(position, tier) + VIEWS) << CandidateView.first(tier);
    }

    void changeMask(final int position, final int tier, final int changed) {
        final int at = lane(position, tier) + VIEWS;
        buffer.putInt(at, buffer.getInt(at) ^ changed >>> CandidateView.first(tier));
    }

    /** Weight of a position in a view of a tier; zero where it is not in. */
    int weightIn(final int view, final int tier, final int position) {
        return weightIn(lane(position, tier), view - CandidateView.first(tier));
    }

    /** The position of a block in which a weight falls, from 0 to what the block weighs in the view, exclusive. */
    int find(final int view, final int tier, final int found, final long weight) {
        final int first = lane(found * LANES, tier);
        final int bit = view - CandidateView.first(tier);
        long left = weight - weightIn(first, bit);
        int at = 1 + (int) (left >> 63);
        left -= weightIn(first + LANE_LENGTH, bit);
        at += 1 + (int) (left >> 63);
        left -= weightIn(first + 2 * LANE_LENGTH, bit);
        at += 1 + (int) (left >> 63);
        return found * LANES + at;
    }

    /** 1 as often as the weight of a position is of the largest, by 32 random bits; else, and where it is not in the view, 0. */
    int hit(final int view, final int tier, final int position, final long random, final int largest) {
        final long both = buffer.getLong(lane(position, tier) + WEIGHT);
        final long isLess = (random * largest - (both << Integer.SIZE)) >>> (Long.SIZE - 1);
        return (int) (isLess & (both >>> (Integer.SIZE + view - CandidateView.first(tier))));
    }

    /** Weight and views are read together: the weight is the low half. */
    private int weightIn(final int lane, final int bit) {
        final long both = buffer.getLong(lane + WEIGHT);
        return (int) both & -(int) ((both >>> (Integer.SIZE + bit)) & 1);
    }
}

package io.stowage.engine.candidate;

import io.stowage.engine.table.TableBuffer;
import io.stowage.engine.table.TableMemory;

/**
 * Maps a cumulative weight to a position in about two reads, as long as no weight changes. It uses indexed search (Chen
 * and Asau, "On generating random variates from an empirical distribution", 1974).
 *
 * <pre>
 *  members   8 bytes per position with a weight: the position (low 17 bits) and its inclusive cumulative weight
 *  guides    4 bytes per equal slice of the total weight: offset of the member in which the slice begins
 * </pre>
 */
final class GuideTable {
    private static final int POSITION_BITS = 17;
    private static final int POSITION_MASK = (1 << POSITION_BITS) - 1;

    /**
     * The most lookup buckets per weighted position; there are at least half as many. Few buckets then span more than
     * two positions.
     */
    private static final int SLICES = 4;

    private final TableBuffer members;
    private final TableBuffer guides;
    private int count;
    private long total;
    private int sliceShift;

    GuideTable(final TableMemory memory, final int positions) {
        members = memory.allocate((long) positions * Long.BYTES);
        guides = memory.allocate((long) positions * SLICES * Integer.BYTES);
    }

    /** Empties the table. Add the positions in order afterwards, then call {@link #finishBuild}. */
    void clear() {
        count = 0;
        total = 0;
    }

    /** Appends a position. One with zero weight is overwritten by the next, which avoids an unpredictable branch. */
    void add(final int position, final int weight) {
        total += weight;
        members.putLong(count * Long.BYTES, total << POSITION_BITS | position);
        count += -weight >>> (Integer.SIZE - 1);
    }

    /** Builds the lookup buckets after all positions have been added. At least one must have a weight. */
    void finishBuild() {
        sliceShift = Long.SIZE - Long.numberOfLeadingZeros((total - 1) / ((long) count * SLICES));
        int member = 0;
        for (int slice = 0; (long) slice << sliceShift < total; slice++) {
            member = memberOf((long) slice << sliceShift, member);
            guides.putInt(slice * Integer.BYTES, member);
        }
    }

    /**
     * Returns the first position at which the running sum of weights exceeds {@code weight}, which must be from 0 to
     * the total, exclusive.
     */
    int find(final long weight) {
        final int first = guides.getInt((int) (weight >>> sliceShift) * Integer.BYTES);
        return (int) members.getLong(memberOf(weight, first)) & POSITION_MASK;
    }

    /**
     * Returns the byte offset of the first entry, from offset {@code first} on, whose cumulative weight exceeds
     * {@code weight}. The first step is branch-free because it is unpredictable.
     */
    private int memberOf(final long weight, final int first) {
        int member = first + (Long.BYTES & ~(int) ((weight - end(first)) >> (Long.SIZE - 1)));
        while (weight >= end(member)) {
            member += Long.BYTES;
        }
        return member;
    }

    private long end(final int member) {
        return members.getLong(member) >>> POSITION_BITS;
    }
}

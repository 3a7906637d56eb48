package io.stowage.engine.candidate;

import io.stowage.engine.table.TableBuffer;
import io.stowage.engine.table.TableMemory;

/**
 * Finds the position in which a weight falls with two reads, as long as no weight changes: indexed search (Chen and Asau, "On generating random variates from
 * an empirical distribution", 1974).
 *
 * <pre>
 *  members   for each position that has a weight, 8 bytes: the weight up to its end, above 17 bits of the position
 *  guides    for each of equal slices of the whole weight, 4 bytes: offset of the member in which it begins
 * </pre>
 */
final class GuideTable {
    private static final int POSITION_BITS = 17;
    private static final int POSITION_MASK = (1 << POSITION_BITS) - 1;

    /** Slices a member at most, and half as many at least: few of them then touch more than two members. */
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

    /** Starts anew: positions are added in their order, and {@link #close} follows. */
    void clear() {
        count = 0;
        total = 0;
    }

    /** Without a branch, for which positions have a weight is chance: one without is overwritten by the next. */
    void add(final int position, final int weight) {
        total += weight;
        members.putLong(count * Long.BYTES, total << POSITION_BITS | position);
        count += -weight >>> (Integer.SIZE - 1);
    }

    /** All positions are added, and one at least has a weight. */
    void close() {
        sliceShift = Long.SIZE - Long.numberOfLeadingZeros((total - 1) / ((long) count * SLICES));
        int member = 0;
        for (int slice = 0; (long) slice << sliceShift < total; slice++) {
            member = memberOf((long) slice << sliceShift, member);
            guides.putInt(slice * Integer.BYTES, member);
        }
    }

    /** The position in which a weight falls, from 0 to that of all, exclusive. */
    int find(final long weight) {
        final int first = guides.getInt((int) (weight >>> sliceShift) * Integer.BYTES);
        return (int) members.getLong(memberOf(weight, first)) & POSITION_MASK;
    }

    /** The first step takes no branch: whether it is needed is chance. */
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

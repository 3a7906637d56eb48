package io.stowage.client.space;

import java.util.Arrays;
import org.agrona.BitUtil;
import org.agrona.DirectBuffer;
import org.agrona.collections.Long2LongHashMap;

/**
 * Stores the outstanding requests, by correlation id and in the order of sending. {@link RequestStates} defines their
 * state transitions.
 *
 * <p>A request is <em>in flight</em> until its reply or timeout, or <em>held</em> while the application defers its
 * decision about the reply. One that was lost in a leader change stays in the in-flight list. All requests have the
 * same timeout, so the oldest in flight has the earliest deadline. The table has a fixed size, and allocates only to
 * grow its copies of frames.
 */
final class RequestTable {
    static final int NONE = -1;

    private static final byte IN_FLIGHT = 1;
    private static final byte HELD = 2;

    /** The state of a request that is waiting to be resent to a new leader. */
    private static final byte LOST = 3;

    /**
     * The placeholder space version of a request that waits to be resent to a new leader. It is above all real
     * versions, because no report needs to wait for a former leader's reply.
     */
    private static final long NO_VERSION = Long.MAX_VALUE;

    private static final byte[] NO_FRAME = {};

    private final int maxRequests;
    private final int maxItems;
    private final Long2LongHashMap slots;
    private final long[] correlationIds;
    private final long[] versions;
    private final long[] deadlinesNs;
    private final long[] leastPositions;
    private final int[] itemCounts;
    private final byte[] itemClasses;
    private final RequestKind[] kinds;
    private final byte[] states;
    private final byte[][] frames;
    private final int[] frameLengths;
    private final int[] next;
    private final int[] previous;
    private int freeHead;
    private int flightHead = NONE;
    private int flightTail = NONE;
    private int heldHead = NONE;
    private int heldTail = NONE;
    private int size;
    private int held;
    private int deltas;

    RequestTable(final int maxRequests, final int maxDeltas, final int maxItems) {
        this.maxRequests = maxRequests;
        this.maxItems = maxItems;
        final int capacity = Math.addExact(maxRequests, maxDeltas);
        // Sized at four times the maximum number of entries, so that the map never grows and stays sparse.
        slots = new Long2LongHashMap(Math.max(8, capacity * 4), 0.55f, NONE);
        correlationIds = new long[capacity];
        versions = new long[capacity];
        deadlinesNs = new long[capacity];
        leastPositions = new long[capacity];
        itemCounts = new int[capacity];
        itemClasses = new byte[Math.multiplyExact(capacity, maxItems)];
        kinds = new RequestKind[capacity];
        Arrays.fill(kinds, RequestKind.ALLOCATION);
        states = new byte[capacity];
        frames = new byte[capacity][];
        Arrays.fill(frames, NO_FRAME);
        frameLengths = new int[capacity];
        next = new int[capacity];
        previous = new int[capacity];
        Arrays.setAll(next, slot -> slot + 1 == capacity ? NONE : slot + 1);
    }

    /**
     * Returns whether the limit on outstanding reservation and release requests is reached. Corrections to a space
     * report (deltas) have a separate limit.
     */
    boolean isFull() {
        return size - deltas == maxRequests;
    }

    /**
     * Returns the number of requests that await a reply or the application's decision, excluding deltas (corrections to
     * the last space report).
     */
    int requests() {
        return size - deltas;
    }

    /** Returns the number of unanswered deltas (corrections to the last space report). */
    int deltas() {
        return deltas;
    }

    int held() {
        return held;
    }

    int maxItems() {
        return maxItems;
    }

    /**
     * Adds a request that was just sent, and returns its slot (its index in this table). The table must not be full.
     */
    int issue(final RequestKind kind, final long correlationId, final long version, final long deadlineNs) {
        final int slot = freeHead;
        freeHead = next[slot];
        slots.put(correlationId, slot);
        correlationIds[slot] = correlationId;
        versions[slot] = version;
        deadlinesNs[slot] = deadlineNs;
        leastPositions[slot] = 0;
        kinds[slot] = kind;
        itemCounts[slot] = 0;
        states[slot] = IN_FLIGHT;
        size++;
        deltas += kind == RequestKind.DELTA ? 1 : 0;
        putLast(slot);
        return slot;
    }

    private void putLast(final int slot) {
        next[slot] = NONE;
        previous[slot] = flightTail;
        if (flightTail == NONE) {
            flightHead = slot;
        } else {
            next[flightTail] = slot;
        }
        flightTail = slot;
    }

    /** Stores a copy of a request's frame for resending. Allocates only if the slot's buffer is too small. */
    void keep(final int slot, final DirectBuffer frame, final int length) {
        if (frames[slot].length < length) {
            frames[slot] = new byte[BitUtil.findNextPositivePowerOfTwo(length)];
        }
        frame.getBytes(0, frames[slot], 0, length);
        frameLengths[slot] = length;
    }

    byte[] frame(final int slot) {
        return frames[slot];
    }

    int frameLength(final int slot) {
        return frameLengths[slot];
    }

    /**
     * Marks the request at table index {@code slot} as lost in a leader change. It waits to be resent, times out at
     * {@code deadlineNs}, and meanwhile delays no space report.
     */
    void lose(final int slot, final long deadlineNs) {
        states[slot] = LOST;
        versions[slot] = NO_VERSION;
        deadlinesNs[slot] = deadlineNs;
    }

    boolean isLost(final int slot) {
        return states[slot] == LOST;
    }

    /**
     * Returns the table index of the oldest request that is waiting to be resent, or {@link #NONE}. Lost requests are
     * always at the head of the list.
     */
    int oldestLost() {
        return flightHead != NONE && isLost(flightHead) ? flightHead : NONE;
    }

    /**
     * Marks the request at table index {@code slot} as resent to a new leader, and so as the newest in flight, with a
     * new space version and deadline. A late reply to its first attempt is recognised by a log position below
     * {@code leastPosition}.
     */
    void reissue(final int slot, final long version, final long deadlineNs, final long leastPosition) {
        unlink(slot);
        states[slot] = IN_FLIGHT;
        versions[slot] = version;
        deadlinesNs[slot] = deadlineNs;
        leastPositions[slot] = leastPosition;
        putLast(slot);
    }

    /**
     * Returns the lowest server log position that a valid reply to the request at table index {@code slot} can have. It
     * is 0 unless the request was resent to a new leader; a reply below it belongs to an earlier attempt.
     */
    long leastPosition(final int slot) {
        return leastPositions[slot];
    }

    /** Returns the table index of a request that awaits a reply or the application's decision, or {@link #NONE}. */
    int find(final long correlationId) {
        return (int) slots.get(correlationId);
    }

    boolean isHeld(final int slot) {
        return states[slot] == HELD;
    }

    void addItem(final int slot, final int spaceClass) {
        itemClasses[slot * maxItems + itemCounts[slot]++] = (byte) spaceClass;
    }

    int itemCount(final int slot) {
        return itemCounts[slot];
    }

    int itemClass(final int slot, final int item) {
        return itemClasses[slot * maxItems + item];
    }

    RequestKind kind(final int slot) {
        return kinds[slot];
    }

    long version(final int slot) {
        return versions[slot];
    }

    long correlationId(final int slot) {
        return correlationIds[slot];
    }

    long deadlineNs(final int slot) {
        return deadlinesNs[slot];
    }

    /**
     * Marks a request as held: its reply has arrived, but the application has deferred its decision. A held request
     * does not time out.
     */
    void hold(final int slot) {
        unlink(slot);
        states[slot] = HELD;
        held++;
        next[slot] = NONE;
        previous[slot] = heldTail;
        if (heldTail == NONE) {
            heldHead = slot;
        } else {
            next[heldTail] = slot;
        }
        heldTail = slot;
    }

    void end(final int slot) {
        unlink(slot);
        slots.remove(correlationIds[slot]);
        states[slot] = 0;
        size--;
        deltas -= kinds[slot] == RequestKind.DELTA ? 1 : 0;
        next[slot] = freeHead;
        freeHead = slot;
    }

    /**
     * Returns the table index of the oldest unanswered request, including those waiting to be resent, or {@link #NONE}.
     */
    int oldestInFlight() {
        return flightHead;
    }

    /**
     * Returns the table index of the unanswered request that was sent next after the one at index {@code slot}, or
     * {@link #NONE}.
     */
    int nextInFlight(final int slot) {
        return next[slot];
    }

    boolean isExpired(final int slot, final long nowNs) {
        return nowNs - deadlinesNs[slot] >= 0;
    }

    /**
     * Returns whether any request with a space version below {@code version} awaits a reply or the application's
     * decision. Requests waiting to be resent do not count. Nor do corrections (deltas): the server applies them before
     * a later space report, which includes their changes anyway.
     */
    boolean anyBelow(final long version) {
        return anyBelow(flightHead, version) || anyBelow(heldHead, version);
    }

    /**
     * Returns whether the linked list that starts at table index {@code head} has a request with a space version below
     * {@code version}, ignoring corrections to a report (deltas). The list is not sorted by version, because a release
     * may have a lower one than an earlier reservation.
     */
    private boolean anyBelow(final int head, final long version) {
        for (int slot = head; slot != NONE; slot = next[slot]) {
            if (versions[slot] < version && kinds[slot] != RequestKind.DELTA) {
                return true;
            }
        }
        return false;
    }

    private void unlink(final int slot) {
        final boolean wasHeld = states[slot] == HELD;
        final int before = previous[slot];
        final int after = next[slot];
        if (before != NONE) {
            next[before] = after;
        } else if (wasHeld) {
            heldHead = after;
        } else {
            flightHead = after;
        }
        if (after != NONE) {
            previous[after] = before;
        } else if (wasHeld) {
            heldTail = before;
        } else {
            flightTail = before;
        }
        if (wasHeld) {
            held--;
        }
    }
}

package io.stowage.client.keeper.internal.repair;

import io.stowage.client.space.internal.KeeperChannel;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.agrona.collections.Long2LongHashMap;
import org.agrona.collections.LongArrayList;
import org.agrona.collections.LongHashSet;
import org.jspecify.annotations.Nullable;

/**
 * Holds the extents that need a repair but have no {@link RepairJob}, in about 40 bytes each. They wait in one lane for
 * each {@link Group}. {@link RepairAdmission} decides which extents come here, and when they leave.
 */
final class RepairBacklog {
    /** Why an extent has no job. */
    enum Cause {
        /** Enough like it are queued already. */
        UNTRIED,

        /** The server had no destination or no source for it. */
        REFUSED,

        /** The server found that too few of its segments are left. */
        UNRECOVERABLE,

        /** Its copies have failed. */
        FAILING
    }

    /**
     * Repairs that are equally urgent, and that compete for the same disk.
     *
     * @param slots the slots that each takes.
     * @param source a chunk that each can read, or 0 if that is not known or does not matter.
     */
    record Group(Cause cause, boolean isMove, int redundancyLeft, int priority, int slots, int source) {
        Group setAside(final Cause why) {
            return new Group(why, isMove, redundancyLeft, priority, slots, 0);
        }
    }

    /** An extent that has left the backlog, and the {@link RepairJob#plannedAt} with which it had come. */
    record Entry(long extent, long plannedAt) {}

    private static final long ABSENT = -1;
    private static final int PLANNED_AT_BITS = 40;

    private static final float LOAD_FACTOR = 0.8f;

    /** The map is halved below this load, because finished repairs need memory too. */
    private static final double MIN_LOAD = 0.35;

    /** Outdated IDs that a lane may hold beyond one for each of its extents. */
    private static final int OUTDATED_IDS = 1_024;

    /**
     * The IDs of a group's extents. An extent that leaves by {@link #remove} is not searched for, so the lists may also
     * have outdated IDs. New ones wait in {@code arrived} until {@code leaving} is empty, so that none waits for ever.
     */
    private static final class Lane {
        private final Group group;
        private final int index;
        private LongArrayList arrived = new LongArrayList();
        private LongArrayList leaving = new LongArrayList();
        private int size;

        Lane(final Group group, final int index) {
            this.group = group;
            this.index = index;
        }
    }

    /** The index of each extent's lane, above its {@code plannedAt}. */
    private final Long2LongHashMap entries = new Long2LongHashMap(0, LOAD_FACTOR, ABSENT);

    private final Map<Group, Lane> byGroup = new HashMap<>();
    private final List<Lane> lanes = new ArrayList<>();
    private int occupiedLanes;

    /** The missing segments by their extent's remaining redundancy: 0, 1, and 2 or more. */
    private final int[] missing = new int[3];

    private int refused;
    private int failing;
    private int unrecoverable;
    private long slotsNeeded;

    int size() {
        return entries.size();
    }

    int occupiedLanes() {
        return occupiedLanes;
    }

    Stream<Long> extents() {
        return entries.keySet().stream();
    }

    /** Returns what the heartbeats must add to the rebuilds that are queued. */
    KeeperChannel.Backlog counts() {
        return new KeeperChannel.Backlog(
                missing[0], missing[1], missing[2], refused, failing, unrecoverable, slotsNeeded);
    }

    /** Adds an extent that is not in the backlog. */
    void add(final long extent, final Group group, final long plannedAt) {
        final Lane lane = byGroup.computeIfAbsent(group, this::newLane);
        if (lane.arrived.size() + lane.leaving.size() > 2 * lane.size + OUTDATED_IDS) {
            dropOutdated(lane);
        }
        entries.put(extent, (long) lane.index << PLANNED_AT_BITS | plannedAt);
        lane.arrived.addLong(extent);
        count(lane, 1);
    }

    private Lane newLane(final Group group) {
        lanes.add(new Lane(group, lanes.size()));
        return lanes.getLast();
    }

    private void dropOutdated(final Lane lane) {
        final LongHashSet seen = new LongHashSet();
        lane.leaving.removeIfLong(id -> !isIn(lane, id) || !seen.add(id));
        lane.arrived.removeIfLong(id -> !isIn(lane, id) || !seen.add(id));
    }

    private boolean isIn(final Lane lane, final long extent) {
        final long entry = entries.get(extent);
        return entry != ABSENT && entry >>> PLANNED_AT_BITS == lane.index;
    }

    /** Removes an extent, if it is in the backlog. */
    void remove(final long extent) {
        final long entry = entries.remove(extent);
        if (entry == ABSENT) {
            return;
        }
        count(lanes.get((int) (entry >>> PLANNED_AT_BITS)), -1);
        if (entries.size() < entries.capacity() * MIN_LOAD) {
            entries.compact();
        }
        if (entries.isEmpty()) {
            byGroup.clear();
            lanes.clear();
        }
    }

    /** Removes and returns an extent of a group, or returns null if it has none. */
    @Nullable
    Entry poll(final Group group) {
        final Lane lane = byGroup.get(group);
        while (lane != null && lane.size > 0) {
            if (lane.leaving.isEmpty()) {
                lane.leaving = lane.arrived;
                lane.arrived = new LongArrayList();
            }
            final long extent = lane.leaving.removeAt(lane.leaving.size() - 1);
            if (lane.leaving.size() < lane.leaving.capacity() * 3L / 4) {
                lane.leaving.trimToSize();
            }
            if (isIn(lane, extent)) {
                final long plannedAt = entries.get(extent) & ((1L << PLANNED_AT_BITS) - 1);
                remove(extent);
                return new Entry(extent, plannedAt);
            }
        }
        return null;
    }

    private void count(final Lane lane, final int sign) {
        occupiedLanes -= lane.size > 0 ? 1 : 0;
        lane.size += sign;
        occupiedLanes += lane.size > 0 ? 1 : 0;
        if (lane.size == 0) {
            lane.arrived = new LongArrayList();
            lane.leaving = new LongArrayList();
        }
        final Group group = lane.group;
        unrecoverable += group.cause == Cause.UNRECOVERABLE ? sign : 0;
        failing += group.cause == Cause.FAILING ? sign : 0;
        if (!group.isMove) {
            missing[Math.min(group.redundancyLeft, missing.length - 1)] += sign;
            refused += group.cause == Cause.REFUSED || group.cause == Cause.UNRECOVERABLE ? sign : 0;
            slotsNeeded += (long) sign * group.slots;
        }
    }
}

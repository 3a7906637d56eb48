package io.stowage.client.space;

import io.stowage.codecs.Provision;
import io.stowage.codecs.Reason;
import io.stowage.codecs.Tier;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;
import org.agrona.collections.Hashing;
import org.agrona.collections.Long2ObjectHashMap;
import org.agrona.collections.LongArrayList;
import org.jspecify.annotations.Nullable;

/**
 * Picks the segments that balance moves, and puts them in the {@link RepositionQueue}. The server says how many bytes should leave which chunk, and chooses each
 * destination; {@link ExtentListener#onReposition} tells which move may begin, and {@link ExtentProtocol#endReposition(Reposition, boolean)} ends it.
 *
 * <ul>
 *   <li>A few segments of each chunk wait at a time; the server's slots bound how many run.
 *   <li>One segment of an extent moves at a time, so that each is placed beside the one before.
 *   <li>A segment that is refused gives its turn to another. Each is tried once a plan, and each plan tries them in another order.
 *   <li>Replicas on their attached node are tried last.
 *   <li>A segment that was moved stays where it is while the run lasts.
 * </ul>
 *
 * <p>With {@link ExtentProtocol#reportSpread} it also repairs poor spread, before balance: it moves a segment wherever the topology offers a chunk on which that
 * would share a failure domain with fewer of its siblings. Such moves are {@link Reposition#isForSpread}, and begin and end like the others.
 * Next come the moves that bring a replica to the node to which its extent is {@link ExtentIndex#attach attached}; they are {@link Reposition#isForLocality}.
 *
 * <p>Allocates only while there is something to move. Not thread-safe.
 */
public final class MovePicker {
    /** Moves off one chunk that wait for their turn. */
    private static final int WAITING = 4;

    /** After so many refusals in a row, a chunk rests until the next plan. */
    private static final int REFUSALS = 32;

    /** The same of copies that fail: each costs I/O, and keeps space until the next report. */
    private static final int FAILURES = 4;

    /** The server does not tell when a run ends: it counts as ended after so many plans in which nothing was picked or under way. */
    private static final int IDLE_PLANS = 10;

    private static final int LOOKS_PER_POLL = 256;

    private record Place(int chunk, Tier tier) {}

    private record Segment(long extent, int chunk) {}

    /** What should leave a tier of a chunk in one plan. */
    private static final class Quota {
        private final Place place;
        private long leftBytes;

        /** Those before {@link #untried} have not had their turn. Null until they are needed. */
        private long @Nullable [] extents;

        /** The pages of the first round. Null until they are needed. */
        private @Nullable Iterator<long[]> pages;

        /** Local replicas that the first round has passed over; null in the second round. */
        private @Nullable LongArrayList local = new LongArrayList();

        private int untried = Integer.MAX_VALUE;
        private int waiting;
        private int refusals;
        private int failures;
        private boolean isClosed;
        private boolean isDue;

        private Quota(final Place place) {
            this.place = place;
        }

        private boolean wantsMore() {
            return !isClosed && leftBytes > 0 && untried > 0 && waiting < WAITING;
        }
    }

    /** A move that waits or runs. */
    private final class BalanceMove implements Pick {
        private final Quota quota;
        private final long extent;
        private final long bytes;
        private final Reposition move;
        private boolean isWithdrawn;

        private BalanceMove(final Quota quota, final long extent, final long bytes, final Reposition move) {
            this.quota = quota;
            this.extent = extent;
            this.bytes = bytes;
            this.move = move;
        }

        @Override
        public boolean isWithdrawn() {
            return isWithdrawn;
        }

        private void withdraw() {
            isWithdrawn = true;
            queue.remove(move);
        }

        @Override
        public void onGranted() {
            quota.waiting--;
            quota.refusals = 0;
            schedule(quota);
        }

        /** The server has counted its bytes either way. */
        @Override
        public void onEnded(final boolean succeeded) {
            picks.remove(extent);
            if (succeeded) {
                quota.failures = 0;
                isReportDue |= SpaceClass.provision(move.spaceClass()) == Provision.THIN;
                moved.add(new Segment(extent, move.destination()));
            } else if (++quota.failures >= FAILURES) {
                close(quota);
            }
        }

        @Override
        public void onDropped() {
            picks.remove(extent);
            quota.waiting--;
            quota.leftBytes += bytes;
            if (move.reason() == Reason.NOTHING_TO_BALANCE
                    || (move.reason() == Reason.REPLICA_IS_LOCAL && quota.local == null)
                    || ++quota.refusals >= REFUSALS) {
                close(quota);
            }
            schedule(quota);
        }
    }

    private final MovableSegments segments;
    private final RepositionQueue queue;
    private final SpaceReport report;
    private final LongSupplier extentBytes;
    private final Map<Place, Quota> quotas = new HashMap<>();
    private final ArrayDeque<Quota> due = new ArrayDeque<>();
    private final Long2ObjectHashMap<BalanceMove> picks = new Long2ObjectHashMap<>();

    /** Where this run has put segments. */
    private final Set<Segment> moved = new HashSet<>();

    private long plan;
    private int idlePlans;
    private boolean isReportDue;
    private @Nullable SpreadMonitor monitor;

    /** By {@link Goal}; none without a monitor. */
    private GoalPicker[] goals = {};

    MovePicker(
            final MovableSegments segments,
            final RepositionQueue queue,
            final SpaceReport report,
            final LongSupplier extentBytes) {
        this.segments = segments;
        this.queue = queue;
        this.report = report;
        this.extentBytes = extentBytes;
    }

    /**
     * Takes back the move of an extent that was deleted or needs a repair; another segment is picked in its place. One that has been asked for may still be granted.
     *
     * @param extent id; nothing happens where no move of it waits.
     */
    public void withdraw(final long extent) {
        final BalanceMove pick = picks.get(extent);
        if (pick != null) {
            pick.withdraw();
        }
        for (final GoalPicker picker : goals) {
            picker.withdraw(extent);
        }
    }

    void repairSpread(final SpreadMonitor newMonitor) {
        monitor = newMonitor;
        goals = Arrays.stream(Goal.values())
                .map(goal -> new GoalPicker(goal, newMonitor, segments, queue, this::isPicked, extentBytes))
                .toArray(GoalPicker[]::new);
    }

    private boolean isPicked(final long extent) {
        for (final GoalPicker picker : goals) {
            if (picker.isPicked(extent)) {
                return true;
            }
        }
        return picks.containsKey(extent);
    }

    int movedForSpread(final int pool, final int tier) {
        return monitor == null ? 0 : goals[Goal.SPREAD.ordinal()].moved(pool, tier);
    }

    /** What is left of the plan before is void. */
    void onPlan(final long number) {
        plan = number;
        idlePlans = picks.isEmpty() ? Math.min(IDLE_PLANS, idlePlans + 1) : 0;
        if (idlePlans == IDLE_PLANS) {
            moved.clear();
        }
        if (!quotas.isEmpty() || !picks.isEmpty()) {
            quotas.values().forEach(MovePicker::close);
            quotas.clear();
            List.copyOf(picks.values()).forEach(BalanceMove::withdraw);
        }
    }

    void onMoves(final int chunk, final Tier tier, final long bytes) {
        final Quota quota = quotas.computeIfAbsent(new Place(chunk, tier), Quota::new);
        quota.leftBytes += bytes;
        schedule(quota);
    }

    int poll(final long nowNs) {
        int work = 0;
        for (final GoalPicker picker : goals) {
            work += picker.poll(nowNs);
        }
        return work + pickForBalance();
    }

    /** Reads one page at most: that may be all extents of a chunk. */
    private int pickForBalance() {
        int looks = 0;
        boolean hasListed = false;
        while (!due.isEmpty() && looks < LOOKS_PER_POLL) {
            final Quota quota = due.element();
            if (!quota.wantsMore()) {
                due.remove().isDue = false;
            } else if (quota.extents != null) {
                pick(quota, draw(quota, quota.extents));
                advance(quota);
            } else if (hasListed) {
                break;
            } else {
                quota.pages = quota.pages == null ? segments.pagesOn(quota.place.chunk) : quota.pages;
                quota.extents = quota.pages.next();
                quota.untried = quota.extents.length;
                advance(quota);
                hasListed = true;
            }
            looks++;
        }
        if (isReportDue && picks.isEmpty() && due.isEmpty()) {
            // Until it is reported, a thin segment counts twice where it has arrived: as reserved and as measured. The
            // next plan should not see that.
            isReportDue = false;
            report.want();
        }
        return looks;
    }

    /** After the last extent of a page comes the next page, and then the second round. */
    private static void advance(final Quota quota) {
        if (quota.untried == 0 && quota.pages != null && quota.pages.hasNext()) {
            quota.extents = null;
            quota.untried = Integer.MAX_VALUE;
        } else if (quota.untried == 0 && quota.local != null) {
            quota.extents = quota.local.toLongArray();
            quota.untried = quota.extents.length;
            quota.local = null;
        }
    }

    /** One step of a Fisher-Yates shuffle. */
    private long draw(final Quota quota, final long[] extents) {
        final int seed = Hashing.hash(Hashing.compoundKey(Hashing.hash(plan) + quota.place.chunk, quota.untried));
        final int index = Math.floorMod(seed, quota.untried);
        final long extent = extents[index];
        extents[index] = extents[--quota.untried];
        return extent;
    }

    private void pick(final Quota quota, final long extent) {
        final int chunk = quota.place.chunk;
        if (isPicked(extent) || moved.contains(new Segment(extent, chunk))) {
            return;
        }
        if (quota.local != null && monitor != null && monitor.isLocal(extent, chunk)) {
            quota.local.addLong(extent);
            return;
        }
        final Reposition move = segments.move(extent, chunk);
        if (move == null || SpaceClass.tier(move.spaceClass()) != quota.place.tier) {
            return;
        }
        final long bytes = move.nominalBytes(extentBytes.getAsLong());
        // Moving it would miss the quota by more than leaving it.
        if (bytes / 2 > quota.leftBytes) {
            return;
        }
        queue.add(move.forBalance());
        final BalanceMove pick = new BalanceMove(quota, extent, bytes, move);
        move.pick = pick;
        picks.put(extent, pick);
        quota.leftBytes -= bytes;
        quota.waiting++;
        idlePlans = 0;
    }

    private void schedule(final Quota quota) {
        if (!quota.isDue && quota.wantsMore()) {
            quota.isDue = true;
            due.add(quota);
        }
    }

    private static void close(final Quota quota) {
        quota.isClosed = true;
        quota.extents = null;
        quota.pages = null;
    }
}

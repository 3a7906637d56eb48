package io.stowage.client.space;

import io.stowage.client.space.internal.ManagerProtocol;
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
 * Chooses the segments to move for balancing, and adds them to the {@link RepositionQueue}. The server decides how many
 * bytes should leave each chunk, and chooses the destinations. {@link ExtentListener#onReposition} is called when a
 * move may start, and {@link ManagerProtocol#endReposition(Reposition, boolean)} ends it.
 *
 * <ul>
 *   <li>Only a few segments of each chunk are queued at a time; the server's slots limit how many moves run.
 *   <li>Only one segment of an extent moves at a time, so that each placement takes the previous one into account.
 *   <li>If a segment is refused, another is tried. Each is tried once per plan, in an order that differs between plans.
 *   <li>Replicas on the node where their volume is attached are tried last.
 *   <li>A segment is not moved twice in one balancing run.
 * </ul>
 *
 * <p>With {@link ManagerProtocol#reportSpread}, two other kinds of moves take priority over balancing, and start and end
 * in the same way. {@link Reposition#isForSpread Spread moves} come first: they take a segment to a chunk where it
 * shares a failure domain with fewer of its siblings. {@link Reposition#isForLocality Locality moves} follow: they
 * bring a replica to the node to which its extent is {@link ExtentIndex#attach attached}.
 *
 * <p>Allocates only while there is something to move. Not thread-safe.
 */
final class MovePicker {
    /** The maximum number of queued moves off one tier of a chunk. */
    private static final int MAX_WAITING = 4;

    /** The number of consecutive refusals after which a chunk is skipped until the next plan. */
    private static final int MAX_REFUSALS = 32;

    /**
     * The number of consecutive failed copies after which a chunk is skipped until the next plan. Each failure costs
     * I/O, and holds space until the next report.
     */
    private static final int MAX_FAILURES = 4;

    /**
     * The number of consecutive balance plans without a move after which balancing counts as finished, so that moved
     * segments may move again. The server does not announce the end.
     */
    private static final int IDLE_PLANS = 10;

    private static final int CHECKS_PER_POLL = 32;

    private record ChunkTier(int chunk, Tier tier) {}

    private record Segment(long extent, int chunk) {}

    /** The bytes that one plan wants moved off one tier of a chunk, and the progress of choosing segments for them. */
    private static final class Quota {
        private final ChunkTier chunkTier;
        private long leftBytes;

        /**
         * The current page of extent ids, of which the first {@link #untried} have not been tried yet. Null until
         * needed.
         */
        private long @Nullable [] extents;

        /**
         * An iterator over the pages of the chunk's extent ids, from which segments to move are chosen. Null until
         * needed.
         */
        private @Nullable Iterator<long[]> pages;

        /**
         * The extents skipped in the first round because their replica here is on the node that uses the volume; null
         * in the second round, which tries them.
         */
        private @Nullable LongArrayList local = new LongArrayList();

        private int untried = Integer.MAX_VALUE;
        private int waiting;
        private int refusals;
        private int failures;
        private boolean isClosed;
        private boolean isDue;

        private Quota(final ChunkTier chunkTier) {
            this.chunkTier = chunkTier;
        }

        private boolean wantsMore() {
            return !isClosed && leftBytes > 0 && untried > 0 && waiting < MAX_WAITING;
        }
    }

    /** A balance move that is queued or running. */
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

        /**
         * Ends a balance move. After a success, keeps the segment from moving again until balancing has finished; after
         * several failures in a row, chooses no more moves off that tier of its chunk until the next plan. A failed
         * move's bytes still count as moved, because the server has counted them.
         */
        @Override
        public void onEnded(final boolean succeeded) {
            picks.remove(extent);
            if (succeeded) {
                quota.failures = 0;
                isReportDue |= SpaceClass.provision(move.spaceClass()) == Provision.THIN;
                moved.add(new Segment(extent, move.destination()));
            } else if (++quota.failures >= MAX_FAILURES) {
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
                    || ++quota.refusals >= MAX_REFUSALS) {
                close(quota);
            }
            schedule(quota);
        }
    }

    private final MovableSegments segments;
    private final RepositionQueue queue;
    private final SpaceReport report;
    private final LongSupplier extentBytes;
    private final Map<ChunkTier, Quota> quotas = new HashMap<>();
    private final ArrayDeque<Quota> due = new ArrayDeque<>();
    private final Long2ObjectHashMap<BalanceMove> picks = new Long2ObjectHashMap<>();

    /**
     * The segments moved since balancing last started, at their new chunks. They are not moved again until it has
     * finished.
     */
    private final Set<Segment> moved = new HashSet<>();

    private long plan;
    private int idlePlans;
    private long spreadMovesAtPlan;
    private boolean isReportDue;
    private @Nullable SpreadMonitor monitor;

    /** The picker for each {@link Goal}, by ordinal; empty without a spread monitor. */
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
     * Cancels the queued move of an extent, for example because it was deleted or needs repair. Another segment is
     * chosen instead. A move that has already been requested from the server may still be granted.
     *
     * @param extent the extent id; ignored if the extent has no queued move.
     */
    void withdraw(final long extent) {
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

    /**
     * Starts the balance plan with the given number. Discards the bytes still to move under the previous plan, and
     * withdraws its queued moves; running moves continue.
     */
    void onPlan(final long number) {
        plan = number;
        final long spreadMoves = monitor == null ? 0 : goals[Goal.SPREAD.ordinal()].movedInAll();
        if (!picks.isEmpty()) {
            idlePlans = 0;
        } else if (spreadMoves == spreadMovesAtPlan) {
            // Balance waits for spread repair, so a plan without moves does not show its end until that has ended too.
            idlePlans = Math.min(IDLE_PLANS, idlePlans + 1);
        }
        spreadMovesAtPlan = spreadMoves;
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
        final Quota quota = quotas.computeIfAbsent(new ChunkTier(chunk, tier), Quota::new);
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

    /**
     * Chooses and queues balance moves for a bounded number of steps, and returns the number of steps. Reads at most
     * one page of extent ids per call, because a page may cover a whole chunk. Schedules a space report once all moves
     * have ended, if any moved a thin segment.
     */
    private int pickForBalance() {
        int checks = 0;
        boolean hasListed = false;
        while (!due.isEmpty() && checks < CHECKS_PER_POLL) {
            final Quota quota = due.element();
            if (!quota.wantsMore()) {
                due.remove().isDue = false;
            } else if (quota.extents != null) {
                pick(quota, draw(quota, quota.extents));
                advance(quota);
            } else if (hasListed) {
                break;
            } else {
                quota.pages = quota.pages == null ? segments.pagesOn(quota.chunkTier.chunk) : quota.pages;
                quota.extents = quota.pages.next();
                quota.untried = quota.extents.length;
                advance(quota);
                hasListed = true;
            }
            checks++;
        }
        if (isReportDue && picks.isEmpty() && due.isEmpty()) {
            // Until it is reported, a moved thin segment counts twice at its destination: as reserved and as measured.
            // Report now, so that this does not distort the next plan.
            isReportDue = false;
            report.schedule();
        }
        return checks;
    }

    /**
     * Advances one chunk's search for segments to move, whose state is {@code quota}, if all extents of its current
     * page have been tried. It goes to the next page or, after the last, to the replicas that were skipped because they
     * are on their volume's node.
     */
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

    /**
     * Removes and returns a pseudo-random id from the first {@code quota.untried} entries of {@code extents}, by one
     * step of a Fisher-Yates shuffle.
     */
    private long draw(final Quota quota, final long[] extents) {
        final int seed = Hashing.hash(Hashing.compoundKey(Hashing.hash(plan) + quota.chunkTier.chunk, quota.untried));
        final int index = Math.floorMod(seed, quota.untried);
        final long extent = extents[index];
        extents[index] = extents[--quota.untried];
        return extent;
    }

    private void pick(final Quota quota, final long extent) {
        final int chunk = quota.chunkTier.chunk;
        if (isPicked(extent) || moved.contains(new Segment(extent, chunk))) {
            return;
        }
        if (quota.local != null && monitor != null && monitor.isLocal(extent, chunk)) {
            quota.local.addLong(extent);
            return;
        }
        final Reposition move = segments.move(extent, chunk);
        if (move == null || SpaceClass.tier(move.spaceClass()) != quota.chunkTier.tier) {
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

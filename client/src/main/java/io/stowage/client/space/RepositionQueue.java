package io.stowage.client.space;

import io.stowage.client.ExtentManagerClient;
import io.stowage.client.space.Reposition.State;
import io.stowage.client.space.Reposition.Wait;
import io.stowage.client.space.internal.KeeperChannel;
import io.stowage.client.space.internal.RepositionRequest;
import io.stowage.codecs.CopyLimitKind;
import io.stowage.codecs.EmHeartbeatEncoder;
import io.stowage.codecs.Reason;
import io.stowage.codecs.RepositionKind;
import io.stowage.codecs.ReserveForRepositionReplyDecoder;
import io.stowage.codecs.ResultCode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import org.agrona.collections.Int2ObjectHashMap;
import org.agrona.collections.Long2ObjectHashMap;

/**
 * A priority queue of segments to rebuild or move, which requests destinations and slots (per-chunk concurrency
 * permits) for them from the server. A segment that gets no slot is set aside, and requested again as soon as the
 * server announces a free slot at one of its sources. Blocked segments therefore do not delay those that could run.
 *
 * <p>Rebuilds come first, then ordinary moves, then moves {@link Reposition#forSpread for spread},
 * {@link Reposition#forLocality for locality} and {@link Reposition#forBalance for balance}. Within each kind, the
 * order is by least remaining redundancy, then by highest volume priority, then by arrival.
 *
 * <p>{@link ExtentListener#onReposition} is called for each copy that may start; end it with
 * {@link ExtentManagerClient#endReposition(Reposition, boolean)}. Not thread-safe.
 */
public final class RepositionQueue {
    /** The maximum number of segments in one request. */
    private static final int BATCH = 64;

    /**
     * How many segments are requested beyond the number of slots freed at a chunk. The first ones may lack a slot at
     * another chunk, especially with erasure codes, which need many at once; the rest then wait for the chunk's next
     * free slot.
     */
    private static final int LOOK_AHEAD = 4;

    /**
     * The number of refused segments of each kind that are retried periodically, in case an event about free slots was
     * lost.
     */
    private static final int RETRIES = 16;

    private static final long RETRY_NS = TimeUnit.SECONDS.toNanos(1);

    /**
     * The number of low bits of the sort key that hold the arrival sequence. Above them, from the most significant:
     * rank, remaining redundancy and volume priority.
     */
    private static final int AGE_BITS = 44;

    /** The number of free slots (permits to run a copy) that the server has announced for a chunk. */
    private record Freed(int chunk, int slots) {}

    /**
     * The rebuilds or moves in one unanswered request. {@code chunk} is the chunk whose newly free slots (concurrency
     * permits) triggered it, or 0 for an ordinary request for the next segments in the queue.
     */
    private record InFlightBatch(List<Reposition> items, int chunk) {}

    private final ExtentListener listener;
    private final RequestStates requests;
    private final RunningRepositions running;
    private final int maxItems;
    private final RepositionRequest request = new RepositionRequest();

    /** The segments that are ready to be requested, in priority order. */
    private final TreeSet<Reposition> ready = new TreeSet<>(Comparator.comparingLong(each -> each.order));

    /** The segments that are waiting for a slot (a permit to run a copy on a chunk). */
    private final TreeSet<Reposition> blocked = new TreeSet<>(ready.comparator());

    /** The segments that are waiting for a slot (a permit to run a copy), indexed by each of their source chunks. */
    private final Int2ObjectHashMap<TreeSet<Reposition>> blockedAt = new Int2ObjectHashMap<>();

    /** The segments that are waiting for a chunk's state to change. */
    private final ParkedRepositions parked = new ParkedRepositions();

    /** The refused rebuilds that are retried periodically, for example for lack of space, in order of refusal. */
    private final SequencedSet<Reposition> stuck = new LinkedHashSet<>();

    /**
     * The moves that were refused and are retried periodically, for example for lack of space. They are kept
     * separately, so that a drain without free space does not use up the retries of rebuilds.
     */
    private final SequencedSet<Reposition> stuckMoves = new LinkedHashSet<>();

    private final Long2ObjectHashMap<InFlightBatch> inFlight = new Long2ObjectHashMap<>();

    /**
     * Unprocessed announcements of free slots. It is a set, so that duplicates do not accumulate while the concurrency
     * limit is reached.
     */
    private final SequencedSet<Freed> freed = new LinkedHashSet<>();

    /**
     * The number of missing segments, including those being rebuilt, by their extent's remaining redundancy: 0, 1, and
     * 2 or more.
     */
    private final int[] missing = new int[3];

    /** The number of missing segments, by what they are waiting for. */
    private final int[] waiting = new int[Wait.values().length];

    private final ActiveRebuilds rebuilds = new ActiveRebuilds();

    private KeeperChannel.Backlog backlog = KeeperChannel.Backlog.NONE;
    private int maxRunning = Integer.MAX_VALUE;
    private CopyLimitKind limitKind = CopyLimitKind.FIXED;

    /** The number of copies that are running, or are requested and may start soon. */
    private int activeCount;

    private int unrecoverable;
    private int inOtherTier;
    private long slotsNeeded;
    private long added;
    private boolean isHeadRequestInFlight;

    /** Whether the keeper is about to add segments, which may be more urgent than those at the head. */
    private boolean isFilling;

    private boolean isRetryScheduled;
    private long retryAtNs;

    RepositionQueue(
            final ExtentListener listener,
            final RequestStates requests,
            final RunningRepositions running,
            final int maxItems) {
        this.listener = listener;
        this.requests = requests;
        this.running = running;
        this.maxItems = Math.min(BATCH, maxItems);
    }

    /**
     * Limits how many copies from this queue run concurrently. The others are not requested yet, so they hold neither
     * slots nor space.
     *
     * @param segments the limit, at least 1. By default, only the server's slots limit the copies.
     */
    public void maxRunning(final int segments) {
        if (segments < 1) {
            throw new IllegalArgumentException(
                    "the number of concurrent repositions must be at least 1, found " + segments);
        }
        maxRunning = segments;
    }

    /**
     * Says whether the application raises the limit of {@link #maxRunning(int)} by itself while that raises the
     * throughput. This affects only heartbeats: the server does not warn about the slots that such a limit leaves unused.
     *
     * @param isAdaptive false by default.
     */
    void adaptsMaxRunning(final boolean isAdaptive) {
        limitKind = isAdaptive ? CopyLimitKind.ADAPTIVE : CopyLimitKind.FIXED;
    }

    /**
     * Sets how many queued rebuilds, refused by the server, the application is instead handling by moving the whole
     * extent to the other tier. This affects only heartbeats, which count them as missing but not as waiting for space.
     *
     * @param segments the number of such rebuilds; 0 by default.
     */
    void rebuildingInOtherTier(final int segments) {
        inOtherTier = segments;
    }

    /**
     * Adds a rebuild or move to the queue.
     *
     * @param segment a reposition that is neither queued nor running.
     */
    public void add(final Reposition segment) {
        if (segment.state != State.IDLE) {
            throw new IllegalArgumentException("the segment is " + segment.state + " already; add it once");
        }
        final long rank = segment.rank();
        final long urgency = (long) segment.redundancyLeft() << Byte.SIZE | (0xFF - segment.volumePriority());
        segment.order = ((rank << (2 * Byte.SIZE)) | urgency) << AGE_BITS | ++added;
        segment.refusal = ResultCode.OK;
        segment.hasWaitedForSlot = false;
        segment.state = State.WAITING;
        ready.add(segment);
        count(segment, 1);
        rebuilds.set(segment, true);
    }

    /**
     * Counts a segment as missing without requesting its rebuild, for example during the backoff after a failed copy.
     * To resume, {@link #remove} it and {@link #add} it again.
     *
     * @param segment a reposition that is neither queued nor running.
     */
    public void postpone(final Reposition segment) {
        add(segment);
        ready.remove(segment);
        segment.state = State.REFUSED;
        waitFor(segment, Wait.APPLICATION);
        rebuilds.set(segment, false);
    }

    /**
     * Removes a waiting rebuild or move, for example because its extent was deleted or is no longer degraded.
     *
     * @param segment the reposition to remove.
     * @return false if it is not waiting: it is not queued, is running, or has been requested and may start soon.
     */
    public boolean remove(final Reposition segment) {
        if (segment.state != State.WAITING && segment.state != State.REFUSED) {
            return false;
        }
        take(segment);
        onEnd(segment, false);
        return true;
    }

    /**
     * {@return the number of queued rebuilds and moves that the server has not granted yet, including requested and
     * refused ones, but not those passed to {@link #postpone}}
     */
    public int size() {
        return ready.size()
                + blocked.size()
                + stuck.size()
                + stuckMoves.size()
                + parked.size()
                + inFlight.values().stream().mapToInt(each -> each.items.size()).sum();
    }

    /**
     * {@return the number of queued segments that were refused for lack of a slot (a permit to run a copy on a chunk)
     * and are waiting for one}
     */
    public int waitingForSlots() {
        return blocked.size();
    }

    /**
     * Writes the rebuild backlog into a heartbeat: the unfinished rebuilds by remaining redundancy, how many wait for
     * slots (concurrency permits) or for anything else, and the slots that all of them need. Also writes the number of
     * unrecoverable segments, and why the queue itself holds rebuilds back.
     */
    void encode(final EmHeartbeatEncoder heartbeat) {
        final boolean isLimited = maxRunning != Integer.MAX_VALUE;
        heartbeat
                .missingAtRisk(missing[0] + backlog.atRisk())
                .missingOneLeft(missing[1] + backlog.oneLeft())
                .missingMoreLeft(missing[2] + backlog.moreLeft())
                .waitingForSlot(waiting[Wait.SLOT.ordinal()])
                .waitingForSpace(Math.max(0, waiting[Wait.SPACE.ordinal()] + backlog.waitingForSpace() - inOtherTier))
                .slotsNeeded(slotsNeeded + backlog.slotsNeeded())
                .unrecoverable(unrecoverable + backlog.unrecoverable())
                .copyLimitKind(isLimited ? limitKind : CopyLimitKind.UNLIMITED)
                .copyLimit(isLimited ? maxRunning : 0)
                .postponed((long) waiting[Wait.APPLICATION.ordinal()] + backlog.postponed() + inOtherTier);
    }

    void backlog(final KeeperChannel.Backlog counts) {
        backlog = counts;
    }

    void filling(final boolean isFilling) {
        this.isFilling = isFilling;
    }

    ActiveRebuilds rebuilds() {
        return rebuilds;
    }

    /** Returns whether any rebuild is queued, postponed, running or in a keeper's backlog. Moves do not count. */
    boolean isAnyMissing() {
        return missing[0] + missing[1] + missing[2] > 0 || backlog.slotsNeeded() > 0;
    }

    private void count(final Reposition segment, final int sign) {
        if (segment.kind() == RepositionKind.RECOVER) {
            missing[Math.min(segment.redundancyLeft(), missing.length - 1)] += sign;
            slotsNeeded += (long) sign * segment.slots();
        }
    }

    private void waitFor(final Reposition segment, final Wait what) {
        if (segment.kind() == RepositionKind.RECOVER) {
            waiting[segment.waitsFor.ordinal()]--;
            waiting[what.ordinal()]++;
        }
        segment.waitsFor = what;
    }

    /**
     * Makes a finished or removed rebuild or move idle, and subtracts it from the counts of running copies and of
     * missing and unrecoverable segments. Notifies the picker that chose it, if any.
     */
    void onEnd(final Reposition segment, final boolean succeeded) {
        activeCount -= segment.state == State.RUNNING ? 1 : 0;
        leave(segment, succeeded);
        waitFor(segment, Wait.NOTHING);
        reason(segment, Reason.NONE);
        count(segment, -1);
        rebuilds.set(segment, false);
    }

    private static void leave(final Reposition segment, final boolean succeeded) {
        final Pick pick = segment.pick;
        if (pick != null && segment.state == State.RUNNING) {
            pick.onEnded(succeeded);
        } else if (pick != null) {
            pick.onDropped();
        }
        segment.pick = null;
        segment.state = State.IDLE;
    }

    /**
     * Stores why the rebuild or move of a segment was refused, and updates the count of unrecoverable segments. Returns
     * true if it has just become one: the reason has changed to {@code SOURCES_LOST}, and it is not a balance, spread
     * or locality move.
     */
    private boolean reason(final Reposition segment, final Reason reason) {
        final int change = (isLost(segment, reason) ? 1 : 0) - (isLost(segment, segment.reason) ? 1 : 0);
        segment.reason = reason;
        unrecoverable += change;
        return change > 0;
    }

    private static boolean isLost(final Reposition segment, final Reason reason) {
        return reason == Reason.SOURCES_LOST && !segment.isOptional();
    }

    int poll(final long nowNs) {
        if (inFlight.isEmpty()
                && ready.isEmpty()
                && blocked.isEmpty()
                && stuck.isEmpty()
                && stuckMoves.isEmpty()
                && parked.size() == 0) {
            return 0;
        }
        if (!isRetryScheduled || nowNs - retryAtNs >= 0) {
            isRetryScheduled = true;
            retryAtNs = nowNs + RETRY_NS;
            retry();
        }
        int sent = 0;
        while (batchLimit() > 0 && !freed.isEmpty() && requestForFreedSlots(freed.getFirst(), nowNs)) {
            freed.removeFirst();
            sent++;
        }
        if (batchLimit() > 0
                && !isHeadRequestInFlight
                && !isFilling
                && !ready.isEmpty()
                && sendRequest(first(ready, batchLimit()), 0, nowNs)) {
            isHeadRequestInFlight = true;
            sent++;
        }
        return sent;
    }

    /**
     * Returns the maximum number of segments for the next request: the batch size or, if lower, the
     * {@link #maxRunning(int)} limit minus the running and requested copies. It can be 0 or negative.
     */
    private int batchLimit() {
        return Math.min(maxItems, maxRunning - activeCount);
    }

    /**
     * Makes a limited number of refused rebuilds and moves ready to be requested again: the most urgent of those that
     * wait for a concurrency permit, and those refused longest ago for reasons such as lack of space. Those that wait
     * for a chunk to change state are requeued if it may have.
     */
    private void retry() {
        // With a low concurrency limit, requests are small, and more retries would crowd out the other segments.
        final int retries = Math.min(RETRIES, maxRunning);
        for (final Reposition each : first(blocked, retries)) {
            take(each);
            requeue(each);
        }
        requeue(stuck, retries);
        requeue(stuckMoves, retries);
        parked.wake(this::requeue);
    }

    private void requeue(final SequencedSet<Reposition> from, final int count) {
        for (int i = Math.min(count, from.size()); i > 0; i--) {
            requeue(from.removeFirst());
        }
    }

    private void requeue(final Reposition segment) {
        segment.state = State.WAITING;
        ready.add(segment);
    }

    void onChunkChanged(final int chunk) {
        parked.onChunkChanged(chunk);
    }

    void onDisconnected() {
        parked.onDisconnected();
    }

    void onSlotsFreed(final int chunk, final int slots) {
        if (!blocked.isEmpty()) {
            freed.add(new Freed(chunk, slots));
        }
    }

    /**
     * Requests copies that were waiting for a slot (a concurrency permit), now that a chunk has free ones. Takes those
     * that can read from that chunk or, if there are none, the most urgent of all. Returns true if a request was sent
     * or no copy waits; false if it cannot be sent now or must yield to a more urgent copy.
     */
    private boolean requestForFreedSlots(final Freed atChunk, final long nowNs) {
        final TreeSet<Reposition> readable = blockedAt.get(atChunk.chunk);
        final List<Reposition> items =
                first(readable == null ? blocked : readable, Math.min(batchLimit(), atChunk.slots + LOOK_AHEAD));
        return items.isEmpty() || (!yieldsToReady(items.getFirst()) && sendRequest(items, atChunk.chunk, nowNs));
    }

    /**
     * Returns whether a copy that waits for a concurrency permit must let a strictly more urgent, not yet requested one
     * go first. Always false unless {@link #maxRunning(int)} has set a limit, under which copies compete even if they
     * use different chunks.
     */
    private boolean yieldsToReady(final Reposition segment) {
        return maxRunning != Integer.MAX_VALUE
                && !ready.isEmpty()
                && ready.first().order >> AGE_BITS < segment.order >> AGE_BITS;
    }

    /**
     * Returns up to {@code count} leading elements of a set without removing them, stopping at the first with a
     * different priority class or remaining redundancy. If all extent managers start together, the server then sees the
     * most urgent requests of each before any others.
     */
    private static List<Reposition> first(final Set<Reposition> from, final int count) {
        final List<Reposition> items = new ArrayList<>(Math.min(count, from.size()));
        for (final Reposition each : from) {
            if (items.size() == count || (!items.isEmpty() && !each.isAsUrgentAs(items.getFirst()))) {
                break;
            }
            items.add(each);
        }
        return items;
    }

    private boolean sendRequest(final List<Reposition> items, final int chunk, final long nowNs) {
        request.clear(items.getFirst().kind());
        for (final Reposition each : items) {
            each.writeTo(request);
        }
        final long correlationId = requests.reserve(RequestKind.REPOSITION, request, nowNs);
        if (correlationId < 0) {
            return false;
        }
        for (final Reposition each : items) {
            take(each);
            each.state = State.ASKED;
        }
        inFlight.put(correlationId, new InFlightBatch(items, chunk));
        activeCount += items.size();
        return true;
    }

    /**
     * Removes a rebuild or move from the set in which it waits to be requested or retried. Heartbeats still count a
     * refused one as waiting, or the server would mistake each retry for progress and suspend balance.
     */
    private void take(final Reposition segment) {
        if (segment.state == State.WAITING) {
            ready.remove(segment);
        } else if (blocked.remove(segment)) {
            for (final int source : segment.readable()) {
                final TreeSet<Reposition> atChunk = blockedAt.get(source);
                if (atChunk != null && atChunk.remove(segment) && atChunk.isEmpty()) {
                    blockedAt.remove(source);
                }
            }
        } else if (!parked.remove(segment)) {
            stuckSetFor(segment).remove(segment);
        }
    }

    private SequencedSet<Reposition> stuckSetFor(final Reposition segment) {
        return segment.kind() == RepositionKind.RECOVER ? stuck : stuckMoves;
    }

    boolean owns(final long correlationId) {
        return inFlight.containsKey(correlationId);
    }

    /**
     * Handles the reply to one of the queue's requests: starts the granted copies, whose destinations are already in
     * the ledger, and sets aside or drops the refused ones. {@code version} is the space version of the request.
     */
    void onReply(final long correlationId, final long version, final ReserveForRepositionReplyDecoder reply) {
        final InFlightBatch request = end(correlationId);
        boolean isAllGranted = true;
        int item = 0;
        for (final ReserveForRepositionReplyDecoder.ItemsDecoder items = reply.items(); items.hasNext(); ) {
            items.next();
            final Reposition segment = request.items.get(item++);
            if (segment.kind() == RepositionKind.MIGRATE && !hasSpace(segment.refusal) && hasSpace(items.result())) {
                // This move has found space again. A whole drain may have been blocked for the same reason, so requeue
                // more moves now instead of waiting for the periodic retry.
                requeue(stuckMoves, 2);
            }
            segment.refusal = items.result();
            rebuilds.set(segment, true);
            final boolean isNewlyLost = reason(segment, items.reason());
            if (segment.refusal == ResultCode.OK) {
                waitFor(segment, Wait.NOTHING);
                segment.granted(version, items);
                activeCount++;
                if (segment.number <= 0) {
                    // The server assigns no reposition numbers at feature level 1.
                    segment.number = running.addWithLocalNumber(
                            segment.version(), segment.destination(), segment.spaceClass(), segment.grantedBytes);
                }
                if (segment.pick != null) {
                    segment.pick.onGranted();
                }
                listener.onReposition(segment);
            } else {
                items.sbeSkip();
                isAllGranted = false;
                if (segment.isOptional() && !mayWait(segment)) {
                    drop(segment);
                    continue;
                }
                refuse(segment);
                if (isNewlyLost) {
                    listener.onUnrecoverable(segment);
                } else if (segment.lacksDestination()) {
                    listener.onNoDestination(segment);
                }
            }
        }
        if (isAllGranted && request.chunk != 0) {
            freed.add(new Freed(request.chunk, 0));
        }
    }

    private static boolean hasSpace(final ResultCode result) {
        return result == ResultCode.OK || result == ResultCode.NO_SLOT;
    }

    private static boolean mayWait(final Reposition move) {
        return move.refusal == ResultCode.NO_SLOT && (move.pick == null || !move.pick.isWithdrawn());
    }

    /**
     * Drops a refused balance, spread or locality move without a retry, and notifies the listener. Its picker will
     * choose another move, or this one again.
     */
    private void drop(final Reposition segment) {
        leave(segment, false);
        listener.onMoveRefused(segment);
    }

    private void refuse(final Reposition segment) {
        segment.state = State.REFUSED;
        waitFor(segment, segment.refusal == ResultCode.NO_SLOT ? Wait.SLOT : Wait.SPACE);
        switch (segment.reason) {
            case UNKNOWN_ZONE -> requeue(segment.preferZone(0));
            // The segment's current chunk is better than any destination, which a retry would not change.
            case MOVE_UPHILL, MOVE_LOWERS_SPREAD -> parked.add(segment);
            default -> {
                switch (segment.refusal) {
                    case NO_SLOT -> block(segment);
                    case NO_SOURCE, UNKNOWN_CHUNK, MALFORMED, CONFLICT -> parked.add(segment);
                    default -> stuckSetFor(segment).add(segment);
                }
            }
        }
    }

    private void block(final Reposition segment) {
        segment.hasWaitedForSlot = true;
        blocked.add(segment);
        for (final int source : segment.readable()) {
            blockedAt
                    .computeIfAbsent(source, chunk -> new TreeSet<>(ready.comparator()))
                    .add(segment);
        }
    }

    /** Schedules a retry for all segments of a request that was refused as a whole or whose outcome is unknown. */
    void onEnded(final long correlationId) {
        for (final Reposition each : end(correlationId).items) {
            each.state = State.REFUSED;
            waitFor(each, Wait.SPACE);
            stuckSetFor(each).add(each);
        }
    }

    private InFlightBatch end(final long correlationId) {
        final InFlightBatch request = inFlight.remove(correlationId);
        activeCount -= request.items.size();
        isHeadRequestInFlight &= request.chunk != 0;
        return request;
    }
}

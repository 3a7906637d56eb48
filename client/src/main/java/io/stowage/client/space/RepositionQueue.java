package io.stowage.client.space;

import io.stowage.client.space.Reposition.State;
import io.stowage.client.space.Reposition.Wait;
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
 * Segments that wait to be rebuilt or moved. Each is asked for in its turn; those that find no free slot wait, and when the server tells that one is free at a
 * chunk, the first of those that can be read there is asked for at once. So none that could run waits for others that cannot.
 *
 * <p>The order: missing segments, then those that are moved, then those {@link Reposition#forSpread for spread} and
 * {@link Reposition#forLocality for locality}, last those {@link Reposition#forBalance for balance}; whose extent may lose the fewest more segments; whose volume matters more; who came first.
 *
 * <p>Each segment that may begin is told by {@link ExtentListener#onReposition}, and ends with {@link ExtentProtocol#endReposition(Reposition, boolean)}. Not thread-safe.
 */
public final class RepositionQueue {
    /** Segments that are asked for at once, in their order. */
    private static final int BATCH = 64;

    /**
     * Where slots are free at a chunk, so many more segments are asked for: the first ones may lack a slot elsewhere, and the last ones wait for the next slot there.
     * An erasure code needs many at once.
     */
    private static final int LOOK_AHEAD = 4;

    /** How many are asked for again where no news of slots came for a while: they may have been lost. */
    private static final int RETRIES = 16;

    private static final long RETRY_NS = TimeUnit.SECONDS.toNanos(1);

    /** Of the order, from the highest: rank, redundancy that is left, priority of the volume, age. */
    private static final int AGE_BITS = 44;

    /** Slots that are free at a chunk, as told. */
    private record Freed(int chunk, int slots) {}

    /** What a request asked for, and at which chunk a slot was free; 0: it was its turn. */
    private record Asked(List<Reposition> items, int chunk) {}

    private final ExtentListener listener;
    private final RequestStates requests;
    private final RunningRepositions running;
    private final int maxItems;
    private final RepositionRequest request = new RepositionRequest();

    /** Those to be asked for in their turn. */
    private final TreeSet<Reposition> line = new TreeSet<>(Comparator.comparingLong(each -> each.order));

    /** Those that wait for a slot. */
    private final TreeSet<Reposition> blocked = new TreeSet<>(line.comparator());

    /** The same, by the chunks from which each can be read. */
    private final Int2ObjectHashMap<TreeSet<Reposition>> blockedAt = new Int2ObjectHashMap<>();

    /** Those that wait for a chunk to change. */
    private final ParkedRepositions parked = new ParkedRepositions();

    /** Missing ones that were refused for another reason, in that order. */
    private final SequencedSet<Reposition> stuck = new LinkedHashSet<>();

    /** The same of moves. They stand apart, so that a drain without room does not take the turns of rebuilds. */
    private final SequencedSet<Reposition> stuckMoves = new LinkedHashSet<>();

    private final Long2ObjectHashMap<Asked> asked = new Long2ObjectHashMap<>();

    /** A set, so that news do not pile up while no more segments may run. */
    private final SequencedSet<Freed> freed = new LinkedHashSet<>();

    /** Segments that are missing, whether or not they are being rebuilt, by how many more their extents may lose; the last ones: several. */
    private final int[] missing = new int[3];

    /** Segments that are missing, by what they wait for. */
    private final int[] waiting = new int[Wait.values().length];

    private final ActiveRebuilds rebuilds = new ActiveRebuilds();

    private int maxRunning = Integer.MAX_VALUE;

    /** Segments that run, or are asked for and so may run soon. */
    private int underWay;

    private int unrecoverable;
    private int inOtherTier;
    private long slotsNeeded;
    private long added;
    private boolean isTurnUnderWay;
    private boolean isTimed;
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
     * Bounds how many segments of this queue run at once. The others are not asked for, so they hold neither slots nor space.
     *
     * @param segments at least 1; default: as many as the server has slots for.
     */
    public void maxRunning(final int segments) {
        if (segments < 1) {
            throw new IllegalArgumentException(
                    "the number of concurrent repositions must be at least 1, found " + segments);
        }
        maxRunning = segments;
    }

    /**
     * Sets how many refused segments are being rebuilt by a conversion to the other tier. They stay in the queue and count as missing, but not as waiting for space.
     *
     * @param segments 0 by default.
     */
    public void rebuildingInOtherTier(final int segments) {
        inOtherTier = segments;
    }

    /**
     * Puts a segment in the queue.
     *
     * @param segment that does not wait or run.
     */
    public void add(final Reposition segment) {
        if (segment.state != State.IDLE) {
            throw new IllegalArgumentException("the segment is " + segment.state + " already; add it once");
        }
        final long rank = segment.rank();
        final long urgency = (long) segment.redundancyLeft() << Byte.SIZE | (0xFF - segment.volumePriority());
        segment.order = ((rank << (2 * Byte.SIZE)) | urgency) << AGE_BITS | ++added;
        segment.refusal = ResultCode.OK;
        segment.state = State.WAITING;
        line.add(segment);
        count(segment, 1);
        rebuilds.set(segment, true);
    }

    /**
     * Counts a segment as missing without asking for it, as during the pause after a copy that failed. To go on, {@link #remove} and {@link #add} it.
     *
     * @param segment that does not wait or run.
     */
    public void postpone(final Reposition segment) {
        add(segment);
        line.remove(segment);
        segment.state = State.REFUSED;
        rebuilds.set(segment, false);
    }

    /**
     * Takes a segment out of the queue: its extent is gone, or whole again.
     *
     * @param segment to be forgotten.
     * @return false if it is not there: it runs, or has been asked for and may do so soon.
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
     * Segments that do not run yet.
     *
     * @return how many.
     */
    public int size() {
        return line.size()
                + blocked.size()
                + stuck.size()
                + stuckMoves.size()
                + parked.size()
                + asked.values().stream().mapToInt(each -> each.items.size()).sum();
    }

    /**
     * Of these, those that were refused for want of a slot, and wait for one.
     *
     * @return how many.
     */
    public int waitingForSlots() {
        return blocked.size();
    }

    /** Tells with a heartbeat what is missing, and what it waits for. What is only moved is not missing. */
    void encode(final EmHeartbeatEncoder beat) {
        beat.missingAtRisk(missing[0])
                .missingOneLeft(missing[1])
                .missingMoreLeft(missing[2])
                .waitingForSlot(waiting[Wait.SLOT.ordinal()])
                .waitingForSpace(Math.max(0, waiting[Wait.SPACE.ordinal()] - inOtherTier))
                .slotsNeeded(slotsNeeded)
                .unrecoverable(unrecoverable);
    }

    ActiveRebuilds rebuilds() {
        return rebuilds;
    }

    /** Whether anything is missing. */
    boolean isAnyMissing() {
        return missing[0] + missing[1] + missing[2] > 0;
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

    /** A segment waits or runs no longer. */
    void onEnd(final Reposition segment, final boolean succeeded) {
        underWay -= segment.state == State.RUNNING ? 1 : 0;
        leave(segment, succeeded);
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

    /** Notes why a segment was refused; gives whether that is the first news of its loss. */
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
        if (asked.isEmpty()
                && line.isEmpty()
                && blocked.isEmpty()
                && stuck.isEmpty()
                && stuckMoves.isEmpty()
                && parked.size() == 0) {
            return 0;
        }
        if (!isTimed || nowNs - retryAtNs >= 0) {
            isTimed = true;
            retryAtNs = nowNs + RETRY_NS;
            retry();
        }
        int sent = 0;
        while (room() > 0 && !freed.isEmpty() && askAt(freed.getFirst(), nowNs)) {
            freed.removeFirst();
            sent++;
        }
        if (room() > 0 && !isTurnUnderWay && !line.isEmpty() && ask(first(line, room()), 0, nowNs)) {
            isTurnUnderWay = true;
            sent++;
        }
        return sent;
    }

    /** How many a request may ask for now: all of them may be granted. */
    private int room() {
        return Math.min(maxItems, maxRunning - underWay);
    }

    /** Those that were stuck longest, and the first of those that wait for slots, get another turn. */
    private void retry() {
        // Under a low bound, requests are small: more retries would take all their turns.
        final int retries = Math.min(RETRIES, maxRunning);
        for (final Reposition each : first(blocked, retries)) {
            take(each);
            lineUp(each);
        }
        lineUp(stuck, retries);
        lineUp(stuckMoves, retries);
        parked.wake(this::lineUp);
    }

    private void lineUp(final SequencedSet<Reposition> from, final int count) {
        for (int i = Math.min(count, from.size()); i > 0; i--) {
            lineUp(from.removeFirst());
        }
    }

    private void lineUp(final Reposition segment) {
        waitFor(segment, Wait.NOTHING);
        segment.state = State.WAITING;
        line.add(segment);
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

    /** Asks for those that can be read at a chunk; where there are none, others may be written there. False if the request must wait. */
    private boolean askAt(final Freed there, final long nowNs) {
        final TreeSet<Reposition> readable = blockedAt.get(there.chunk);
        final List<Reposition> items =
                first(readable == null ? blocked : readable, Math.min(room(), there.slots + LOOK_AHEAD));
        return items.isEmpty() || (!yieldsToLine(items.getFirst()) && ask(items, there.chunk, nowNs));
    }

    /** Under a bound, a segment that runs keeps another from running, wherever their slots are. */
    private boolean yieldsToLine(final Reposition segment) {
        return maxRunning != Integer.MAX_VALUE
                && !line.isEmpty()
                && line.first().order >> AGE_BITS < segment.order >> AGE_BITS;
    }

    /**
     * The first ones, as far as they are equally urgent: so the most urgent ones of all extent managers are asked for before any other, where all of them begin at
     * once.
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

    private boolean ask(final List<Reposition> items, final int chunk, final long nowNs) {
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
        asked.put(correlationId, new Asked(items, chunk));
        underWay += items.size();
        return true;
    }

    /** Out of wherever it waits. */
    private void take(final Reposition segment) {
        waitFor(segment, Wait.NOTHING);
        if (segment.state == State.WAITING) {
            line.remove(segment);
        } else if (blocked.remove(segment)) {
            for (final int source : segment.readable()) {
                final TreeSet<Reposition> there = blockedAt.get(source);
                if (there != null && there.remove(segment) && there.isEmpty()) {
                    blockedAt.remove(source);
                }
            }
        } else if (!parked.remove(segment)) {
            stuckLike(segment).remove(segment);
        }
    }

    private SequencedSet<Reposition> stuckLike(final Reposition segment) {
        return segment.kind() == RepositionKind.RECOVER ? stuck : stuckMoves;
    }

    boolean owns(final long correlationId) {
        return asked.containsKey(correlationId);
    }

    /** Destinations were granted, and stand in the ledger already; what was refused waits. */
    void onReply(final long correlationId, final long version, final ReserveForRepositionReplyDecoder reply) {
        final Asked request = end(correlationId);
        boolean isAllGranted = true;
        int item = 0;
        for (final ReserveForRepositionReplyDecoder.ItemsDecoder items = reply.items(); items.hasNext(); ) {
            items.next();
            final Reposition segment = request.items.get(item++);
            if (segment.kind() == RepositionKind.MIGRATE && !hasRoom(segment.refusal) && hasRoom(items.result())) {
                // What held up this one may have held up a whole drain, which should not go on at the pace of retries.
                lineUp(stuckMoves, 2);
            }
            segment.refusal = items.result();
            rebuilds.set(segment, true);
            final boolean isNewlyLost =
                    reason(segment, items.reason() == Reason.NULL_VAL ? Reason.NONE : items.reason());
            if (segment.refusal == ResultCode.OK) {
                segment.granted(version, items);
                underWay++;
                if (segment.number <= 0) {
                    // Granted by a server that gives no numbers.
                    segment.number = running.addOwn(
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

    private static boolean hasRoom(final ResultCode result) {
        return result == ResultCode.OK || result == ResultCode.NO_SLOT;
    }

    private static boolean mayWait(final Reposition move) {
        return move.refusal == ResultCode.NO_SLOT && (move.pick == null || !move.pick.isWithdrawn());
    }

    /** Its picker finds another, or this one again. The reason stays for the listener to read. */
    private void drop(final Reposition segment) {
        leave(segment, false);
        listener.onMoveRefused(segment);
    }

    private void refuse(final Reposition segment) {
        segment.state = State.REFUSED;
        waitFor(segment, segment.refusal == ResultCode.NO_SLOT ? Wait.SLOT : Wait.SPACE);
        if (segment.reason == Reason.MOVE_UPHILL || segment.reason == Reason.MOVE_LOWERS_SPREAD) {
            // It is better off where it stands, and will be a second later too.
            parked.add(segment);
            return;
        }
        switch (segment.refusal) {
            case NO_SLOT -> block(segment);
            case NO_SOURCE, UNKNOWN_CHUNK, MALFORMED, CONFLICT -> parked.add(segment);
            default -> stuckLike(segment).add(segment);
        }
    }

    private void block(final Reposition segment) {
        blocked.add(segment);
        for (final int source : segment.readable()) {
            blockedAt
                    .computeIfAbsent(source, chunk -> new TreeSet<>(line.comparator()))
                    .add(segment);
        }
    }

    /** Nothing is known of what a request asked for, or it was refused as a whole: all have their turn again. */
    void onEnded(final long correlationId) {
        for (final Reposition each : end(correlationId).items) {
            each.state = State.REFUSED;
            waitFor(each, Wait.SPACE);
            stuckLike(each).add(each);
        }
    }

    private Asked end(final long correlationId) {
        final Asked request = asked.remove(correlationId);
        underWay -= request.items.size();
        isTurnUnderWay &= request.chunk != 0;
        return request;
    }
}

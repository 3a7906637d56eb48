package io.stowage.engine.balance;

import io.stowage.codecs.BalanceRole;
import io.stowage.codecs.Feasibility;
import io.stowage.codecs.Health;
import io.stowage.engine.candidate.CandidateIndex;
import io.stowage.engine.candidate.RebuildHeadroom;
import io.stowage.engine.candidate.TopologyOrder;
import io.stowage.engine.state.ChunkLoads;
import io.stowage.engine.state.ChunkTable;
import io.stowage.engine.state.ConfigTable;
import io.stowage.engine.state.Setting;
import io.stowage.engine.state.SpaceLimits;
import io.stowage.engine.state.Tables;
import java.util.Arrays;
import java.util.function.IntPredicate;

/**
 * Whether a drain ends, as far as sums prove it. A <i>place</i> is a node, or a chunk where segments may share nodes; it holds one segment of an extent at most.
 *
 * <p>A segment is stuck only if its siblings are on all r places with free space, for some r below the widest width w. So the drain <b>ends</b> if for each r
 *
 * <ul>
 *   <li>the free space outside the r emptiest places takes all that leaves or has to be rebuilt, or
 *   <li>the size outside the r largest takes what has to be there by the {@link WidthMix}, so that {@link SpaceForDrains} can make room.
 * </ul>
 *
 * It also ends if each node has space for its own segments, and for all that can come from elsewhere. It <b>cannot end</b> if too few places remain, or if they are too
 * small even for extents of the narrowest width and without any rebuild. Nor can it where it needs the space of rebuilds, which come first. Otherwise the answer is not known.
 */
public final class DrainBounds {
    private final ChunkTable chunks;
    private final ConfigTable config;
    private final SpaceLimits limits;
    private final ChunkLoads loads;
    private final CandidateIndex index;
    private final TopologyOrder order;
    private final BalanceTargets targets;
    private final WidthMix mix;

    // By place.
    private final long[] staying;
    private final long[] leaving;
    private final long[] lost;
    private final long[] free;
    private final long[] sorted;

    /** Without a segment for each chunk: the rest may be too small for one. */
    private final long[] usable;

    /** Without two: space is freed only towards a chunk that has more. */
    private final long[] sizes;

    private int places;
    private int placesLeft;
    private int takers;
    private long totalBytes;
    private long leavingBytes;
    private long lostBytes;
    private long arrivingBytes;
    private long silentBytes;
    private long fullestBytes;
    private long missingBytes;

    public DrainBounds(final Tables tables, final CandidateIndex index, final BalanceTargets targets) {
        chunks = tables.chunks;
        config = tables.config;
        limits = tables.limits;
        loads = tables.loads;
        this.index = index;
        order = index.order();
        this.targets = targets;
        staying = new long[chunks.capacity()];
        leaving = new long[chunks.capacity()];
        mix = new WidthMix(tables);
        lost = new long[chunks.capacity()];
        sorted = new long[chunks.capacity()];
        free = new long[chunks.capacity()];
        usable = new long[chunks.capacity()];
        sizes = new long[chunks.capacity()];
    }

    /** Of the chunks, by their rows, without which the targets were found last. */
    public Feasibility judge(final IntPredicate leaves, final long nowMs) {
        collect(leaves);
        mix.measure(targets, nowMs);
        final int widest = mix.widest();
        final long mostOnAPlace = Math.max(fullestBytes, Math.ceilDiv(totalBytes, mix.narrowest()));
        missingBytes = leavingBytes;
        for (int place = 0; place < places; place++) {
            missingBytes -= Math.min(free[place], mostOnAPlace - staying[place]);
        }
        if (missingBytes > 0 || takers == 0 || placesLeft < widest) {
            missingBytes = Math.max(0, missingBytes);
            return Feasibility.NO;
        }
        missingBytes = staysOnItsNodes(mostOnAPlace) ? 0 : missingToBeSure(widest);
        if (missingBytes == 0) {
            return Feasibility.YES;
        }
        final long lackingBytes = mix.isKnown() ? missingForCertain() : 0;
        missingBytes = lackingBytes > 0 ? lackingBytes : missingBytes;
        return lackingBytes > 0 ? Feasibility.NO : Feasibility.NOT_KNOWN;
    }

    /** What has no place even if nothing is rebuilt, or else what the drain would take from the rebuilds. */
    private long missingForCertain() {
        final long withoutRebuilds = unplacedBytes(true, false);
        if (withoutRebuilds > 0 || lostBytes == 0) {
            return withoutRebuilds;
        }
        return unplacedBytes(false, false) - unplacedBytes(false, true) - segmentBytes();
    }

    /** What does not fit in the best arrangement: at least, or with the leaving chunks at most. A segment that is being copied counts once. */
    private long unplacedBytes(final boolean withLost, final boolean withLeaving) {
        long outside = 0;
        for (int place = 0; place < places; place++) {
            sorted[place] =
                    staying[place] + free[place] + (withLost ? lost[place] : 0) + (withLeaving ? leaving[place] : 0);
            outside += sorted[place];
        }
        Arrays.sort(sorted, 0, places);
        final long bytes = totalBytes - Math.min(arrivingBytes, lostBytes + leavingBytes);
        long unplaced = 0;
        for (int largest = 0; largest < mix.widest(); largest++) {
            final long needed = withLeaving ? mix.mostOutside(largest, bytes) : mix.leastOutside(largest, bytes);
            unplaced = Math.max(unplaced, needed - outside);
            outside -= sorted[places - 1 - largest];
        }
        return unplaced;
    }

    /** The free space that the last drain lacks at least; where its end is not known, what it lacks for a certain one. */
    public long missingBytes() {
        return missingBytes;
    }

    private void collect(final IntPredicate leaves) {
        places = placesLeft = takers = 0;
        totalBytes = leavingBytes = lostBytes = arrivingBytes = silentBytes = fullestBytes = 0;
        final long segmentBytes = segmentBytes();
        int end;
        for (int start = targets.start(); start < targets.end(); start = end) {
            end = RebuildHeadroom.nodesApart(config) ? order.end(start, TopologyOrder.NODE) : start + 1;
            staying[places] = leaving[places] = lost[places] = free[places] = usable[places] = sizes[places] = 0;
            final long totalBefore = totalBytes;
            boolean isLeft = false;
            for (int position = start; position < end; position++) {
                isLeft |= add(position, leaves, segmentBytes);
            }
            fullestBytes = Math.max(fullestBytes, totalBytes - totalBefore);
            leavingBytes += leaving[places];
            placesLeft += isLeft ? 1 : 0;
            places++;
        }
    }

    /** Adds a chunk to the place at hand; returns whether a segment may be counted on it afterwards. */
    private boolean add(final int position, final IntPredicate leaves, final long segmentBytes) {
        final int chunk = targets.chunk(position);
        // A thin segment that stores nothing needs a destination too.
        final long load = Math.max(targets.load(position), Long.signum(loads.reported(chunk, targets.tier())));
        totalBytes += load;
        arrivingBytes += loads.arriving(chunk, targets.tier());
        if (leaves.test(chunk)) {
            leaving[places] += load;
            return false;
        }
        if (targets.role(position) == BalanceRole.LOST) {
            lostBytes += load;
            lost[places] += load;
            return load > 0;
        }
        final boolean isSilent = chunks.health(chunk) == Health.DISCONNECTED.value();
        final boolean takes = index.isEligible(chunk) && chunks.offers(chunk, targets.tier());
        final long room = takes ? Math.max(0, limits.limit(chunk, targets.tier(), true) - load) : 0;
        silentBytes += isSilent ? load : 0;
        staying[places] += load;
        free[places] += room;
        usable[places] += Math.max(0, room - segmentBytes);
        sizes[places] += isSilent ? 0 : load + Math.max(0, room - 2 * segmentBytes);
        takers += takes ? 1 : 0;
        return takes || load > 0;
    }

    /** Only sums are reported: the size of an extent, unless the segments of a chunk are larger on average. */
    private long segmentBytes() {
        long bytes = config.value(Setting.EXTENT_BYTES);
        for (int position = targets.start(); position < targets.end(); position++) {
            final int chunk = targets.chunk(position);
            bytes = Math.max(
                    bytes, loads.reported(chunk, targets.tier()) / Math.max(1, chunks.segments(chunk, targets.tier())));
        }
        return bytes;
    }

    private boolean staysOnItsNodes(final long mostOnAPlace) {
        final long movingBytes = leavingBytes + lostBytes + silentBytes;
        for (int place = 0; place < places; place++) {
            if (leaving[place] > 0
                    && usable[place] < Math.min(movingBytes, mostOnAPlace - staying[place] + silentBytes)) {
                return false;
            }
        }
        return true;
    }

    private long missingToBeSure(final int widest) {
        Arrays.sort(usable, 0, places);
        Arrays.sort(sizes, 0, places);
        long usableOutside = 0;
        long sizeOutside = 0;
        for (int place = 0; place < places; place++) {
            usableOutside += usable[place];
            sizeOutside += sizes[place];
        }
        long missing = 0;
        for (int blocked = 0; blocked < widest; blocked++) {
            final long withoutMoreMoves = leavingBytes + lostBytes + silentBytes - usableOutside;
            final long withMoreMoves = mix.mostOutside(blocked, totalBytes) - sizeOutside;
            missing = Math.max(missing, Math.min(withoutMoreMoves, withMoreMoves));
            usableOutside -= usable[places - 1 - blocked];
            sizeOutside -= sizes[places - 1 - blocked];
        }
        return missing;
    }
}

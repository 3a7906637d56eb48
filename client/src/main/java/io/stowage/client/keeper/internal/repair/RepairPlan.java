package io.stowage.client.keeper.internal.repair;

import io.stowage.client.keeper.Chunk;
import io.stowage.client.keeper.Extent;
import io.stowage.client.keeper.ExtentKind;
import io.stowage.client.keeper.ExtentPolicy;
import io.stowage.client.keeper.Segment;
import io.stowage.client.keeper.internal.basics.Extents;
import io.stowage.client.keeper.internal.cluster.ChunkMap;
import io.stowage.client.space.Reposition;
import io.stowage.codecs.Isolation;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The next repair or move of an extent. Segments are handled one at a time, so that each placement takes the previous
 * one into account. The first matching row applies:
 *
 * <pre>
 *  segment  its chunk                       action
 *  stale    alive and in service            refresh in place, unless it must be kept or holds up a write
 *  any      lost or unknown                 rebuild elsewhere
 *  any      holds up a write                rebuild elsewhere
 *  stale    draining, or copies to it fail  rebuild elsewhere
 *  stale    unresponsive or in maintenance  wait; rebuild elsewhere if below the minimum redundancy
 *  current  draining                        move
 * </pre>
 *
 * If no row matches and all chunks are alive, a segment may be moved for balance, spread or locality. A plan without a
 * destination does not block refreshes or moves of other segments.
 *
 * @param chunk the chunk that has the segment now.
 * @param sources the chunks of the other current segments, including unresponsive ones, because the new segment must
 *     avoid their failure domains.
 * @param excluded chunks that cannot be the destination.
 * @param redundancyLeft how many of its readable segments the extent can still lose.
 */
@SuppressWarnings("doclint:missing")
public record RepairPlan(
        ExtentKind kind,
        Action action,
        int index,
        int chunk,
        List<Integer> sources,
        List<Integer> excluded,
        int redundancyLeft) {
    /** The operation on the segment, most urgent first. */
    enum Action {
        REFRESH,
        REBUILD,
        MOVE,
        BALANCE
    }

    /**
     * The chunks that a copy should not write to.
     *
     * @param failing a chunk to which copies have failed, or 0. If it has the segment, it remains the last choice.
     * @param excluded chunks that hang, or have a segment that must not be overwritten.
     */
    record Avoided(int failing, List<Integer> excluded) {
        static final Avoided NONE = new Avoided(0, List.of());
    }

    /**
     * Returns the most urgent repair or drain move of an extent, or null if there is nothing to do now.
     *
     * @param minRedundancy the redundancy below which a stale segment does not wait for its chunk.
     * @param awaited the chunk of a segment for whose replacement a write waits, or 0.
     */
    static @Nullable RepairPlan of(
            final Extent extent,
            final ChunkMap chunks,
            final Avoided avoided,
            final int minRedundancy,
            final int awaited) {
        final boolean mayWait = Math.max(0, spareSegments(extent, chunks)) >= minRedundancy;
        Action first = null;
        int index = 0;
        for (int i = 0; i < extent.segments().size(); i++) {
            final Segment segment = extent.segments().get(i);
            final Action action = segment.chunk() == awaited
                    ? Action.REBUILD
                    : actionFor(segment, chunks.get(segment.chunk()), avoided, mayWait);
            if (action != null && (first == null || action.compareTo(first) < 0)) {
                first = action;
                index = i;
            }
        }
        return first == null ? null : of(first, index, extent, chunks, avoided);
    }

    /** Returns whether all segments are current and reachable, and none needs a repair or is on a draining chunk. */
    static boolean isIntact(final Extent extent, final ChunkMap chunks) {
        return extent.segments().stream().allMatch(each -> !each.isStale() && chunks.isAlive(each.chunk()))
                && of(extent, chunks, Avoided.NONE, 0, 0) == null;
    }

    /**
     * Returns a plan to move an extent's segment off a chunk, or null if it has none there or is not
     * {@link #isIntact intact}.
     */
    static @Nullable RepairPlan forBalance(
            final Extent extent, final ChunkMap chunks, final int chunk, final Avoided avoided) {
        return isIntact(extent, chunks) && extent.indexOf(chunk) >= 0
                ? of(Action.BALANCE, extent.indexOf(chunk), extent, chunks, avoided)
                : null;
    }

    /**
     * Returns a plan to refresh or drain the extent's segment on chunk {@code sibling} while this plan has no
     * destination, or null if it needs neither. A refresh has one more possible destination, its own chunk. A rebuild
     * does not, so it waits for this plan.
     */
    @Nullable
    RepairPlan siblingCopy(final Extent extent, final ChunkMap chunks, final int sibling, final Avoided avoided) {
        final int at = extent.indexOf(sibling);
        if (at < 0 || at == index) {
            return null;
        }
        return actionFor(extent.segments().get(at), chunks.get(sibling), avoided, true) == Action.REFRESH
                ? of(Action.REFRESH, at, extent, chunks, avoided)
                : siblingMove(Action.MOVE, extent, chunks, sibling, new Avoided(0, avoided.excluded));
    }

    /**
     * Returns a plan to move the extent's segment on chunk {@code from}, while this plan, for another segment, has no
     * destination. Returns null if that segment is missing, stale or this plan's own, or its chunk is down or lost. For
     * a balance move, also returns null while any chunk of the extent is unresponsive but not yet lost.
     *
     * @param move {@link Action#MOVE} if the chunk is draining, else {@link Action#BALANCE}; a mismatch returns null.
     */
    @Nullable
    RepairPlan siblingMove(
            final Action move, final Extent extent, final ChunkMap chunks, final int from, final Avoided avoided) {
        final Chunk source = chunks.get(from);
        if (source == null
                || !source.isAlive()
                || source.isLost()
                || !Extents.isCurrentOn(extent, from)
                || extent.indexOf(from) == index
                || source.isLeaving() != (move == Action.MOVE)) {
            return null;
        }
        final boolean isAnyUnresponsive = extent.segments().stream()
                .map(segment -> chunks.get(segment.chunk()))
                .anyMatch(other -> other != null && !other.isLost() && !other.isAlive());
        return move == Action.BALANCE && isAnyUnresponsive
                ? null
                : of(move, extent.indexOf(from), extent, chunks, avoided);
    }

    /**
     * Returns the number of readable segments beyond those needed to read the extent; negative if there are too few.
     */
    private static int spareSegments(final Extent extent, final ChunkMap chunks) {
        return (int) extent.currentChunks().stream().filter(chunks::isAlive).count()
                - extent.kind().needed();
    }

    private static RepairPlan of(
            final Action action, final int index, final Extent extent, final ChunkMap chunks, final Avoided avoided) {
        final int spare = spareSegments(extent, chunks);
        final Segment replaced = extent.segments().get(index);
        final List<Integer> sources = new ArrayList<>();
        final List<Integer> excluded = new ArrayList<>();
        for (final Segment segment : extent.segments()) {
            final Chunk chunk = chunks.get(segment.chunk());
            if (chunk != null && !segment.equals(replaced)) {
                // If too few segments are readable, lost chunks are listed too, so that the server can report data
                // loss.
                final boolean isSource = !segment.isStale() && (!chunk.isLost() || spare < 0);
                (isSource ? sources : excluded).add(chunk.id());
            }
        }
        if (action == Action.REBUILD && !replaced.isStale() && !chunks.isLost(replaced.chunk())) {
            // The server would offer its chunk as the last choice, but a current segment is never overwritten.
            excluded.add(replaced.chunk());
        }
        if (avoided.failing != 0 && extent.indexOf(avoided.failing) < 0) {
            excluded.add(avoided.failing);
        }
        for (final int chunk : avoided.excluded) {
            if (!Extents.isCurrentOn(extent, chunk) && !excluded.contains(chunk)) {
                excluded.add(chunk);
            }
        }
        return new RepairPlan(extent.kind(), action, index, replaced.chunk(), sources, excluded, Math.max(0, spare));
    }

    private static @Nullable Action actionFor(
            final Segment segment, final @Nullable Chunk chunk, final Avoided avoided, final boolean mayWait) {
        if (chunk == null || chunk.isLost()) {
            return Action.REBUILD;
        }
        if (!segment.isStale()) {
            return chunk.isLeaving() ? Action.MOVE : null;
        }
        if (chunk.isLeaving()) {
            return Action.REBUILD;
        }
        if (chunk.isAlive() && chunk.isolation() != Isolation.MAINTENANCE) {
            return chunk.id() == avoided.failing || avoided.excluded.contains(chunk.id())
                    ? Action.REBUILD
                    : Action.REFRESH;
        }
        return mayWait ? null : Action.REBUILD;
    }

    /**
     * Returns whether this plan moves an intact segment, for a drain or for balancing, rather than rebuilding a stale
     * or lost one.
     */
    public boolean isMove() {
        return action == Action.MOVE || action == Action.BALANCE;
    }

    Reposition toReposition(final ExtentPolicy policy) {
        final Reposition reposition = switch (action) {
            case REFRESH -> Reposition.renew(kind.spaceClass(), chunk);
            case REBUILD -> Reposition.recover(kind.spaceClass(), chunk);
            case MOVE, BALANCE -> Reposition.move(kind.spaceClass(), chunk);
        };
        if (kind.dataShards() == 0) {
            reposition.replicas(kind.segments()).localNode(policy.attachedNode());
        } else {
            reposition.erasureCode(kind.dataShards(), kind.segments() - kind.dataShards());
        }
        return reposition
                .segmentBytes(kind.segmentBytes())
                .preferZone(policy.preferredZone())
                .redundancyLeft(redundancyLeft)
                .volumePriority(kind.priority())
                .sources(sources.stream().mapToInt(Integer::intValue).toArray())
                .exclude(excluded.stream().mapToInt(Integer::intValue).toArray());
    }
}

package io.stowage.client.keeper;

import io.stowage.client.space.Reposition;
import io.stowage.codecs.Isolation;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The next thing to do for an extent. One segment at a time, so that each is placed beside the one before; the first row that fits counts:
 *
 * <pre>
 *  segment   its chunk                    what is done
 *  stale     is alive, and stays          renewed in its place
 *  any       is lost, or no longer known  rebuilt elsewhere
 *  stale     leaves, or fails to take it  rebuilt elsewhere
 *  stale     is silent or in maintenance  waits for the chunk; rebuilt elsewhere if the extent has less than the minimum redundancy
 *  current   leaves                       moved
 * </pre>
 *
 * Where no row fits and all chunks are alive, a segment may be moved for balance, spread or locality. A plan that finds no destination blocks no move of
 * another segment.
 *
 * @param chunk          that has the segment now.
 * @param sources        chunks with the other current segments, silent ones too: the new segment keeps away from their failure domains.
 * @param excluded       chunks that cannot be the destination.
 * @param redundancyLeft segments that the extent may still lose, of those that can be read now.
 */
record RepairPlan(
        ExtentKind kind,
        Action action,
        int index,
        int chunk,
        List<Integer> sources,
        List<Integer> excluded,
        int redundancyLeft) {
    /** In the order of urgency. */
    enum Action {
        RENEW,
        REBUILD,
        MOVE,
        BALANCE
    }

    /**
     * Null if there is nothing to do now.
     *
     * @param avoided       a chunk to which copies have failed; 0: none.
     * @param minRedundancy below it, a stale segment does not wait for its chunk.
     */
    static @Nullable RepairPlan of(
            final Extent extent, final ChunkMap chunks, final int avoided, final int minRedundancy) {
        final boolean mayWait = Math.max(0, spare(extent, chunks)) >= minRedundancy;
        Action first = null;
        int index = 0;
        for (int i = 0; i < extent.segments().size(); i++) {
            final Segment segment = extent.segments().get(i);
            final Action action = actionFor(segment, chunks.get(segment.chunk()), avoided, mayWait);
            if (action != null && (first == null || action.compareTo(first) < 0)) {
                first = action;
                index = i;
            }
        }
        return first == null ? null : of(first, index, extent, chunks, avoided);
    }

    /** Whether all segments are current and reachable, and none needs a repair. */
    static boolean isWhole(final Extent extent, final ChunkMap chunks) {
        return extent.segments().stream().allMatch(each -> !each.isStale() && chunks.isAlive(each.chunk()))
                && of(extent, chunks, 0, 0) == null;
    }

    /** The move of the segment on a chunk; null unless the extent is whole, and stays so without a repair. */
    static @Nullable RepairPlan forBalance(final Extent extent, final ChunkMap chunks, final int chunk) {
        return isWhole(extent, chunks) && extent.indexOf(chunk) >= 0
                ? of(Action.BALANCE, extent.indexOf(chunk), extent, chunks, 0)
                : null;
    }

    /**
     * The move of the segment on a chunk while this plan has no destination; null unless that segment is another one, and current. Balance also waits for silent chunks.
     *
     * @param move {@link Action#MOVE} for a chunk that leaves, {@link Action#BALANCE} for one that stays.
     */
    @Nullable
    RepairPlan meanwhile(final Action move, final Extent extent, final ChunkMap chunks, final int from) {
        final Chunk source = chunks.get(from);
        if (source == null
                || !source.isAlive()
                || source.isLost()
                || !extent.isCurrentOn(from)
                || extent.indexOf(from) == index
                || source.isLeaving() != (move == Action.MOVE)) {
            return null;
        }
        final boolean isAnyAway = extent.segments().stream()
                .map(segment -> chunks.get(segment.chunk()))
                .anyMatch(other -> other != null && !other.isLost() && !other.isAlive());
        return move == Action.BALANCE && isAnyAway ? null : of(move, extent.indexOf(from), extent, chunks, 0);
    }

    /** Segments beyond those that hold all the data; negative where too few can be read. */
    private static int spare(final Extent extent, final ChunkMap chunks) {
        return (int) extent.currentChunks().stream().filter(chunks::isAlive).count()
                - extent.kind().needed();
    }

    private static RepairPlan of(
            final Action action, final int index, final Extent extent, final ChunkMap chunks, final int avoided) {
        final int spare = spare(extent, chunks);
        final Segment replaced = extent.segments().get(index);
        final List<Integer> sources = new ArrayList<>();
        final List<Integer> excluded = new ArrayList<>();
        for (final Segment segment : extent.segments()) {
            final Chunk chunk = chunks.get(segment.chunk());
            if (chunk != null && !segment.equals(replaced)) {
                // Told of the lost ones, the server can say whether the data is lost.
                final boolean isSource = !segment.isStale() && (!chunk.isLost() || spare < 0);
                (isSource ? sources : excluded).add(chunk.id());
            }
        }
        if (avoided != 0 && extent.indexOf(avoided) < 0) {
            excluded.add(avoided);
        }
        return new RepairPlan(extent.kind(), action, index, replaced.chunk(), sources, excluded, Math.max(0, spare));
    }

    private static @Nullable Action actionFor(
            final Segment segment, final @Nullable Chunk chunk, final int avoided, final boolean mayWait) {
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
            return chunk.id() == avoided ? Action.REBUILD : Action.RENEW;
        }
        return mayWait ? null : Action.REBUILD;
    }

    /** Whether it replaces a segment that is current and not lost. */
    boolean isMove() {
        return action == Action.MOVE || action == Action.BALANCE;
    }

    Reposition toReposition(final ExtentPolicy policy) {
        final Reposition reposition = switch (action) {
            case RENEW -> Reposition.renew(kind.spaceClass(), chunk);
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

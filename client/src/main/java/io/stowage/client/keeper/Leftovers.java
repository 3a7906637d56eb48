package io.stowage.client.keeper;

import io.stowage.client.space.ExtentProtocol;
import io.stowage.codecs.ApplicationCall;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.IntPredicate;
import java.util.function.LongPredicate;
import java.util.stream.Collectors;

/**
 * Deletes segments that the table does not have. This is the only place that deletes, and it wants proof that nobody needs the bytes:
 *
 * <ul>
 *   <li>The segment was written under the id that its chunk has today. Under another id, the table looks for it on another chunk.
 *   <li>The table remembers that the extent was deleted; or the extent is whole elsewhere, on disks that are alive and were compared, and this segment is no
 *       newer than the table. The source of a move does not wait for segments that were lost before it: the extent keeps the redundancy that it had.
 *   <li>The server has taken a report over this session. One that has lost its state takes none until it knows all chunks of the table again.
 * </ul>
 */
final class Leftovers {
    private static final int AT_ONCE = 16;
    private static final int LOOKS_PER_POLL = 256;
    private static final long AGAIN_NS = TimeUnit.SECONDS.toNanos(1);

    private final Books books;
    private final ChunkMap chunks;
    private final DiskAccess disks;
    private final Calls calls;
    private final Agenda<DiskSegment> waiting = new Agenda<>();
    private final Set<Long> deleting = new HashSet<>();

    /** Of the sources of moves, the chunks that had lost their segment of the extent by then. */
    private final Map<DiskSegment, Set<Integer>> lostBefore = new HashMap<>();

    private boolean isReported;

    Leftovers(final Books books, final ChunkMap chunks, final DiskAccess disks, final Calls calls) {
        this.books = books;
        this.chunks = chunks;
        this.disks = disks;
        this.calls = calls;
    }

    /** Whether the table can account for a segment on a chunk where it has none. If not, the table may be wrong, and the segment stays. */
    boolean isExplained(final DiskSegment segment, final int chunk) {
        final Extent extent = books.extent(segment.extent());
        return segment.chunk() == chunk
                && (extent == null
                        ? books.table().wasDeleted(segment.extent())
                        : segment.generation() <= extent.generation());
    }

    void add(final DiskSegment segment, final long nowNs) {
        waiting.add(segment, nowNs);
    }

    /** A segment has been moved. The server counts its space as free, so it must not stay until a rebuild finds a destination. */
    void onMoved(final DiskSegment source, final Extent extent) {
        final Set<Integer> lost = extent.segments().stream()
                .map(Segment::chunk)
                .filter(id -> id != source.chunk() && chunks.isLost(id))
                .collect(Collectors.toSet());
        if (lost.isEmpty()) {
            lostBefore.remove(source);
        } else {
            lostBefore.put(source, lost);
        }
    }

    void isReported(final boolean isTaken) {
        isReported = isTaken;
    }

    boolean isDeleting(final long extent) {
        return deleting.contains(extent);
    }

    int count() {
        return waiting.things().size() + deleting.size();
    }

    /**
     * Deletes what may go now.
     *
     * @param isCompared whether a chunk's disk was compared with the table since it was last in doubt.
     * @param isCopying  whether a copy or conversion of an extent runs: its segment is on the disk before it is in the table.
     */
    int poll(
            final ExtentProtocol protocol,
            final IntPredicate isCompared,
            final LongPredicate isCopying,
            final long nowNs) {
        int work = 0;
        for (DiskSegment segment;
                work < LOOKS_PER_POLL && deleting.size() < AT_ONCE && (segment = waiting.next(nowNs)) != null;
                work++) {
            try {
                review(protocol, segment, isCompared, isCopying, nowNs);
            } catch (final TableUnavailableException _) {
                waiting.add(segment, nowNs + AGAIN_NS);
            }
        }
        return work;
    }

    private void review(
            final ExtentProtocol protocol,
            final DiskSegment segment,
            final IntPredicate isCompared,
            final LongPredicate isCopying,
            final long nowNs) {
        final Chunk chunk = chunks.get(segment.chunk());
        final Extent extent = books.extent(segment.extent());
        if (chunk == null || !chunk.isAlive() || segment.belongsTo(extent) || !isExplained(segment, chunk.id())) {
            // If it is a leftover after all, the next comparison finds it.
            lostBefore.remove(segment);
            return;
        }
        if (!isReported && !protocol.isReporting()) {
            protocol.reportSpace();
        }
        if (!isReported
                || isCopying.test(segment.extent())
                || (extent != null && !isWhole(extent, isCompared, lostBefore.getOrDefault(segment, Set.of())))) {
            waiting.add(segment, nowNs + AGAIN_NS);
        } else if (deleting.add(segment.extent())) {
            lostBefore.remove(segment);
            delete(chunk, segment, nowNs);
        } else {
            waiting.add(segment, nowNs + AGAIN_NS / 10);
        }
    }

    private boolean isWhole(final Extent extent, final IntPredicate isCompared, final Set<Integer> excused) {
        return extent.segments().stream()
                .filter(each -> !excused.contains(each.chunk()))
                .allMatch(each -> !each.isStale() && chunks.isAlive(each.chunk()) && isCompared.test(each.chunk()));
    }

    private void delete(final Chunk chunk, final DiskSegment segment, final long nowNs) {
        calls.start(
                ApplicationCall.DELETE,
                chunk.id(),
                "delete the segment of extent " + segment.extent() + " on chunk " + chunk.id(),
                () -> disks.delete(chunk, segment).thenApply(_ -> segment),
                _ -> deleting.remove(segment.extent()),
                () -> {
                    deleting.remove(segment.extent());
                    waiting.add(segment, nowNs + 5 * AGAIN_NS);
                });
    }
}

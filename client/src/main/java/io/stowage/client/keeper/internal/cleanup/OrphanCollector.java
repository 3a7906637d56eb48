package io.stowage.client.keeper.internal.cleanup;

import io.stowage.client.keeper.Chunk;
import io.stowage.client.keeper.Extent;
import io.stowage.client.keeper.Segment;
import io.stowage.client.keeper.internal.basics.DeadlineQueue;
import io.stowage.client.keeper.internal.basics.Extents;
import io.stowage.client.keeper.internal.calls.CallDispatcher;
import io.stowage.client.keeper.internal.calls.TableUnavailableException;
import io.stowage.client.keeper.internal.cluster.ChunkMap;
import io.stowage.client.keeper.internal.guard.Action;
import io.stowage.client.keeper.internal.guard.SegmentGuard;
import io.stowage.client.keeper.internal.guard.Verdict;
import io.stowage.client.keeper.internal.guard.Verdict.Permit;
import io.stowage.client.keeper.internal.listing.DiskAccess;
import io.stowage.client.keeper.internal.listing.DiskSegment;
import io.stowage.client.keeper.internal.listing.Listings;
import io.stowage.client.keeper.internal.safety.GuardedDisks;
import io.stowage.client.keeper.internal.safety.Permits;
import io.stowage.client.keeper.internal.table.TableAccess;
import io.stowage.client.keeper.internal.trust.TableProof;
import io.stowage.client.space.internal.ManagerProtocol;
import io.stowage.codecs.ApplicationCall;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.IntConsumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Schedules the deletion of orphans: segments on the disks that the extent table does not refer to. {@link SegmentGuard}
 * decides on each. The server must also be reachable, and have accepted a space report in this session: one that has
 * lost its state accepts none until it knows all chunks of the table again.
 */
@SuppressWarnings("doclint:missing")
public final class OrphanCollector {
    private static final int MAX_CONCURRENT = 16;
    private static final int MAX_STALLED_PER_CHUNK = 4;
    private static final int CHECKS_PER_POLL = 32;
    private static final int MAX_DELETION_LOOKUPS = 64;
    private static final long RETRY_NS = TimeUnit.SECONDS.toNanos(1);

    /** After this time, a deletion blocks only the others on its chunk. */
    private static final long STALLED_NS = TimeUnit.SECONDS.toNanos(30);

    private record Deletion(int chunk, long startNs) {}

    private final Permits permits;
    private final GuardedDisks guardedDisks;
    private final TableAccess table;
    private final TableProof proof;
    private final Listings listings;
    private final ChunkMap chunks;
    private final DiskAccess disks;
    private final CallDispatcher calls;
    private final DeadlineQueue<DiskSegment> waiting = new DeadlineQueue<>();

    /** The orphans without an extent, for which the table has yet to answer whether that was deleted. */
    private final Queue<DiskSegment> awaitingLookup = new ArrayDeque<>();

    private final Map<Long, Deletion> deleting = new HashMap<>();

    /** The chunk of each stalled deletion, by extent. */
    private final Map<Long, Integer> stalled = new TreeMap<>();

    /**
     * For the source segment of each finished move, the extent's other chunks that were already lost when the move
     * ended.
     */
    private final Map<DiskSegment, Set<Integer>> lostBeforeMove = new HashMap<>();

    /** The waiting orphans whose last deletion failed, each with generation 0. */
    private final Set<DiskSegment> failedDeletions = new HashSet<>();

    private final Set<DiskSegment> unsealed = new HashSet<>();

    private IntConsumer suspectListener = ignored -> {};
    private boolean isReported;

    public OrphanCollector(
            final Permits permits,
            final GuardedDisks guardedDisks,
            final TableAccess table,
            final TableProof proof,
            final Listings listings,
            final ChunkMap chunks,
            final DiskAccess disks,
            final CallDispatcher calls) {
        this.permits = permits;
        this.guardedDisks = guardedDisks;
        this.table = table;
        this.proof = proof;
        this.listings = listings;
        this.chunks = chunks;
        this.disks = disks;
        this.calls = calls;
    }

    /** Adds a segment that a copy has created, but has not begun to seal. */
    public void addUnsealed(final DiskSegment segment, final long nowNs) {
        add(segment, nowNs);
        unsealed.add(segment);
    }

    public void add(final DiskSegment segment, final long nowNs) {
        unsealed.remove(segment);
        if (segment.chunk() != Extents.VACANT.chunk()) {
            waiting.add(segment, nowNs);
        }
    }

    /**
     * Records which of an extent's chunks are lost at the end of a move, so that they do not delay the deletion of its
     * source. The server already counts that space as free, so the deletion must not wait for a rebuild.
     */
    public void onMoved(final DiskSegment source, final Extent extent) {
        final Set<Integer> lost = extent.segments().stream()
                .map(Segment::chunk)
                .filter(id -> id != source.chunk() && chunks.isLost(id))
                .collect(Collectors.toSet());
        if (lost.isEmpty()) {
            lostBeforeMove.remove(source);
        } else {
            lostBeforeMove.put(source, lost);
        }
    }

    /**
     * Sets the listener that receives the id of each chunk whose disk must be compared with the extent table again,
     * because a failed deletion may have taken effect late and removed a new segment.
     */
    public void setSuspectListener(final IntConsumer listener) {
        suspectListener = listener;
    }

    public void setReported(final boolean isAccepted) {
        isReported = isAccepted;
    }

    /** Returns whether a deletion in flight could arrive after a copy to these chunks, and remove the new segment. */
    public boolean isDeleting(final long extent, final List<Integer> destinations) {
        final Deletion deletion = deleting.get(extent);
        return deletion != null && destinations.contains(deletion.chunk);
    }

    /** Returns the chunk, if any, on which the deletion of a segment of this extent hangs. */
    public List<Integer> stalledChunks(final long extent) {
        final Integer chunk = stalled.get(extent);
        return chunk == null ? List.of() : List.of(chunk);
    }

    public int count() {
        return waiting.items().size() + awaitingLookup.size() + deleting.size();
    }

    /**
     * Starts deleting the orphans (segments that the extent table does not refer to) that are safe to delete now, and
     * returns the number checked.
     */
    public int poll(final ManagerProtocol protocol, final long nowNs) {
        if (!chunks.isCurrent(protocol)) {
            return 0;
        }
        deleting.forEach((extent, deletion) -> {
            if (nowNs - deletion.startNs >= STALLED_NS) {
                stalled.put(extent, deletion.chunk);
            }
        });
        int work = 0;
        for (DiskSegment segment;
                work < CHECKS_PER_POLL
                        && deleting.size() - stalled.size() < MAX_CONCURRENT
                        && (segment = next(nowNs)) != null;
                work++) {
            try {
                review(protocol, segment, nowNs);
            } catch (final TableUnavailableException ignored) {
                waiting.add(segment, nowNs + RETRY_NS);
            }
        }
        return work;
    }

    private @Nullable DiskSegment next(final long nowNs) {
        if (!awaitingLookup.isEmpty()
                && table.isDeletionAnswered(awaitingLookup.element().extent())) {
            return awaitingLookup.remove();
        }
        return awaitingLookup.size() < MAX_DELETION_LOOKUPS ? waiting.pollDue(nowNs) : null;
    }

    private void review(final ManagerProtocol protocol, final DiskSegment segment, final long nowNs) {
        final Chunk chunk = chunks.get(segment.chunk());
        final Extent extent = table.extent(segment.extent());
        if (extent != null) {
            suspectLateDeletions(extent);
        } else if (!table.isDeletionAnswered(segment.extent())) {
            awaitingLookup.add(segment);
            return;
        }
        final Set<Integer> lost = lostBeforeMove.getOrDefault(segment, Set.of());
        final Verdict verdict = permits.request(
                segment.extent(), extent, new Action.Deletion(segment.place(), lost, unsealed.contains(segment)));
        final boolean isRefused = verdict instanceof Verdict.Refusal;
        if (isRefused && !segment.belongsTo(extent)) {
            listings.straysAt(segment).forEach(stray -> listings.setUnexplained(stray, true));
        }
        if (chunk == null || !chunk.isAlive() || isRefused) {
            // If the segment is an orphan after all, the next disk comparison finds it.
            unsealed.remove(segment);
            lostBeforeMove.remove(segment);
            failedDeletions.remove(segment.withoutGeneration());
            return;
        }
        if (!isReported && !protocol.isReporting()) {
            protocol.reportSpace();
        }
        if (!isReported
                || !(verdict instanceof Permit permit)
                || Collections.frequency(stalled.values(), chunk.id()) >= MAX_STALLED_PER_CHUNK) {
            waiting.add(
                    segment, nowNs + (isReported && !proof.isRecorded(segment.extent()) ? RETRY_NS / 10 : RETRY_NS));
        } else if (deleting.putIfAbsent(segment.extent(), new Deletion(chunk.id(), nowNs)) == null) {
            lostBeforeMove.remove(segment);
            failedDeletions.remove(segment.withoutGeneration());
            delete(permit, chunk, segment, nowNs);
        } else {
            waiting.add(segment, nowNs + RETRY_NS / 10);
        }
    }

    /**
     * Requests a comparison with the extent table for each disk where deleting a segment of the extent had failed, and
     * which now holds one again. That deletion may have taken effect late and removed the new segment.
     */
    private void suspectLateDeletions(final Extent extent) {
        for (final Segment each : extent.segments()) {
            if (failedDeletions.remove(disks.segment(extent.id(), extent.kind(), each.chunk(), 0))) {
                suspectListener.accept(each.chunk());
            }
        }
    }

    private void delete(final Permit permit, final Chunk chunk, final DiskSegment segment, final long nowNs) {
        calls.start(
                ApplicationCall.DELETE,
                chunk.id(),
                "delete the segment of extent " + segment.extent() + " on chunk " + chunk.id(),
                () -> guardedDisks.delete(permit, chunk).thenApply(ignored -> segment),
                ignored -> {
                    onEnded(segment);
                    unsealed.remove(segment);
                    listings.onReplaced(segment);
                },
                () -> {
                    onEnded(segment);
                    failedDeletions.add(segment.withoutGeneration());
                    waiting.add(segment, nowNs + 5 * RETRY_NS);
                });
    }

    private void onEnded(final DiskSegment segment) {
        deleting.remove(segment.extent());
        stalled.remove(segment.extent());
    }
}

package io.stowage.client.keeper.internal.copy;

import io.stowage.client.keeper.Chunk;
import io.stowage.client.keeper.Conversion;
import io.stowage.client.keeper.Copy;
import io.stowage.client.keeper.Extent;
import io.stowage.client.keeper.ExtentKind;
import io.stowage.client.keeper.internal.calls.CallDispatcher;
import io.stowage.client.keeper.internal.calls.TableUnavailableException;
import io.stowage.client.keeper.internal.cluster.ChunkMap;
import io.stowage.client.keeper.internal.guard.TableRules;
import io.stowage.client.keeper.internal.guard.Verdict.Permit;
import io.stowage.client.keeper.internal.listing.DiskAccess;
import io.stowage.client.keeper.internal.listing.DiskSegment;
import io.stowage.client.keeper.internal.listing.Listings;
import io.stowage.client.keeper.internal.safety.EvidenceCollector;
import io.stowage.client.keeper.internal.safety.GuardedDisks;
import io.stowage.client.keeper.internal.table.TableAccess;
import io.stowage.client.keeper.internal.writes.CopyProgress;
import io.stowage.codecs.ApplicationCall;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Withholds the result of a copy or conversion until its destinations list the new segments. If one does not, the copy
 * fails, and the table keeps the old segments.
 *
 * <p>Writes to the extent wait meanwhile, so this class lists the disks directly, without the queue and the table
 * lookups of a comparison with the table. Copies that end during a chunk's listing share its next one.
 */
@SuppressWarnings("doclint:missing")
public final class DestinationCheck {
    private record Expected(DiskSegment segment, long generation, long sinceNs, CompletableFuture<Void> result) {
        void fail(final String problem) {
            result.completeExceptionally(new IllegalStateException("chunk " + segment.chunk() + " " + problem));
        }
    }

    /** A running listing, with the segments that were written before it began, and those that need the next one. */
    private record Listing(List<Expected> covered, List<Expected> later) {}

    private final GuardedDisks guardedDisks;
    private final EvidenceCollector evidence;
    private final TableAccess table;
    private final ChunkMap chunks;
    private final Listings listings;
    private final DiskAccess disks;
    private final CallDispatcher calls;
    private final Map<Integer, Listing> running = new TreeMap<>();
    private long nowNs;

    public DestinationCheck(
            final GuardedDisks guardedDisks,
            final EvidenceCollector evidence,
            final TableAccess table,
            final ChunkMap chunks,
            final Listings listings,
            final DiskAccess disks,
            final CallDispatcher calls) {
        this.guardedDisks = guardedDisks;
        this.evidence = evidence;
        this.table = table;
        this.chunks = chunks;
        this.listings = listings;
        this.disks = disks;
        this.calls = calls;
    }

    /** Starts a copy. {@code onVerifying} runs if its result must wait for a listing. */
    public CompletableFuture<Long> copy(
            final Permit permit, final Copy copy, final CopyProgress progress, final Runnable onVerifying) {
        final int replaced = copy.extent().segments().get(copy.index()).chunk();
        return after(
                guardedDisks.copy(permit, copy, progress),
                segmentsOn(
                        List.of(copy.destination()),
                        copy.extent().id(),
                        copy.extent().kind()),
                progress,
                extent -> !TableRules.canSpare(evidence.collect(extent), replaced),
                onVerifying);
    }

    public CompletableFuture<Long> convert(
            final Permit permit, final Conversion conversion, final CopyProgress progress, final Runnable onVerifying) {
        return after(
                guardedDisks.convert(permit, conversion, progress),
                conversion.isInPlace()
                        ? List.of()
                        : segmentsOn(
                                conversion.destinations(), conversion.extent().id(), conversion.target()),
                progress,
                extent -> !conversion.isInPlace(),
                onVerifying);
    }

    private List<DiskSegment> segmentsOn(final List<Chunk> destinations, final long extent, final ExtentKind kind) {
        return destinations.stream()
                .map(chunk -> disks.segment(extent, kind, chunk.id(), 0))
                .toList();
    }

    /**
     * Returns a future that completes with the generation in {@code written} once the new segments are listed.
     *
     * @param isNeeded tests whether the extent, as the table has it after the copy, depends on the new segments.
     */
    private CompletableFuture<Long> after(
            final CompletableFuture<Long> written,
            final List<DiskSegment> destinations,
            final CopyProgress progress,
            final Predicate<Extent> isNeeded,
            final Runnable onVerifying) {
        return written.thenComposeAsync(
                generation -> {
                    // Unwritten segments need not exist.
                    if (generation == 0 || !mustList(progress, isNeeded)) {
                        return written;
                    }
                    onVerifying.run();
                    return CompletableFuture.allOf(destinations.stream()
                                    .map(segment -> expect(segment, generation))
                                    .toArray(CompletableFuture<?>[]::new))
                            .thenApply(ignored -> generation);
                },
                calls::defer);
    }

    private boolean mustList(final CopyProgress progress, final Predicate<Extent> isNeeded) {
        try {
            final Extent extent = table.extent(progress.extentId());
            // The application mirrors writes only until its call ends, so any delay would outdate the result.
            return extent != null && !progress.mirrorsWrites(extent) && isNeeded.test(extent);
        } catch (final TableUnavailableException ignored) {
            return true;
        }
    }

    /** Gives up on disks that are down or do not answer, so that writes can continue. */
    public void poll(final long timeNs) {
        nowNs = timeNs;
        if (running.isEmpty()) {
            return;
        }
        for (final Map.Entry<Integer, Listing> each : new TreeMap<>(running).entrySet()) {
            final long waitedNs = nowNs - each.getValue().covered.getFirst().sinceNs;
            if (waitedNs >= Listings.UNRESPONSIVE_NS || !chunks.isAlive(each.getKey())) {
                onFailed(each.getKey(), each.getValue());
            }
        }
    }

    private CompletableFuture<Void> expect(final DiskSegment segment, final long generation) {
        final Expected expected = new Expected(segment, generation, nowNs, new CompletableFuture<>());
        final Listing listing = running.get(segment.chunk());
        if (listing == null) {
            list(segment.chunk(), List.of(expected));
        } else {
            listing.later.add(expected);
        }
        return expected.result;
    }

    private void list(final int id, final List<Expected> covered) {
        final Listing listing = new Listing(covered, new ArrayList<>());
        running.put(id, listing);
        final Chunk chunk = chunks.get(id);
        if (chunk == null || listings.isUnresponsive(id)) {
            onFailed(id, listing);
            return;
        }
        final Set<DiskSegment> wanted = covered.stream().map(Expected::segment).collect(Collectors.toSet());
        calls.start(
                ApplicationCall.LIST,
                id,
                "list the segments of chunk " + id,
                () -> disks.list(chunk).thenApply(segments -> generations(segments, wanted)),
                generations -> onListed(id, listing, generations),
                () -> onFailed(id, listing));
    }

    private static Map<DiskSegment, Long> generations(
            final Iterator<DiskSegment> listed, final Set<DiskSegment> wanted) {
        final Map<DiskSegment, Long> generations = new HashMap<>();
        listed.forEachRemaining(segment -> {
            if (wanted.contains(segment.withoutGeneration())) {
                generations.put(segment.withoutGeneration(), segment.generation());
            }
        });
        return generations;
    }

    private void onListed(final int chunk, final Listing listing, final Map<DiskSegment, Long> generations) {
        if (!running.remove(chunk, listing)) {
            return;
        }
        for (final Expected each : listing.covered) {
            if (generations.getOrDefault(each.segment, 0L) >= each.generation) {
                each.result.complete(null);
            } else {
                each.fail("does not list the new segment with generation " + each.generation);
            }
        }
        if (!listing.later.isEmpty()) {
            list(chunk, listing.later);
        }
    }

    private void onFailed(final int chunk, final Listing listing) {
        if (running.remove(chunk, listing)) {
            listing.covered.forEach(each -> each.fail("cannot be listed"));
            listing.later.forEach(each -> each.fail("cannot be listed"));
            // If a comparison finds the disk unresponsive too, later copies do not make writes wait for it.
            listings.requestListing(chunk);
        }
    }
}

package io.stowage.client.keeper;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Makes every call that deletes or overwrites a segment. It judges by what the disks have listed, so its rules also hold
 * for a wrong table:
 *
 * <ol>
 *   <li>Nothing starts without the lease, and nothing is destroyed before the server has recorded the extent's change.
 *   <li>A segment is kept if it is newer than what replaces it, or if the disks contradict the table.
 *   <li>An overwrite needs fresh listings that show its sources. The other segments must have redundancy, unless the
 *       replacement is atomic or has no other destination.
 *   <li>A deletion needs a record that the extent was deleted, or all of the extent's segments on verified disks. A
 *       segment that the keeper has written counts only once a later listing has shown it.
 *   <li>The table gives up a readable segment only if listings show that the extent stays readable.
 *   <li>An id that is on a disk is not allocated, and the last readable copy is not marked stale.
 * </ol>
 */
record SegmentGuard(
        Disks disks,
        TableAccess table,
        ChunkMap chunks,
        Listings listings,
        SiblingCheck siblings,
        TableProof proof,
        TableDoubts doubts,
        Lease lease,
        Fencing fencing) {

    enum Verdict {
        ALLOWED,
        /** Ask again: a listing or an answer of the server is outstanding. */
        WAIT,
        REFUSED
    }

    // The calls. Callers ask for the verdict first, so that they can wait or choose differently.

    CompletableFuture<Long> copy(final Overwrite overwrite, final Copy copy) {
        require(judge(overwrite));
        return copy.progress().verify(disks.copy(copy));
    }

    CompletableFuture<Long> convert(final Overwrite overwrite, final Conversion conversion) {
        require(judge(overwrite));
        return conversion.progress().verify(((TieredDisks) disks).convert(conversion));
    }

    /** Starts a step of a {@link BlockCopier}. */
    <T> CompletableFuture<T> step(final Supplier<CompletableFuture<T>> call) {
        require(lease.isHeld() ? Verdict.ALLOWED : Verdict.WAIT);
        return call.get();
    }

    CompletableFuture<?> delete(final Verdict judged, final Chunk chunk, final DiskSegment segment) {
        require(lease.isHeld() ? judged : Verdict.WAIT);
        if (fencing.isUsed()) {
            return disks.deleteFenced(chunk, segment.tierOrDefault(), segment.extent(), fencing.next());
        }
        return disks instanceof TieredDisks tiered
                ? tiered.delete(chunk, Objects.requireNonNull(segment.tier()), segment.extent())
                : disks.delete(chunk, segment.extent());
    }

    private static void require(final Verdict verdict) {
        if (verdict != Verdict.ALLOWED) {
            throw new IllegalStateException("the keeper was paused, and may have been replaced");
        }
    }

    // Overwriting

    Verdict judge(final Overwrite overwrite) {
        final Extent extent = overwrite.extent();
        final List<Stray> replaced = replacedBy(overwrite);
        if (!hasSources(overwrite)
                || replaced.stream().anyMatch(stray -> mustKeep(stray, extent, overwrite.isLastResort()))) {
            return Verdict.REFUSED;
        }
        final List<Integer> awaited = awaitListings(overwrite, !replaced.isEmpty());
        if (awaited.stream().anyMatch(listings::isUnresponsive)) {
            return Verdict.REFUSED;
        }
        final boolean isReady = awaited.isEmpty()
                && (replaced.isEmpty() || proof.isRecorded(extent.id()))
                && (replaced.isEmpty() || listings.awaitConfirmation(extent.id(), overwrite.sources()))
                && (extent.kind().dataShards() == 0 || siblings.isSettled(extent));
        return isReady && lease.isHeld() ? Verdict.ALLOWED : Verdict.WAIT;
    }

    private boolean hasSources(final Overwrite overwrite) {
        return !overwrite.sources().isEmpty() && sources(overwrite.extent()).containsAll(overwrite.sources());
    }

    /** Returns the chunks that must still be listed. For a new destination that had nothing to lose, any listing will do. */
    private List<Integer> awaitListings(final Overwrite overwrite, final boolean replaces) {
        return Stream.concat(
                        overwrite.destinations().stream().map(DiskSegment::chunk),
                        replaces ? overwrite.sources().stream() : Stream.empty())
                .filter(chunk -> !listings.awaitListing(
                        chunk,
                        replaces || overwrite.extent().segments().contains(new Segment(chunk, true))
                                ? overwrite.since()
                                : 0))
                .toList();
    }

    /** Returns the chunks that may be read for a copy: live, not listed as missing, and not behind another replica. */
    List<Integer> sources(final Extent extent) {
        final long oldest = extent.kind().dataShards() == 0 ? newest(extent) : 0;
        return siblings.conflicts().contains(extent.id())
                ? List.of()
                : readable(extent).stream()
                        .filter(chunk -> siblings.generation(extent, chunk) >= oldest)
                        .toList();
    }

    /** Returns the chunks whose segment of the extent must not be overwritten by a copy within its tier. */
    List<Integer> keptChunks(final Extent extent, final boolean isLastResort) {
        return listings.strays(extent.id()).stream()
                .filter(stray -> stray.segment.isInTierOf(extent) && mustKeep(stray, extent, isLastResort))
                .map(stray -> stray.disk)
                .toList();
    }

    /** Returns whether an allowed overwrite could lose blocks that its sources turn out to lack. */
    boolean isUnprotected(final Overwrite overwrite) {
        return !replacedBy(overwrite).isEmpty() && !survivesFailedCopy(overwrite.extent());
    }

    private List<Stray> replacedBy(final Overwrite overwrite) {
        return overwrite.destinations().stream()
                .flatMap(place -> listings.straysAt(place).stream())
                .filter(SegmentGuard::hasData)
                .toList();
    }

    private boolean mustKeep(final Stray stray, final Extent extent, final boolean isLastResort) {
        final boolean isDoubtful =
                stray.isInPlaceOf(extent) ? doubts.contradicted().contains(extent.id()) : doubts.isSuspect();
        return hasData(stray)
                && (isDoubtful
                        || isNewer(stray, extent)
                        || !(survivesFailedCopy(extent) || (isLastResort && !hasEmptySegment(extent))));
    }

    /** Returns whether a stale segment has nothing left to lose, so that no second one is risked for the same sources. */
    private boolean hasEmptySegment(final Extent extent) {
        return listings.strays(extent.id()).stream()
                .anyMatch(stray -> stray.isInPlaceOf(extent)
                        && !hasData(stray)
                        && !stray.isUnwritable
                        && chunks.isAlive(stray.disk));
    }

    private boolean survivesFailedCopy(final Extent extent) {
        return sources(extent).size() > extent.kind().needed() || disks.replacesAtomically();
    }

    /** A shard of an interrupted write does not count as newer if too few such shards can exist to decode it. */
    boolean isNewer(final Stray stray, final Extent extent) {
        final long newest = newest(extent);
        final long possiblyNewer = listings.strays(extent.id()).stream()
                        .filter(each -> each.segment.generation() > newest)
                        .mapToInt(each -> each.index >= 0 ? each.index : -each.disk)
                        .distinct()
                        .count()
                + (proof.isProven() ? 0 : listings.neverListed().size());
        return stray.segment.generation() > newest
                && !(stray.index >= 0
                        && stray.segment.isInTierOf(extent)
                        && possiblyNewer < extent.kind().needed());
    }

    // Deleting

    /** Judges a deletion. {@code lostBeforeMove} are chunks of the extent that the source of a move need not wait for. */
    Verdict judgeDeletion(final DiskSegment segment, final @Nullable Extent extent, final Set<Integer> lostBeforeMove) {
        if (segment.belongsTo(extent)
                || (extent == null && !table.wasDeleted(segment.extent()))
                || listings.straysAt(segment).stream().anyMatch(stray -> isUnexplained(stray, extent))) {
            return Verdict.REFUSED;
        }
        // This comes first, so that the disks are listed while the server records the change.
        final boolean isReplaced = extent == null
                || (listings.awaitListing(segment.chunk(), 0) && isIntact(extent, segment, lostBeforeMove));
        final boolean isReady = proof.isRecorded(segment.extent())
                // What looks like a leftover may be a successor's new copy.
                && listings.straysAt(segment).stream()
                        .allMatch(stray -> stray.foundAtNs == null || lease.isConfirmedSince(stray.foundAtNs))
                && isReplaced;
        return isReady && lease.isHeld() ? Verdict.ALLOWED : Verdict.WAIT;
    }

    /** Returns whether a segment that the table does not refer to may hold data that is needed. */
    boolean isUnexplained(final Stray stray, final @Nullable Extent extent) {
        if (stray.segment.chunk() != stray.disk || (hasData(stray) && doubts.isSuspect())) {
            // Under another chunk id, the table may still refer to it.
            return true;
        }
        return extent == null
                ? !table.wasDeleted(stray.segment.extent())
                : hasData(stray) && (isNewer(stray, extent) || isLost(extent));
    }

    /** Returns whether listings show all of the extent's segments, and began after those were written and the leftover was found. */
    private boolean isIntact(final Extent extent, final DiskSegment leftover, final Set<Integer> ignoredChunks) {
        final long since = listings.straysAt(leftover).stream()
                .mapToLong(stray -> stray.foundAt)
                .max()
                .orElse(0);
        final List<Segment> required = extent.segments().stream()
                .filter(each -> !ignoredChunks.contains(each.chunk()) || chunks.isAlive(each.chunk()))
                .toList();
        return siblings.isSettled(extent)
                && listings.awaitConfirmation(
                        extent.id(), required.stream().map(Segment::chunk).toList())
                && required.stream()
                        .allMatch(each -> !each.isStale()
                                && chunks.isAlive(each.chunk())
                                && listings.isVerified(each.chunk())
                                && listings.awaitListing(each.chunk(), since));
    }

    // Changes of the table that lead to overwrites

    boolean knowsUsedIds() {
        return lease.isStarted() && !doubts.awaitsListings();
    }

    boolean mayAllocate(final long id) {
        return listings.strays(id).isEmpty();
    }

    /** Judges the removal of a replica from the table. It needs listings of all replicas that began after {@code since}. */
    Verdict judgeDrop(final Extent extent, final long since) {
        final List<Integer> replicas = extent.currentChunks();
        if (doubts.isSuspect()
                || !siblings.isSettled(extent)
                || !replicas.stream().allMatch(listings::isVerified)
                || replicas.stream().anyMatch(listings::isUnresponsive)) {
            return Verdict.REFUSED;
        }
        boolean isListed = listings.awaitConfirmation(extent.id(), replicas);
        for (final int chunk : replicas) {
            isListed &= listings.awaitListing(chunk, since);
        }
        return isListed ? Verdict.ALLOWED : Verdict.WAIT;
    }

    /**
     * Returns whether a copy may replace a chunk's segment in the table before the copy is listed: that segment is stale,
     * missing or lost, or the other confirmed segments have redundancy.
     */
    boolean canSpare(final Extent extent, final int chunk) {
        final long others = sources(extent).stream()
                .filter(other -> other != chunk && listings.isConfirmed(extent.id(), other))
                .count();
        return !listings.present(extent).contains(chunk)
                || chunks.isLost(chunk)
                || others > extent.kind().needed();
    }

    /** Returns whether enough other segments remain that are at least as available as this one and, unless it is missing a write, as new. */
    boolean mayMarkStale(final Extent extent, final int chunk, final boolean isWriting) {
        final List<Integer> others = new ArrayList<>(listings.present(extent));
        final boolean isPresent = others.remove(Integer.valueOf(chunk));
        others.removeIf(
                other -> chunks.isKnownLost(other) || (isPresent && chunks.isAlive(chunk) && !chunks.isAlive(other)));
        if (isPresent && !isWriting) {
            others.removeIf(other -> siblings.generation(extent, other) < siblings.generation(extent, chunk));
        }
        return others.size() >= extent.kind().needed();
    }

    /** Returns whether too few of the extent's current segments exist and agree to read it, counting unresponsive chunks. */
    boolean isLost(final Extent extent) {
        return siblings.conflicts().contains(extent.id())
                || listings.present(extent).stream()
                                .filter(chunk -> !chunks.isLost(chunk))
                                .count()
                        < extent.kind().needed();
    }

    private List<Integer> readable(final Extent extent) {
        return listings.present(extent).stream()
                .filter(chunk -> chunks.isAlive(chunk) && !chunks.isLost(chunk))
                .toList();
    }

    private long newest(final Extent extent) {
        return readable(extent).stream()
                .mapToLong(chunk -> siblings.generation(extent, chunk))
                .max()
                .orElse(extent.generation());
    }

    /** A segment with generation 0 was never written, or is an unfinished copy. */
    private static boolean hasData(final Stray stray) {
        return stray.segment.generation() > 0;
    }
}

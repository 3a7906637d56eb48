package io.stowage.client.keeper.internal.listing;

import io.stowage.client.keeper.Extent;
import io.stowage.client.keeper.internal.cluster.ChunkMap;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.IntToLongFunction;
import java.util.function.Predicate;
import java.util.function.ToLongBiFunction;
import java.util.stream.Stream;
import org.agrona.collections.Long2LongHashMap;
import org.agrona.collections.Long2ObjectHashMap;
import org.jspecify.annotations.Nullable;

/**
 * What the disks hold, from their listings and the keeper's later changes. To save memory, it keeps only the differences
 * from the table: missing segments and {@link Stray strays}. {@link SegmentGenerations} has those that are ahead of the table.
 */
@SuppressWarnings("doclint:missing")
public final class Listings {
    /** After this time, copies do not wait for an outstanding listing. */
    public static final long UNRESPONSIVE_NS = TimeUnit.SECONDS.toNanos(30);

    /** A disk is listed early after this many copies, so that their entries do not fill the heap during a fast rebuild. */
    private static final int MAX_UNCONFIRMED = 8_192;

    private static final class Disk {
        final Set<Stray> strays = new LinkedHashSet<>();
        final Set<Stray> unexplained = new LinkedHashSet<>();

        /** The extents that the table has as current here, each with the sequence of the listing that lacked it. */
        final Map<Long, Long> missing = new LinkedHashMap<>();

        /**
         * The extents whose segment here was copied after the last listing began, or was skipped by it. Each has the
         * sequence after which a listing must begin to cover it.
         */
        final Long2LongHashMap unconfirmed = new Long2LongHashMap(0);

        /** The sequence at which the last finished listing began; 0 if there is none since the daemon started. */
        long listedAt;

        boolean isVerified;
    }

    private final ChunkMap chunks;
    private final DiskAccess access;
    private final Map<Integer, Disk> disks = new TreeMap<>();
    private final Long2ObjectHashMap<List<Stray>> straysByExtent = new Long2ObjectHashMap<>();
    private final Set<Integer> neverListed = new TreeSet<>();
    private final Set<Integer> unresponsive = new TreeSet<>();
    private final Set<Integer> requests = new LinkedHashSet<>();
    private final Set<Integer> confirmationRequests = new LinkedHashSet<>();
    private long sequence;

    /** The disks that have had a missing or unexplained segment. Periodic reports need not visit the others. */
    private final Map<Integer, Disk> affected = new TreeMap<>();

    public Listings(final ChunkMap chunks, final DiskAccess access) {
        this.chunks = chunks;
        this.access = access;
    }

    private Disk disk(final int chunk) {
        return disks.computeIfAbsent(chunk, id -> {
            if (!chunks.isRemoved(id)) {
                neverListed.add(id);
            }
            return new Disk();
        });
    }

    /** Returns a number that orders this moment among the starts of listings. */
    public long sequence() {
        return ++sequence;
    }

    /** Returns the sequence at which the chunk's last finished listing began; 0 if it has changed since. */
    public long listedAt(final int chunk) {
        final Disk disk = disks.get(chunk);
        return disk == null || chunks.isChanged(chunk) ? 0 : disk.listedAt;
    }

    public void requestListing(final int chunk) {
        requests.add(chunk);
    }

    /** Passes on each chunk whose listing is awaited. */
    public void drainRequests(final Consumer<Integer> scheduler) {
        requests.forEach(scheduler);
        requests.clear();
    }

    /** Returns whether a listing has looked for the segment since it was copied. It may have found it missing. */
    public boolean isConfirmed(final long extent, final int chunk) {
        final Disk disk = disks.get(chunk);
        return disk == null || !disk.unconfirmed.containsKey(extent);
    }

    /** Requests a listing that confirms new segments. It may be delayed, so that many of them share it. */
    public void requestConfirmation(final int chunk) {
        confirmationRequests.add(chunk);
    }

    /** Passes on each chunk with a segment whose confirmation is awaited. */
    public void drainConfirmationRequests(final Consumer<Integer> scheduler) {
        confirmationRequests.forEach(scheduler);
        confirmationRequests.clear();
    }

    public void markUnconfirmed(final long extent, final int chunk) {
        final Long2LongHashMap unconfirmed = disk(chunk).unconfirmed;
        unconfirmed.put(extent, sequence());
        if (unconfirmed.size() % MAX_UNCONFIRMED == 0) {
            requestConfirmation(chunk);
        }
    }

    /** Ends a listing. If every segment was checked, whatever it did not find again is forgotten. */
    public void onListed(final int chunk, final long began, final boolean isComplete) {
        final Disk disk = disk(chunk);
        disk.listedAt = began;
        disk.unconfirmed.entrySet().removeIfLong((extent, since) -> since < began);
        disk.unconfirmed.compact();
        neverListed.remove(chunk);
        if (isComplete) {
            disk.missing.values().removeIf(seen -> seen < began);
            forgetIf(disk.strays, stray -> stray.sequence < began);
        }
    }

    /** Discards the listing of a chunk that is new, has restarted or is down. Unexplained segments stay until its removal. */
    public void invalidate(final int chunk) {
        final Disk disk = disk(chunk);
        disk.listedAt = 0;
        unresponsive.remove(chunk);
        if (chunks.isRemoved(chunk)) {
            forgetIf(disk.strays, stray -> true);
            neverListed.remove(chunk);
            disks.remove(chunk);
            affected.remove(chunk);
        } else if (chunks.isLost(chunk)) {
            forgetIf(disk.strays, stray -> !disk.unexplained.contains(stray));
        }
    }

    /** Returns the chunks, live or not, that have not been listed since startup. */
    public Set<Integer> neverListed() {
        return neverListed;
    }

    /**
     * Returns whether the disk was fully compared with the table after the chunk last changed or had a suspected I/O
     * failure, and no current segment is known to be missing.
     */
    public boolean isVerified(final int chunk) {
        final Disk disk = disks.get(chunk);
        return disk != null && disk.isVerified && !chunks.isChanged(chunk);
    }

    public void setVerified(final int chunk, final boolean isVerified) {
        disk(chunk).isVerified = isVerified;
    }

    /** Returns whether the chunk is down, or its last listing has failed or hangs. */
    public boolean isUnresponsive(final int chunk) {
        return !chunks.isAlive(chunk) || unresponsive.contains(chunk);
    }

    public void setUnresponsive(final int chunk, final boolean isUnresponsive) {
        if (isUnresponsive) {
            unresponsive.add(chunk);
        } else {
            unresponsive.remove(chunk);
        }
    }

    /** Returns the live chunks that cannot be listed, and whose contents are therefore not known. */
    public Stream<Integer> unlistable() {
        return unresponsive.stream().filter(chunk -> disk(chunk).listedAt == 0);
    }

    public void onMissing(final long extent, final int chunk, final long began) {
        affected.computeIfAbsent(chunk, this::disk).missing.put(extent, began);
    }

    /** Returns whether the chunk's last listing lacked the extent's current segment, or had it outdated. */
    public boolean isMissing(final long extent, final int chunk) {
        final Disk disk = disks.get(chunk);
        return disk != null && disk.missing.containsKey(extent);
    }

    /** Returns whether the chunk has listed another shard than the one that the table has there as current. */
    public boolean hasWrongShard(final Extent extent, final int chunk) {
        for (final Stray stray : strays(extent.id())) {
            if (stray.disk == chunk && stray.segment.isCurrentIn(extent) && stray.segment.isOtherShard(extent)) {
                return true;
            }
        }
        return false;
    }

    public List<Stray> strays(final long extent) {
        return straysByExtent.getOrDefault(extent, List.of());
    }

    /** Returns the strays that a call for this segment may affect, including those written under other chunk ids. */
    public List<Stray> straysAt(final DiskSegment place) {
        return strays(place.extent()).stream()
                .filter(stray -> stray.disk == place.chunk() && stray.segment.tier() == place.tier())
                .toList();
    }

    /** Records that a stray existed on a chunk at the sequence {@code seen}. */
    public Stray onStray(final int chunk, final DiskSegment segment, final long seen) {
        final List<Stray> known = straysByExtent.computeIfAbsent(segment.extent(), id -> new ArrayList<>(1));
        final Stray stray = known.stream()
                .filter(each ->
                        each.disk == chunk && each.segment.withoutGeneration().equals(segment.withoutGeneration()))
                .findAny()
                .orElseGet(() -> new Stray(chunk, segment));
        if (disk(chunk).strays.add(stray)) {
            known.add(stray);
        }
        if (seen > stray.sequence || segment.generation() > stray.segment.generation()) {
            stray.segment = segment;
        }
        stray.sequence = Math.max(seen, stray.sequence);
        return stray;
    }

    /**
     * Records a stray that a listing has shown, and that the table does not have as current.
     *
     * @param extent the table's entry, or null.
     * @param isStartup whether the keeper is still waiting for the first listings.
     */
    public Stray onFound(
            final int chunk,
            final DiskSegment segment,
            final @Nullable Extent extent,
            final long began,
            final boolean isStartup,
            final long nowNs) {
        final boolean isNew = straysAt(segment).isEmpty();
        final Stray stray = onStray(chunk, segment, began);
        if (isNew) {
            stray.foundAt = isStartup ? 0 : sequence();
            stray.foundAtNs = nowNs;
        }
        if (extent != null && stray.isInPlaceOf(extent)) {
            stray.index = extent.indexOf(chunk);
        }
        return stray;
    }

    /** Records whether a failed copy could not even create its segment at this place. */
    public void onCopyFailed(final DiskSegment place, final boolean isUnwritable) {
        straysAt(place).forEach(stray -> stray.isUnwritable = isUnwritable);
    }

    public void setUnrecordedCopy(final Stray stray, final boolean isUnrecordedCopy) {
        stray.isUnrecordedCopy = isUnrecordedCopy;
    }

    /** Returns whether a first listing showed an unreferenced copy of the extent with at least this generation. */
    public boolean hasUnrecordedCopy(final long extent, final long generation) {
        return strays(extent).stream()
                .anyMatch(stray -> stray.isUnrecordedCopy && stray.segment.generation() >= generation);
    }

    public void setUnexplained(final Stray stray, final boolean isUnexplained) {
        if (isUnexplained) {
            affected.computeIfAbsent(stray.disk, this::disk).unexplained.add(stray);
        } else {
            disk(stray.disk).unexplained.remove(stray);
        }
    }

    /** Forgets the stray that a deletion or a saved copy has replaced. */
    public void onReplaced(final DiskSegment place) {
        forgetIf(straysAt(place), stray -> stray.segment.chunk() == stray.disk);
    }

    private void forgetIf(final Collection<Stray> strays, final Predicate<Stray> isGone) {
        for (final Stray stray : strays.stream().filter(isGone).toList()) {
            disk(stray.disk).strays.remove(stray);
            setUnexplained(stray, false);
            final List<Stray> siblings = strays(stray.segment.extent());
            siblings.remove(stray);
            if (siblings.isEmpty()) {
                straysByExtent.remove(stray.segment.extent());
            }
        }
    }

    /**
     * Applies a saved change of an extent: segments that are not current any more become strays.
     *
     * @param after null if the extent was deleted.
     * @param generations the generation that each chunk of {@code before} has.
     */
    public void onChanged(final Extent before, final @Nullable Extent after, final IntToLongFunction generations) {
        for (final int chunk : before.currentChunks()) {
            final DiskSegment segment =
                    access.segment(before.id(), before.kind(), chunk, generations.applyAsLong(chunk));
            if (!segment.isCurrentIn(after)
                    && disk(chunk).missing.remove(before.id()) == null
                    && after != null
                    && chunks.isAlive(chunk)) {
                final Stray stray = onStray(chunk, segment, sequence());
                stray.index = before.indexOf(chunk);
                if (after.kind().tier() == before.kind().tier()
                        && after.segments().size() < before.segments().size()) {
                    // No new copy vouches for the remaining replicas, so they must be listed before this one is
                    // deleted.
                    stray.foundAt = stray.sequence;
                }
            }
        }
        if (after != null) {
            after.currentChunks().stream()
                    .map(chunk -> access.segment(after.id(), after.kind(), chunk, 0))
                    .filter(segment -> !segment.isCurrentIn(before) || after.generation() < before.generation())
                    .forEach(segment -> {
                        disk(segment.chunk()).missing.remove(segment.extent());
                        markUnconfirmed(segment.extent(), segment.chunk());
                        onReplaced(segment);
                    });
        }
    }

    /** Records the new segments of an entry that the table has not kept as strays. */
    public void onDiscarded(final Extent discarded, final Extent kept) {
        for (final int chunk : discarded.currentChunks()) {
            final DiskSegment segment = access.segment(kept.id(), discarded.kind(), chunk, discarded.generation());
            // A listing during the copy may have shown it without data.
            final boolean isKnown =
                    straysAt(segment).stream().anyMatch(stray -> stray.segment.generation() >= segment.generation());
            if (!segment.isCurrentIn(kept) && !isKnown && chunks.isAlive(chunk)) {
                onStray(chunk, segment, sequence()).index = discarded.indexOf(chunk);
            }
        }
    }

    /** Returns the number of current segments that each live chunk lacks. */
    public NavigableMap<Integer, Long> missingByChunk() {
        return countByChunk((chunk, disk) -> chunks.isAlive(chunk) ? disk.missing.size() : 0);
    }

    public NavigableMap<Integer, Long> unexplainedByChunk() {
        return countByChunk((chunk, disk) -> disk.unexplained.size());
    }

    private NavigableMap<Integer, Long> countByChunk(final ToLongBiFunction<Integer, Disk> count) {
        final NavigableMap<Integer, Long> counts = new TreeMap<>();
        affected.forEach((chunk, disk) -> {
            if (count.applyAsLong(chunk, disk) > 0) {
                counts.put(chunk, count.applyAsLong(chunk, disk));
            }
        });
        return counts;
    }

    public boolean hasFindings(final int chunk) {
        return !disk(chunk).missing.isEmpty() || !disk(chunk).unexplained.isEmpty();
    }

    public Stream<Long> missingExtents() {
        return missingByChunk().keySet().stream()
                .flatMap(chunk -> disk(chunk).missing.keySet().stream())
                .distinct();
    }

    public boolean isUnexplained(final long extent) {
        return unexplainedSegments(extent) > 0;
    }

    public long unexplainedSegments(final long extent) {
        return strays(extent).stream()
                .filter(stray -> disk(stray.disk).unexplained.contains(stray))
                .count();
    }

    public Stream<Long> unexplainedExtents() {
        return affected.values().stream()
                .flatMap(disk -> disk.unexplained.stream())
                .map(stray -> stray.segment.extent())
                .distinct();
    }
}

package io.stowage.client.keeper.internal.listing;

import io.stowage.client.keeper.Extent;
import io.stowage.client.keeper.internal.basics.DeadlineQueue;
import io.stowage.client.keeper.internal.cluster.Lease;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.agrona.collections.Long2ObjectHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Remembers the current segments that were listed ahead of the table, as after an interrupted write or a restart.
 *
 * <p>A write in flight looks the same. After startup, a difference therefore counts only if later listings of all
 * segments repeat it, and the extent has not been written meanwhile.
 */
@SuppressWarnings("doclint:missing")
public final class SegmentGenerations {
    private static final long RETRY_NS = TimeUnit.SECONDS.toNanos(1);

    /** How long a write may be in flight if the application does not declare its writes. */
    private static final long UNDECLARED_WRITE_NS = TimeUnit.MINUTES.toNanos(1);

    private static final long NONE = -1;

    private static final class Difference {
        final Extent basis;

        /** The listed generation of each segment of {@link #basis}; 0 if it is not ahead. */
        final long[] listed;

        /** The sequence after which the listings must have begun; {@link #NONE} while a write may be in flight. */
        long since;

        Difference(final Extent basis) {
            this.basis = basis;
            listed = new long[basis.segments().size()];
        }

        long generation(final int chunk) {
            final int index = basis.indexOf(chunk);
            return Math.max(basis.generation(), index < 0 ? 0 : listed[index]);
        }
    }

    private final Listings listings;
    private final Lease lease;
    private final Long2ObjectHashMap<Difference> differences = new Long2ObjectHashMap<>();
    private final DeadlineQueue<Long> due = new DeadlineQueue<>();
    private final Set<Long> conflicts = new LinkedHashSet<>();
    private boolean areWritesDeclared;

    public SegmentGenerations(final Listings listings, final Lease lease) {
        this.listings = listings;
        this.lease = lease;
    }

    /** Records the listed generation of a current segment whose extent was not written during the listing. */
    public void onListed(final Extent extent, final int chunk, final long generation, final long nowNs) {
        if (generation == generation(extent, chunk)) {
            return;
        }
        final Difference difference = new Difference(extent);
        extent.currentChunks().forEach(each -> difference.listed[extent.indexOf(each)] = generation(extent, each));
        difference.listed[extent.indexOf(chunk)] = generation;
        difference.since = lease.isStarted() ? NONE : 0;
        forget(extent.id());
        differences.put(extent.id(), difference);
        due.add(extent.id(), nowNs + (!lease.isStarted() ? 0 : areWritesDeclared ? RETRY_NS : UNDECLARED_WRITE_NS));
    }

    public void onWrite(final long extent) {
        areWritesDeclared = true;
        final Difference difference = differences.get(extent);
        if (difference != null) {
            difference.since = NONE;
        }
    }

    public void forget(final long extent) {
        differences.remove(extent);
        conflicts.remove(extent);
        due.remove(extent);
    }

    private @Nullable Difference differenceOf(final Extent extent) {
        final Difference found = differences.get(extent.id());
        return found != null
                        && found.basis.generation() == extent.generation()
                        && found.basis.kind().tier() == extent.kind().tier()
                ? found
                : null;
    }

    /** Returns the generation of a current segment, as far as is known. */
    public long generation(final Extent extent, final int chunk) {
        final Difference difference = differenceOf(extent);
        return difference == null ? extent.generation() : difference.generation(chunk);
    }

    /** Returns whether no segment of the extent is known to be ahead of the table. */
    public boolean isSettled(final Extent extent) {
        return differenceOf(extent) == null;
    }

    /** Returns the extents whose shards differ, without a generation that enough of them share. */
    public Set<Long> conflicts() {
        return conflicts;
    }

    public void onConflict(final long extent) {
        conflicts.add(extent);
    }

    /** Returns an extent whose difference is due for a check, or null. It is due again in a second, unless forgotten. */
    public @Nullable Long nextDue(final long nowNs) {
        final Long id = due.pollDue(nowNs);
        if (id != null) {
            due.add(id, nowNs + RETRY_NS);
        }
        return id;
    }

    /** Returns whether later listings have repeated an extent's difference. Requests those that are outstanding. */
    public boolean awaitConfirmation(final Extent extent) {
        final Difference difference = Objects.requireNonNull(differenceOf(extent));
        if (difference.since == NONE) {
            difference.since = listings.sequence();
        }
        final List<Integer> responsive = extent.currentChunks().stream()
                .filter(chunk -> !listings.isUnresponsive(chunk))
                .toList();
        final List<Integer> unlisted = responsive.stream()
                .filter(chunk -> listings.listedAt(chunk) <= difference.since)
                .toList();
        unlisted.forEach(listings::requestListing);
        // Agreement needs no confirmation, which a busy extent might never get.
        return unlisted.isEmpty()
                || responsive.stream().map(difference::generation).distinct().count() == 1;
    }

    /** Returns the highest of the generations that occurs at least {@code needed} times, or -1. */
    public static long highestShared(final Collection<Long> generations, final int needed) {
        return generations.stream()
                .filter(each -> Collections.frequency(generations, each) >= needed)
                .max(Long::compare)
                .orElse(NONE);
    }
}

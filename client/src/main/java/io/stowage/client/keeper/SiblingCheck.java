package io.stowage.client.keeper;

import io.stowage.codecs.AdminState;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.agrona.collections.Long2ObjectHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Compares the segments of an extent with each other once one is listed ahead of the table, as after an interrupted
 * write or a restart. Replicas follow the highest generation, and shards the highest that enough of them share: the
 * table gets that generation, and the other segments become stale. Without enough, everything is kept and reported.
 *
 * <p>A write in flight looks the same. After startup, a difference therefore counts only if later listings of all
 * segments repeat it, and the extent has not been written meanwhile.
 */
final class SiblingCheck {
    private static final int CHECKS_PER_POLL = 256;

    /** The cost of one durable save, in checks. */
    private static final int SAVE_WORK = 16;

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

    private final ExtentAccounting accounting;
    private final Listings listings;
    private final ChunkMap chunks;
    private final Lease lease;
    private final Long2ObjectHashMap<Difference> differences = new Long2ObjectHashMap<>();
    private final DeadlineQueue<Long> due = new DeadlineQueue<>();
    private final Set<Long> conflicts = new LinkedHashSet<>();
    private boolean areWritesDeclared;

    SiblingCheck(final ExtentAccounting accounting, final Listings listings, final ChunkMap chunks, final Lease lease) {
        this.accounting = accounting;
        this.listings = listings;
        this.chunks = chunks;
        this.lease = lease;
    }

    /** Records the listed generation of a current segment whose extent was not written during the listing. */
    void onListed(final Extent extent, final int chunk, final long generation, final long nowNs) {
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

    void onWrite(final long extent) {
        areWritesDeclared = true;
        final Difference difference = differences.get(extent);
        if (difference != null) {
            difference.since = NONE;
        }
    }

    private void forget(final long extent) {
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
    long generation(final Extent extent, final int chunk) {
        final Difference difference = differenceOf(extent);
        return difference == null ? extent.generation() : difference.generation(chunk);
    }

    /** Returns whether no segment of the extent is known to be ahead of the table. */
    boolean isSettled(final Extent extent) {
        return differenceOf(extent) == null;
    }

    /** Returns the extents whose shards differ, without a generation that enough of them share. */
    Set<Long> conflicts() {
        return conflicts;
    }

    int poll(final KeeperComponents components, final Repairs repairs, final long nowNs) {
        int work = 0;
        final List<Extent> raised = new ArrayList<>();
        for (Long id; work < CHECKS_PER_POLL && (id = due.pollDue(nowNs)) != null; work++) {
            due.add(id, nowNs + RETRY_NS);
            try {
                final Extent extent = accounting.extent(id);
                final Difference difference = extent == null ? null : differenceOf(extent);
                if (extent == null || difference == null) {
                    forget(id);
                } else if (!components.writes().isWriting(id)
                        && !repairs.isCopying(id)
                        && isConfirmed(extent, difference)) {
                    work += settle(extent, difference, components.guard().doubts(), raised);
                    if (!differences.containsKey(id)) {
                        repairs.review(id, nowNs);
                    }
                }
            } catch (final TableUnavailableException ignored) {
                // It is already scheduled again.
            } catch (final IOException notSaved) {
                components.calls().reportThrottled("save extent " + id, notSaved);
            }
        }
        accounting.table().saveGenerations(raised);
        return work;
    }

    private boolean isConfirmed(final Extent extent, final Difference difference) {
        if (difference.since == NONE) {
            difference.since = listings.sequence();
        }
        boolean isConfirmed = true;
        for (final int chunk : extent.currentChunks()) {
            isConfirmed &= listings.isUnresponsive(chunk) || listings.awaitListing(chunk, difference.since);
        }
        // Agreement needs no confirmation, which a busy extent might never get.
        return isConfirmed
                || extent.currentChunks().stream()
                                .filter(chunk -> !listings.isUnresponsive(chunk))
                                .map(difference::generation)
                                .distinct()
                                .count()
                        == 1;
    }

    /** Returns false for a lost chunk that an operator has given up. An unknown one may yet register again. */
    private boolean mayReturn(final int id) {
        final Chunk chunk = chunks.get(id);
        return chunk == null || !chunk.isLost() || chunk.adminState() == AdminState.IN_USE;
    }

    /** Saves the outcome, or adds it to {@code raised} if it can share a commit. Returns the cost. */
    private int settle(
            final Extent extent, final Difference difference, final TableDoubts doubts, final List<Extent> raised)
            throws IOException {
        final List<Integer> present =
                listings.present(extent).stream().filter(this::mayReturn).toList();
        final List<Integer> listed =
                present.stream().filter(id -> !listings.isUnresponsive(id)).toList();
        final List<Long> generations =
                listed.stream().map(difference::generation).toList();
        final int needed = extent.kind().needed();
        final long agreed = highestShared(generations, needed);
        if (generations.stream().allMatch(each -> each == extent.generation())) {
            forget(extent.id());
            return 0;
        }
        // Unresponsive disks may hold the shards that complete a higher generation.
        if (agreed == NONE || highestShared(generations, needed - (present.size() - listed.size())) > agreed) {
            if (generations.stream().distinct().count() > 1) {
                conflicts.add(extent.id());
            }
            return 0;
        }
        Extent after = extent.withGeneration(agreed);
        for (final int chunk : listed) {
            if (difference.generation(chunk) != agreed) {
                after = after.with(extent.indexOf(chunk), new Segment(chunk, true));
            }
        }
        if (after.segments().equals(extent.segments())) {
            raised.add(after);
            return accounting.table().overridesSaveTogether() ? 0 : SAVE_WORK;
        }
        if (Collections.min(generations) < agreed) {
            doubts.onBehind(extent.id(), agreed);
        }
        accounting.change(extent, after, ignored -> {});
        forget(extent.id());
        return SAVE_WORK;
    }

    /** Makes the newest of an extent's segments on live disks current, stale or not. Returns false if too few agree. */
    boolean salvage(final Extent extent) throws IOException {
        final Map<Integer, Long> generations = new HashMap<>();
        listings.present(extent).forEach(chunk -> generations.put(chunk, generation(extent, chunk)));
        listings.strays(extent.id()).stream()
                .filter(stray -> stray.isInPlaceOf(extent) && !stray.segment.isOtherShard(extent))
                .forEach(stray -> generations.put(stray.disk, stray.segment.generation()));
        generations.keySet().removeIf(listings::isUnresponsive);
        final long agreed =
                highestShared(List.copyOf(generations.values()), extent.kind().needed());
        final List<DiskSegment> strays = listings.strays(extent.id()).stream()
                .map(stray -> stray.segment)
                .toList();
        final boolean mayBeUnwritten =
                extent.currentChunks().isEmpty() && strays.stream().allMatch(each -> each.generation() == 0);
        if (agreed < (mayBeUnwritten ? 0 : 1)
                || strays.stream().anyMatch(each -> each.isInTierOf(extent) && each.contradicts(extent.kind()))
                || !extent.segments().stream()
                        .map(Segment::chunk)
                        .allMatch(chunk -> chunks.isLost(chunk) || listings.awaitListing(chunk, 0))) {
            return false;
        }
        final List<Segment> segments = extent.segments().stream()
                .map(each -> new Segment(each.chunk(), generations.getOrDefault(each.chunk(), NONE) != agreed))
                .toList();
        accounting.change(extent, new Extent(extent.id(), extent.kind(), agreed, segments), ignored -> {});
        forget(extent.id());
        return true;
    }

    private static long highestShared(final List<Long> generations, final int needed) {
        return generations.stream()
                .filter(each -> Collections.frequency(generations, each) >= needed)
                .max(Long::compare)
                .orElse(NONE);
    }
}

package io.stowage.client.keeper.internal.rebuild;

import io.stowage.client.keeper.Extent;
import io.stowage.client.keeper.ExtentKind;
import io.stowage.client.keeper.Segment;
import io.stowage.client.keeper.internal.basics.Extents;
import io.stowage.client.keeper.internal.listing.DiskSegment;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Arranges an extent's listed segments in one tier by index, for {@link RebuildRules}. */
final class ListedLayout {
    private final long id;
    private final ExtentKind kind;
    private final @Nullable Extent known;
    private final List<DiskSegment> listed;
    private final Set<Integer> drained;
    private final long generation;

    /**
     * Creates the layout.
     *
     * @param known the table's entry, if that is in this tier.
     * @param drained the chunks whose segments are the last choice, because their removal can complete at any moment.
     */
    ListedLayout(
            final long id,
            final ExtentKind kind,
            final @Nullable Extent known,
            final List<DiskSegment> listed,
            final Set<Integer> drained) {
        this.id = id;
        this.kind = kind;
        this.known = known;
        this.listed = listed;
        this.drained = drained;
        long readable = 0;
        for (final DiskSegment segment : listed) {
            if (segment.generation() > readable && count(segment.generation(), segment.generation()) >= kind.needed()) {
                readable = segment.generation();
            }
        }
        generation = readable;
    }

    /** Returns the highest generation that enough segments share to read it, or 0. */
    long generation() {
        return generation;
    }

    long newest() {
        return listed.stream().mapToLong(DiskSegment::generation).max().orElse(0);
    }

    /** Returns the number of segments that were not found, or only with an older generation. */
    int lacking() {
        return kind.segments() - count(generation, Long.MAX_VALUE);
    }

    /** Returns whether newer shards exist, and could have been this many before the lacking ones were lost. */
    boolean mayLackWriteTo(final int quorum) {
        return listed.stream()
                .anyMatch(each -> each.generation() > generation
                        && count(each.generation(), Long.MAX_VALUE) + lacking() >= quorum);
    }

    /**
     * Unless the table has the kind, older shards count too. After an interrupted write that reached only shard 0, they
     * alone show that it is not a replica.
     */
    boolean hasDoubtfulIndexes() {
        final boolean isKindProven = known != null && !known.currentChunks().isEmpty();
        return listed.stream()
                .anyMatch(each -> each.generation() >= generation
                        ? each.contradicts(kind) || (isCoded() && each.shard() < 0)
                        : each.contradicts(kind) && !isKindProven);
    }

    private boolean isCoded() {
        return kind.dataShards() > 0;
    }

    /** Counts the replicas or different shards with a generation in this range, up to the extent's number. */
    private int count(final long from, final long to) {
        long shards = 0;
        int replicas = 0;
        for (final DiskSegment segment : listed) {
            if (segment.generation() >= from && segment.generation() <= to) {
                shards |= indexOf(segment) < 0 ? 0 : 1L << indexOf(segment);
                replicas++;
            }
        }
        return isCoded() ? Long.bitCount(shards) : Math.min(replicas, kind.segments());
    }

    /** Returns a shard's listed index, else the segment's index in the table, else -1. */
    private int indexOf(final DiskSegment segment) {
        if (isCoded() && segment.shard() != DiskSegment.NO_SHARD) {
            return segment.shard() < kind.segments() ? segment.shard() : -1;
        }
        return known == null ? -1 : known.indexOf(segment.chunk());
    }

    /** Gives each index its best segment. Those of another generation are stale, and the surplus become leftovers. */
    Extent toExtent() {
        final List<DiskSegment> ranked = new ArrayList<>(listed);
        ranked.sort(Comparator.comparingLong(
                        (DiskSegment each) -> each.generation() == generation ? Long.MIN_VALUE : -each.generation())
                .thenComparing(each -> drained.contains(each.chunk()))
                .thenComparing(each -> !each.isCurrentIn(known))
                .thenComparing(each -> !each.belongsTo(known))
                .thenComparingInt(DiskSegment::chunk));
        final List<Segment> segments = new ArrayList<>(Collections.nCopies(kind.segments(), Extents.VACANT));
        final List<Segment> unplaced = new ArrayList<>();
        for (final DiskSegment each :
                isCoded() ? ranked : ranked.subList(0, Math.min(ranked.size(), kind.segments()))) {
            final Segment segment = new Segment(each.chunk(), each.generation() != generation);
            if (indexOf(each) >= 0 && Extents.isVacant(segments.get(indexOf(each)))) {
                segments.set(indexOf(each), segment);
            } else if (!isCoded() && !segments.contains(segment) && !unplaced.contains(segment)) {
                unplaced.add(segment);
            }
        }
        unplaced.forEach(segment -> segments.set(segments.indexOf(Extents.VACANT), segment));
        return new Extent(id, kind, generation, segments);
    }
}

package io.stowage.client.keeper.internal.rebuild;

import io.stowage.client.blocking.ChunkRow;
import io.stowage.client.keeper.Extent;
import io.stowage.client.keeper.ExtentKind;
import io.stowage.client.keeper.RebuildPlan.Entry;
import io.stowage.client.keeper.RebuildPlan.Outcome;
import io.stowage.client.keeper.Segment;
import io.stowage.client.keeper.TableRebuild;
import io.stowage.client.keeper.internal.basics.Extents;
import io.stowage.client.keeper.internal.listing.DiskSegment;
import io.stowage.codecs.Tier;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Decides an extent's table entry from its listed segments. It takes the highest generation that can be read, unless
 * something suggests that a later write was acknowledged. Generation 0 marks an unfinished copy or an unwritten extent.
 */
@SuppressWarnings("doclint:missing")
public final class RebuildRules {
    private static final int DEFAULT_POOL = 1;
    private static final int MAX_SEGMENTS = Long.SIZE - 1;

    /** A segment, and the chunk that listed it. */
    public record Listed(int disk, DiskSegment segment) {
        long generation() {
            return segment.generation();
        }

        boolean hasOwnId() {
            return disk == segment.chunk();
        }
    }

    /** Of the two layouts of an interrupted conversion, the one that was written last or else is more complete. */
    private static final Comparator<ListedLayout> BEST = Comparator.comparingLong(ListedLayout::generation)
            .thenComparingLong(ListedLayout::newest)
            .thenComparingLong(layout -> -layout.lacking());

    private final TableRebuild.Kinds kinds;
    private final Map<ExtentKind, ExtentKind> sharedKinds = new HashMap<>();
    private final List<ChunkRow> chunks;
    private final Set<Integer> existing;
    private final Set<Integer> unlisted;
    private final Set<Integer> drained;
    private final boolean hasUniqueGenerations;
    private final int writeQuorum;
    private int nextChunk;
    private long surplus;

    public RebuildRules(
            final TableRebuild.Kinds kinds,
            final List<ChunkRow> chunks,
            final Set<Integer> unlisted,
            final Set<Integer> drained,
            final boolean hasUniqueGenerations,
            final int writeQuorum) {
        this.kinds = kinds;
        this.chunks = chunks;
        existing = chunks.stream().map(ChunkRow::chunk).collect(Collectors.toSet());
        this.unlisted = unlisted;
        this.drained = drained;
        this.hasUniqueGenerations = hasUniqueGenerations;
        this.writeQuorum = writeQuorum;
    }

    /** Returns the number of up-to-date segments that the readable entries leave out. */
    public long surplus() {
        return surplus;
    }

    public Entry decide(final long id, final @Nullable Extent known, final List<Listed> listed) {
        final List<Listed> written =
                listed.stream().filter(each -> each.generation() > 0).toList();
        if (written.isEmpty() && known != null) {
            return known.generation() == 0
                    ? unwritten(known)
                    : unreadable(Outcome.MISSING, onlyOn(unlisted, known, true), known, "no disk has its data");
        }
        final List<ListedLayout> layouts = new ArrayList<>();
        for (final Tier tier : List.of(Tier.CAPACITY, Tier.PERFORMANCE)) {
            final List<Listed> inTier = (written.isEmpty() ? listed : written)
                    .stream()
                            .filter(each -> each.segment.tierOrDefault() == tier)
                            .toList();
            final Extent before = known != null
                            && !inTier.isEmpty()
                            && inTier.getFirst().segment.isInTierOf(known)
                    ? known
                    : null;
            final ExtentKind kind = inTier.isEmpty() ? null : kindOf(inTier, before);
            if (kind != null) {
                layouts.add(new ListedLayout(
                        id,
                        kind,
                        before != null && Extents.areEncodedAlike(before.kind(), kind) ? before : null,
                        inTier.stream()
                                .filter(Listed::hasOwnId)
                                .map(Listed::segment)
                                .toList(),
                        drained));
            }
        }
        if (layouts.isEmpty()) {
            return known == null
                    ? new Entry(id, Outcome.AMBIGUOUS, null, "its kind is unknown")
                    : unreadable(
                            Outcome.AMBIGUOUS,
                            known,
                            known,
                            "its kind is unknown, or the application and the table disagree about it");
        }
        final ListedLayout best = Collections.max(layouts, BEST);
        if (written.isEmpty()) {
            return best.lacking() == 0
                    ? readable(best.toExtent(), null)
                    : unreadable(
                            Outcome.MISSING,
                            best.toExtent(),
                            null,
                            "only unfinished copies remain, or it was never written");
        }
        return judge(best, known, written);
    }

    /** Returns null if the kind is unknown, or if the application and the table would read the segments differently. */
    private @Nullable ExtentKind kindOf(final List<Listed> listed, final @Nullable Extent known) {
        final DiskSegment segment = listed.getFirst().segment;
        final ExtentKind given = kinds.kindOf(segment.extent(), segment.tierOrDefault());
        if (given == null || (segment.tier() != null && segment.tier() != given.tier())) {
            return known == null ? null : known.kind();
        }
        final ExtentKind shared = sharedKinds.computeIfAbsent(given, first -> first);
        final ExtentKind stored =
                known == null || listed.stream().anyMatch(each -> each.segment.contradicts(known.kind()))
                        ? shared
                        : known.kind();
        return !Extents.areEncodedAlike(stored, given) ? null : given.segments() > stored.segments() ? shared : stored;
    }

    private Entry judge(final ListedLayout layout, final @Nullable Extent known, final List<Listed> written) {
        final Extent extent = layout.toExtent();
        final List<Listed> newer = written.stream()
                .filter(each -> each.generation() > extent.generation())
                .toList();
        if (layout.hasDoubtfulIndexes()) {
            return unreadable(
                    Outcome.AMBIGUOUS, extent, known, "its shard indexes are not listed, or do not fit its kind");
        } else if (!newer.stream().allMatch(Listed::hasOwnId)) {
            return unreadable(
                    Outcome.AMBIGUOUS, extent, known, "its newest data is on a disk that now has another chunk id");
        } else if (extent.generation() < minGeneration(known)) {
            return unreadable(Outcome.MISSING, extent, known, "too few segments have its last write");
        }
        final int quorum = Math.max(writeQuorum, extent.kind().needed());
        if (!newer.stream().allMatch(each -> each.segment.isInTierOf(extent)) || layout.mayLackWriteTo(quorum)) {
            return unreadable(
                    Outcome.AMBIGUOUS,
                    extent,
                    known,
                    "too few segments of a newer write remain, and it may have been acknowledged");
        } else if (Math.min(unlisted.size(), layout.lacking()) >= quorum || isOnlyOnUnlisted(known)) {
            return unreadable(
                    Outcome.AMBIGUOUS, extent, known, "the chunks that did not answer may have a newer write");
        }
        final int vanished = Collections.frequency(extent.segments(), Extents.VACANT);
        if (vanished >= quorum && 2 * vanished > extent.kind().segments()) {
            return unreadable(
                    Outcome.AMBIGUOUS, extent, known, "most of its segments are gone, and may have had a newer write");
        }
        final long leftovers = written.stream()
                .filter(each -> each.generation() == extent.generation() && !each.segment.belongsTo(extent))
                .count();
        if (leftovers > 0 && !hasUniqueGenerations) {
            return unreadable(
                    Outcome.AMBIGUOUS, extent, known, "a leftover has the same generation as its current segments");
        }
        surplus += leftovers;
        return readable(withKnownDamage(extent, known), known);
    }

    private boolean isOnlyOnUnlisted(final @Nullable Extent known) {
        return known != null && !known.currentChunks().isEmpty() && unlisted.containsAll(known.currentChunks());
    }

    /** Returns an entry that also has the surplus replicas, so that the keeper does not delete them. */
    public static Entry withSurplus(final RebuildTally.Surplus surplus) {
        final Extent extent = surplus.extent();
        final List<Segment> segments = new ArrayList<>(extent.segments());
        surplus.chunks().stream()
                .limit(MAX_SEGMENTS - segments.size())
                .forEach(chunk -> segments.add(new Segment(chunk, false)));
        final ExtentKind kind = Extents.withSegments(extent.kind(), segments.size());
        return readable(new Extent(extent.id(), kind, extent.generation(), segments), surplus.known());
    }

    /** Returns an entry that keeps all segments and serves none, because they may be shards. */
    public Entry withDoubtfulKind(final RebuildTally.Surplus surplus) {
        return unreadable(
                Outcome.AMBIGUOUS,
                surplus.extent(),
                surplus.known(),
                "like most extents of its kind, it has more segments than the kind says");
    }

    /** The table's stale marks hold if nothing was written since: a damaged segment has its siblings' generation. */
    static boolean isKnownDamaged(final int chunk, final Extent extent, final @Nullable Extent known) {
        return known != null
                && known.generation() == extent.generation()
                && !known.currentChunks().isEmpty()
                && known.segments().contains(new Segment(chunk, true));
    }

    private static Extent withKnownDamage(final Extent extent, final @Nullable Extent known) {
        if (known == null) {
            return extent;
        }
        final Extent marked = new Extent(
                extent.id(),
                extent.kind(),
                extent.generation(),
                extent.segments().stream()
                        .map(each -> new Segment(
                                each.chunk(), each.isStale() || isKnownDamaged(each.chunk(), extent, known)))
                        .toList());
        return marked.currentChunks().size() < extent.kind().needed() ? extent : marked;
    }

    /** Returns the extent with its segments on these chunks stale or not, and all others vacant. */
    private static Extent onlyOn(final Set<Integer> kept, final Extent extent, final boolean areStale) {
        return new Extent(
                extent.id(),
                extent.kind(),
                extent.generation(),
                extent.segments().stream()
                        .map(each -> kept.contains(each.chunk()) ? new Segment(each.chunk(), areStale) : Extents.VACANT)
                        .toList());
    }

    private static long minGeneration(final @Nullable Extent known) {
        return known == null ? 1 : Math.max(1, known.generation());
    }

    private static Entry readable(final Extent extent, final @Nullable Extent known) {
        if (known == null || known.equals(extent)) {
            return new Entry(extent.id(), known == null ? Outcome.FOUND : Outcome.UNCHANGED, extent, "");
        }
        final boolean hasMoved = known.kind().tier() != extent.kind().tier()
                || extent.currentChunks().stream().anyMatch(chunk -> known.indexOf(chunk) != extent.indexOf(chunk));
        return new Entry(extent.id(), hasMoved ? Outcome.MOVED : Outcome.OUTDATED, extent, "");
    }

    /** Returns an entry without a current segment. With no entry at all, applications would read zeros. */
    private Entry unreadable(
            final Outcome outcome, final Extent layout, final @Nullable Extent known, final String reason) {
        return new Entry(
                layout.id(), outcome, onlyOn(existing, layout, true).withGeneration(minGeneration(known)), reason);
    }

    /** An extent without data can be anywhere. If its chunks are gone, it gets just enough others to be repaired. */
    private Entry unwritten(final Extent known) {
        final ExtentKind kind = known.kind();
        Extent extent = onlyOn(existing, known, false);
        for (int i = 0; i < chunks.size() && extent.currentChunks().size() < kind.needed(); i++) {
            nextChunk = (nextChunk + 1) % chunks.size();
            final ChunkRow chunk = chunks.get(nextChunk);
            if (chunk.pool() == Math.max(DEFAULT_POOL, kind.pool())
                    && !unlisted.contains(chunk.chunk())
                    && extent.indexOf(chunk.chunk()) < 0
                    && (kind.tier() == Tier.CAPACITY ? chunk.capacityBytes() : chunk.performanceBytes()) > 0) {
                extent = Extents.withSegment(
                        extent, extent.segments().indexOf(Extents.VACANT), new Segment(chunk.chunk(), false));
            }
        }
        return extent.currentChunks().size() < kind.needed()
                ? unreadable(Outcome.MISSING, extent, known, "its pool has too few chunks")
                : readable(extent, known);
    }
}

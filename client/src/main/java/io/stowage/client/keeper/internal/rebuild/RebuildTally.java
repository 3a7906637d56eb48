package io.stowage.client.keeper.internal.rebuild;

import io.stowage.client.keeper.Extent;
import io.stowage.client.keeper.ExtentKind;
import io.stowage.client.keeper.RebuildPlan.Entry;
import io.stowage.client.keeper.TableRebuild;
import io.stowage.client.keeper.internal.basics.Extents;
import io.stowage.client.keeper.internal.listing.DiskSegment;
import io.stowage.client.keeper.internal.rebuild.RebuildRules.Listed;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.agrona.collections.Long2LongCounterMap;
import org.jspecify.annotations.Nullable;

/** Counts the segments that a {@link TableRebuild} has listed, by chunk and by kind, for {@link RebuildCheck}. */
@SuppressWarnings("doclint:missing")
public final class RebuildTally {
    /**
     * An extent with more up-to-date replicas than its kind has.
     *
     * @param position the index of its entry in the plan.
     * @param chunks the chunks of the replicas that the entry leaves out.
     * @param known the table's entry.
     */
    public record Surplus(
            int position,
            Extent extent,
            List<Integer> chunks,
            @Nullable Extent known) {
        public boolean isProven() {
            return provesEncoding(known, extent.kind());
        }
    }

    /** The extents of one kind. One is <i>unproven</i> if only the application says how it is encoded. */
    public static final class Group {
        final ExtentKind kind;
        public final List<Surplus> surpluses = new ArrayList<>();
        long extents;
        long unproven;

        /** Bit n is set if an unproven extent has listed shard n. */
        long shardIndexes;

        /** Whether the table has an extent that an earlier rebuild left unreadable. */
        boolean wasDoubted;

        Group(final ExtentKind kind) {
            this.kind = kind;
        }

        public long surplusSegments() {
            return surpluses.stream().mapToLong(each -> each.chunks.size()).sum();
        }
    }

    private final Map<ExtentKind, Group> groups = new LinkedHashMap<>();
    private final Long2LongCounterMap segmentsByChunk = new Long2LongCounterMap(0);
    private long segments;
    private long bytes;
    private long unsized;
    private long unplaced;

    /** Adds the extent whose entry has this position in the plan. */
    public void add(final int position, final Entry entry, final @Nullable Extent known, final List<Listed> listed) {
        final Extent extent = entry.extent();
        final List<DiskSegment> inTier = new ArrayList<>(listed.size());
        for (final Listed each : listed) {
            if (each.hasOwnId()) {
                segments++;
                segmentsByChunk.incrementAndGet(each.disk());
                if (extent != null && each.segment().isInTierOf(extent)) {
                    inTier.add(each.segment());
                } else {
                    unsized++;
                    unplaced++;
                }
            }
        }
        if (extent == null || inTier.isEmpty()) {
            return;
        }
        final ExtentKind kind = extent.kind();
        bytes += inTier.size() * kind.segmentBytes();
        unplaced += Math.max(0, inTier.size() - kind.segments());

        final Group group = groups.computeIfAbsent(kind, Group::new);
        group.extents++;
        group.wasDoubted |= known != null && known.currentChunks().isEmpty();
        if (!provesEncoding(known, kind)) {
            group.unproven++;
            for (final DiskSegment each : inTier) {
                group.shardIndexes |= each.shard() == DiskSegment.NO_SHARD ? 0 : 1L << each.shard();
            }
        }
        final List<Integer> surplus = surplusReplicas(extent, known, inTier);
        if (!surplus.isEmpty()) {
            group.surpluses.add(new Surplus(position, extent, surplus, known));
        }
    }

    /** An entry that an earlier rebuild left unreadable only repeats what the application said then. */
    private static boolean provesEncoding(final @Nullable Extent known, final ExtentKind kind) {
        return known != null
                && Extents.areEncodedAlike(known.kind(), kind)
                && !known.currentChunks().isEmpty();
    }

    /** A second shard with the same index, or a replica that the table knows to be damaged, adds no redundancy. */
    private static List<Integer> surplusReplicas(
            final Extent extent, final @Nullable Extent known, final List<DiskSegment> listed) {
        if (listed.size() <= extent.kind().segments()
                || extent.kind().dataShards() > 0
                || extent.generation() == 0
                || extent.currentChunks().isEmpty()) {
            return List.of();
        }
        return listed.stream()
                .filter(each -> each.generation() == extent.generation() && !each.belongsTo(extent))
                .filter(each -> !RebuildRules.isKnownDamaged(each.chunk(), extent, known))
                .map(DiskSegment::chunk)
                .sorted()
                .toList();
    }

    public Collection<Group> groups() {
        return groups.values();
    }

    long segments() {
        return segments;
    }

    long segmentsOn(final int chunk) {
        return segmentsByChunk.get(chunk);
    }

    /** Returns the nominal size of the segments according to their kinds, without the {@link #unsized} ones. */
    long bytes() {
        return bytes;
    }

    /** Returns the number of segments whose kind is unknown, or that are in another tier than their extent. */
    long unsized() {
        return unsized;
    }

    /** Returns the number of segments for which the plan has no place, such as the leftovers of repairs. */
    long unplaced() {
        return unplaced;
    }
}

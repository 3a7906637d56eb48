package io.stowage.engine.placement;

import io.stowage.engine.candidate.CandidateIndex;
import io.stowage.engine.candidate.CandidateViews;
import io.stowage.engine.state.ChunkSpaceTable;
import io.stowage.engine.state.ChunkTable;
import io.stowage.engine.state.ConfigTable;
import io.stowage.engine.state.DiskTable;
import io.stowage.engine.state.Setting;
import io.stowage.engine.state.SpaceClass;
import io.stowage.engine.state.SpaceLimits;
import io.stowage.engine.state.Tables;

/**
 * Computes and compares the load of candidate chunks, which depends on the kind of segment:
 *
 * <pre>
 *  thick                       allocated / capacity, including the new segment
 *  thin                        the same; if the pool's tier is fuller than THIN_AMPLE_PPM, the larger of that and
 *                              nominal bytes / oversubscription limit
 *  prioritized on PERFORMANCE  prioritized bytes / their limit first, then as above
 *  rebuilt or temporary        the fewest running commands first, then as above
 * </pre>
 *
 * Sizes are in whole MiB. Plain ratios are compared exactly by cross-multiplication; all others are doubles, which IEEE
 * 754 makes deterministic. Chunks of different sizes thus fill to the same ratio. The capacity of a degraded chunk is
 * scaled by its health score.
 */
final class Load {
    private final ConfigTable config;
    private final ChunkTable chunks;
    private final ChunkSpaceTable space;
    private final DiskTable disks;
    private final SpaceLimits limits;
    private final CandidateIndex index;
    private final CandidateViews views;
    private int tier;
    private long segmentBytes;
    private long segmentMib;
    private boolean weighsNominal;
    private boolean isPrioritized;
    private boolean weighsRunning;

    Load(final Tables tables, final CandidateIndex index) {
        config = tables.config;
        chunks = tables.chunks;
        space = tables.chunkSpace;
        disks = tables.disks;
        limits = tables.limits;
        this.index = index;
        views = index.views();
    }

    /** Selects the load measure for a request, based on the pool's current usage. */
    void begin(final PlacementRequest request) {
        tier = SpaceClass.tier(request.spaceClass());
        segmentBytes = request.segmentBytes();
        segmentMib = CandidateViews.mib(segmentBytes);
        isPrioritized =
                tier == SpaceClass.PERFORMANCE && SpaceClass.priority(request.spaceClass()) == SpaceClass.PRIORITIZED;
        weighsRunning = request.protects();
        weighsNominal = SpaceClass.isThin(request.spaceClass()) && !isAmple(request.pool());
    }

    private boolean isAmple(final int pool) {
        return index.fill().allocated(pool, tier)
                <= ConfigTable.share(index.fill().capacity(pool, tier), config.value(Setting.THIN_AMPLE_PPM));
    }

    /**
     * Returns whether a preferred chunk may be used: its disk is not degraded, and its allocated space with the new
     * segment is at most {@code LOCALITY_LOAD_PPM} of its capacity.
     */
    boolean allowsLocality(final int chunk) {
        final double filled = space.allocated(chunk, tier) + segmentBytes;
        return !disks.isDegraded(chunk)
                && filled / space.capacity(chunk, tier) * 1_000_000 <= config.value(Setting.LOCALITY_LOAD_PPM);
    }

    /**
     * Returns whether the current request compares chunks only by allocated space divided by health-weighted capacity,
     * and not also by running copies, prioritized data or oversubscription.
     */
    boolean isPlain() {
        return !weighsRunning && !isPrioritized && !weighsNominal;
    }

    /**
     * Returns the less loaded of two positions, or the first on a tie. The load must be {@link #isPlain plain}. It
     * avoids a branch, which would be unpredictable.
     */
    int lessLoaded(final int position, final int other) {
        return position
                ^ ((position ^ other)
                        & -views.lessFilled(/* position= */ other, /* other= */ position, tier, segmentMib));
    }

    /**
     * Returns whether the chunk at {@code position} is strictly less loaded than the one at {@code other}, by all
     * criteria of the current request. {@code load} and {@code otherLoad} are their results from {@link #of}.
     */
    boolean isLess(final int position, final double load, final int other, final double otherLoad) {
        if (weighsRunning || isPrioritized) {
            final int order =
                    compareFirst(index.order().chunk(position), index.order().chunk(other));
            if (order != 0) {
                return order < 0;
            }
        }
        return weighsNominal ? load < otherLoad : views.lessFilled(position, other, tier, segmentMib) != 0;
    }

    private int compareFirst(final int chunk, final int other) {
        final int byRunning = weighsRunning ? chunks.runningCommands(chunk) - chunks.runningCommands(other) : 0;
        return byRunning == 0 && isPrioritized
                ? Double.compare(prioritizedShare(chunk), prioritizedShare(other))
                : byRunning;
    }

    /**
     * Returns the chunk's allocated space, including the new segment, divided by its health-weighted capacity. For a
     * thin segment in a tier fuller than {@code THIN_AMPLE_PPM}, returns the used share of the chunk's oversubscription
     * limit if that is larger.
     */
    double of(final int position) {
        final double filled = views.filledShare(position, tier, segmentMib);
        return weighsNominal ? Math.max(filled, nominalShare(index.order().chunk(position))) : filled;
    }

    private double nominalShare(final int chunk) {
        return (double) (limits.nominal(chunk, tier) + segmentBytes) / limits.nominalLimit(chunk, tier);
    }

    private double prioritizedShare(final int chunk) {
        final long held = space.allocated(chunk, SpaceClass.PERFORMANCE, SpaceClass.PRIORITIZED);
        return (double) (held + segmentBytes) / limits.prioritizedLimit(chunk);
    }
}

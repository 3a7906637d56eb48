package io.stowage.engine.placement;

import io.stowage.codecs.Reason;
import io.stowage.engine.candidate.CandidateIndex;
import io.stowage.engine.candidate.RebuildHeadroom;
import io.stowage.engine.candidate.TopologyOrder;
import io.stowage.engine.placement.FreeSpaceForecast.Assumption;
import io.stowage.engine.state.ChunkTable;
import io.stowage.engine.state.ClusterTable;
import io.stowage.engine.state.ConfigTable;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.engine.state.SpaceClass;
import io.stowage.engine.state.Tables;
import io.stowage.engine.table.RowTable;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Determines why extents were refused, and thus whether waiting helps, by finding the weakest assumption under which
 * they would fit. It affects no decision and changes no table.
 *
 * <p>n extents of width w fit if {@code sum over domains of min(free segments, n) >= w * n}.
 */
public final class RefusalReason {
    private static final int CHUNKS = CriticalNodes.CHUNKS;

    private final ClusterTable cluster;
    private final ConfigTable config;
    private final ChunkTable chunks;
    private final CandidateIndex index;
    private final TopologyOrder order;
    private final FreeSpaceForecast forecast;

    /** Flags by position: the first chunk of each domain with an existing segment, and the excluded chunks. */
    private final boolean[] isTaken;

    private final boolean[] isExcluded;

    /**
     * The last refused request of this command. Its reason is reused for an equal request, unless {@link #invalidate}
     * was called since.
     */
    private final PlacementRequest last = new PlacementRequest();

    private boolean isForecastValid;
    private int lastExtents;
    private Reason lastReason = Reason.NONE;
    private boolean isPrioritizedShareReached;
    private PlacementRequest request = last;
    private @Nullable DomainLimit survival;
    private int extents;
    private int reporter;
    private long timestampMs;

    public RefusalReason(final Tables tables, final CandidateIndex index) {
        cluster = tables.cluster;
        config = tables.config;
        chunks = tables.chunks;
        this.index = index;
        order = index.order();
        forecast = new FreeSpaceForecast(tables, index);
        isTaken = new boolean[chunks.capacity()];
        isExcluded = new boolean[chunks.capacity()];
    }

    /**
     * Prepares to explain the refusals of a new command, and discards the cached results.
     *
     * @param reporterRow the extent manager's row if it sent the command itself, so that its reports do not count as
     *     overdue, or else {@link RowTable#NONE}.
     */
    public void begin(final int reporterRow, final long nowMs) {
        reporter = reporterRow;
        timestampMs = nowMs;
        invalidate();
    }

    /** Discards the cached results. Call it when the tables change. */
    public void invalidate() {
        isForecastValid = false;
    }

    /**
     * Returns why {@code count} extents of a request do not fit in the current state. The result is reused for
     * consecutive equal requests that name no chunk or zone.
     *
     * @param rule the survival rule if it prevented the refused extent, or else null.
     */
    public Reason of(final PlacementRequest refused, final int count, final @Nullable DomainLimit rule) {
        if (!isForecastValid
                || last.pool() != refused.pool()
                || last.spaceClass() != refused.spaceClass()
                || last.protects() != refused.protects()) {
            forecast.scan(refused, reporter, timestampMs);
            isForecastValid = true;
        } else if (lastExtents == count
                && Objects.equals(rule, survival)
                && refused.isUnconstrained()
                && refused.isEquivalentTo(last)) {
            return lastReason;
        }
        request = refused;
        survival = rule;
        extents = count;
        markExcluded(true);
        lastReason = find();
        markExcluded(false);
        last.reset(
                refused.pool(),
                refused.spaceClass(),
                refused.segments(),
                refused.segmentBytes(),
                refused.protects(),
                refused.strictSpread());
        last.dataShards(refused.dataSegments());
        lastExtents = refused.isUnconstrained() ? count : 0;
        return lastReason;
    }

    /** Returns whether the last result of {@link #of} was {@code CHUNKS_FULL} because of the limit on pinned data. */
    public boolean isPrioritizedShareReached() {
        return isPrioritizedShareReached;
    }

    private Reason find() {
        isPrioritizedShareReached = false;
        if (!fits(Assumption.BACK_AND_SETTLED)) {
            if (fits(Assumption.NO_NOMINAL_LIMIT)) {
                return Reason.OVERSUBSCRIBED;
            }
            if (fits(Assumption.ALL_USABLE)) {
                return Reason.CHUNKS_UNUSABLE;
            }
            isPrioritizedShareReached = fits(Assumption.NO_PRIORITIZED_LIMIT);
            return fits(Assumption.ALL_EMPTY) ? Reason.CHUNKS_FULL : Reason.TOO_FEW_DOMAINS;
        }
        if (!leavesHeadroom(true, true)) {
            return Reason.REBUILD_HEADROOM;
        }
        if (leavesHeadroom(false, false) && fits(Assumption.UNCHANGED)) {
            // They would fit only with different choices, which waiting does not change.
            return Reason.CHUNKS_FULL;
        }
        if (leavesHeadroom(true, false) && fits(Assumption.BACK)) {
            return Reason.CHUNKS_SILENT;
        }
        return leavesHeadroom(false, true) && fits(Assumption.SETTLED) ? Reason.SPACE_UNSETTLED : Reason.CHUNKS_SILENT;
    }

    private boolean leavesHeadroom(final boolean areBack, final boolean isSettled) {
        // A starting chunk will raise the limit by an amount that is not yet known.
        if (request.protects() || (areBack && forecast.isAnyStarting())) {
            return true;
        }
        final int tier = SpaceClass.tier(request.spaceClass());
        final long wanted =
                request.segmentBytes() * request.segments() * extents - (isSettled ? forecast.unsettledBytes() : 0);
        if (cluster.level() >= FeatureLevel.V0_3) {
            return index.headroom().left(request.pool(), tier, request.width()) >= wanted;
        }
        // The limit of feature levels 1 and 2 counts only eligible chunks.
        return index.legacy().left(request.pool(), tier, request.width())
                >= wanted - (areBack ? forecast.unresponsiveFreeBytes() : 0);
    }

    /**
     * Returns whether the refused extents would fit on the chunks under an assumption, ignoring the space kept for
     * rebuilds. With strict spread, each extent must also use as many different racks and bricks as possible, and zones
     * unless one is preferred.
     */
    private boolean fits(final Assumption assumed) {
        if (!fitsApart(assumed, RebuildHeadroom.nodesApart(config) ? TopologyOrder.NODE : CHUNKS)) {
            return false;
        }
        if (survival != null && !fitsInDomains(assumed, survival)) {
            return false;
        }
        final int top = request.preferredZone() == RowTable.NONE ? TopologyOrder.ZONE : TopologyOrder.RACK;
        for (int level = top; request.strictSpread() && level > TopologyOrder.NODE; level--) {
            if (!fitsApart(assumed, level)) {
                return false;
            }
        }
        return true;
    }

    /** Returns whether the refused extents would fit under an assumption without breaking the survival rule. */
    private boolean fitsInDomains(final Assumption assumed, final DomainLimit rule) {
        final int hostLevel = RebuildHeadroom.nodesApart(config) ? TopologyOrder.NODE : CHUNKS;
        markTaken(hostLevel, true);
        long missing = (long) request.segments() * extents;
        final int poolEnd = order.poolEnd(request.pool());
        for (int domain = order.poolStart(request.pool()); domain < poolEnd; domain = order.end(domain, rule.level())) {
            long segments = 0;
            for (int start = domain, end; start < order.end(domain, rule.level()); start = end) {
                end = hostLevel == CHUNKS ? start + 1 : order.end(start, hostLevel);
                segments += isTaken[start] ? 0 : segmentsOn(start, end, assumed);
            }
            missing -= Math.min(segments, (long) Math.max(0, rule.limit() - rule.existingAt(domain)) * extents);
        }
        markTaken(hostLevel, false);
        return missing <= 0;
    }

    private boolean fitsApart(final Assumption assumed, final int level) {
        final int taken = markTaken(level, true);
        final int apart = level > TopologyOrder.NODE
                ? Math.min(request.segments(), order.domains(request.pool(), level) - taken)
                : request.segments();
        long missing = (long) apart * extents;
        int end;
        for (int start = order.poolStart(request.pool());
                start < order.poolEnd(request.pool()) && missing > 0;
                start = end) {
            end = level == CHUNKS ? start + 1 : order.end(start, level);
            missing -= isTaken[start] ? 0 : segmentsOn(start, end, assumed);
        }
        markTaken(level, false);
        return missing <= 0;
    }

    /**
     * Returns how many of the request's segments the failure domain in a position range can take under an assumption,
     * at most one per requested extent.
     */
    private long segmentsOn(final int start, final int end, final Assumption assumed) {
        long segments = 0;
        for (int position = start; position < end && segments < extents; position++) {
            final long freeBytes = forecast.freeBytes(position, assumed);
            if (freeBytes >= request.segmentBytes() && !isExcluded[position]) {
                segments += Math.min(extents, freeBytes / request.segmentBytes());
            }
        }
        return Math.min(extents, segments);
    }

    /**
     * Sets {@code isTaken} to {@code mark} for each failure domain of a level that holds an existing segment of the
     * request's extent. Returns how many flags changed.
     */
    private int markTaken(final int level, final boolean mark) {
        int changed = 0;
        for (int i = 0; i < request.existingCount(); i++) {
            final int start = startOf(request.existing(i), level);
            if (start != RowTable.NONE && isTaken[start] != mark) {
                isTaken[start] = mark;
                changed++;
            }
        }
        return changed;
    }

    /**
     * Returns the first topology position of a chunk's failure domain within the request's pool, or
     * {@link RowTable#NONE} if that domain has no chunk there. The chunk itself may be in another pool.
     */
    private int startOf(final int chunk, final int level) {
        if (level == CHUNKS) {
            return chunks.pool(chunk) == request.pool() ? order.position(chunk) : RowTable.NONE;
        }
        final int start = order.startOf(request.pool(), chunks.node(chunk), level);
        return start < order.endOf(request.pool(), chunks.node(chunk), level) ? start : RowTable.NONE;
    }

    private void markExcluded(final boolean mark) {
        for (int i = 0; i < request.excludedCount(); i++) {
            isExcluded[order.position(request.excluded(i))] = mark;
        }
    }
}

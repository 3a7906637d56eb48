package io.stowage.engine.placement;

import io.stowage.codecs.Reason;
import io.stowage.engine.candidate.CandidateIndex;
import io.stowage.engine.candidate.RebuildHeadroom;
import io.stowage.engine.candidate.TopologyOrder;
import io.stowage.engine.placement.Outlook.If;
import io.stowage.engine.state.ChunkTable;
import io.stowage.engine.state.ClusterTable;
import io.stowage.engine.state.ConfigTable;
import io.stowage.engine.state.RulesLevel;
import io.stowage.engine.state.SpaceClass;
import io.stowage.engine.state.Tables;
import io.stowage.engine.table.RowTable;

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
    private final Outlook outlook;

    /** Flags by position: the first chunk of each domain with an existing segment, and the excluded chunks. */
    private final boolean[] isTaken;

    private final boolean[] isExcluded;

    /** The last refused request of this command, cached until something is granted. */
    private final PlacementRequest last = new PlacementRequest();

    private boolean isLookValid;
    private int lastExtents;
    private Reason lastReason = Reason.NONE;
    private PlacementRequest request = last;
    private int extents;
    private int reporter;
    private long timestampMs;

    public RefusalReason(final Tables tables, final CandidateIndex index) {
        cluster = tables.cluster;
        config = tables.config;
        chunks = tables.chunks;
        this.index = index;
        order = index.order();
        outlook = new Outlook(tables, index);
        isTaken = new boolean[chunks.capacity()];
        isExcluded = new boolean[chunks.capacity()];
    }

    /**
     * Starts a command.
     *
     * @param reporterRow the extent manager's row if it sent the command itself, or else {@link RowTable#NONE}.
     */
    public void begin(final int reporterRow, final long nowMs) {
        reporter = reporterRow;
        timestampMs = nowMs;
        forget();
    }

    /** Discards the cached results. Call it when the tables change. */
    public void forget() {
        isLookValid = false;
    }

    /** Returns why {@code count} extents of a request do not fit in the current state. Equal items reuse the result. */
    public Reason of(final PlacementRequest asked, final int count) {
        if (!isLookValid
                || last.pool() != asked.pool()
                || last.spaceClass() != asked.spaceClass()
                || last.protects() != asked.protects()) {
            outlook.look(asked, reporter, timestampMs);
            isLookValid = true;
        } else if (lastExtents == count && asked.namesNothing() && asked.asksAs(last)) {
            return lastReason;
        }
        request = asked;
        extents = count;
        markExcluded(true);
        lastReason = find();
        markExcluded(false);
        last.reset(
                asked.pool(),
                asked.spaceClass(),
                asked.segments(),
                asked.segmentBytes(),
                asked.protects(),
                asked.strictSpread());
        lastExtents = asked.namesNothing() ? count : 0;
        return lastReason;
    }

    private Reason find() {
        if (!fits(If.BACK_AND_SETTLED)) {
            if (fits(If.UNSUBSCRIBED)) {
                return Reason.OVERSUBSCRIBED;
            }
            if (fits(If.ALL_USABLE)) {
                return Reason.CHUNKS_UNUSABLE;
            }
            return fits(If.ALL_EMPTY) ? Reason.CHUNKS_FULL : Reason.TOO_FEW_DOMAINS;
        }
        if (!leavesHeadroom(true, true)) {
            return Reason.REBUILD_HEADROOM;
        }
        if (leavesHeadroom(false, false) && fits(If.AS_IT_IS)) {
            // They would fit only with different choices, which waiting does not change.
            return Reason.CHUNKS_FULL;
        }
        if (leavesHeadroom(true, false) && fits(If.BACK)) {
            return Reason.CHUNKS_SILENT;
        }
        return leavesHeadroom(false, true) && fits(If.SETTLED) ? Reason.SPACE_UNSETTLED : Reason.CHUNKS_SILENT;
    }

    private boolean leavesHeadroom(final boolean areBack, final boolean isSettled) {
        // A starting chunk will raise the limit by an amount that is not yet known.
        if (request.protects() || (areBack && outlook.isAnyStarting())) {
            return true;
        }
        final int tier = SpaceClass.tier(request.spaceClass());
        final long wanted =
                request.segmentBytes() * request.segments() * extents - (isSettled ? outlook.unsettledBytes() : 0);
        if (cluster.level() >= RulesLevel.V0_3) {
            return index.headroom().left(request.pool(), tier, request.width()) >= wanted;
        }
        // The limit of feature levels 1 and 2 counts only eligible chunks.
        return index.former().left(request.pool(), tier, request.width())
                >= wanted - (areBack ? outlook.silentRoomBytes() : 0);
    }

    /**
     * Returns whether the extents fit under an assumption. Strict spread also needs a segment in each unused zone, rack
     * and brick, while segments remain.
     */
    private boolean fits(final If assumed) {
        if (!fitsApart(assumed, RebuildHeadroom.nodesApart(config) ? TopologyOrder.NODE : CHUNKS)) {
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

    private boolean fitsApart(final If assumed, final int level) {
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

    /** Returns how many segments a position range can take, up to one per extent. */
    private long segmentsOn(final int start, final int end, final If assumed) {
        long segments = 0;
        for (int position = start; position < end && segments < extents; position++) {
            final long room = outlook.room(position, assumed);
            if (room >= request.segmentBytes() && !isExcluded[position]) {
                segments += Math.min(extents, room / request.segmentBytes());
            }
        }
        return Math.min(extents, segments);
    }

    /** Marks or unmarks the domains that hold existing segments, and returns how many changed. */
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
     * Returns the first position of a chunk's domain within the request's pool, or {@link RowTable#NONE}. The chunk may
     * be in another pool.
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

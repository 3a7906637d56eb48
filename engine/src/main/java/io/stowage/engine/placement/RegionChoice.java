package io.stowage.engine.placement;

import io.stowage.engine.candidate.CandidateIndex;
import io.stowage.engine.candidate.CandidateView;
import io.stowage.engine.candidate.CandidateViews;
import io.stowage.engine.candidate.FreeSlots;
import io.stowage.engine.candidate.RoomIndex;
import io.stowage.engine.candidate.TopologyOrder;
import io.stowage.engine.state.ChunkTable;
import io.stowage.engine.state.ClusterTable;
import io.stowage.engine.state.ConfigTable;
import io.stowage.engine.state.RulesLevel;
import io.stowage.engine.state.Setting;
import io.stowage.engine.state.SpaceClass;
import io.stowage.engine.state.SpaceLimits;
import io.stowage.engine.state.Tables;
import io.stowage.engine.table.RowTable;

/**
 * Chooses one chunk of a region: the preferred one, unless it is fuller than locality is worth; else the less loaded of a few that are drawn;
 * and of chunks that are nearly full the roomiest.
 */
public final class RegionChoice {
    /** Draws for a segment that may not be taken where it is drawn: for want of a slot, or because it is larger than an extent. */
    static final int UNSURE_DRAWS = 8;

    private final ClusterTable cluster;
    private final ConfigTable config;
    private final ChunkTable chunks;
    private final SpaceLimits limits;
    private final CandidateViews views;
    private final RoomIndex rooms;
    private final FreeSlots slots;
    private final TopologyOrder order;
    private final Load load;
    private final Region region;
    private PlacementTrace trace = PlacementTrace.NONE;
    private boolean isTraced;
    private PlacementRequest request = new PlacementRequest();
    private int preferred = RowTable.NONE;
    private int choices;
    private boolean isOversize;
    private boolean lacksSlot;
    private final int[] full = new int[UNSURE_DRAWS];
    private int fullCount;
    private int best;
    private double bestLoad;

    RegionChoice(final Tables tables, final CandidateIndex index, final Region region, final Load load) {
        cluster = tables.cluster;
        config = tables.config;
        chunks = tables.chunks;
        limits = tables.limits;
        views = index.views();
        rooms = index.rooms();
        slots = index.slots();
        this.region = region;
        order = index.order();
        this.load = load;
    }

    void trace(final PlacementTrace listener) {
        trace = listener;
        isTraced = !listener.equals(PlacementTrace.NONE);
    }

    void begin(final PlacementRequest asked) {
        request = asked;
        choices = (int) config.value(Setting.PLACEMENT_CHOICES);
        isOversize = asked.segmentBytes() > config.value(Setting.EXTENT_BYTES);
    }

    /** Starts an extent, in the regime of this moment. */
    void beginExtent() {
        load.begin(request);
        preferred = request.preferred();
        lacksSlot = false;
        fullCount = 0;
    }

    /** Whether the last region had chunks with room for the segment, and none of them a free slot. */
    boolean lacksSlot() {
        return lacksSlot;
    }

    /** How many chunks were drawn since the extent was begun that lacked but a slot. */
    int fullCount() {
        return fullCount;
    }

    int full(final int i) {
        return full[i];
    }

    /** Whether nothing but the figures of the candidates counts, as long as one is found. Else the tables must be up to date: {@code space.Grant} sees to it. */
    boolean goesByCandidates() {
        return load.isPlain() && preferred == RowTable.NONE && !isOversize && !isTraced;
    }

    /** Whether a segment gets the less loaded of two that are drawn, whatever else is true of them. */
    boolean isPlain() {
        return choices == 2 && goesByCandidates() && !request.takesSlot();
    }

    boolean isTraced() {
        return isTraced;
    }

    /** Whether a segment may be too large for a chunk with room for an extent, so that draws may fail. */
    boolean isOversize() {
        return isOversize;
    }

    /** The chunk that the next segment prefers, or {@link RowTable#NONE}. */
    int preferred() {
        return preferred;
    }

    /** A segment was placed, or cannot be: no other one prefers a chunk. */
    void chosen(final int chunk) {
        trace.onChosen(chunk, chunk != RowTable.NONE && chunk == preferred);
        preferred = RowTable.NONE;
    }

    /** The position of a chunk in a view, or {@link RowTable#NONE} where the region has none. */
    int draw(final int view, final boolean belowHighWater) {
        if (preferred != RowTable.NONE && isPreferredIn(view, belowHighWater)) {
            return order.position(preferred);
        }
        best = RowTable.NONE;
        lacksSlot = false;
        if (request.takesSlot()) {
            drawWithSlot(view, belowHighWater);
            return best;
        }
        if (isOversize) {
            drawOversize(view, belowHighWater);
            return best;
        }
        if (choices == 2 && load.isPlain() && !isTraced) {
            return region.drawLessLoaded(load);
        }
        final int first = region.draw();
        if (first == RowTable.NONE) {
            return RowTable.NONE;
        }
        consider(first);
        for (int i = 1; i < choices; i++) {
            consider(region.draw());
        }
        return best;
    }

    private boolean isPreferredIn(final int view, final boolean belowHighWater) {
        if (chunks.pool(preferred) != request.pool()) {
            return false;
        }
        final int position = order.position(preferred);
        return views.contains(view, position)
                && region.contains(position)
                && load.isModerate(preferred)
                && (!isOversize || takesOversize(preferred, belowHighWater))
                && hasSlot(preferred);
    }

    /** Whether a chunk has the slot that is asked for; else it is noted among those that lack nothing else. */
    boolean hasSlot(final int chunk) {
        final boolean has = !request.takesSlot() || slots.of(chunk) > 0;
        if (!has) {
            noteFull(chunk);
        }
        return has;
    }

    private void consider(final int position) {
        final double loadThere = load.of(position);
        trace.onCandidate(position, loadThere);
        if (best == RowTable.NONE || load.isLess(position, loadThere, best, bestLoad)) {
            best = position;
            bestLoad = loadThere;
        }
    }

    /** A segment larger than an extent: what is drawn may be too small, and where a few draws fail, the roomiest is looked up. */
    private void drawOversize(final int view, final boolean belowHighWater) {
        int found = 0;
        if (region.weigh() == 0) {
            return;
        }
        for (int i = 0; i < UNSURE_DRAWS && found < choices; i++) {
            final int position = region.draw();
            if (takesOversize(order.chunk(position), belowHighWater)) {
                consider(position);
                found++;
            }
        }
        if (found == 0) {
            rooms.open(view);
            final int roomiest = region.roomiest(rooms.rooms(), view);
            if (roomiest != RowTable.NONE && rooms.rooms().value(view, roomiest) >= request.segmentBytes()) {
                consider(roomiest);
            }
        }
    }

    /** The best of several that have a free slot; where draws find none, the chunk with the most is looked up. */
    private void drawWithSlot(final int view, final boolean belowHighWater) {
        if (region.weigh() == 0) {
            return;
        }
        for (int i = 0; i < UNSURE_DRAWS; i++) {
            final int position = region.draw();
            if (isOversize && !takesOversize(order.chunk(position), belowHighWater)) {
                continue;
            }
            if (hasSlot(order.chunk(position))) {
                consider(position);
            }
        }
        for (int i = 0; i < UNSURE_DRAWS && best == RowTable.NONE; i++) {
            final int freest = region.roomiest(slots.tree(), 0);
            if (freest == RowTable.NONE) {
                break;
            }
            if (views.contains(view, freest) && (!isOversize || takesOversize(order.chunk(freest), belowHighWater))) {
                consider(freest);
            } else {
                region.exclude(freest, freest + 1);
            }
        }
        if (isOversize && best == RowTable.NONE && fullCount == 0 && cluster.level() >= RulesLevel.V0_4) {
            considerRoomiestWithSlot(view, belowHighWater);
        }
        lacksSlot = best == RowTable.NONE && fullCount > 0;
    }

    /** The chunks tried so far were all too small, which says nothing about the others. */
    private void considerRoomiestWithSlot(final int view, final boolean belowHighWater) {
        rooms.open(view);
        final int roomiest = region.roomiest(rooms.rooms(), view);
        if (roomiest != RowTable.NONE
                && takesOversize(order.chunk(roomiest), belowHighWater)
                && hasSlot(order.chunk(roomiest))) {
            consider(roomiest);
        }
    }

    private void noteFull(final int chunk) {
        for (int i = 0; i < fullCount; i++) {
            if (full[i] == chunk) {
                return;
            }
        }
        if (fullCount < full.length) {
            full[fullCount++] = chunk;
        }
    }

    private boolean takesOversize(final int chunk, final boolean belowHighWater) {
        final int tier = SpaceClass.tier(request.spaceClass());
        return limits.fits(chunk, request.limitedClass(), request.segmentBytes(), request.protects())
                && (!belowHighWater || limits.staysBelowHighWater(chunk, tier, request.segmentBytes()));
    }

    /** Of the chunks without room for a whole extent one with room for the segment, or {@link RowTable#NONE}. */
    int roomiest() {
        final int room = CandidateView.room(request.limitedClass(), request.protects());
        final int position = region.roomiest(views.rooms(), room);
        final boolean fits = position != RowTable.NONE && views.rooms().value(room, position) >= request.segmentBytes();
        final int chosen = fits ? preferredOr(position, room) : RowTable.NONE;
        lacksSlot = chosen != RowTable.NONE && !hasSlot(order.chunk(chosen));
        return lacksSlot ? RowTable.NONE : chosen;
    }

    private int preferredOr(final int roomiest, final int room) {
        if (preferred == RowTable.NONE || chunks.pool(preferred) != request.pool()) {
            return roomiest;
        }
        final int position = order.position(preferred);
        final boolean takesIt = region.contains(position)
                && views.rooms().value(room, position) >= request.segmentBytes()
                && load.isModerate(preferred);
        return takesIt ? position : roomiest;
    }

    /** Takes the chunks that a segment could have been given. */
    @FunctionalInterface
    public interface GroupVisitor {
        /**
         * One chunk.
         *
         * @param position of it in the order of all chunks.
         */
        void onChunk(int position, double loadThere);
    }

    /**
     * Shows all chunks among which the last segment was chosen, before anything else changes. For explaining only: it
     * looks at every one of them.
     *
     * @param group   of {@link PlacementTrace}: that of the last step.
     * @param visitor to show them to, in the order of all chunks.
     */
    public void visitGroup(final int group, final GroupVisitor visitor) {
        final boolean belowHighWater = group == PlacementTrace.GROUP_BELOW_HIGH_WATER;
        final int view = CandidateView.view(request.limitedClass(), request.protects(), belowHighWater);
        final int room = CandidateView.room(request.limitedClass(), request.protects());
        for (int at = region.first(); at != RowTable.NONE; at = region.next(at)) {
            final boolean isIn = group == PlacementTrace.GROUP_TIGHT
                    ? views.rooms().value(room, at) >= request.segmentBytes()
                    : views.contains(view, at) && (!isOversize || takesOversize(order.chunk(at), belowHighWater));
            if (isIn) {
                visitor.onChunk(at, load.of(at));
            }
        }
    }

    /** Load at a position, by the request at hand. */
    public double loadAt(final int position) {
        return load.of(position);
    }

    /** Whether one candidate is a better place than another, by all that counts as load: true if the one would win, were both drawn. */
    public boolean isBetter(final int position, final double loadThere, final int other, final double otherLoad) {
        return load.isLess(position, loadThere, other, otherLoad);
    }
}

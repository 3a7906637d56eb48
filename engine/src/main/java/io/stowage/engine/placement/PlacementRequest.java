package io.stowage.engine.placement;

import io.stowage.engine.state.Limits;
import io.stowage.engine.state.SpaceClass;
import io.stowage.engine.table.RowTable;

/** The placement constraints for the segments of one request item. One instance is reused for all items. */
public final class PlacementRequest {
    /** The maximum number of chunks that a request may exclude. */
    public static final int MAX_EXCLUDED = 256;

    private final int[] excluded = new int[MAX_EXCLUDED];
    private final int[] existing = new int[Limits.MAX_SEGMENTS_PER_EXTENT];
    private int excludedCount;
    private int existingCount;
    private int pool;
    private int spaceClass;
    private int limitedClass;
    private int preferred = RowTable.NONE;
    private int preferredZone = RowTable.NONE;
    private int previousChunk = RowTable.NONE;
    private int movedFrom = RowTable.NONE;
    private int segments;
    private int dataSegments = 1;
    private long segmentBytes;
    private boolean protects;
    private boolean servesAsRebuild;
    private boolean strictSpread;
    private boolean takesSlot;
    private int urgency;
    private boolean renews;
    private boolean waitsForPreferred;

    public PlacementRequest() {}

    /**
     * Resets the request for a new item, whose segments are of size {@code bytes}. If {@code protecting}, they restore
     * redundancy and may use the space that new data must leave free.
     *
     * @param count the number of segments to place per extent.
     * @param strict whether to refuse rather than share a failure domain while the pool has an unused one.
     */
    public void reset(
            final int poolRow,
            final int classCode,
            final int count,
            final long bytes,
            final boolean protecting,
            final boolean strict) {
        pool = poolRow;
        spaceClass = classCode;
        limitedClass = classCode;
        segments = count;
        segmentBytes = bytes;
        protects = protecting;
        servesAsRebuild = false;
        strictSpread = strict;
        takesSlot = false;
        renews = false;
        preferred = RowTable.NONE;
        preferredZone = RowTable.NONE;
        previousChunk = RowTable.NONE;
        movedFrom = RowTable.NONE;
        dataSegments = 1;
        excludedCount = 0;
        existingCount = 0;
    }

    /**
     * Exempts the segments from the limits on thin data, because they already exist and are only being repositioned.
     */
    public void limitAsThick() {
        limitedClass = SpaceClass.of(SpaceClass.tier(spaceClass), 0, SpaceClass.priority(spaceClass));
    }

    /** Requires that the chosen chunk can run one more concurrent copy, and that its node admits one of this urgency. */
    public void takeSlot(final int copyUrgency) {
        takesSlot = true;
        urgency = copyUrgency;
    }

    int urgency() {
        return urgency;
    }

    boolean takesSlot() {
        return takesSlot;
    }

    /**
     * Requests a rebuild in place: the preferred chunk gets the segment regardless of load, provided that it is
     * eligible, has space, and no other chunk gives a better spread over failure domains.
     *
     * @param waits whether to wait if that chunk is busy with other copies, rather than go elsewhere.
     */
    public void renew(final boolean waits) {
        renews = true;
        waitsForPreferred = waits;
    }

    boolean renews() {
        return renews;
    }

    boolean waitsForPreferred() {
        return waitsForPreferred;
    }

    public void pool(final int poolRow) {
        pool = poolRow;
    }

    /** Sets k of the extent's erasure code, or 0 for replicas. */
    public void dataShards(final int shards) {
        dataSegments = Math.max(1, shards);
    }

    /** {@return the number of segments that the extent needs to stay readable} */
    public int dataSegments() {
        return dataSegments;
    }

    /** Marks a change of tier as the only way to rebuild an extent. It still may not use the rebuild headroom. */
    public void serveAsRebuild() {
        servesAsRebuild = true;
    }

    /** Returns whether the segments restore an extent's redundancy, so that the survival rule must not refuse them. */
    boolean restoresRedundancy() {
        return protects || servesAsRebuild;
    }

    /** Marks the request as the move of a segment off a chunk. */
    public void moveFrom(final int chunk) {
        movedFrom = chunk;
    }

    int movedFrom() {
        return movedFrom;
    }

    /** Returns whether no existing segment, preferred zone or strict spread determines the extent's failure domains. */
    boolean isFreelyPlaced() {
        return existingCount == 0 && preferredZone == RowTable.NONE && !strictSpread;
    }

    /** Prefers a chunk for the first segment. */
    public void prefer(final int chunk) {
        preferred = chunk;
    }

    /** Prefers a zone for the majority of the segments, or for one segment if there are two. */
    public void preferZone(final int zone) {
        preferredZone = zone;
    }

    /**
     * Sets the chunk that lost the segment. Although excluded, it is the last resort, because its disk may have been
     * replaced.
     *
     * @param chunk its row, or {@link RowTable#NONE} to disable this fallback.
     */
    public void previousChunk(final int chunk) {
        previousChunk = chunk;
    }

    int previousChunk() {
        return previousChunk;
    }

    public void exclude(final int chunk) {
        excluded[excludedCount++] = chunk;
    }

    /** Adds a chunk that already holds a segment of the extent. */
    public void addExisting(final int chunk) {
        existing[existingCount++] = chunk;
    }

    /** Returns whether the chunk is listed as already holding a segment of the extent. */
    public boolean isExisting(final int chunk) {
        for (int i = 0; i < existingCount; i++) {
            if (existing[i] == chunk) {
                return true;
            }
        }
        return false;
    }

    /** {@return the row of the pool to place in} */
    public int pool() {
        return pool;
    }

    int spaceClass() {
        return spaceClass;
    }

    /**
     * Returns the space class whose allocation limits apply: the segments' own, or its thick equivalent after
     * {@link #limitAsThick}.
     */
    int limitedClass() {
        return limitedClass;
    }

    int segments() {
        return segments;
    }

    long segmentBytes() {
        return segmentBytes;
    }

    /**
     * {@return whether the segments protect existing data, as in a rebuild, and so may use the space that new data must
     * leave free}
     */
    public boolean protects() {
        return protects;
    }

    boolean strictSpread() {
        return strictSpread;
    }

    int preferred() {
        return preferred;
    }

    /** Returns whether the request has no excluded, existing or preferred chunk, and no preferred zone. */
    boolean isUnconstrained() {
        return (excludedCount | existingCount) == 0 && preferred == RowTable.NONE && preferredZone == RowTable.NONE;
    }

    /**
     * Returns whether two requests have the same pool, space class, segment count and size, and limits. Preferred,
     * excluded and existing locations are not compared, so neither request may have any.
     */
    boolean isEquivalentTo(final PlacementRequest other) {
        return pool == other.pool
                && spaceClass == other.spaceClass
                && limitedClass == other.limitedClass
                && segments == other.segments
                && dataSegments == other.dataSegments
                && segmentBytes == other.segmentBytes
                && protects == other.protects
                && strictSpread == other.strictSpread;
    }

    /**
     * Returns how many of an extent's segments its preferred zone should hold: the smallest majority, or 1 if there are
     * exactly two.
     */
    static int shareOfZone(final int segments) {
        return Math.min(segments / 2 + 1, Math.max(1, segments - 1));
    }

    int preferredZone() {
        return preferredZone;
    }

    public int excludedCount() {
        return excludedCount;
    }

    int excluded(final int i) {
        return excluded[i];
    }

    /** {@return the number of existing plus requested segments} */
    public int width() {
        return existingCount + segments;
    }

    public int existingCount() {
        return existingCount;
    }

    public int existing(final int i) {
        return existing[i];
    }

    /** {@return the size of one segment when fully written} */
    public long bytes() {
        return segmentBytes;
    }

    public boolean isExcluded(final int chunk) {
        for (int i = 0; i < excludedCount; i++) {
            if (excluded[i] == chunk) {
                return true;
            }
        }
        return false;
    }
}

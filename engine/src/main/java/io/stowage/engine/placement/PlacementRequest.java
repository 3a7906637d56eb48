package io.stowage.engine.placement;

import io.stowage.engine.Limits;
import io.stowage.engine.state.SpaceClass;
import io.stowage.engine.table.RowTable;

/** What every segment of an item must fulfil. One object, filled anew for every item. */
public final class PlacementRequest {
    /** Most chunks that a request may exclude. */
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
    private int formerPlace = RowTable.NONE;
    private int segments;
    private long segmentBytes;
    private boolean protects;
    private boolean strictSpread;
    private boolean takesSlot;
    private boolean renews;
    private boolean waitsForPreferred;

    /** Creates a request that asks for nothing. */
    public PlacementRequest() {}

    /**
     * Starts anew.
     *
     * @param count  segments of an extent that are asked for.
     * @param strict whether to refuse rather than share a domain while the pool has one without a segment.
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
        strictSpread = strict;
        takesSlot = false;
        renews = false;
        preferred = RowTable.NONE;
        preferredZone = RowTable.NONE;
        formerPlace = RowTable.NONE;
        excludedCount = 0;
        existingCount = 0;
    }

    /** The limits of thin data do not hold these segments: they stand somewhere already, and are only moved. */
    public void limitAsThick() {
        limitedClass = SpaceClass.of(SpaceClass.tier(spaceClass), 0, SpaceClass.priority(spaceClass));
    }

    /** Only chunks with a free slot come into question. */
    public void takeSlot() {
        takesSlot = true;
    }

    boolean takesSlot() {
        return takesSlot;
    }

    /**
     * The segment is renewed where it stands: the preferred chunk gets it whatever its load, unless another one spreads the extent better.
     *
     * @param waits for a slot there, rather than go elsewhere.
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

    /** Changes the pool. */
    public void pool(final int poolRow) {
        pool = poolRow;
    }

    /** Prefers a chunk for the first segment. */
    public void prefer(final int chunk) {
        preferred = chunk;
    }

    /** Prefers a zone for the majority of the segments, or one of two. */
    public void preferZone(final int zone) {
        preferredZone = zone;
    }

    /**
     * Names the chunk where the segment stood, which gets it back where no other chunk can take it: its disk may have been swapped.
     *
     * @param chunk row, which is excluded; {@link RowTable#NONE}: it stays away from there.
     */
    public void formerPlace(final int chunk) {
        formerPlace = chunk;
    }

    int formerPlace() {
        return formerPlace;
    }

    /** Excludes a chunk. */
    public void exclude(final int chunk) {
        excluded[excludedCount++] = chunk;
    }

    /** Names a chunk that holds a segment of the extent already. */
    public void addExisting(final int chunk) {
        existing[existingCount++] = chunk;
    }

    /** Whether a chunk was named as one that holds a segment: true if it was. */
    public boolean isExisting(final int chunk) {
        for (int i = 0; i < existingCount; i++) {
            if (existing[i] == chunk) {
                return true;
            }
        }
        return false;
    }

    /** {@return row of the pool of the chunks} */
    public int pool() {
        return pool;
    }

    int spaceClass() {
        return spaceClass;
    }

    /** Class whose limits of space hold the segments. */
    int limitedClass() {
        return limitedClass;
    }

    int segments() {
        return segments;
    }

    long segmentBytes() {
        return segmentBytes;
    }

    /** {@return whether the segments may use the room that is kept for what protects existing data} */
    public boolean protects() {
        return protects;
    }

    boolean strictSpread() {
        return strictSpread;
    }

    int preferred() {
        return preferred;
    }

    /** Whether any chunk is as good as another: none, and no zone, is excluded, preferred or in use already. */
    boolean namesNothing() {
        return (excludedCount | existingCount) == 0 && preferred == RowTable.NONE && preferredZone == RowTable.NONE;
    }

    /** Whether another request that {@link #namesNothing} asks for the same. */
    boolean asksAs(final PlacementRequest other) {
        return pool == other.pool
                && spaceClass == other.spaceClass
                && limitedClass == other.limitedClass
                && segments == other.segments
                && segmentBytes == other.segmentBytes
                && protects == other.protects
                && strictSpread == other.strictSpread;
    }

    /** Segments of an extent that its preferred zone should hold: the majority, but not all of several. */
    static int shareOfZone(final int segments) {
        return Math.min(segments / 2 + 1, Math.max(1, segments - 1));
    }

    int preferredZone() {
        return preferredZone;
    }

    /** {@return chunks that must not be used} */
    public int excludedCount() {
        return excludedCount;
    }

    int excluded(final int i) {
        return excluded[i];
    }

    /** {@return segments of the extent: those that exist and those that are asked for} */
    public int width() {
        return existingCount + segments;
    }

    public int existingCount() {
        return existingCount;
    }

    public int existing(final int i) {
        return existing[i];
    }

    /** {@return nominal size of a segment, bytes} */
    public long bytes() {
        return segmentBytes;
    }

    /** Whether a chunk must not be used: true if it was excluded. */
    public boolean isExcluded(final int chunk) {
        for (int i = 0; i < excludedCount; i++) {
            if (excluded[i] == chunk) {
                return true;
            }
        }
        return false;
    }
}

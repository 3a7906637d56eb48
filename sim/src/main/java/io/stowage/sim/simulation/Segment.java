package io.stowage.sim.simulation;

import io.stowage.client.space.SpaceClass;
import io.stowage.codecs.Provision;
import io.stowage.model.space.RowKey;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One segment of an extent, shared by an extent manager's table and a chunk's disk. Segments are compared by identity.
 */
public final class Segment {
    public final int chunk;
    private final int width;
    public final long bytes;
    private final @Nullable Segment source;
    private int spaceClass;
    private long version;
    private long usedBytes;
    private boolean isRx;
    private boolean isAltered;
    private boolean wasThick;
    private boolean isForgotten;
    private long reposition;
    private boolean isCounted;
    private List<Integer> readFrom = List.of();

    public Segment(final int chunk, final int spaceClass, final int width, final long bytes, final long version) {
        this(chunk, spaceClass, width, bytes, version, null);
    }

    private Segment(
            final int chunk,
            final int spaceClass,
            final int width,
            final long bytes,
            final long version,
            final @Nullable Segment source) {
        this.chunk = chunk;
        this.spaceClass = spaceClass;
        this.width = width;
        this.bytes = bytes;
        this.version = version;
        this.source = source;
        isRx = source != null;
    }

    /**
     * Creates the segment on {@code chunk} into which {@code source} is being moved or rebuilt.
     *
     * @param version the space report version under which it was reserved.
     */
    public static Segment destination(final int chunk, final int spaceClass, final long version, final Segment source) {
        return new Segment(chunk, spaceClass, source.width, source.bytes, version, source);
    }

    /**
     * Records the copy that fills this segment, which the engine must now count against the concurrency limits, and
     * returns this segment.
     *
     * @param number the engine's ID for the copy.
     * @param sources the chunks that it reads from.
     */
    public Segment startCopy(final long number, final List<Integer> sources) {
        reposition = number;
        isCounted = true;
        readFrom = sources;
        return this;
    }

    /**
     * Returns the engine's ID for the running copy into this segment, or 0 if there is none or the engine no longer
     * tracks it.
     */
    public long reposition() {
        return isCounted ? number() : 0;
    }

    /**
     * Returns the engine's ID for the running copy into this segment, even if the engine no longer tracks it; 0 if none
     * is running.
     */
    public long number() {
        return isRx ? reposition : 0;
    }

    public List<Integer> readFrom() {
        return readFrom;
    }

    public int spaceClass() {
        return spaceClass;
    }

    /**
     * Returns the number of segments that this segment's extent had when it was allocated; 0 for a temporary replica,
     * or if this object only tracks a grant in flight.
     */
    public int width() {
        return width;
    }

    /** Returns the segment from which this one was or is being copied, or null if it was allocated. */
    public @Nullable Segment source() {
        return source;
    }

    /** Returns whether this segment is the destination of a running copy: it holds space, but is not yet readable. */
    public boolean isRx() {
        return isRx;
    }

    /** Marks the copy into this segment as complete. */
    public void completeCopy() {
        isRx = false;
        isAltered = true;
    }

    /**
     * Records that this prefetched segment entered the extent table under the given space report version. Its
     * reservation can no longer be released.
     */
    public void takenFromStock(final long currentVersion) {
        version = currentVersion;
        isAltered = true;
    }

    /**
     * Returns whether the segment has not been made thin, completed by a copy, or put to use after being prefetched.
     * Ordinary writes do not affect this.
     */
    public boolean isAsReserved() {
        return !isAltered;
    }

    /** Changes the segment's provision from thick to thin. */
    public void makeThin() {
        isAltered = true;
        wasThick = true;
        spaceClass = SpaceClass.of(SpaceClass.tier(spaceClass), Provision.THIN, SpaceClass.priority(spaceClass));
    }

    /** Returns whether the segment was converted from thick to thin. */
    public boolean wasThick() {
        return wasThick;
    }

    /**
     * Returns the space report version under which the segment was reserved or, if it was prefetched, entered the
     * extent table. Returns 0 if its extent manager has restarted since.
     */
    public long version() {
        return version;
    }

    /**
     * Clears the space report version of the segment's reservation, because the extent manager that made it has
     * restarted.
     */
    void markFromEarlierIncarnation() {
        version = 0;
    }

    /**
     * Returns whether the engine need not count this segment, because it lost its state or removed the segment's extent
     * manager, and no space report has included the segment since.
     */
    public boolean isForgotten() {
        return isForgotten;
    }

    /**
     * Sets whether the engine has discarded its record of the segment. Setting it also exempts a running copy into the
     * segment from the check of concurrency limits; clearing it does not undo that.
     */
    public void forgotten(final boolean value) {
        isForgotten = value;
        isCounted &= !value;
    }

    public boolean isThin() {
        return SpaceClass.provision(spaceClass) == Provision.THIN;
    }

    public RowKey key() {
        return new RowKey(
                chunk, SpaceClass.tier(spaceClass), SpaceClass.provision(spaceClass), SpaceClass.priority(spaceClass));
    }

    /** Returns the bytes actually written to this thin segment. */
    public long usedBytes() {
        return usedBytes;
    }

    void write(final long more) {
        usedBytes = Math.min(bytes, usedBytes + more);
    }
}

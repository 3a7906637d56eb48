package io.stowage.sim.simulation;

import io.stowage.client.space.SpaceClass;
import io.stowage.codecs.Provision;
import io.stowage.model.space.RowKey;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** One segment of an extent, as an extent manager's table and a chunk's disk have it. Each one is unlike any other. */
final class Segment {
    final int chunk;
    private final int width;
    final long bytes;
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

    Segment(final int chunk, final int spaceClass, final int width, final long bytes, final long version) {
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

    /** The destination of a reposition. */
    static Segment destination(final int chunk, final int spaceClass, final long version, final Segment source) {
        return new Segment(chunk, spaceClass, source.width, source.bytes, version, source);
    }

    /** Tells by which number the copy ends, and which chunks are read for it. */
    Segment runs(final long number, final List<Integer> sources) {
        reposition = number;
        isCounted = true;
        readFrom = sources;
        return this;
    }

    /** Number of the copy that runs; 0: none that holds slots. */
    long reposition() {
        return isCounted ? number() : 0;
    }

    /** Number of the copy that runs, as its extent manager knows it: also where the engine has forgotten it. */
    long number() {
        return isRx ? reposition : 0;
    }

    List<Integer> readFrom() {
        return readFrom;
    }

    int spaceClass() {
        return spaceClass;
    }

    /** How many segments its extent has; 0: it is a temporary replica, and belongs to none for long. */
    int width() {
        return width;
    }

    /** What it was copied from, or is being; null: it was allocated. */
    @Nullable
    Segment source() {
        return source;
    }

    /** Nothing is readable there yet: space is held for a copy that runs. */
    boolean isRx() {
        return isRx;
    }

    /** The copy is complete. */
    void copied() {
        isRx = false;
        isAltered = true;
    }

    /** It leaves the stock for the table, as a change of this space version. Its reservation cannot be given back any more. */
    void takenFromStock(final long currentVersion) {
        version = currentVersion;
        isAltered = true;
    }

    /** Neither its provision nor what it is was changed since it was granted. */
    boolean isAsReserved() {
        return !isAltered;
    }

    /** Its provision changes. */
    void becomesThin() {
        isAltered = true;
        wasThick = true;
        spaceClass = SpaceClass.of(SpaceClass.tier(spaceClass), Provision.THIN, SpaceClass.priority(spaceClass));
    }

    /** Its provision has changed. */
    boolean wasThick() {
        return wasThick;
    }

    /** Of its reservation; 0: of an earlier incarnation of its extent manager. */
    long version() {
        return version;
    }

    /** Its extent manager starts again: the reservation belongs to the one before. */
    void belongsToEarlierIncarnation() {
        version = 0;
    }

    /** The engine was told to forget its extent manager, and knows of the segment only after the next report. */
    boolean isForgotten() {
        return isForgotten;
    }

    /** Once forgotten, the slots of a copy are not counted again. */
    void forgotten(final boolean isSo) {
        isForgotten = isSo;
        isCounted &= !isSo;
    }

    boolean isThin() {
        return SpaceClass.provision(spaceClass) == Provision.THIN;
    }

    RowKey key() {
        return new RowKey(
                chunk, SpaceClass.tier(spaceClass), SpaceClass.provision(spaceClass), SpaceClass.priority(spaceClass));
    }

    /** Thin bytes that are really there. */
    long usedBytes() {
        return usedBytes;
    }

    void write(final long more) {
        usedBytes = Math.min(bytes, usedBytes + more);
    }
}

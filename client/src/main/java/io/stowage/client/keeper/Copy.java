package io.stowage.client.keeper;

import java.util.List;

/** A segment to be made: rebuilt, renewed in its place, or moved. Space and slots are reserved for it. May be read from any thread. */
public final class Copy {
    private final Extent extent;
    private final int index;
    private final List<Chunk> sources;
    private final Chunk destination;
    private volatile boolean isCancelled;

    Copy(final Extent extent, final int index, final List<Chunk> sources, final Chunk destination) {
        this.extent = extent;
        this.index = index;
        this.sources = sources;
        this.destination = destination;
    }

    /** {@return the extent, as the table had it when the copy began} */
    public Extent extent() {
        return extent;
    }

    /** {@return the index of the segment in its extent: for an erasure code, which shard} */
    public int index() {
        return index;
    }

    /** {@return what to read: one chunk for a replica, or for a shard that is only moved; else k, whose shards {@link Extent#indexOf} tells} */
    public List<Chunk> sources() {
        return sources;
    }

    /** {@return where to write; what it has of this extent is to be replaced} */
    public Chunk destination() {
        return destination;
    }

    /** {@return whether its slots have gone to others, because the server was not heard for long: a long copy should stop, and fail} */
    public boolean isCancelled() {
        return isCancelled;
    }

    void cancel() {
        isCancelled = true;
    }
}

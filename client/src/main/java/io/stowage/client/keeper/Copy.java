package io.stowage.client.keeper;

import java.util.List;

/**
 * A request to rebuild, refresh or move one segment. Space and slots are already reserved for it. May be read from any
 * thread.
 */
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

    /**
     * {@return the chunks to read: one for a replica or for a shard that is only moved, otherwise k, whose shard
     * indexes {@link Extent#indexOf} returns}
     */
    public List<Chunk> sources() {
        return sources;
    }

    /** {@return the chunk to write to; replace any data that it has of this extent} */
    public Chunk destination() {
        return destination;
    }

    /**
     * {@return whether this copy has been cancelled, in which case a long-running one should stop and fail} Causes
     * include a deleted extent, a lost source or destination, a repair that waits for this move, and a server that was
     * unreachable for too long.
     */
    public boolean isCancelled() {
        return isCancelled;
    }

    void cancel() {
        isCancelled = true;
    }
}

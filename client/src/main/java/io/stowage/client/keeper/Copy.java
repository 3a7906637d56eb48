package io.stowage.client.keeper;

import io.stowage.client.keeper.internal.basics.ApiFactory;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * A request to rebuild, refresh or move one segment. Space and slots are already reserved for it. May be read from any
 * thread.
 */
public final class Copy {
    private final Extent extent;
    private final int index;
    private final List<Chunk> sources;
    private final Chunk destination;
    private final ApiFactory.CopyControl control;
    private final FencingToken token;

    Copy(
            final Extent extent,
            final int index,
            final List<Chunk> sources,
            final Chunk destination,
            final FencingToken token,
            final ApiFactory.CopyControl control) {
        this.token = token;
        this.extent = extent;
        this.index = index;
        this.sources = sources;
        this.destination = destination;
        this.control = control;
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
        return control.isCancelled();
    }

    /**
     * Lets the keeper run this copy block by block, while writes continue through {@link ExtentKeeper#tryWrite}. It
     * covers the extent's {@link ExtentKind#segmentBytes} times {@link ExtentKind#needed} bytes, and stops if cancelled.
     *
     * @param blockBytes the size of a block, such as 1 MiB; for an erasure code, a multiple of the stripe size.
     * @param copier the steps.
     * @return the future to return from {@link Disks#copy}; {@link ExtentKeeper#poll()} completes it.
     * @throws IllegalArgumentException if the block size is not positive.
     * @throws IllegalStateException if this method was called before.
     */
    public CompletableFuture<Long> inBlocks(final int blockBytes, final BlockCopier copier) {
        return control.inBlocks(blockBytes, copier);
    }

    /** {@return the {@link Disks#usesFencing fencing} token for all requests of this copy} */
    public FencingToken token() {
        return token;
    }

    void cancel() {
        control.cancel();
    }
}

package io.stowage.client.keeper;

import io.stowage.client.keeper.internal.basics.ApiFactory;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * A request to give an extent another kind: to move it to the other tier, to pin it to the PERFORMANCE tier or unpin
 * it, or to make it thin-provisioned. Space is already reserved for it. May be read from any thread.
 */
public final class Conversion {
    private final Extent extent;
    private final ExtentKind target;
    private final List<Chunk> sources;
    private final List<Chunk> destinations;
    private final ApiFactory.CopyControl control;
    private final FencingToken token;

    Conversion(
            final Extent extent,
            final ExtentKind target,
            final List<Chunk> sources,
            final List<Chunk> destinations,
            final FencingToken token,
            final ApiFactory.CopyControl control) {
        this.token = token;
        this.extent = extent;
        this.target = target;
        this.sources = sources;
        this.destinations = destinations;
        this.control = control;
    }

    /**
     * {@return the extent, as the table had it when this change of its tier or space class began; at generation 0 it
     * may have no data}
     */
    public Extent extent() {
        return extent;
    }

    /** {@return the kind (space class, size and redundancy scheme) that the extent is converted to} */
    public ExtentKind target() {
        return target;
    }

    /**
     * {@return the chunks of the readable old segments, in order of preference; read the first {@link ExtentKind#needed}, whose
     * shard indexes {@link Extent#indexOf} returns}
     */
    public List<Chunk> sources() {
        return sources;
    }

    /**
     * {@return the chunks of the new segments, in shard order; replace any data that they have of this extent in the
     * new tier}
     */
    public List<Chunk> destinations() {
        return destinations;
    }

    /**
     * {@return true if the extent stays in its tier, so that no data moves and only its space class changes} In that
     * case {@link TieredDisks#convert} should just inform the storage daemons and complete with the extent's
     * generation.
     */
    public boolean isInPlace() {
        return target.tier() == extent.kind().tier();
    }

    /**
     * {@return whether this change of tier or space class has been cancelled, in which case a long-running one should
     * stop and fail} Causes include a deleted extent, a changed policy, a repair that takes precedence, a failed
     * destination, and a server that was unreachable for too long.
     */
    public boolean isCancelled() {
        return control.isCancelled();
    }

    /**
     * Lets the keeper run this conversion while writes continue, like {@link Copy#inBlocks}. If it is
     * {@link #isInPlace in place}, no step is called and the result is the extent's generation.
     *
     * @param blockBytes the size of a block; a multiple of the stripe sizes of both layouts.
     * @param copier the steps.
     * @return the future to return from {@link TieredDisks#convert}.
     */
    public CompletableFuture<Long> inBlocks(final int blockBytes, final BlockCopier copier) {
        return isInPlace()
                ? CompletableFuture.completedFuture(extent.generation())
                : control.inBlocks(blockBytes, copier);
    }

    /** {@return the {@link Disks#usesFencing fencing} token for all requests of this conversion} */
    public FencingToken token() {
        return token;
    }
}

package io.stowage.client.keeper;

/**
 * Orders an extent manager's calls to its storage daemons, which check it with a {@link SegmentFence}.
 *
 * @param epoch grows with each start of a keeper, also after its table or the server was restored or rebuilt.
 * @param sequence grows with each write, copy and deletion of that keeper.
 * @see Disks#usesFencing
 */
public record FencingToken(long epoch, long sequence) {
    /** The token of a store without fencing. A daemon accepts it only until it has seen another. */
    public static final FencingToken NONE = new FencingToken(0, 0);
}

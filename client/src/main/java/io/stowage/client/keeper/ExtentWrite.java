package io.stowage.client.keeper;

import io.stowage.client.keeper.internal.basics.ApiFactory;

/**
 * A write in progress, from {@link ExtentKeeper#tryWrite}. While it is open, no segment of the extent is replaced. Like
 * the keeper, it is not thread-safe.
 */
public final class ExtentWrite implements AutoCloseable {
    private final ApiFactory.WriteListener listener;
    private final long extent;
    private final long offset;
    private final long length;
    private final FencingToken token;
    private boolean isClosed;

    ExtentWrite(
            final ApiFactory.WriteListener listener,
            final long extent,
            final long offset,
            final long length,
            final FencingToken token) {
        this.token = token;
        this.listener = listener;
        this.extent = extent;
        this.offset = offset;
        this.length = length;
    }

    /**
     * {@return the {@link Disks#usesFencing fencing} token for this write's requests} A daemon rejects one that arrives after
     * a later write to the same segment. Send those in order, or let concurrent writes share a token until one fails.
     */
    public FencingToken token() {
        return token;
    }

    /**
     * Ends the write, whether it succeeded or failed. Call this after every disk has replied or timed out, the segments
     * that missed the write are marked stale, and the table has the new generation. Further calls do nothing.
     */
    @Override
    public void close() {
        if (!isClosed) {
            isClosed = true;
            listener.onClosed(extent, offset, length);
        }
    }
}

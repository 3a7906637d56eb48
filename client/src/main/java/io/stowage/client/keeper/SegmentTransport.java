package io.stowage.client.keeper;

import java.util.concurrent.CompletableFuture;

/** Carries the requests of {@link Replicas} to the storage daemons, over TCP or in the application's own protocol. */
@FunctionalInterface
public interface SegmentTransport {
    /**
     * Passes a request to the {@link SegmentServer} of a chunk. Called on the keeper's thread, so it must not block.
     *
     * <p>The request needs no order, retry or timeout, and does no harm if it arrives late or twice.
     * The SDK cancels the future when it stops waiting; release the request then. It may still be delivered.
     *
     * @param chunk the chunk, with its daemon's address.
     * @param request the request.
     * @return a future of the server's reply, which may complete on any thread. Fail it if the daemon is unreachable or
     *     the server has thrown an exception. The reply's data then belongs to the SDK.
     */
    CompletableFuture<SegmentReply> send(Chunk chunk, SegmentRequest request);

    /**
     * Returns the longest read or write that this transport carries. {@link Replicas} refuses a longer one at once.
     *
     * @return the number of bytes, at least 2 MiB. By default, there is no limit.
     */
    default int maxDataBytes() {
        return Integer.MAX_VALUE;
    }
}

package io.stowage.client.space;

import io.stowage.client.internal.frame.FrameSink;
import io.stowage.codecs.Isolation;
import io.stowage.codecs.ResultCode;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Groups the parts of the extent protocol that track the chunks and report how many failures the extents survive. They
 * are inactive until the application enables them.
 */
final class SpreadReporting {
    private final ChunkListing listing;
    private @Nullable SpreadMonitor monitor;
    private @Nullable SpreadPublisher publisher;

    SpreadReporting(final Queries queries) {
        listing = new ChunkListing(queries);
    }

    ChunkListing listing() {
        return listing;
    }

    void start(final SpreadMonitor newMonitor, final SpreadPublisher newPublisher) {
        monitor = newMonitor;
        publisher = newPublisher;
        listing.subscribe(newMonitor);
    }

    boolean isStarted() {
        return monitor != null;
    }

    /**
     * Restarts the listing of chunks, and discards the counts of extents by fault tolerance and any unanswered report
     * of them. Called when the session has ended or the extent manager must register again.
     */
    void onDisconnected() {
        listing.restart();
        if (monitor != null && publisher != null) {
            monitor.onDisconnected();
            publisher.onDisconnected();
        }
    }

    int poll(final FrameSink out, final long nowNs) {
        final int work = listing.poll(out, nowNs);
        return monitor == null || publisher == null ? work : work + monitor.poll(nowNs) + publisher.poll(out, nowNs);
    }

    boolean awaits(final long correlationId) {
        return publisher != null && publisher.awaits(correlationId);
    }

    void onReply(final ResultCode result) {
        Objects.requireNonNull(publisher).onReply(result);
    }

    boolean isInMaintenance(final int id) {
        final ChunkLocation chunk = monitor == null ? null : monitor.chunk(id);
        return chunk != null && chunk.isolation() == Isolation.MAINTENANCE;
    }
}

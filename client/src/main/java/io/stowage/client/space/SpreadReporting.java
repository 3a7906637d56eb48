package io.stowage.client.space;

import io.stowage.client.frame.FrameSink;
import io.stowage.codecs.Isolation;
import io.stowage.codecs.ResultCode;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The parts of the protocol that follow the chunks and report spread. They do nothing until the application asks for them. */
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

    /** The session has ended, or the server has to be told again who this extent manager is. */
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

package io.stowage.client.space;

import io.stowage.client.frame.FrameSink;
import io.stowage.codecs.Isolation;
import io.stowage.codecs.ResultCode;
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

    /** False if the reply answers another command. */
    boolean onReply(final long correlationId, final ResultCode result) {
        if (publisher == null || !publisher.awaits(correlationId)) {
            return false;
        }
        publisher.onReply(result);
        return true;
    }

    boolean isInMaintenance(final int id) {
        final ChunkLocation chunk = monitor == null ? null : monitor.chunk(id);
        return chunk != null && chunk.isolation() == Isolation.MAINTENANCE;
    }
}

package io.stowage.server.standalone;

import io.stowage.engine.state.LoggedLimits;
import io.stowage.server.host.HostEntryFrames;
import io.stowage.server.ingress.RequestBatch;
import io.stowage.server.ingress.UnloggedKeepAlives;
import org.agrona.collections.LongArrayList;

/**
 * Adds the standalone server's own log entries to batches: cluster start, ticks and closed sessions. Ticks and closed
 * sessions are queued until both a batch and the disk have space. Confined to the server thread.
 */
final class HostEntries {
    private final HostEntryFrames frames = new HostEntryFrames();
    private final LongArrayList closedSessions = new LongArrayList();
    private boolean tickDue;
    private long tickSequence;

    void addClusterStart(final RequestBatch batch, final long clusterHigh, final long clusterLow, final long seed) {
        add(batch, frames.clusterStart(clusterHigh, clusterLow, seed));
    }

    void addStartAfresh(final RequestBatch batch, final long firstNewChunk, final int[] ems) {
        add(batch, frames.startAfresh(firstNewChunk, ems));
    }

    void addRaiseLevel(final RequestBatch batch, final int level, final int release, final LoggedLimits limits) {
        add(batch, frames.raiseLevel(level, release, limits));
    }

    void addRaiseChunkIds(final RequestBatch batch, final long firstNewChunk) {
        add(batch, frames.raiseChunkIds(firstNewChunk));
    }

    void addServerStart(final RequestBatch batch, final long firstNewChunk) {
        add(batch, frames.serverStart(firstNewChunk));
    }

    void addAllSessionsClosed(final RequestBatch batch) {
        add(batch, frames.sessionClosed(HostEntryFrames.ALL_SESSIONS));
    }

    void tickIsDue() {
        tickDue = true;
    }

    void sessionClosed(final long sessionId) {
        closedSessions.addLong(sessionId);
    }

    boolean isEmpty() {
        return !tickDue && closedSessions.isEmpty();
    }

    /**
     * Adds the server's own pending log entries to the batch, as far as they fit: closed sessions, then a clock tick if
     * one is due. The tick is preceded by the list of chunks that sent a keepalive, so that it does not mark them
     * unresponsive.
     */
    void drainTo(final RequestBatch batch, final UnloggedKeepAlives keepAlives) {
        int drained = 0;
        while (drained < closedSessions.size()) {
            final int length = frames.sessionClosed(closedSessions.getLong(drained));
            if (!batch.fitsHostEntry(length)) {
                break;
            }
            add(batch, length);
            drained++;
        }
        if (drained == closedSessions.size()) {
            closedSessions.clear();
        } else {
            for (int i = 0; i < drained; i++) {
                closedSessions.removeAt(0);
            }
        }
        if (tickDue && keepAlives.wordCount() > 0) {
            final int length = frames.chunksHeard(keepAlives.liveChunks(), keepAlives.wordCount());
            if (!batch.fitsHostEntry(length + HostEntryFrames.TICK_LENGTH)) {
                return;
            }
            add(batch, length);
            keepAlives.clear();
        }
        if (tickDue && batch.fitsHostEntry(HostEntryFrames.TICK_LENGTH)) {
            add(batch, frames.tick(++tickSequence));
            tickDue = false;
        }
    }

    private void add(final RequestBatch batch, final int length) {
        batch.addCommand(HostEntryFrames.HOST_SESSION, frames.buffer(), 0, length);
    }
}

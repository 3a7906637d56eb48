package io.stowage.client.space;

import io.stowage.client.frame.FrameSink;
import io.stowage.codecs.ChunkStateChangedDecoder;
import io.stowage.codecs.ChunksReplyDecoder;
import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.codecs.ResultCode;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;
import org.agrona.collections.IntHashSet;

/**
 * Lists all chunks over an extent manager's own session, page by page: in each new session, each minute, and when the server announces a change. Pages and
 * events arrive in the server's order, so the later one is right. Sends nothing before the first {@link #subscribe}. Not thread-safe.
 */
public final class ChunkListing {
    private static final long REFRESH_NS = TimeUnit.MINUTES.toNanos(1);

    /** While a fleet registers, the topology changes all the time. */
    private static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(200);

    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(5);
    private static final long NONE = 0;

    /** Receives the chunks. The arguments are valid only during the call. */
    public interface Listener {
        /**
         * A chunk of a page.
         *
         * @param row its address, location and state.
         */
        void onChunk(ChunksReplyDecoder.RowsDecoder row);

        /**
         * The last page has arrived.
         *
         * @param ids of all chunks; any other one was removed.
         */
        void onListed(IntHashSet ids);

        /**
         * The state of a chunk has changed.
         *
         * @param event the new state.
         */
        void onStateChanged(ChunkStateChangedDecoder event);
    }

    private final Queries queries;
    private final List<Listener> listeners = new ArrayList<>();
    private final IntHashSet listed = new IntHashSet();
    private final ChunksReplyDecoder page = new ChunksReplyDecoder();

    private boolean isOutdated = true;
    private boolean isReading;
    private boolean isFirst = true;
    private int after;
    private long awaited = NONE;
    private long askedAtNs;
    private long safetyVersion;
    private long topologyVersion;

    ChunkListing(final Queries queries) {
        this.queries = queries;
    }

    /**
     * Adds a listener, and lists the chunks for it.
     *
     * @param listener called from {@code poll()}.
     */
    public void subscribe(final Listener listener) {
        listeners.add(listener);
        restart();
    }

    /** Lists the chunks again soon, after any listing that is in progress. */
    public void refresh() {
        isOutdated = true;
    }

    /** {@return whether a listing is in progress} */
    public boolean isReading() {
        return isReading;
    }

    /** Of the first page of the latest listing: no row of it is older. 0 below feature level 4. */
    long safetyVersion() {
        return safetyVersion;
    }

    /** {@return whether the latest listing came from a cluster at feature level 4 or above, and so has racks and zones} */
    public boolean hasFailureDomains() {
        return safetyVersion != 0;
    }

    long topologyVersion() {
        return topologyVersion;
    }

    void onSafetyVersion(final long version) {
        // The first page that is still awaited will be newer than this news.
        final boolean isCovered = isReading && after == 0;
        isOutdated |= version > safetyVersion && !isCovered;
    }

    /** Events may have been missed. */
    void restart() {
        isFirst = true;
        isReading = false;
        awaited = NONE;
    }

    int poll(final FrameSink out, final long nowNs) {
        final long sinceNs = nowNs - askedAtNs;
        if (!isReading) {
            if (listeners.isEmpty() || (!isFirst && sinceNs < (isOutdated ? PAUSE_NS : REFRESH_NS))) {
                return 0;
            }
            isReading = true;
            isFirst = false;
            isOutdated = false;
            after = 0;
            listed.clear();
        }
        if (awaited != NONE && sinceNs < TIMEOUT_NS) {
            return 0;
        }
        awaited = Math.max(NONE, queries.chunks(out, after));
        askedAtNs = nowNs;
        return awaited == NONE ? 0 : 1;
    }

    /** False if the reply answers another query. */
    boolean onReply(final DirectBuffer frame, final int offset, final MessageHeaderDecoder header) {
        page.wrapAndApplyHeader(frame, offset, header);
        if (awaited == NONE
                || page.header().correlationId() != awaited
                || page.header().result() != ResultCode.OK) {
            return false;
        }
        awaited = NONE;
        if (after == 0) {
            // An older server sends neither, which reads as a negative number.
            safetyVersion = Math.max(0, page.safetyVersion());
            topologyVersion = Math.max(0, page.topologyVersion());
        }
        after = (int) page.next();
        for (final ChunksReplyDecoder.RowsDecoder row : page.rows()) {
            listed.add((int) row.chunk());
            listeners.forEach(listener -> listener.onChunk(row));
        }
        if (after == 0) {
            isReading = false;
            listeners.forEach(listener -> listener.onListed(listed));
        }
        return true;
    }

    void onStateChanged(final ChunkStateChangedDecoder event) {
        for (int i = 0; i < listeners.size(); i++) {
            listeners.get(i).onStateChanged(event);
        }
    }
}

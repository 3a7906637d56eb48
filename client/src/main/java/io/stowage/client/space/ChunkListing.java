package io.stowage.client.space;

import io.stowage.client.internal.frame.FrameSink;
import io.stowage.codecs.ChunkStateChangedDecoder;
import io.stowage.codecs.ChunksReplyDecoder;
import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.SurvivalRule;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;
import org.agrona.collections.IntHashSet;

/**
 * Fetches the list of all chunks, page by page, over an extent manager's session. It does so in each new session, every
 * minute, and when the server announces a change.
 *
 * <p>Pages and events arrive in the server's order, so the later one is always more recent. Sends nothing before the
 * first {@link #subscribe}. Not thread-safe.
 */
public final class ChunkListing {
    private static final long REFRESH_NS = TimeUnit.MINUTES.toNanos(1);

    /** The minimum time between listings. While many chunks are registering, the topology changes continuously. */
    private static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(200);

    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(5);

    /** One poll passes a whole page to the listeners. */
    private static final int PAGE_SIZE = 128;

    private static final long NONE = 0;

    /**
     * Receives the server's list of chunks, and changes to their states. The arguments are valid only during the call.
     */
    public interface Listener {
        /**
         * Called for each chunk of a listing.
         *
         * @param row the chunk's address, location and state.
         */
        void onChunk(ChunksReplyDecoder.RowsDecoder row);

        /**
         * Called when a listing is complete.
         *
         * @param ids the ids of all listed chunks; any other chunk has been removed.
         */
        void onListed(IntHashSet ids);

        /**
         * Called when the state of a chunk has changed.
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
    private long requestedAtNs;
    private long safetyVersion;
    private long topologyVersion;

    ChunkListing(final Queries queries) {
        this.queries = queries;
    }

    /**
     * Adds a listener, and starts a new listing so that it receives all chunks.
     *
     * @param listener the listener, which is called from {@code poll()}.
     */
    public void subscribe(final Listener listener) {
        listeners.add(listener);
        restart();
    }

    /**
     * Returns the survival rule ({@code SURVIVE_LOSS_OF}) of a listed chunk's pool.
     *
     * @param row the chunk.
     * @return the rule; {@code NONE} if this build does not know it.
     */
    public static SurvivalRule survivalRule(final ChunksReplyDecoder.RowsDecoder row) {
        final SurvivalRule rule = row.survivalRule();
        return rule == SurvivalRule.SBE_UNKNOWN ? SurvivalRule.NONE : rule;
    }

    /** Lists the chunks again soon, after any listing that is in progress. */
    public void refresh() {
        isOutdated = true;
    }

    /** {@return whether the list of chunks is being fetched from the server, and its last page has not arrived yet} */
    public boolean isReading() {
        return isReading;
    }

    /**
     * Returns the server's counter of changes that affect fault tolerance, from the first page of the latest listing,
     * which may be incomplete. All its rows are at least that recent. Returns 0 before any page has arrived.
     */
    long safetyVersion() {
        return safetyVersion;
    }

    /**
     * {@return whether the cluster supports racks and zones, according to the latest
     * listing; false before any page has arrived}
     */
    boolean hasFailureDomains() {
        return safetyVersion != 0;
    }

    long topologyVersion() {
        return topologyVersion;
    }

    void onSafetyVersion(final long version) {
        // If the first page is still outstanding, it will already reflect this version.
        final boolean isCovered = isReading && after == 0;
        isOutdated |= version > safetyVersion && !isCovered;
    }

    /** Abandons any listing in progress and starts a new one at the next poll, because events may have been missed. */
    void restart() {
        isFirst = true;
        isReading = false;
        awaited = NONE;
    }

    int poll(final FrameSink out, final long nowNs) {
        final long sinceNs = nowNs - requestedAtNs;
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
        awaited = Math.max(NONE, queries.chunks(out, after, PAGE_SIZE));
        requestedAtNs = nowNs;
        return awaited == NONE ? 0 : 1;
    }

    /** Handles a page of chunks. Returns false unless it is a successful reply to this listing's outstanding query. */
    boolean onReply(final DirectBuffer frame, final int offset, final MessageHeaderDecoder header) {
        page.wrapAndApplyHeader(frame, offset, header);
        if (awaited == NONE
                || page.header().correlationId() != awaited
                || page.header().result() != ResultCode.OK) {
            return false;
        }
        awaited = NONE;
        if (after == 0) {
            safetyVersion = page.safetyVersion();
            topologyVersion = page.topologyVersion();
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

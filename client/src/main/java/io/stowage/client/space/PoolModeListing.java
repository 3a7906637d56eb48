package io.stowage.client.space;

import io.stowage.client.internal.frame.FrameSink;
import io.stowage.codecs.BooleanType;
import io.stowage.codecs.PoolsReplyDecoder;
import io.stowage.codecs.ResultCode;
import java.util.concurrent.TimeUnit;

/**
 * Fetches each pool's modes, which control how data moves within and between tiers, if the listener wants them. It
 * reads them page by page in each session, and whenever the server signals a change.
 */
final class PoolModeListing {
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(5);
    private static final long NONE = 0;

    private final Queries queries;
    private final ExtentListener listener;

    /**
     * The server's change counter for the pools' data movement modes; 0 until it is known in this session, and below
     * feature level 4.
     */
    private long version;

    /**
     * The server's change counter for the pools' data movement modes when the last listing began. A change during a
     * listing causes another.
     */
    private long listedVersion;

    private boolean isReading;
    private int after;
    private long awaited = NONE;
    private long requestedAtNs;

    PoolModeListing(final Queries queries, final ExtentListener listener) {
        this.queries = queries;
        this.listener = listener;
    }

    /**
     * Stores the server's change counter for the pools' data movement modes; a new value makes a later poll list the
     * modes again, if the listener wants them.
     */
    void onVersion(final long newVersion) {
        version = newVersion;
    }

    void onDisconnected() {
        version = 0;
        listedVersion = 0;
        isReading = false;
        awaited = NONE;
    }

    int poll(final FrameSink out, final long nowNs) {
        if (!isReading && version != listedVersion && listener.wantsPoolModes()) {
            isReading = true;
            listedVersion = version;
            after = 0;
        }
        if (!isReading || (awaited != NONE && nowNs - requestedAtNs < TIMEOUT_NS)) {
            return 0;
        }
        awaited = Math.max(NONE, queries.pools(out, after));
        requestedAtNs = nowNs;
        return awaited == NONE ? 0 : 1;
    }

    void onReply(final PoolsReplyDecoder page) {
        if (awaited == NONE
                || page.header().correlationId() != awaited
                || page.header().result() != ResultCode.OK) {
            return;
        }
        awaited = NONE;
        after = (int) page.next();
        isReading = after != 0;
        for (final PoolsReplyDecoder.RowsDecoder row : page.rows()) {
            listener.onPoolModes((int) row.pool(), row.migrate(), row.drain(), row.elevate() == BooleanType.TRUE);
        }
    }
}

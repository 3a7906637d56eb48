package io.stowage.bench.engine;

import io.stowage.codecs.BooleanType;
import io.stowage.codecs.IsolateEncoder;
import io.stowage.codecs.KeepAliveReplyDecoder;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.SpaceQueryEncoder;
import io.stowage.codecs.SpaceReplyDecoder;
import io.stowage.codecs.Tier;
import io.stowage.codecs.wire.Blank;
import io.stowage.codecs.wire.KeepAliveWriter;

/** Keepalives of chunks, views of their space, and their isolation by hand. */
public final class Chunks {
    private final EngineHost host;
    private final KeepAliveWriter keepAlive = new KeepAliveWriter();
    private final KeepAliveReplyDecoder alive = new KeepAliveReplyDecoder();
    private final SpaceQueryEncoder query = new SpaceQueryEncoder();
    private final SpaceReplyDecoder space = new SpaceReplyDecoder();
    private final IsolateEncoder isolate = new IsolateEncoder();

    /** Encodes for an engine. */
    public Chunks(final EngineHost host) {
        this.host = host;
    }

    /**
     * Starts a keepalive.
     *
     * @param fence newest that it had before it measured; -1: none.
     */
    public void beginKeepAlive(final Sender sender, final long fence) {
        host.address(keepAlive.wrap(host.buffer(), sender.id(), fence).header(), sender);
    }

    /**
     * Adds a tier to the keepalive.
     *
     * @param thinUsedNormal      measured bytes of NORMAL thin segments.
     * @param thinUsedPrioritized measured bytes of PRIORITIZED thin segments.
     */
    public void tier(
            final Tier tier,
            final long totalBytes,
            final long failedBytes,
            final long thinUsedNormal,
            final long thinUsedPrioritized) {
        keepAlive
                .tier(tier, totalBytes)
                .failed(failedBytes)
                .thinUsedNormal(thinUsedNormal)
                .thinUsedPrioritized(thinUsedPrioritized);
    }

    /** Sends the keepalive: how it was answered; the new fence is {@link #fence()}. */
    public ResultCode submitKeepAlive(final Sender sender) {
        return host.submit(sender, keepAlive.encodedLength());
    }

    /** The fence of the last answer to a keepalive, which was OK: log position. */
    public long fence() {
        return alive.wrapAndApplyHeader(host.reply(), 0, host.replyMessageHeader())
                .fence();
    }

    /** Asks for the space of a chunk: how it was answered; the rows are {@link #rows()}. */
    public ResultCode view(final Sender sender, final int chunk) {
        Blank.message(query, host.buffer(), host.messageHeader());
        host.address(query.header(), sender);
        return host.ask(sender, query.chunk(chunk).after(0).pageSize(0).encodedLength());
    }

    /** The rows of the last view, which was OK: one a tier. */
    public SpaceReplyDecoder.RowsDecoder rows() {
        return space.wrapAndApplyHeader(host.reply(), 0, host.replyMessageHeader())
                .rows();
    }

    /** An operator isolates a chunk, or lets it back. */
    public ResultCode isolate(final Sender operator, final int chunk, final boolean on) {
        Blank.message(isolate, host.buffer(), host.messageHeader());
        host.address(isolate.header(), operator);
        return host.submit(
                operator,
                isolate.chunk(chunk)
                        .on(on ? BooleanType.TRUE : BooleanType.FALSE)
                        .encodedLength());
    }
}

package io.stowage.bench.engine;

import io.stowage.codecs.RepositionKind;
import io.stowage.codecs.ReserveForRepositionReplyDecoder;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.wire.FreeWriter;
import io.stowage.codecs.wire.ReserveForRepositionWriter;

/** Destinations of repositions: rx held there, and given back. */
public final class Repositions {
    private final EngineHost host;
    private final ReserveForRepositionWriter reserve = new ReserveForRepositionWriter();
    private final ReserveForRepositionReplyDecoder reserved = new ReserveForRepositionReplyDecoder();
    private final FreeWriter free = new FreeWriter();

    /** Encodes for an engine. */
    public Repositions(final EngineHost host) {
        this.host = host;
    }

    /**
     * Asks for one destination.
     *
     * @param replace chunk whose segment is missing or to be moved.
     * @param source  another chunk that holds a segment; 0: none.
     * @param prefer  chunk to take first; 0: none.
     * @return how it was answered; the destination is {@link #destination()}.
     */
    public ResultCode reserve(
            final Sender sender,
            final long version,
            final RepositionKind kind,
            final int spaceClass,
            final Coding coding,
            final int replace,
            final int source,
            final int prefer) {
        host.address(reserve.wrap(host.buffer(), version, kind), sender);
        reserve.item(spaceClass, replace)
                .prefer(prefer)
                .replicas((short) (coding == Coding.REPLICAS ? 3 : 0))
                .ecData((short) coding.data())
                .ecParity((short) coding.parity())
                .redundancyLeft((short) 1);
        if (source != 0) {
            reserve.source(source);
        }
        return host.submit(sender, reserve.encodedLength());
    }

    /** The destination of the last answer, which was OK. */
    public int destination() {
        return (int) reserved.wrapAndApplyHeader(host.reply(), 0, host.replyMessageHeader())
                .items()
                .next()
                .destination();
    }

    /**
     * Gives destinations of one class and size back.
     *
     * @param version space version under which they were reserved.
     */
    public ResultCode free(
            final Sender sender,
            final long version,
            final int spaceClass,
            final long segmentBytes,
            final int[] chunks,
            final int count) {
        host.address(free.wrap(host.buffer(), true, version, spaceClass, segmentBytes), sender);
        for (int i = 0; i < count; i++) {
            free.chunk(chunks[i]);
        }
        return host.submit(sender, free.encodedLength());
    }
}

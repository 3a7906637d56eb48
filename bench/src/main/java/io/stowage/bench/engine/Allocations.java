package io.stowage.bench.engine;

import io.stowage.codecs.BooleanType;
import io.stowage.codecs.Purpose;
import io.stowage.codecs.ReserveForAllocationReplyDecoder;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.wire.FreeWriter;
import io.stowage.codecs.wire.ReserveForAllocationWriter;

/** Reservations for new segments, and giving them back. */
public final class Allocations {
    private final EngineHost host;
    private final ReserveForAllocationWriter reserve = new ReserveForAllocationWriter();
    private final ReserveForAllocationReplyDecoder reserved = new ReserveForAllocationReplyDecoder();
    private final FreeWriter free = new FreeWriter();

    /** Encodes for an engine. */
    public Allocations(final EngineHost host) {
        this.host = host;
    }

    /** Starts a request. */
    public void begin(final Sender sender, final long version) {
        host.address(reserve.wrap(host.buffer(), version), sender);
    }

    /**
     * Adds an item to the request.
     *
     * @param replicas     of the extents, where the coding is {@link Coding#REPLICAS}.
     * @param segmentBytes nominal size; 0: by the coding.
     * @param prefer       chunk for the first segment; 0: none.
     * @param exclude      chunk that must not be used; 0: none.
     * @param partial      whether some of it is better than nothing.
     */
    public void item(
            final int spaceClass,
            final Coding coding,
            final int replicas,
            final int extents,
            final long segmentBytes,
            final Purpose purpose,
            final int prefer,
            final int exclude,
            final boolean partial) {
        reserve.item(spaceClass)
                .extents(extents)
                .segmentBytes(segmentBytes)
                .prefer(prefer)
                .replicas((short) (coding == Coding.REPLICAS ? replicas : 0))
                .ecData((short) coding.data())
                .ecParity((short) coding.parity())
                .purpose(purpose)
                .partial(partial ? BooleanType.TRUE : BooleanType.FALSE);
        if (exclude != 0) {
            reserve.exclude(exclude);
        }
    }

    /** Sends the request: how it was answered; the locations are in {@link #reserved()}, unless it was refused as a whole. */
    public ResultCode submit(final Sender sender) {
        return host.submit(sender, reserve.encodedLength());
    }

    /** The items of the last answer: to be read once, after OK, PARTIAL or a refusal of single items. */
    public ReserveForAllocationReplyDecoder.ItemsDecoder reserved() {
        return reserved.wrapAndApplyHeader(host.reply(), 0, host.replyMessageHeader())
                .items();
    }

    /** Whether the last answer has items: false where the request was refused as a whole. */
    public boolean hasItems() {
        return host.replyMessageHeader().wrap(host.reply(), 0).templateId()
                == ReserveForAllocationReplyDecoder.TEMPLATE_ID;
    }

    /**
     * Gives segments of one class and size back.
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
        host.address(free.wrap(host.buffer(), false, version, spaceClass, segmentBytes), sender);
        for (int i = 0; i < count; i++) {
            free.chunk(chunks[i]);
        }
        return host.submit(sender, free.encodedLength());
    }
}

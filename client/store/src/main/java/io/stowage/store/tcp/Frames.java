package io.stowage.store.tcp;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelPipeline;
import io.netty.handler.codec.LengthFieldBasedFrameDecoder;
import io.netty.handler.flush.FlushConsolidationHandler;
import java.nio.ByteOrder;

/**
 * Divides a connection into frames. A reply has the number of its request, so replies may come in any order.
 *
 * <pre>
 * | length of the rest: 4 | number: 8 | message |
 * </pre>
 */
final class Frames {
    private static final int PREFIX_BYTES = Integer.BYTES + Long.BYTES;

    private Frames() {}

    /** The next handler gets each frame from its number on. */
    static void addTo(final ChannelPipeline pipeline) {
        pipeline.addLast(
                new FlushConsolidationHandler(FlushConsolidationHandler.DEFAULT_EXPLICIT_FLUSH_AFTER_FLUSHES, true),
                new LengthFieldBasedFrameDecoder(
                        ByteOrder.LITTLE_ENDIAN,
                        PREFIX_BYTES + SegmentCodec.MAX_MESSAGE_BYTES,
                        0,
                        Integer.BYTES,
                        0,
                        Integer.BYTES,
                        true));
    }

    static ByteBuf of(final long number, final byte[] message) {
        final ByteBuf prefix = Unpooled.buffer(PREFIX_BYTES)
                .writeIntLE(Long.BYTES + message.length)
                .writeLongLE(number);
        return Unpooled.wrappedBuffer(prefix, Unpooled.wrappedBuffer(message));
    }
}

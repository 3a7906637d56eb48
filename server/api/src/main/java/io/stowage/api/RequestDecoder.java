package io.stowage.api;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpRequestDecoder;
import java.util.List;

/**
 * Netty's decoder, which can be told that no more requests are taken. What still comes is read and dropped: a socket that is closed with unread
 * bytes is reset, and a caller that is still sending would never see its answer.
 */
final class RequestDecoder extends HttpRequestDecoder {
    static final int MAX_ADDRESS_BYTES = 2 << 10;
    static final int MAX_HEADER_BYTES = 8 << 10;

    /** So many bodies of the greatest length are dropped; then the caller is cut off. */
    private static final long DROPPED_BODIES = 4;

    private long droppableBytes;
    private boolean isDropping;

    RequestDecoder(final HttpsLimits limits) {
        super(new HttpDecoderConfig().setMaxInitialLineLength(MAX_ADDRESS_BYTES).setMaxHeaderSize(MAX_HEADER_BYTES));
        droppableBytes = DROPPED_BODIES * limits.bodyBytes();
    }

    void dropTheRest() {
        isDropping = true;
    }

    boolean isDropping() {
        return isDropping;
    }

    @Override
    protected void decode(final ChannelHandlerContext context, final ByteBuf in, final List<Object> out)
            throws Exception {
        if (!isDropping) {
            super.decode(context, in, out);
            return;
        }
        droppableBytes -= in.readableBytes();
        in.skipBytes(in.readableBytes());
        if (droppableBytes < 0) {
            final var _ = context.close();
        }
    }
}

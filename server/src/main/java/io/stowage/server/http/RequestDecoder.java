package io.stowage.server.http;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpRequestDecoder;
import java.util.List;

/**
 * Netty's decoder, which can be told that no more requests are taken. What still comes is read and dropped: a socket that is closed with unread
 * bytes is reset, and a client that is still sending would never see its response.
 */
public final class RequestDecoder extends HttpRequestDecoder {
    private long droppableBytes;
    private boolean isDropping;

    /** The connection is closed once more than {@code droppableBytes} have been dropped. */
    public RequestDecoder(final HttpDecoderConfig limits, final long droppableBytes) {
        super(limits);
        this.droppableBytes = droppableBytes;
    }

    /** Decodes nothing from now on. */
    public void dropTheRest() {
        isDropping = true;
    }

    public boolean isDropping() {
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

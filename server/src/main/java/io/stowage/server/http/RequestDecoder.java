package io.stowage.server.http;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpRequestDecoder;
import java.util.List;

/**
 * An HTTP request decoder that can switch to discarding its input. The input must still be read: closing a socket with
 * unread bytes resets it, and a client that is still sending would never see its response.
 */
public final class RequestDecoder extends HttpRequestDecoder {
    private long droppableBytes;
    private boolean isDropping;

    /** Creates a decoder that closes the connection once it has discarded more than {@code droppableBytes}. */
    public RequestDecoder(final HttpDecoderConfig limits, final long droppableBytes) {
        super(limits);
        this.droppableBytes = droppableBytes;
    }

    /** Discards all further input. */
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

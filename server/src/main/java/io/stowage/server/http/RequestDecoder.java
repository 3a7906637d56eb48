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
    /** An incomplete line beyond this length causes {@link Event#LONG_LINE}. */
    public static final int LONG_LINE_BYTES = 16 << 10;

    /** The user events that the decoder fires. */
    public enum Event {
        /** A long line is being buffered. The handler may refuse it with {@link RequestDecoder#dropTheRest}. */
        LONG_LINE
    }

    private final int maxLineBytes;

    /** The length of the incomplete long line that has been searched for its end, or 0. */
    private int searchedBytes;

    private long droppableBytes;
    private boolean isDropping;

    /** Creates a decoder that closes the connection once it has discarded more than {@code droppableBytes}. */
    public RequestDecoder(final HttpDecoderConfig limits, final long droppableBytes) {
        super(limits);
        maxLineBytes = limits.getMaxInitialLineLength();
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
        if (!isDropping && !isLongLineIncomplete(in)) {
            final int bytes = in.readableBytes();
            super.decode(context, in, out);
            searchedBytes = in.readableBytes() == bytes && out.isEmpty() && bytes > LONG_LINE_BYTES ? bytes : 0;
            if (searchedBytes > 0) {
                context.fireUserEventTriggered(Event.LONG_LINE);
            }
        }
        if (isDropping) {
            droppableBytes -= in.readableBytes();
            in.skipBytes(in.readableBytes());
            if (droppableBytes < 0) {
                final var _ = context.close();
            }
        }
    }

    /** Searches only the new input. Netty would search the whole line after every read, which takes quadratic time. */
    private boolean isLongLineIncomplete(final ByteBuf in) {
        if (searchedBytes == 0 || in.readableBytes() > maxLineBytes) {
            return false;
        }
        final int from = in.readerIndex() + searchedBytes;
        searchedBytes = in.readableBytes();
        return in.indexOf(from, in.writerIndex(), (byte) '\n') < 0;
    }
}

package io.stowage.server.session;

import io.stowage.codecs.ConnectRequestDecoder;
import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.codecs.wire.FirstBlock;
import org.agrona.DirectBuffer;

/**
 * A flyweight that decodes a {@code ConnectRequest}, checking all its lengths. It is valid only while the wrapped
 * buffer is.
 */
public final class ConnectFrame {
    /** The length of the fields that all versions have, because clients may be older than this server. */
    private static final int MIN_BLOCK_LENGTH = FirstBlock.length(ConnectRequestDecoder.class);

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final ConnectRequestDecoder connect = new ConnectRequestDecoder();

    public ConnectFrame() {}

    /** Wraps a frame. Returns false if it is not a well-formed connect request. */
    public boolean wrap(final DirectBuffer buffer, final int offset, final int length) {
        if (length < MessageHeaderDecoder.ENCODED_LENGTH) {
            return false;
        }
        header.wrap(buffer, offset);
        final int textLengthOffset = MessageHeaderDecoder.ENCODED_LENGTH + header.blockLength();
        final int textOffset = textLengthOffset + ConnectRequestDecoder.responseChannelHeaderLength();
        if (header.schemaId() != MessageHeaderDecoder.SCHEMA_ID
                || header.templateId() != ConnectRequestDecoder.TEMPLATE_ID
                || header.blockLength() < MIN_BLOCK_LENGTH
                || length < textOffset) {
            return false;
        }
        final int textLength = buffer.getInt(offset + textLengthOffset, ConnectRequestDecoder.BYTE_ORDER);
        if (textLength < 0 || textLength > ResponseChannel.MAX_LENGTH || textLength > length - textOffset) {
            return false;
        }
        connect.wrapAndApplyHeader(buffer, offset, header);
        return true;
    }

    /** Returns the identity that the client claims. */
    public ClientClaim claim() {
        return ClientClaim.of((int) connect.protocolVersion(), header.version(), connect.header());
    }

    /** Returns the correlation ID, which is the same in each retransmission of a request. */
    public long correlationId() {
        return connect.header().correlationId();
    }

    /** Returns the stream ID on which the client expects replies. */
    public int responseStreamId() {
        return connect.responseStreamId();
    }

    /**
     * Returns the channel on which the client expects replies, which is empty if the transport implies it. Call at most
     * once per frame.
     */
    public String responseChannel() {
        return connect.responseChannel();
    }
}

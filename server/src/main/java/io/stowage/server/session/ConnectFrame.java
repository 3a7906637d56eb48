package io.stowage.server.session;

import io.stowage.codecs.ConnectRequestDecoder;
import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.codecs.wire.FirstBlock;
import org.agrona.DirectBuffer;

/** Reads the frame of a {@code ConnectRequest}, believing none of its lengths. Valid while the buffer that it was given is. */
public final class ConnectFrame {
    /** Up to the last field that every version has: clients may be older than this server. */
    private static final int LEAST_BLOCK_LENGTH = FirstBlock.length(ConnectRequestDecoder.class);

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final ConnectRequestDecoder connect = new ConnectRequestDecoder();

    /** Of no frame yet. */
    public ConnectFrame() {}

    /** Looks at a frame: false where it is none, or malformed. */
    public boolean wrap(final DirectBuffer buffer, final int offset, final int length) {
        if (length < MessageHeaderDecoder.ENCODED_LENGTH) {
            return false;
        }
        header.wrap(buffer, offset);
        final int textLengthOffset = MessageHeaderDecoder.ENCODED_LENGTH + header.blockLength();
        final int textOffset = textLengthOffset + ConnectRequestDecoder.responseChannelHeaderLength();
        if (header.schemaId() != MessageHeaderDecoder.SCHEMA_ID
                || header.templateId() != ConnectRequestDecoder.TEMPLATE_ID
                || header.blockLength() < LEAST_BLOCK_LENGTH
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

    /** What the client says of itself. */
    public ClientClaim claim() {
        return ClientClaim.of((int) connect.protocolVersion(), connect.header());
    }

    /** The same in each repeat of a request. */
    public long correlationId() {
        return connect.header().correlationId();
    }

    /** Stream on which the client wants to be answered. */
    public int responseStreamId() {
        return connect.responseStreamId();
    }

    /**
     * Channel on which the client wants to be answered. To be asked for once a frame.
     *
     * @return as sent; empty where the host knows it otherwise.
     */
    public String responseChannel() {
        return connect.responseChannel();
    }
}

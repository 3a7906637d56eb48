package io.stowage.server.session;

import io.stowage.codecs.CommandReplyEncoder;
import io.stowage.codecs.MessageHeaderEncoder;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ResultCode;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** A reusable encoder for the host's own replies to requests that never reach the engine. */
public final class RefusalFrame {
    /** Length of the frame, bytes. */
    public static final int LENGTH = MessageHeaderEncoder.ENCODED_LENGTH + CommandReplyEncoder.BLOCK_LENGTH;

    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[LENGTH]);
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final CommandReplyEncoder reply = new CommandReplyEncoder();

    public RefusalFrame() {}

    /**
     * Encodes a command reply, usually a refusal. {@code expected} and {@code found} are the required and the offending
     * value, if the reason has any.
     *
     * @param position the current log position.
     * @return a buffer with the {@link #LENGTH} bytes of the frame at offset 0, valid until the next call.
     */
    public DirectBuffer encode(
            final long correlationId,
            final long position,
            final ResultCode result,
            final Reason reason,
            final long expected,
            final long found) {
        reply.wrapAndApplyHeader(buffer, 0, header)
                .header()
                .correlationId(correlationId)
                .position(position)
                .reason(reason)
                .result(result);
        reply.expected(expected).found(found);
        return buffer;
    }
}

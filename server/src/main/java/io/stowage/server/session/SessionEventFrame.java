package io.stowage.server.session;

import io.stowage.codecs.BooleanType;
import io.stowage.codecs.MessageHeaderEncoder;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.SessionEventEncoder;
import io.stowage.codecs.wire.Protocol;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.jspecify.annotations.Nullable;

/** A reusable encoder for the event that notifies a client that its session is open, refused or closed. */
public final class SessionEventFrame {
    private final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer(512);
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final SessionEventEncoder event = new SessionEventEncoder();
    private final long clusterHigh;
    private final long clusterLow;
    private final int leaderMember;
    private final int maxCommandLength;

    /**
     * Creates the encoder for one host.
     *
     * @param leaderMember the member ID to report as the leader, or -1 for a standalone server.
     */
    public SessionEventFrame(
            final long clusterHigh, final long clusterLow, final int leaderMember, final int maxCommandLength) {
        this.clusterHigh = clusterHigh;
        this.clusterLow = clusterLow;
        this.leaderMember = leaderMember;
        this.maxCommandLength = maxCommandLength;
    }

    /**
     * Encodes the event that reports a handshake's result to the client: open if {@code why} is null, and otherwise
     * refused for that reason. The buffer is valid until the next event is encoded.
     */
    public DirectBuffer verdict(
            final long correlationId, final long sessionId, final long position, final @Nullable Refusal why) {
        return why == null
                ? encode(correlationId, sessionId, position, ResultCode.OK, Reason.NONE, BooleanType.FALSE, "")
                : encode(
                        correlationId,
                        sessionId,
                        position,
                        why.result(),
                        why.reason(),
                        BooleanType.FALSE,
                        why.detail());
    }

    /**
     * Encodes a session event.
     *
     * @param position the current log position.
     * @param result OK if the session is open, and otherwise why it was refused or closed.
     * @param closed TRUE if an open session is being closed.
     * @return a buffer with the {@link #length()} bytes of the frame at offset 0, valid until the next call.
     */
    public DirectBuffer encode(
            final long correlationId,
            final long sessionId,
            final long position,
            final ResultCode result,
            final Reason reason,
            final BooleanType closed,
            final String detail) {
        event.wrapAndApplyHeader(buffer, 0, header)
                .correlationId(correlationId)
                .sessionId(sessionId)
                .clusterHigh(clusterHigh)
                .clusterLow(clusterLow)
                .position(position)
                .leaderMember(leaderMember)
                .protocolVersion(Protocol.VERSION)
                .reason(reason)
                .result(result)
                .closed(closed)
                .maxCommandLength(maxCommandLength)
                .detail(detail);
        return buffer;
    }

    /** Returns the length in bytes of the last encoded frame. */
    public int length() {
        return MessageHeaderEncoder.ENCODED_LENGTH + event.encodedLength();
    }
}

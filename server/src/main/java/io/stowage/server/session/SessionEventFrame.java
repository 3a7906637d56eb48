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

/** What a host tells a client about its session: open, refused or closed. One frame, used again and again. */
public final class SessionEventFrame {
    private final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer(512);
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final SessionEventEncoder event = new SessionEventEncoder();
    private final long clusterHigh;
    private final long clusterLow;
    private final int leaderMember;
    private final int maxCommandLength;

    /**
     * The frame of one host.
     *
     * @param leaderMember that speaks; -1 standalone.
     */
    public SessionEventFrame(
            final long clusterHigh, final long clusterLow, final int leaderMember, final int maxCommandLength) {
        this.clusterHigh = clusterHigh;
        this.clusterLow = clusterLow;
        this.leaderMember = leaderMember;
        this.maxCommandLength = maxCommandLength;
    }

    /** Fills the frame as {@link #encode} does, with the end of a handshake: refused, or open where the refusal is null. */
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
     * Fills the frame.
     *
     * @param position of the log, bytes.
     * @param result   OK: open; else refused or closed.
     * @param closed   TRUE where the session was open.
     * @return buffer with the frame at 0, {@link #length()} bytes, valid until the next call.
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

    /** How long the frame is that was filled last, bytes. */
    public int length() {
        return MessageHeaderEncoder.ENCODED_LENGTH + event.encodedLength();
    }
}

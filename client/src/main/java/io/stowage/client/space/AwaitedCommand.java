package io.stowage.client.space;

import io.stowage.client.frame.CommandIdentity;
import io.stowage.client.internal.frame.FrameSink;
import io.stowage.codecs.CommandHeaderEncoder;
import io.stowage.codecs.MessageHeaderEncoder;
import io.stowage.codecs.wire.Blank;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.sbe.MessageEncoderFlyweight;

/** Sends idempotent commands one at a time, and says when an unanswered one is due again. */
final class AwaitedCommand {
    private static final long NONE = 0;

    private final CommandIdentity identity;
    private final long timeoutNs;
    private final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer(128);
    private final MessageHeaderEncoder messageHeader = new MessageHeaderEncoder();
    private long correlationId = NONE;
    private long sentNs;

    AwaitedCommand(final CommandIdentity identity, final long timeoutNs) {
        this.identity = identity;
        this.timeoutNs = timeoutNs;
    }

    void begin(final MessageEncoderFlyweight message) {
        Blank.message(message, buffer, messageHeader);
    }

    /** Returns 1 if the message was sent, otherwise 0. */
    int send(final FrameSink out, final CommandHeaderEncoder header, final int bodyLength, final long nowNs) {
        final long next = identity.nextCorrelationId();
        identity.writeTo(header, next);
        final boolean isSent = out.offer(buffer, 0, MessageHeaderEncoder.ENCODED_LENGTH + bodyLength) >= 0;
        correlationId = isSent ? next : NONE;
        sentNs = nowNs;
        return isSent ? 1 : 0;
    }

    long sentNs() {
        return sentNs;
    }

    boolean isOutstanding(final long nowNs) {
        return correlationId != NONE && nowNs - sentNs < timeoutNs;
    }

    boolean awaits(final long id) {
        return id != NONE && id == correlationId;
    }

    void end() {
        correlationId = NONE;
    }
}

package io.stowage.client;

import io.aeron.logbuffer.ControlledFragmentHandler;
import io.aeron.logbuffer.Header;
import io.stowage.client.frame.CommandIdentity;
import io.stowage.client.frame.FrameReader;
import io.stowage.codecs.MessageHeaderEncoder;
import io.stowage.codecs.Role;
import io.stowage.codecs.SessionCloseEncoder;
import io.stowage.codecs.SessionKeepAliveDecoder;
import io.stowage.codecs.SessionKeepAliveEncoder;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableRingBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * A session at a door for TLS. TCP does not tell of a server that stands still or is cut off, so a client that hears nothing sends
 * keepalives, which the door sends back. The session ends with its leader.
 */
final class TlsTransport implements Transport {
    private static final int FRAME_LIMIT = 64;
    private static final long QUIET_NS = TimeUnit.SECONDS.toNanos(1);

    /** Where another member may have taken over, and where there is nobody else to go to. */
    private static final long MEMBER_SILENCE_NS = TimeUnit.SECONDS.toNanos(5);

    private static final long SERVER_SILENCE_NS = TimeUnit.SECONDS.toNanos(10);

    /** A chunk's own keepalives keep its session, unless they are rare. */
    private static final long CHUNK_PAUSE_NS = TimeUnit.SECONDS.toNanos(3);

    private static final Header NO_HEADER = new Header(0, 0);

    private final SessionContext context;
    private final CommandIdentity identity;
    private final TlsConnection.Stream stream;
    private final String door;
    private final long sessionId;
    private final int leaderMember;
    private final int maxFrameLength;
    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[128]);
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final SessionKeepAliveEncoder keepAlive = new SessionKeepAliveEncoder();
    private final FrameReader reader = new FrameReader();
    private final ExpandableRingBuffer.MessageConsumer consumer = this::onFrame;
    private ControlledFragmentHandler handler = (frame, offset, length, none) -> ControlledFragmentHandler.Action.ABORT;
    private int frameCount;
    private boolean isHolding;
    private long heardCount;
    private long heardNs;
    private long askedNs;
    private boolean hasAsked;
    private long sentNs;

    TlsTransport(
            final SessionContext context,
            final CommandIdentity identity,
            final TlsConnection.Stream stream,
            final String door,
            final Handshake handshake) {
        this.context = context;
        this.identity = identity;
        this.stream = stream;
        this.door = door;
        sessionId = handshake.sessionId();
        leaderMember = handshake.leaderMember();
        maxFrameLength = handshake.maxCommandLength();
        heardNs = context.nanoClock().nanoTime();
        sentNs = heardNs;
    }

    @Override
    public long sessionId() {
        return sessionId;
    }

    @Override
    public int leaderMember() {
        return leaderMember;
    }

    @Override
    public int maxFrameLength() {
        return maxFrameLength;
    }

    @Override
    public long offer(final DirectBuffer frame, final int offset, final int length) {
        final long result = stream.offer(frame, offset, length);
        if (result > 0 && identity.role() == Role.CHUNK) {
            sentNs = context.nanoClock().nanoTime();
        }
        return result;
    }

    @Override
    public int poll(final ControlledFragmentHandler frames) {
        handler = frames;
        frameCount = 0;
        isHolding = false;
        stream.poll(consumer, FRAME_LIMIT);
        return frameCount;
    }

    private boolean onFrame(final MutableDirectBuffer frame, final int offset, final int length, final int position) {
        if (reader.wrap(frame, offset, length) && reader.templateId() == SessionKeepAliveDecoder.TEMPLATE_ID) {
            return true;
        }
        if (isHolding) {
            return false;
        }
        final ControlledFragmentHandler.Action action = handler.onFragment(frame, offset, length, NO_HEADER);
        isHolding = action != ControlledFragmentHandler.Action.CONTINUE;
        frameCount += action == ControlledFragmentHandler.Action.ABORT ? 0 : 1;
        return action != ControlledFragmentHandler.Action.ABORT;
    }

    @Override
    public boolean keepAlive() {
        return (identity.role() != Role.CHUNK || context.nanoClock().nanoTime() - sentNs >= CHUNK_PAUSE_NS) && ask();
    }

    /** The silence counts from the question, so a thread that comes round late is not taken for a silent server. */
    @Override
    public void probe(final long nowNs) {
        if (stream.heardCount() != heardCount || isHolding || frameCount > 0) {
            heardCount = stream.heardCount();
            heardNs = nowNs;
            hasAsked = false;
        } else if (!hasAsked && nowNs - heardNs >= QUIET_NS) {
            // Pushed back is as good as asked: then the server has something to take.
            ask();
            hasAsked = true;
            askedNs = nowNs;
        } else if (hasAsked) {
            final long silenceNs = leaderMember < 0 ? SERVER_SILENCE_NS : MEMBER_SILENCE_NS;
            if (nowNs - askedNs >= silenceNs - QUIET_NS) {
                stream.breakOff("it has been unresponsive for " + TimeUnit.NANOSECONDS.toSeconds(silenceNs) + " s");
            }
        }
    }

    private boolean ask() {
        keepAlive.wrapAndApplyHeader(buffer, 0, header).sessionId(sessionId);
        identity.writeTo(keepAlive.header(), 0);
        return offer(buffer, 0, MessageHeaderEncoder.ENCODED_LENGTH + keepAlive.encodedLength()) > 0;
    }

    @Override
    public @Nullable String loss() {
        final String loss = stream.loss();
        return loss == null ? null : door + ": " + loss;
    }

    @Override
    public boolean takeLeaderChange() {
        return false;
    }

    @Override
    public void endSession() {
        final SessionCloseEncoder close = new SessionCloseEncoder().wrapAndApplyHeader(buffer, 0, header);
        identity.writeTo(close.sessionId(sessionId).header(), 0);
        stream.offer(buffer, 0, MessageHeaderEncoder.ENCODED_LENGTH + close.encodedLength());
    }

    @Override
    public void close() {
        stream.close();
    }
}

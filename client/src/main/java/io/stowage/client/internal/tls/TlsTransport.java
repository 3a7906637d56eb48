package io.stowage.client.internal.tls;

import io.aeron.logbuffer.ControlledFragmentHandler;
import io.aeron.logbuffer.Header;
import io.stowage.client.frame.CommandIdentity;
import io.stowage.client.internal.connection.ReplyIdleStrategy;
import io.stowage.client.internal.connection.TlsConnection;
import io.stowage.client.internal.frame.FrameReader;
import io.stowage.client.internal.settings.SessionSettings;
import io.stowage.client.internal.transport.Handshake;
import io.stowage.client.internal.transport.SuccessorSearch;
import io.stowage.client.internal.transport.Transport;
import io.stowage.client.internal.transport.TransportConnect;
import io.stowage.codecs.MessageHeaderEncoder;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.Role;
import io.stowage.codecs.SessionCloseEncoder;
import io.stowage.codecs.SessionEventDecoder;
import io.stowage.codecs.SessionKeepAliveDecoder;
import io.stowage.codecs.SessionKeepAliveEncoder;
import java.net.InetSocketAddress;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableRingBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The transport for a session over TLS. TCP does not detect a stalled or partitioned server, so a client that receives
 * nothing sends keepalives, which the server echoes. If the echo is late, a {@link SuccessorSearch} begins. The session does not survive a leader change.
 */
final class TlsTransport implements Transport {
    private static final int FRAME_LIMIT = 64;
    private static final long QUIET_NS = TimeUnit.SECONDS.toNanos(1);

    /** How long a frame to a cluster may stay unanswered before a keepalive tests the connection. */
    private static final long UNANSWERED_NS = TimeUnit.MILLISECONDS.toNanos(250);

    /** How long that keepalive may stay unanswered before the other members are contacted. */
    private static final long SEARCH_DELAY_NS = TimeUnit.MILLISECONDS.toNanos(400);

    /** Longer for chunks, so that a short pause of the leader does not cost a TLS handshake for every node. */
    private static final long CHUNK_SEARCH_DELAY_NS = TimeUnit.MILLISECONDS.toNanos(750);

    /** The delay once another member has announced itself. It is not zero, because that member may have been deposed. */
    private static final long ANNOUNCED_SEARCH_DELAY_NS = TimeUnit.MILLISECONDS.toNanos(100);

    /**
     * The response timeout for a cluster member. It is shorter than that for a single server, because another member
     * may have taken over.
     */
    private static final long MEMBER_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(5);

    private static final long SERVER_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(10);

    /**
     * A chunk sends a session keepalive only after this long without sending anything; normally its own keepalives keep
     * the session open.
     */
    private static final long CHUNK_PAUSE_NS = TimeUnit.SECONDS.toNanos(3);

    private static final Header NO_HEADER = new Header(0, 0);

    private final SessionSettings settings;
    private final Standbys standbys;
    private final CommandIdentity identity;
    private final TlsConnection.Stream stream;
    private final InetSocketAddress name;
    private final String endpoint;
    private final SuccessorSearch search;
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
    private long receiveCount;
    private long receivedNs;
    private long probedNs;
    private boolean hasProbed;
    private long receiveCountAtOffer = -1;
    private long unansweredSinceNs;
    private boolean isReplaced;
    private long sentNs;

    TlsTransport(
            final SessionSettings settings,
            final Standbys standbys,
            final CommandIdentity identity,
            final TlsConnection.Stream stream,
            final InetSocketAddress name,
            final String endpoint,
            final Handshake handshake,
            final Supplier<TransportConnect> otherMembers) {
        this.settings = settings;
        this.standbys = standbys;
        this.identity = identity;
        this.stream = stream;
        this.name = name;
        this.endpoint = endpoint;
        sessionId = handshake.sessionId();
        leaderMember = handshake.leaderMember();
        maxFrameLength = handshake.maxCommandLength();
        receivedNs = settings.nanoClock().nanoTime();
        sentNs = receivedNs;
        if (settings.idleStrategy() instanceof ReplyIdleStrategy idle) {
            idle.watch(stream);
        }
        search = new SuccessorSearch(otherMembers, receivedNs);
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
        if (receiveCountAtOffer != stream.receiveCount()) {
            receiveCountAtOffer = stream.receiveCount();
            unansweredSinceNs = settings.nanoClock().nanoTime();
        }
        final long result = stream.offer(frame, offset, length);
        if (result > 0 && identity.role() == Role.CHUNK) {
            sentNs = settings.nanoClock().nanoTime();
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
        final int templateId = reader.wrap(frame, offset, length) ? reader.templateId() : 0;
        if (templateId == SessionKeepAliveDecoder.TEMPLATE_ID) {
            return true;
        }
        if (templateId == SessionEventDecoder.TEMPLATE_ID
                && new SessionEventDecoder()
                                .wrapAndApplyHeader(frame, offset, reader.header())
                                .result()
                        == ResultCode.NOT_LEADER) {
            standbys.onDeposed(name);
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
        return (identity.role() != Role.CHUNK || settings.nanoClock().nanoTime() - sentNs >= CHUNK_PAUSE_NS)
                && sendKeepAlive();
    }

    /**
     * Sends a keepalive after a second without incoming data, or sooner if a leader owes a reply, and aborts the connection if no reply follows. The
     * timeout runs from the keepalive, so that late polling is not mistaken for an unresponsive server.
     */
    @Override
    public void probe(final long nowNs) {
        if (stream.receiveCount() != receiveCount || isHolding || frameCount > 0) {
            receiveCount = stream.receiveCount();
            receivedNs = nowNs;
            hasProbed = false;
            search.cancel();
        } else if (!hasProbed && (nowNs - receivedNs >= QUIET_NS || isReplyLate(nowNs))) {
            // Start the timeout even on back pressure: the server then has unread data to respond to.
            if (identity.role() != Role.CHUNK || stream.claimProbe()) {
                sendKeepAlive();
            }
            hasProbed = true;
            probedNs = nowNs;
        } else if (hasProbed) {
            final long timeoutNs = leaderMember < 0 ? SERVER_TIMEOUT_NS : MEMBER_TIMEOUT_NS;
            standbys.poll(settings);
            // Early enough that the search need not wait for a broken standby connection.
            if (nowNs - probedNs >= searchDelayNs() - standbys.patienceNs()) {
                standbys.beginFailover(settings);
            }
            if (leaderMember >= 0 && nowNs - probedNs >= searchDelayNs() && search.poll(nowNs)) {
                // No abort: the other chunks on this connection would abandon the sessions that they are opening.
                stream.discardUnsentOnClose();
                isReplaced = true;
            } else if (nowNs - probedNs >= timeoutNs - QUIET_NS && nowNs - receivedNs >= timeoutNs) {
                stream.abort("it has been unresponsive for " + TimeUnit.NANOSECONDS.toSeconds(timeoutNs) + " s");
            }
        }
        if (!hasProbed) {
            standbys.maintain(settings, identity);
        }
    }

    private long searchDelayNs() {
        if (standbys.hasLeaderOtherThan(name)) {
            return ANNOUNCED_SEARCH_DELAY_NS;
        }
        return identity.role() == Role.CHUNK ? CHUNK_SEARCH_DELAY_NS : SEARCH_DELAY_NS;
    }

    private boolean isReplyLate(final long nowNs) {
        return leaderMember >= 0 && receiveCountAtOffer == receiveCount && nowNs - unansweredSinceNs >= UNANSWERED_NS;
    }

    private boolean sendKeepAlive() {
        keepAlive.wrapAndApplyHeader(buffer, 0, header).sessionId(sessionId);
        identity.writeTo(keepAlive.header(), 0);
        return offer(buffer, 0, MessageHeaderEncoder.ENCODED_LENGTH + keepAlive.encodedLength()) > 0;
    }

    @Override
    public @Nullable String loss() {
        final String loss = isReplaced ? SuccessorSearch.REPLACED : stream.loss();
        return loss == null ? null : endpoint + ": " + loss;
    }

    @Override
    public @Nullable Transport takeSuccessor() {
        return search.take();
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
        search.close();
        stream.close();
    }
}

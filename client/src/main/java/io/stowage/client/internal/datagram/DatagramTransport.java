package io.stowage.client.internal.datagram;

import io.aeron.logbuffer.ControlledFragmentHandler;
import io.aeron.logbuffer.Header;
import io.stowage.client.frame.CommandIdentity;
import io.stowage.client.frame.OfferCode;
import io.stowage.client.internal.settings.SessionSettings;
import io.stowage.client.internal.transport.Handshake;
import io.stowage.client.internal.transport.SuccessorSearch;
import io.stowage.client.internal.transport.Transport;
import io.stowage.client.internal.transport.TransportConnect;
import io.stowage.codecs.MessageHeaderEncoder;
import io.stowage.codecs.SessionCloseEncoder;
import io.stowage.codecs.wire.DatagramSeal;
import java.io.IOException;
import java.net.PortUnreachableException;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.agrona.BitUtil;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The transport for a chunk's session over plain UDP datagrams. It costs the server only an entry in its session table,
 * and no Aeron stream.
 *
 * <p>The server answers every frame, and a chunk's frames are idempotent, so an unanswered frame is retransmitted up to
 * twice, one second apart. A lost datagram therefore does not end the session, and an unresponsive server is detected
 * in five seconds. In a cluster, a {@link SuccessorSearch} begins with the first retransmission.
 */
final class DatagramTransport implements Transport {
    private static final int STANDALONE = -1;
    private static final int RECEIVE_LIMIT = 16;
    private static final int LOST_AFTER_SENT = 3;
    private static final long RETRANSMIT_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long RESPONSE_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(5);
    private static final int FIRST_BUFFER_LENGTH = 512;
    private static final Header NO_HEADER = new Header(0, 0);

    /**
     * A receive buffer for the longest possible datagram, shared by all sessions of a thread. Each session's own
     * buffers grow only as needed.
     */
    private static final ThreadLocal<ByteBuffer> RECEIVE_BUFFER =
            ThreadLocal.withInitial(() -> ByteBuffer.allocateDirect(DatagramSeal.MAX_LENGTH));

    private final SessionSettings settings;
    private final CommandIdentity identity;
    private final DatagramChannel channel;
    private final DatagramSeal seal;
    private final SuccessorSearch search;
    private final long sessionId;
    private final int maxCommandLength;
    private final boolean hasOtherMembers;
    private byte[] sent = new byte[FIRST_BUFFER_LENGTH];
    private byte[] received = new byte[FIRST_BUFFER_LENGTH];
    private ByteBuffer out = ByteBuffer.wrap(sent);
    private final UnsafeBuffer frame = new UnsafeBuffer(received);
    private int sentLength;
    private int waitingLength;
    private int unanswered;
    private long unansweredSinceNs;
    private long lastSentNs;
    private long lastReceivedNs;
    private long lastLateNs;
    private long responseTimeoutNs;
    private @Nullable String loss;

    /**
     * Creates the transport for a session whose handshake has succeeded.
     *
     * @param roundTripNs the round-trip time of the handshake; a long one extends the response timeout, so that a
     *     distant server is not considered unresponsive.
     * @param hasOtherMembers whether the channel lists several members.
     * @param otherMembers starts connecting to them.
     */
    DatagramTransport(
            final SessionSettings settings,
            final CommandIdentity identity,
            final DatagramChannel channel,
            final Handshake opened,
            final long roundTripNs,
            final boolean hasOtherMembers,
            final Supplier<TransportConnect> otherMembers) {
        this.settings = settings;
        this.identity = identity;
        this.channel = channel;
        this.hasOtherMembers = hasOtherMembers;
        sessionId = opened.sessionId();
        maxCommandLength = opened.maxCommandLength();
        responseTimeoutNs = Math.max(RESPONSE_TIMEOUT_NS, 2 * roundTripNs);
        seal = new DatagramSeal(false, opened.secret(), opened.nonce(), sessionId, identity.sender());
        lastReceivedNs = settings.nanoClock().nanoTime();
        lastLateNs = lastReceivedNs;
        search = new SuccessorSearch(otherMembers, lastReceivedNs);
    }

    @Override
    public long sessionId() {
        return sessionId;
    }

    @Override
    public int leaderMember() {
        return STANDALONE;
    }

    @Override
    public int maxFrameLength() {
        return Math.min(DatagramSeal.MAX_LENGTH - DatagramSeal.FRAME_OFFSET, maxCommandLength);
    }

    @Override
    public long offer(final DirectBuffer source, final int offset, final int length) {
        sentLength = DatagramSeal.FRAME_OFFSET + length;
        if (sentLength > sent.length) {
            sent = new byte[BitUtil.findNextPositivePowerOfTwo(sentLength)];
            out = ByteBuffer.wrap(sent);
        }
        source.getBytes(offset, sent, DatagramSeal.FRAME_OFFSET, length);
        return send();
    }

    /**
     * Sends or resends the most recently offered frame under a new sequence number. Returns 1 if it counts as sent,
     * otherwise a negative {@link OfferCode}.
     */
    private long send() {
        seal.seal(sent, sentLength);
        out.clear().limit(sentLength);
        try {
            if (channel.write(out) == 0) {
                return OfferCode.BACK_PRESSURED;
            }
        } catch (final PortUnreachableException unreachable) {
            onPortUnreachable();
        } catch (final IOException e) {
            loss = "cannot send datagrams to " + settings.channel() + " (" + e.getMessage() + ")";
            return OfferCode.NOT_CONNECTED;
        }
        lastSentNs = settings.nanoClock().nanoTime();
        if (unanswered++ == 0) {
            unansweredSinceNs = lastSentNs;
        }
        return 1;
    }

    @Override
    public int poll(final ControlledFragmentHandler frames) {
        // Check the timeouts before reading the socket, so that a reply that arrives while this thread is paused does
        // not count as missing.
        final boolean isOverdue = unanswered > 0 && settings.nanoClock().nanoTime() - lastSentNs >= RETRANSMIT_NS;
        final boolean isUnresponsive =
                isOverdue && settings.nanoClock().nanoTime() - lastReceivedNs >= responseTimeoutNs;
        final int count = deliver(frames);
        if (isOverdue && count == 0 && unanswered > 0 && loss == null) {
            if (unanswered < LOST_AFTER_SENT) {
                send();
            } else if (isUnresponsive) {
                loss = "the server has stopped responding; check that it is running";
            }
        }
        return count;
    }

    @Override
    public void probe(final long nowNs) {
        if (hasOtherMembers && unanswered > 0 && nowNs - unansweredSinceNs >= RETRANSMIT_NS && search.poll(nowNs)) {
            loss = SuccessorSearch.REPLACED;
        }
    }

    private int deliver(final ControlledFragmentHandler frames) {
        int count = 0;
        while (count < RECEIVE_LIMIT && (waitingLength > 0 || receive())) {
            final ControlledFragmentHandler.Action action = frames.onFragment(
                    frame, DatagramSeal.FRAME_OFFSET, waitingLength - DatagramSeal.FRAME_OFFSET, NO_HEADER);
            if (action == ControlledFragmentHandler.Action.ABORT) {
                return count;
            }
            waitingLength = 0;
            count++;
            if (action == ControlledFragmentHandler.Action.BREAK) {
                return count;
            }
        }
        return count;
    }

    /**
     * Reads the next authentic datagram of this session into the receive buffer, skipping others. Returns false if none
     * is waiting or the session turns out to be lost.
     */
    private boolean receive() {
        try {
            int length = read();
            while (length > 0) {
                if (DatagramSeal.isOfSession(received, length)) {
                    if (seal.opens(received, length)) {
                        onReceived();
                        waitingLength = length;
                        return true;
                    }
                    if (DatagramSeal.isReturned(received, length, sent)) {
                        loss =
                                "the server does not know this session: it restarted, is no longer the leader, or timed the"
                                        + " session out";
                        return false;
                    }
                }
                length = read();
            }
        } catch (final PortUnreachableException unreachable) {
            onPortUnreachable();
        } catch (final IOException e) {
            loss = "cannot receive datagrams from " + settings.channel() + " (" + e.getMessage() + ")";
        }
        return false;
    }

    /**
     * Resets the count of unanswered datagrams when a reply arrives. If the response timeout was extended for a slow
     * handshake, restores the default once no reply has been late for the length of that timeout.
     */
    private void onReceived() {
        lastReceivedNs = settings.nanoClock().nanoTime();
        if (unanswered > 1) {
            lastLateNs = lastReceivedNs;
        } else if (lastReceivedNs - lastLateNs > responseTimeoutNs) {
            responseTimeoutNs = RESPONSE_TIMEOUT_NS;
        }
        unanswered = 0;
        search.cancel();
    }

    private int read() throws IOException {
        final ByteBuffer receiveBuffer = RECEIVE_BUFFER.get().clear();
        final int length = channel.read(receiveBuffer);
        if (length > received.length) {
            received = new byte[BitUtil.findNextPositivePowerOfTwo(length)];
            frame.wrap(received);
        }
        if (length > 0) {
            receiveBuffer.get(0, received, 0, length);
        }
        return length;
    }

    /**
     * Handles an ICMP "port unreachable". With a cluster, ends the session, because another member will take over. A
     * single server may be about to start, so the datagram is just treated as lost.
     */
    private void onPortUnreachable() {
        if (hasOtherMembers) {
            loss = "the leader has stopped";
        }
    }

    /** Sends nothing, because a chunk's own keepalives keep the session open. */
    @Override
    public boolean keepAlive() {
        return true;
    }

    @Override
    public boolean takesRegisteredId() {
        return true;
    }

    @Override
    public @Nullable String loss() {
        return loss;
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
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[128]);
        final SessionCloseEncoder close =
                new SessionCloseEncoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder());
        identity.writeTo(close.header(), identity.nextCorrelationId());
        close.sessionId(sessionId);
        offer(buffer, 0, MessageHeaderEncoder.ENCODED_LENGTH + close.encodedLength());
    }

    @Override
    public void close() {
        search.close();
        CloseHelper.close(settings.errorHandler(), channel);
    }
}

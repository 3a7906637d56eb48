package io.stowage.client.internal.datagram;

import io.stowage.client.StowageException;
import io.stowage.client.frame.CommandIdentity;
import io.stowage.client.internal.frame.FrameReader;
import io.stowage.client.internal.settings.Deadline;
import io.stowage.client.internal.settings.SessionSettings;
import io.stowage.client.internal.transport.ConnectState;
import io.stowage.client.internal.transport.Handshake;
import io.stowage.client.internal.transport.SuccessorSearch;
import io.stowage.client.internal.transport.Transport;
import io.stowage.client.internal.transport.TransportConnect;
import io.stowage.codecs.ChallengeDecoder;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.Role;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.security.SecureRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.agrona.CloseHelper;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Opens a session over UDP datagrams, using {@link Handshake}. The request goes to all members of a cluster at once,
 * from one socket.
 *
 * <p>A late reply is never discarded. Only the connect request is retransmitted, with exponential backoff and the same
 * correlation id, so a challenge to any copy is valid. After sending its proof, the client keeps sending connect
 * requests under a new id while it waits for the result. The server answers in order, so a challenge to the new id
 * means that the proof or its result was lost; the client then answers the new challenge.
 */
@SuppressWarnings("doclint:missing")
public final class DatagramTransportConnect implements TransportConnect {
    private static final int MAX_REPLY_LENGTH = 1 << 10;
    private static final int RECEIVE_LIMIT = 64;
    private static final long FIRST_PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(200);
    private static final long LONGEST_PAUSE_NS = TimeUnit.SECONDS.toNanos(2);

    /**
     * Padding for the connect request. A server never replies with more bytes than it received, and this text makes a
     * request as long as a refusal without a message.
     */
    private static final String RESPONSE_CHANNEL = "datagram";

    /**
     * The length in bytes to which a challenge response is padded, so that the server may include a message in a
     * refusal.
     */
    private static final int PROOF_LENGTH = 256;

    private static final SecureRandom RANDOM = new SecureRandom();

    private final SessionSettings settings;
    private final CommandIdentity identity;
    private final DatagramEndpoints endpoints;
    private final boolean isSearch;
    private final byte[] bytes = new byte[MAX_REPLY_LENGTH];
    private final ByteBuffer datagram = ByteBuffer.wrap(bytes);
    private final UnsafeBuffer frame = new UnsafeBuffer(bytes);
    private final FrameReader reader = new FrameReader();

    private Deadline deadline;
    private ConnectState state = ConnectState.SEND_CONNECT_REQUEST;
    private long stateSinceNs;
    private @Nullable DatagramChannel channel;

    /** The handshake that is waiting for a challenge. */
    private Handshake requesting;

    private ByteBuffer request;

    /** The handshake that has sent its proof and is waiting for the result, or null. */
    private @Nullable Handshake proving;

    private long challengedAfterNs;
    private boolean hasFollowerReplied;
    private long pauseNs = FIRST_PAUSE_NS;
    private long repeatNs;

    public DatagramTransportConnect(
            final SessionSettings settings, final CommandIdentity identity, final Deadline deadline) {
        this(settings, identity, deadline, null);
    }

    /** Starts connecting. A {@link SuccessorSearch} passes the {@code unresponsive} leader, which is then left out. */
    private DatagramTransportConnect(
            final SessionSettings settings,
            final CommandIdentity identity,
            final Deadline deadline,
            final @Nullable InetSocketAddress unresponsive) {
        if (identity.role() != Role.CHUNK) {
            throw new StowageException(
                    "only chunks can use the datagram transport; give " + identity.role() + " an Aeron channel",
                    ResultCode.NOT_AUTHORISED,
                    Reason.NONE);
        }
        this.settings = settings;
        this.identity = identity;
        this.deadline = deadline;
        // Handshake replies are authenticated only by their correlation id. Randomise it, so that an off-path attacker
        // cannot forge a refusal.
        identity.skip(RANDOM.nextInt(Integer.MAX_VALUE));
        endpoints = new DatagramEndpoints(settings.channel(), unresponsive);
        isSearch = unresponsive != null;
        requesting = new Handshake(settings, identity);
        request = requestOf(requesting);
        stateSinceNs = settings.nanoClock().nanoTime();
        repeatNs = stateSinceNs;
    }

    @Override
    public ConnectState state() {
        return state;
    }

    @Override
    public @Nullable Transport poll() {
        // Read the clock before the socket, so that a reply that arrives while this thread is paused does not count as
        // missing.
        final long nowNs = settings.nanoClock().nanoTime();
        try {
            final DatagramChannel open = open();
            final Transport transport = receive(open);
            if (transport != null) {
                return transport;
            }
            sendRequests(open, nowNs);
            if (deadline.isExpiredAt(nowNs)) {
                throw new StowageException("no session on " + settings.channel() + " " + deadline.text() + " (" + state
                        + "): " + deadline.cause(stateSinceNs, suspectedCause()) + endpoints.sendErrorText());
            }
            return null;
        } catch (final IOException e) {
            release();
            throw cannotSend(" (" + e.getMessage() + ")");
        } catch (final StowageException failure) {
            release();
            throw failure;
        }
    }

    @Override
    public void close() {
        if (state != ConnectState.DONE && state != ConnectState.FAILED) {
            release();
        }
    }

    private DatagramChannel open() throws IOException {
        DatagramChannel open = channel;
        if (open == null) {
            open = DatagramChannel.open();
            channel = open;
            open.configureBlocking(false);
        }
        return open;
    }

    private void sendRequests(final DatagramChannel open, final long nowNs) {
        if (nowNs - repeatNs >= 0) {
            if (isSearch && proving == null) {
                repeatNs = nowNs + SuccessorSearch.chunkPauseNs(nowNs - stateSinceNs);
            } else {
                repeatNs = nowNs + pauseNs;
                pauseNs = Math.min(pauseNs * 2, LONGEST_PAUSE_NS);
            }
            endpoints.scheduleRequests();
        }
        if (endpoints.send(open, request) && state == ConnectState.SEND_CONNECT_REQUEST) {
            advance(ConnectState.AWAIT_CHALLENGE);
        }
        if (state == ConnectState.SEND_CONNECT_REQUEST && endpoints.haveAllFailed()) {
            throw cannotSend(endpoints.sendErrorText());
        }
    }

    private @Nullable Transport receive(final DatagramChannel open) throws IOException {
        for (int i = 0; i < RECEIVE_LIMIT && state != ConnectState.SEND_CONNECT_REQUEST; i++) {
            if (!(open.receive(datagram.clear()) instanceof final InetSocketAddress from)) {
                return null;
            }
            final int length = datagram.position();
            if (!endpoints.wasSentTo(from) || !reader.wrap(frame, 0, length)) {
                continue;
            }
            final Handshake proved = proving;
            if (deliverTo(requesting, length) == Handshake.Received.CHALLENGE) {
                prove(open, from);
            } else if (proved != null
                    // A repeated challenge must not replace the nonce that was proved.
                    && reader.templateId() != ChallengeDecoder.TEMPLATE_ID
                    && deliverTo(proved, length) == Handshake.Received.OPEN) {
                open.connect(from);
                final long roundTripNs =
                        Math.min(challengedAfterNs, settings.nanoClock().nanoTime() - stateSinceNs);
                state = ConnectState.DONE;
                return new DatagramTransport(
                        settings,
                        identity,
                        open,
                        proved,
                        roundTripNs,
                        endpoints.count() > 1,
                        successors(settings, identity, from));
            }
        }
        return null;
    }

    /** Static, so that an open session does not keep its finished connection attempt in memory. */
    private static Supplier<TransportConnect> successors(
            final SessionSettings settings, final CommandIdentity identity, final InetSocketAddress leader) {
        return () -> new DatagramTransportConnect(
                settings, identity, Deadline.perStep(settings, settings.connectTimeoutNs()), leader);
    }

    /** Passes the received frame to a handshake. Throws if it is a refusal other than {@code NOT_LEADER}. */
    private Handshake.Received deliverTo(final Handshake handshake, final int length) {
        final Handshake.Received outcome = handshake.onFrame(frame, 0, length);
        final StowageException refusal = handshake.refusal();
        if (outcome == Handshake.Received.REFUSED && refusal != null) {
            if (refusal.result() != ResultCode.NOT_LEADER) {
                throw refusal;
            }
            hasFollowerReplied = true;
        }
        return outcome;
    }

    private void prove(final DatagramChannel open, final InetSocketAddress challenger) throws IOException {
        open.send(copyOf(requesting, requesting.encodeChallengeResponse(), PROOF_LENGTH), challenger);
        proving = requesting;
        requesting = new Handshake(settings, identity);
        request = requestOf(requesting);
        final long nowNs = settings.nanoClock().nanoTime();
        repeatNs = nowNs + pauseNs;
        if (state == ConnectState.AWAIT_CHALLENGE) {
            challengedAfterNs = nowNs - stateSinceNs;
            advance(ConnectState.AWAIT_SESSION_EVENT);
        }
    }

    private void advance(final ConnectState next) {
        state = next;
        stateSinceNs = settings.nanoClock().nanoTime();
        deadline = deadline.ofStep(stateSinceNs);
    }

    private String suspectedCause() {
        if (state == ConnectState.AWAIT_SESSION_EVENT) {
            return "the server sent its challenge but no authentication result; check its load, and the network"
                    + " for packet loss";
        }
        if (state == ConnectState.SEND_CONNECT_REQUEST) {
            return endpoints.awaitsNameService()
                    ? "DNS lookup timed out; check the host name, or use an IP address"
                    : Deadline.BUSY;
        }
        return hasFollowerReplied
                ? "a member answered, but no leader did; check that a majority of the members is running and"
                        + " that the channel lists all of them"
                : "no response to the request; check that the server is running, its server.datagram-port, and"
                        + " that UDP is not blocked";
    }

    private StowageException cannotSend(final String why) {
        return new StowageException("no datagram can be sent to " + settings.channel() + why + "; check the network");
    }

    private void release() {
        CloseHelper.close(settings.errorHandler(), channel);
        state = ConnectState.FAILED;
    }

    private static ByteBuffer requestOf(final Handshake handshake) {
        return copyOf(handshake, handshake.encodeConnectRequest(0, RESPONSE_CHANNEL), 0);
    }

    private static ByteBuffer copyOf(final Handshake handshake, final int length, final int paddedLength) {
        final byte[] message = new byte[Math.max(length, paddedLength)];
        handshake.buffer().getBytes(0, message, 0, length);
        return ByteBuffer.wrap(message);
    }
}

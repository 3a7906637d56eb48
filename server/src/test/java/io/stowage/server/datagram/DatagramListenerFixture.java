package io.stowage.server.datagram;

import io.stowage.codecs.ChallengeDecoder;
import io.stowage.codecs.CommandHeaderDecoder;
import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.codecs.MessageHeaderEncoder;
import io.stowage.codecs.RegisterChunkReplyEncoder;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.Role;
import io.stowage.codecs.SessionEventDecoder;
import io.stowage.codecs.wire.DatagramSeal;
import io.stowage.codecs.wire.Protocol;
import io.stowage.codecs.wire.SessionProof;
import io.stowage.server.FrameBuilder;
import io.stowage.server.session.Secrets;
import io.stowage.server.session.SessionContext;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.agrona.concurrent.ControlledMessageHandler;
import org.agrona.concurrent.UnsafeBuffer;

/** Runs the datagram listener's session handling without a socket, and builds the datagrams that a chunk would send. */
final class DatagramListenerFixture implements DatagramHost {
    static final int CHUNK = 7;

    static final UUID CLUSTER = new UUID(1, 2);
    static final byte[] SECRET = new byte[Secrets.GENERATED_LENGTH];

    final DatagramLink link = new DatagramLink(16 << 10);
    final Deque<byte[]> sent = new ArrayDeque<>();
    final DatagramSessions sessions = new DatagramSessions(
            new SessionContext().secrets(new Secrets(Map.of(Role.CHUNK, SECRET))),
            CLUSTER.getMostSignificantBits(),
            CLUSTER.getLeastSignificantBits(),
            100,
            link,
            this,
            (datagram, length, to) -> sent.add(Arrays.copyOf(datagram, length)));
    final FrameBuilder frames = new FrameBuilder().as(CLUSTER, Role.CHUNK, CHUNK);
    boolean isServing = true;
    long sessionCount;
    long firstSessionId;

    static InetSocketAddress address(final int host) {
        try {
            return new InetSocketAddress(InetAddress.getByAddress(new byte[] {10, 0, 0, (byte) host}), 9_000);
        } catch (final UnknownHostException e) {
            throw new AssertionError(e);
        }
    }

    boolean receive(final InetSocketAddress from, final byte[] datagram, final long nowNs) {
        return sessions.onDatagram(from, Arrays.copyOf(datagram, DatagramSeal.MAX_LENGTH), datagram.length, nowNs);
    }

    byte[] connectRequest() {
        return bytes(frames.connect(Protocol.VERSION, 0, "datagram"));
    }

    /**
     * Removes the most recently sent datagram, a challenge to the given connect request, and returns the correct
     * response.
     */
    byte[] proof(final byte[] request) {
        final UnsafeBuffer datagram = new UnsafeBuffer(Objects.requireNonNull(sent.pollLast()));
        final ChallengeDecoder challenge =
                new ChallengeDecoder().wrapAndApplyHeader(datagram, 0, new MessageHeaderDecoder());
        final byte[] nonce = nonce(datagram);
        final UnsafeBuffer response = frames.challengeResponse(
                challenge.sessionId(),
                SessionProof.compute(SECRET, nonce, challenge.sessionId(), Role.CHUNK.value(), CHUNK));
        final int correlation =
                MessageHeaderDecoder.ENCODED_LENGTH + CommandHeaderDecoder.correlationIdEncodingOffset();
        response.putLong(correlation, new UnsafeBuffer(request).getLong(correlation));
        return bytes(response);
    }

    static byte[] nonce(final UnsafeBuffer challenge) {
        final byte[] nonce = new byte[SessionProof.NONCE_LENGTH];
        new ChallengeDecoder()
                .wrapAndApplyHeader(challenge, 0, new MessageHeaderDecoder())
                .getNonce(nonce, 0, nonce.length);
        return nonce;
    }

    /** Opens a session, and returns the seal with which the chunk authenticates its datagrams. */
    DatagramSeal open(final InetSocketAddress from, final long nowNs) {
        final byte[] request = connectRequest();
        require(receive(from, request, nowNs));
        final byte[] nonce = nonce(new UnsafeBuffer(Objects.requireNonNull(sent.peekLast())));
        require(receive(from, proof(request), nowNs));
        final SessionEventDecoder event = event();
        return new DatagramSeal(false, SECRET, nonce, event.sessionId(), CHUNK);
    }

    /** Removes the most recently sent datagram, and returns it as a session event. */
    SessionEventDecoder event() {
        return new SessionEventDecoder()
                .wrapAndApplyHeader(
                        new UnsafeBuffer(Objects.requireNonNull(sent.pollLast())), 0, new MessageHeaderDecoder());
    }

    static byte[] sealed(final DatagramSeal seal, final UnsafeBuffer frame) {
        final byte[] datagram = new byte[DatagramSeal.FRAME_OFFSET + frame.capacity()];
        frame.getBytes(0, datagram, DatagramSeal.FRAME_OFFSET, frame.capacity());
        seal.seal(datagram, datagram.length);
        return datagram;
    }

    /** Consumes the frames that were forwarded to the server loop, and returns their number. */
    int drainForwarded() {
        return link.pollRequests(
                (kind, buffer, index, length) -> ControlledMessageHandler.Action.CONTINUE, Integer.MAX_VALUE);
    }

    /** Consumes one forwarded frame, and returns the chunk ID that it was attributed to, or -1 if there is none. */
    int nextForwardedSender() {
        final int[] sender = {-1};
        link.pollRequests(
                (kind, buffer, index, length) -> {
                    sender[0] = (int) buffer.getLong(index + DatagramLink.SENDER_OFFSET);
                    return ControlledMessageHandler.Action.CONTINUE;
                },
                1);
        return sender[0];
    }

    /**
     * Simulates the server loop's reply to a registration in the newest session, with {@code chunk} as the assigned
     * chunk ID.
     */
    void replyToRegistration(final ResultCode result, final int chunk) {
        final UnsafeBuffer reply = new UnsafeBuffer(
                new byte[MessageHeaderEncoder.ENCODED_LENGTH + RegisterChunkReplyEncoder.BLOCK_LENGTH]);
        new RegisterChunkReplyEncoder()
                .wrapAndApplyHeader(reply, 0, new MessageHeaderEncoder())
                .chunk(chunk)
                .header()
                .result(result);
        link.reply(sessionCount, reply, 0, reply.capacity());
        link.pollAnswers(sessions, 1);
    }

    static byte[] bytes(final UnsafeBuffer frame) {
        final byte[] bytes = new byte[frame.capacity()];
        frame.getBytes(0, bytes);
        return bytes;
    }

    private static void require(final boolean isAccepted) {
        if (!isAccepted) {
            throw new AssertionError("the handshake was not taken");
        }
    }

    @Override
    public int member() {
        return STANDALONE;
    }

    @Override
    public int maxCommandLength() {
        return 1 << 10;
    }

    @Override
    public boolean isServing() {
        return isServing;
    }

    @Override
    public boolean serves(final long sessionId) {
        return isServing && sessionId >= firstSessionId;
    }

    @Override
    public long newSessionId() {
        return ++sessionCount;
    }

    @Override
    public long position() {
        return 0;
    }
}

package io.stowage.client.internal.transport;

import io.stowage.client.ResultText;
import io.stowage.client.StowageException;
import io.stowage.client.frame.CommandIdentity;
import io.stowage.client.internal.frame.FrameReader;
import io.stowage.client.internal.settings.SessionSettings;
import io.stowage.codecs.ChallengeDecoder;
import io.stowage.codecs.ChallengeResponseEncoder;
import io.stowage.codecs.ConnectRequestEncoder;
import io.stowage.codecs.MessageHeaderEncoder;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.SessionEventDecoder;
import io.stowage.codecs.wire.Protocol;
import io.stowage.codecs.wire.SessionProof;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Encodes and decodes the client side of the session handshake, independently of the transport: connect request,
 * challenge, proof of the secret, and the server's acceptance or refusal.
 */
@SuppressWarnings("doclint:missing")
public final class Handshake {
    /** What a received frame means for the handshake. */
    public enum Received {
        /** The frame is not a reply to the current connect request. */
        NOTHING,
        /** The server sent a challenge, which the client must answer with its proof. */
        CHALLENGE,
        /** The session is open. */
        OPEN,
        /** The session was refused; see {@link #refusal()}. */
        REFUSED
    }

    private final SessionSettings settings;
    private final CommandIdentity identity;
    private final FrameReader reader = new FrameReader();
    private final ChallengeDecoder challenge = new ChallengeDecoder();
    private final SessionEventDecoder sessionEvent = new SessionEventDecoder();
    private final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer(512);
    private final MessageHeaderEncoder messageHeader = new MessageHeaderEncoder();
    private final ConnectRequestEncoder connectRequest = new ConnectRequestEncoder();
    private final ChallengeResponseEncoder challengeResponse = new ChallengeResponseEncoder();
    private final byte[] nonce = new byte[SessionProof.NONCE_LENGTH];
    private byte[] secret = {};

    private long correlationId;
    private long sessionId;
    private int leaderMember = -1;
    private String leaderEndpoint = "";
    private String detail = "";
    private int maxCommandLength = Integer.MAX_VALUE;
    private @Nullable StowageException refusal;

    public Handshake(final SessionSettings settings, final CommandIdentity identity) {
        this.settings = settings;
        this.identity = identity;
    }

    /** Returns the buffer that holds the last encoded frame, at offset 0. */
    public DirectBuffer buffer() {
        return buffer;
    }

    /** Returns the session id, once the server has assigned one. */
    public long sessionId() {
        return sessionId;
    }

    /**
     * Returns the maximum command length that the server accepts, in bytes, or {@code Integer.MAX_VALUE} if it has
     * announced none. A cluster may silently drop a longer command.
     */
    public int maxCommandLength() {
        return maxCommandLength;
    }

    /**
     * Returns the leader's member id from the last session event, or -1 for a standalone server or an unknown leader.
     */
    public int leaderMember() {
        return leaderMember;
    }

    /**
     * Returns the leader's TLS endpoint (host:port) to which a follower redirected the client, or an empty string if it
     * gave none.
     */
    public String leaderEndpoint() {
        return leaderEndpoint;
    }

    /** Returns the detail of the last session event. */
    public String detail() {
        return detail;
    }

    /** Returns a copy of the nonce of the last challenge received. */
    public byte[] nonce() {
        return nonce.clone();
    }

    /** Returns the secret from which the last proof was computed; empty if there is none. */
    public byte[] secret() {
        return secret;
    }

    /** Returns why the session was refused, or null if it was not. */
    public @Nullable StowageException refusal() {
        return refusal;
    }

    /**
     * Encodes a connect request with a new correlation id, and returns its length. Replies to earlier requests are
     * ignored from now on.
     */
    public int encodeConnectRequest(final int responseStreamId, final String responseChannel) {
        correlationId = identity.nextCorrelationId();
        return encodeConnectRequestAgain(responseStreamId, responseChannel);
    }

    /**
     * Encodes the connect request with the same correlation id as before, and returns its length. A server that already
     * received it continues that handshake instead of starting another.
     */
    public int encodeConnectRequestAgain(final int responseStreamId, final String responseChannel) {
        connectRequest.wrapAndApplyHeader(buffer, 0, messageHeader);
        identity.writeTo(connectRequest.header(), correlationId);
        connectRequest
                .protocolVersion(Protocol.VERSION)
                .responseStreamId(responseStreamId)
                .responseChannel(responseChannel);
        return MessageHeaderEncoder.ENCODED_LENGTH + connectRequest.encodedLength();
    }

    /** Encodes the response to the last challenge received, and returns its length. */
    public int encodeChallengeResponse() {
        return encodeChallengeResponse(settings.secret());
    }

    public int encodeChallengeResponse(final byte[] provedSecret) {
        challengeResponse.wrapAndApplyHeader(buffer, 0, messageHeader);
        identity.writeTo(challengeResponse.header(), correlationId);
        secret = provedSecret;
        final byte[] proof = secret.length == 0
                ? new byte[SessionProof.LENGTH]
                : SessionProof.compute(secret, nonce, sessionId, identity.role().value(), identity.sender());
        challengeResponse.sessionId(sessionId).putProof(proof, 0, proof.length);
        return MessageHeaderEncoder.ENCODED_LENGTH + challengeResponse.encodedLength();
    }

    /** Classifies a received frame, and stores the fields that the next handshake step needs. */
    public Received onFrame(final DirectBuffer frame, final int offset, final int length) {
        if (!reader.wrap(frame, offset, length)) {
            return Received.NOTHING;
        }
        return switch (reader.templateId()) {
            case ChallengeDecoder.TEMPLATE_ID -> {
                challenge.wrapAndApplyHeader(frame, offset, reader.header());
                yield challenge.correlationId() == correlationId ? onChallenge() : Received.NOTHING;
            }
            case SessionEventDecoder.TEMPLATE_ID -> {
                sessionEvent.wrapAndApplyHeader(frame, offset, reader.header());
                yield sessionEvent.correlationId() == correlationId ? onSessionEvent() : Received.NOTHING;
            }
            default -> Received.NOTHING;
        };
    }

    /**
     * Processes a challenge that Aeron Cluster delivers in a buffer of its own, without checking its correlation id.
     * Returns false if the frame is not a challenge.
     */
    public boolean onChallenge(final DirectBuffer frame) {
        final boolean isChallenge =
                reader.wrap(frame, 0, frame.capacity()) && reader.templateId() == ChallengeDecoder.TEMPLATE_ID;
        if (isChallenge) {
            challenge.wrapAndApplyHeader(frame, 0, reader.header());
            onChallenge();
        }
        return isChallenge;
    }

    private Received onChallenge() {
        sessionId = challenge.sessionId();
        challenge.getNonce(nonce, 0, nonce.length);
        return Received.CHALLENGE;
    }

    private Received onSessionEvent() {
        final int serverVersion = (int) sessionEvent.protocolVersion();
        final long serverHigh = sessionEvent.clusterHigh();
        final long serverLow = sessionEvent.clusterLow();
        final ResultCode result = sessionEvent.result();
        final Reason reason = sessionEvent.reason();
        final long opened = sessionEvent.sessionId();
        final long longest = sessionEvent.maxCommandLength();
        leaderMember = sessionEvent.leaderMember();
        detail = sessionEvent.detail();
        if (result != ResultCode.OK) {
            leaderEndpoint = result == ResultCode.NOT_LEADER ? detail : "";
            final String text = detail.isEmpty() ? ResultText.of(result, reason, 0, 0) : detail;
            refusal = new StowageException("the server refused the session: " + text, result, reason);
            return Received.REFUSED;
        }
        if (!Protocol.isCompatible(serverVersion)) {
            refusal = new StowageException(
                    "the server uses protocol " + versionText(serverVersion) + ", this client "
                            + versionText(Protocol.VERSION) + "; use builds of the same major version",
                    ResultCode.CONFLICT,
                    Reason.PROTOCOL_VERSION);
            return Received.REFUSED;
        }
        if (!identity.knowsCluster()) {
            identity.cluster(serverHigh, serverLow);
        }
        sessionId = opened;
        maxCommandLength = longest == 0 ? Integer.MAX_VALUE : (int) Math.min(longest, Integer.MAX_VALUE);
        return Received.OPEN;
    }

    private static String versionText(final int version) {
        return (version >>> 16) + "." + (version >>> 8 & 0xFF) + "." + (version & 0xFF);
    }
}

package io.stowage.server.session;

import io.stowage.codecs.ChallengeEncoder;
import io.stowage.codecs.ChallengeResponseDecoder;
import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.codecs.MessageHeaderEncoder;
import io.stowage.codecs.wire.FirstBlock;
import io.stowage.codecs.wire.Protocol;
import io.stowage.codecs.wire.SessionProof;
import io.stowage.engine.Engine;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Encodes a {@code Challenge} and decodes a {@code ChallengeResponse}, for all listeners. As a decoder it checks all
 * lengths, and is valid only while the wrapped buffer is.
 */
public final class ProofFrame {
    /** The length of the fields that all versions have, because clients may be older than this server. */
    private static final int MIN_BLOCK_LENGTH = FirstBlock.length(ChallengeResponseDecoder.class);

    private static final byte[] NO_SECRET = {};

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final ChallengeResponseDecoder response = new ChallengeResponseDecoder();
    private byte[] secret = NO_SECRET;
    private ClientIdentity identity = ClientIdentity.NONE;

    /** Encodes a challenge into a new buffer. */
    public static UnsafeBuffer challenge(final long correlationId, final long sessionId, final byte[] nonce) {
        final UnsafeBuffer frame =
                new UnsafeBuffer(new byte[MessageHeaderEncoder.ENCODED_LENGTH + ChallengeEncoder.BLOCK_LENGTH]);
        new ChallengeEncoder()
                .wrapAndApplyHeader(frame, 0, new MessageHeaderEncoder())
                .correlationId(correlationId)
                .sessionId(sessionId)
                .putNonce(nonce, 0, nonce.length);
        return frame;
    }

    /** Wraps a frame. Returns false if it is not a well-formed challenge response. */
    public boolean wrap(final DirectBuffer buffer, final int offset, final int length) {
        secret = NO_SECRET;
        identity = ClientIdentity.NONE;
        if (Engine.templateId(buffer, offset, length) != ChallengeResponseDecoder.TEMPLATE_ID) {
            return false;
        }
        header.wrap(buffer, offset);
        if (header.blockLength() < MIN_BLOCK_LENGTH || length < length()) {
            return false;
        }
        response.wrapAndApplyHeader(buffer, offset, header);
        return true;
    }

    /** Returns the length of this frame in bytes. Another may follow it in the buffer. */
    public int length() {
        return MessageHeaderDecoder.ENCODED_LENGTH + header.blockLength();
    }

    /** Returns the session ID echoed from the challenge. */
    public long sessionId() {
        return response.sessionId();
    }

    /**
     * Returns the identity claimed in the response, for listeners that do not store the request. It assumes the current
     * protocol version, which was checked before the challenge.
     */
    public ClientClaim claim() {
        return ClientClaim.of(Protocol.VERSION, header.version(), response.header());
    }

    /** Returns the secret with which {@link Admission} verified the proof, or an empty array if none was needed. */
    public byte[] secret() {
        return secret;
    }

    /** Returns the identity that {@link Admission} found the proof to establish. */
    public ClientIdentity identity() {
        return identity;
    }

    /**
     * Returns whether the proof was made with a secret that the client may use, and stores that for {@link #secret()}.
     */
    boolean isMadeWith(final AccessControl access, final ClientClaim claim, final byte[] nonce) {
        final byte[] proof = new byte[SessionProof.LENGTH];
        response.getProof(proof, 0, proof.length);
        final ClientIdentity found = access.identify(claim.role(), claim.sender(), candidate -> {
            final boolean matches = SessionProof.matches(
                    SessionProof.compute(
                            candidate, nonce, sessionId(), claim.role().value(), claim.sender()),
                    proof);
            secret = matches ? candidate : NO_SECRET;
            return matches;
        });
        identity = found == null ? ClientIdentity.NONE : found;
        return found != null;
    }
}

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
 * The proof of a secret on the wire, the same at every door: writes the {@code Challenge}, and reads the {@code ChallengeResponse}, believing
 * none of its lengths. Valid while the buffer that it was given is.
 */
public final class ProofFrame {
    /** Up to the last field that every version has: clients may be older than this server. */
    private static final int LEAST_BLOCK_LENGTH = FirstBlock.length(ChallengeResponseDecoder.class);

    private static final byte[] NO_SECRET = {};

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final ChallengeResponseDecoder response = new ChallengeResponseDecoder();
    private byte[] secret = NO_SECRET;

    /** The frame that asks a client for its proof. */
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

    /** Looks at a frame: false where it is no answer to a challenge, or malformed. */
    public boolean wrap(final DirectBuffer buffer, final int offset, final int length) {
        secret = NO_SECRET;
        if (Engine.templateId(buffer, offset, length) != ChallengeResponseDecoder.TEMPLATE_ID) {
            return false;
        }
        header.wrap(buffer, offset);
        if (header.blockLength() < LEAST_BLOCK_LENGTH || length < length()) {
            return false;
        }
        response.wrapAndApplyHeader(buffer, offset, header);
        return true;
    }

    /** Bytes of the frame; another one may follow. */
    public int length() {
        return MessageHeaderDecoder.ENCODED_LENGTH + header.blockLength();
    }

    /** As the challenge named it. */
    public long sessionId() {
        return response.sessionId();
    }

    /** For a door that keeps nothing of the request. The answer names no version: who was challenged had the right one. */
    public ClientClaim claim() {
        return ClientClaim.of(Protocol.VERSION, response.header());
    }

    /** The secret that {@link Admission} found the proof to be made with; empty where it asked for none. */
    public byte[] secret() {
        return secret;
    }

    /** Whether the proof is made with a secret that the client may use, which is {@link #secret()} then. */
    boolean isMadeWith(final Secrets secrets, final ClientClaim claim, final byte[] nonce) {
        final byte[] proof = new byte[SessionProof.LENGTH];
        response.getProof(proof, 0, proof.length);
        final byte[] found = secrets.provedBy(claim.role(), claim.sender(), sessionId(), nonce, proof);
        secret = found == null ? NO_SECRET : found;
        return found != null;
    }
}

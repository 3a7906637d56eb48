package io.stowage.server.cluster.session;

import io.aeron.security.CredentialsSupplier;
import io.stowage.codecs.ChallengeDecoder;
import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.codecs.Role;
import io.stowage.codecs.wire.SessionProof;
import io.stowage.server.session.Secrets;
import io.stowage.server.session.SessionContext;
import java.io.ByteArrayOutputStream;
import java.util.UUID;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The credentials with which a member authenticates to the others. It answers a challenge with one proof for each of
 * its secrets, in order, because during a rotation the others may know only one of them. Not thread-safe.
 */
public final class MemberCredentials implements CredentialsSupplier {
    private final SessionContext settings;
    private final MemberFrames frames;
    private final int sender;
    private long correlationId;

    public MemberCredentials(final UUID clusterId, final int member, final SessionContext settings) {
        this.settings = settings;
        this.sender = Secrets.senderOf(member);
        this.frames = new MemberFrames(clusterId, sender);
    }

    @Override
    public byte[] encodedCredentials() {
        final byte[] frame = new byte[frames.connect(++correlationId)];
        frames.buffer().getBytes(0, frame);
        return frame;
    }

    @Override
    public byte[] onChallenge(final byte[] encodedChallenge) {
        final ChallengeDecoder challenge = new ChallengeDecoder()
                .wrapAndApplyHeader(new UnsafeBuffer(encodedChallenge), 0, new MessageHeaderDecoder());
        final long sessionId = challenge.sessionId();
        final byte[] nonce = new byte[SessionProof.NONCE_LENGTH];
        challenge.getNonce(nonce, 0, nonce.length);
        final ByteArrayOutputStream answers = new ByteArrayOutputStream();
        for (final byte[] secret : settings.secrets().accepted(Role.MEMBER, sender)) {
            final byte[] proof = SessionProof.compute(secret, nonce, sessionId, Role.MEMBER.value(), sender);
            final byte[] answer = new byte[frames.challengeResponse(++correlationId, sessionId, proof)];
            frames.buffer().getBytes(0, answer);
            answers.writeBytes(answer);
        }
        return answers.toByteArray();
    }
}

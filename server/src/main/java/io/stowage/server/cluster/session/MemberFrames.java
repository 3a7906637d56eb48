package io.stowage.server.cluster.session;

import io.stowage.codecs.BooleanType;
import io.stowage.codecs.ChallengeResponseEncoder;
import io.stowage.codecs.CommandHeaderEncoder;
import io.stowage.codecs.ConnectRequestEncoder;
import io.stowage.codecs.MemberCredentialStatusEncoder;
import io.stowage.codecs.MemberStateHashEncoder;
import io.stowage.codecs.MessageHeaderEncoder;
import io.stowage.codecs.RaiseMembersEncoder;
import io.stowage.codecs.Role;
import io.stowage.codecs.wire.Blank;
import io.stowage.codecs.wire.Protocol;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.engine.state.LoggedLimits;
import io.stowage.server.host.CredentialStatus;
import java.util.UUID;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;

/** Encodes what a member sends to its own cluster. Each method returns the length of the frame, which starts at 0 of {@link #buffer}. */
public final class MemberFrames {
    private final UUID clusterId;
    private final int sender;
    private final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer(256);
    private final MessageHeaderEncoder messageHeader = new MessageHeaderEncoder();

    MemberFrames(final UUID clusterId, final int sender) {
        this.clusterId = clusterId;
        this.sender = sender;
    }

    DirectBuffer buffer() {
        return buffer;
    }

    int connect(final long correlationId) {
        final ConnectRequestEncoder message = new ConnectRequestEncoder().wrapAndApplyHeader(buffer, 0, messageHeader);
        fill(message.header(), clusterId, sender, correlationId);
        message.protocolVersion(Protocol.VERSION).responseStreamId(0).responseChannel("");
        return MessageHeaderEncoder.ENCODED_LENGTH + message.encodedLength();
    }

    int challengeResponse(final long correlationId, final long sessionId, final byte[] proof) {
        final ChallengeResponseEncoder message =
                new ChallengeResponseEncoder().wrapAndApplyHeader(buffer, 0, messageHeader);
        fill(message.header(), clusterId, sender, correlationId);
        message.sessionId(sessionId).putProof(proof, 0, proof.length);
        return MessageHeaderEncoder.ENCODED_LENGTH + message.encodedLength();
    }

    int stateHash(
            final long correlationId,
            final int member,
            final long position,
            final long hash,
            final long rulesHash,
            final int level,
            final LoggedLimits limits) {
        final MemberStateHashEncoder message = Blank.message(new MemberStateHashEncoder(), buffer, messageHeader);
        fill(message.header(), clusterId, sender, correlationId);
        message.position(position)
                .hash(hash)
                .rulesHash(rulesHash)
                .member(member)
                .level(level);
        limits.encode(message.limits());
        return MessageHeaderEncoder.ENCODED_LENGTH + message.encodedLength();
    }

    int raiseLevel(final long correlationId, final int level, final LoggedLimits limits) {
        final RaiseMembersEncoder message = Blank.message(new RaiseMembersEncoder(), buffer, messageHeader);
        fill(message.header(), clusterId, sender, correlationId);
        message.release(FeatureLevel.release(level)).level(level);
        limits.encode(message.limits());
        return MessageHeaderEncoder.ENCODED_LENGTH + message.encodedLength();
    }

    int credentialStatus(final long correlationId, final CredentialStatus status) {
        final MemberCredentialStatusEncoder message =
                Blank.message(new MemberCredentialStatusEncoder(), buffer, messageHeader);
        fill(message.header(), clusterId, sender, correlationId);
        message.certificateExpiryMs(status.certificateExpiryMs())
                .caExpiryMs(status.caExpiryMs())
                .tlsFailed(status.hasTlsFailed() ? BooleanType.TRUE : BooleanType.FALSE)
                .secretsFailed(status.haveSecretsFailed() ? BooleanType.TRUE : BooleanType.FALSE);
        return MessageHeaderEncoder.ENCODED_LENGTH + message.encodedLength();
    }

    public static void fill(
            final CommandHeaderEncoder header, final UUID clusterId, final int sender, final long correlationId) {
        header.clusterHigh(clusterId.getMostSignificantBits())
                .clusterLow(clusterId.getLeastSignificantBits())
                .correlationId(correlationId)
                .incarnation(0)
                .sender(sender)
                .role(Role.MEMBER);
    }
}

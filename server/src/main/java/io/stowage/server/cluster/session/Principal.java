package io.stowage.server.cluster.session;

import io.stowage.codecs.BooleanType;
import io.stowage.codecs.CredentialKind;
import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.codecs.MessageHeaderEncoder;
import io.stowage.codecs.Role;
import io.stowage.codecs.SessionPrincipalDecoder;
import io.stowage.codecs.SessionPrincipalEncoder;
import io.stowage.codecs.wire.FirstBlock;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.engine.state.LoggedLimits;
import io.stowage.server.relay.RelayedClient;
import io.stowage.server.session.ClientOrigin;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * A session's identity as authenticated by the leader. The log carries it to all members when the session opens.
 *
 * @param clusterHigh the high half of the leader's cluster UUID.
 * @param seed a random number, which seeds the engine if its state is still empty.
 * @param rulesHash the leader's hash of the settings that must match on all members.
 * @param role the authenticated role.
 * @param sender the authenticated sender ID.
 * @param isStarted whether the leader's engine already had a non-empty state.
 * @param credential how the client authenticated.
 * @param secretId the hash of its secret.
 * @param origin the name and address of a TLS client.
 * @param initialRules the level and limits with which the first session starts a cluster; null in later sessions, and if an
 *     earlier release started it at level 1.
 */
public record Principal(
        long clusterHigh,
        long clusterLow,
        long seed,
        long rulesHash,
        Role role,
        int sender,
        boolean isStarted,
        CredentialKind credential,
        long secretId,
        ClientOrigin origin,
        @Nullable InitialRules initialRules) {
    private static final int LENGTH = MessageHeaderEncoder.ENCODED_LENGTH + SessionPrincipalEncoder.BLOCK_LENGTH;

    /** The length of the fields that all versions have, because an older release may have written the log. */
    private static final int MIN_LENGTH =
            MessageHeaderDecoder.ENCODED_LENGTH + FirstBlock.length(SessionPrincipalDecoder.class);

    /** Returns the principal of a batched session, which never starts a cluster. */
    static Principal of(final RelayedClient client) {
        return new Principal(
                0, 0, 0, 0, client.role(), client.sender(), true, CredentialKind.RELAY, 0, client.origin(), null);
    }

    /** Returns whether the leader's own TLS listener opened the session. */
    public boolean isRelay() {
        return credential == CredentialKind.RELAY;
    }

    byte[] encode() {
        final byte[] bytes = new byte[LENGTH];
        final SessionPrincipalEncoder encoder = new SessionPrincipalEncoder()
                .wrapAndApplyHeader(new UnsafeBuffer(bytes), 0, new MessageHeaderEncoder())
                .clusterHigh(clusterHigh)
                .clusterLow(clusterLow)
                .seed(seed)
                .rulesHash(rulesHash)
                .sender(Integer.toUnsignedLong(sender))
                .role(role)
                .credential(credential)
                .secretId(secretId)
                .started(isStarted ? BooleanType.TRUE : BooleanType.FALSE);
        origin.writeTo(encoder);
        if (initialRules != null) {
            encoder.level(initialRules.level());
            initialRules.limits().encode(encoder.limits());
        }
        return bytes;
    }

    /** Decodes a principal, or returns null if the bytes are not one. */
    public static @Nullable Principal decode(final byte[] bytes) {
        if (bytes.length < MIN_LENGTH) {
            return null;
        }
        final MessageHeaderDecoder header = new MessageHeaderDecoder();
        final UnsafeBuffer buffer = new UnsafeBuffer(bytes);
        header.wrap(buffer, 0);
        if (header.schemaId() != MessageHeaderDecoder.SCHEMA_ID
                || header.templateId() != SessionPrincipalDecoder.TEMPLATE_ID) {
            return null;
        }
        final SessionPrincipalDecoder principal = new SessionPrincipalDecoder().wrapAndApplyHeader(buffer, 0, header);
        final boolean hasCredential = header.blockLength() > SessionPrincipalDecoder.credentialEncodingOffset();

        return new Principal(
                principal.clusterHigh(),
                principal.clusterLow(),
                principal.seed(),
                principal.rulesHash(),
                principal.role(),
                (int) principal.sender(),
                principal.started() == BooleanType.TRUE,
                hasCredential ? principal.credential() : CredentialKind.NONE,
                hasCredential ? principal.secretId() : 0,
                header.blockLength() > SessionPrincipalDecoder.addressEncodingOffset()
                        ? new ClientOrigin(principal.name(), principal.address())
                        : ClientOrigin.UNKNOWN,
                initialRules(principal));
    }

    private static @Nullable InitialRules initialRules(final SessionPrincipalDecoder principal) {
        final LoggedLimits limits = LoggedLimits.decode(principal.limits(), principal.limit());
        if (limits == null) {
            return null;
        }
        final boolean isFromRelease06 = principal.level() == SessionPrincipalDecoder.levelNullValue();
        return new InitialRules(isFromRelease06 ? FeatureLevel.V0_6 : principal.level(), limits);
    }
}

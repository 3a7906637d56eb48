package io.stowage.server.session;

import io.stowage.codecs.CommandHeaderDecoder;
import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.codecs.Role;

/**
 * The identity that a client claims in its connect request, before authentication.
 *
 * @param protocolVersion encoded as {@code major << 16 | minor << 8 | patch}.
 * @param schemaVersion the version in the message header, which identifies the client's release.
 * @param clusterHigh the high half of the expected cluster UUID; an all-zero UUID accepts any cluster.
 * @param role the role, or NULL_VAL or SBE_UNKNOWN if it is invalid.
 * @param sender the ID of the extent manager or chunk, a member's ID plus one, or otherwise 0.
 * @param correlationId the ID to return in the reply.
 * @param incarnation the incarnation, or a ticket of {@link RelayedOrigins}.
 */
public record ClientClaim(
        int protocolVersion,
        int schemaVersion,
        long clusterHigh,
        long clusterLow,
        Role role,
        int sender,
        long correlationId,
        long incarnation) {
    /** Creates a claim of this release, without an incarnation. */
    public ClientClaim(
            final int protocolVersion,
            final long clusterHigh,
            final long clusterLow,
            final Role role,
            final int sender,
            final long correlationId) {
        this(
                protocolVersion,
                MessageHeaderDecoder.SCHEMA_VERSION,
                clusterHigh,
                clusterLow,
                role,
                sender,
                correlationId,
                0);
    }

    static ClientClaim of(final int protocolVersion, final int schemaVersion, final CommandHeaderDecoder header) {
        return new ClientClaim(
                protocolVersion,
                schemaVersion,
                header.clusterHigh(),
                header.clusterLow(),
                header.role(),
                (int) header.sender(),
                header.correlationId(),
                header.incarnation());
    }
}

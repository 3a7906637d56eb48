package io.stowage.server.session;

import io.stowage.codecs.CommandHeaderDecoder;
import io.stowage.codecs.Role;

/**
 * What a client says of itself when it asks for a session. Nothing of it is proved.
 *
 * @param protocolVersion major &lt;&lt; 16 | minor &lt;&lt; 8 | patch.
 * @param clusterHigh     high half of the UUID of the cluster that it wants; 0 with the low half: whichever this is.
 * @param role            NULL_VAL or SBE_UNKNOWN where there is no such role.
 * @param sender          id of the extent manager or chunk, 0 for the others.
 * @param correlationId   to be returned with the answer.
 */
public record ClientClaim(
        int protocolVersion, long clusterHigh, long clusterLow, Role role, int sender, long correlationId) {
    static ClientClaim of(final int protocolVersion, final CommandHeaderDecoder header) {
        return new ClientClaim(
                protocolVersion,
                header.clusterHigh(),
                header.clusterLow(),
                header.role(),
                (int) header.sender(),
                header.correlationId());
    }
}

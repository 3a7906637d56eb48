package io.stowage.server.cluster.session;

import io.aeron.security.AuthorisationService;
import io.stowage.codecs.Role;
import org.jspecify.annotations.Nullable;

/**
 * Restricts Aeron Cluster's administrative requests, such as snapshots and backup queries, to operators. Commands sent
 * through the log are authorised elsewhere.
 */
public final class ClusterAuthorisation implements AuthorisationService {
    @Override
    public boolean isAuthorised(
            final int protocolId, final int actionId, final @Nullable Object type, final byte[] encodedPrincipal) {
        final Principal principal = Principal.decode(encodedPrincipal);
        return principal != null && principal.role() == Role.OPERATOR;
    }
}

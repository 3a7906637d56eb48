package io.stowage.api;

import io.stowage.codecs.Role;
import io.stowage.codecs.wire.Templates;
import io.stowage.scenario.RequestLine;
import io.stowage.server.session.AuthenticatedClient;
import io.stowage.server.session.ClientOrigin;

/**
 * Identifies the pooled session that carries a request.
 *
 * @param sender the ID of the extent manager or chunk; 0 for other roles.
 * @param origin the client, if the request may be audited.
 */
record SessionKey(Role role, int sender, ClientOrigin origin) {
    /**
     * The placeholder ID for an extent manager's queries, which specify none although the session needs one. It never
     * enters the engine's state.
     */
    private static final int ANY_EXTENT_MANAGER = Integer.MAX_VALUE;

    SessionKey(final Role role, final int sender) {
        this(role, sender, ClientOrigin.UNKNOWN);
    }

    static SessionKey of(final AuthenticatedClient client, final Role role, final RequestLine line) {
        // Dashboards may be many, so their queries share one session.
        if (ClientOrigin.isAudited(role) && !(role == Role.READ_ONLY && Templates.isQuery(line.templateId()))) {
            return new SessionKey(role, 0, ClientOrigin.ofTls(client));
        }
        if (role != Role.EXTENT_MANAGER) {
            return new SessionKey(role, role == Role.CHUNK ? line.sender() : 0);
        }
        if (!Templates.isOfExtentManagers(line.templateId())) {
            return new SessionKey(role, ANY_EXTENT_MANAGER);
        }
        if (line.sender() < 1) {
            throw Refused.malformed("the id of an extent manager is a number from 1 to " + Integer.MAX_VALUE);
        }
        return new SessionKey(role, line.sender());
    }
}

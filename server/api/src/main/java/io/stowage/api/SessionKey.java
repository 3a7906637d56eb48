package io.stowage.api;

import io.stowage.codecs.Role;
import io.stowage.codecs.wire.Templates;
import io.stowage.scenario.RequestLine;

/**
 * Identifies the pooled session that carries a request. All operators share one, as do all service managers.
 *
 * @param sender the ID of the extent manager or chunk; 0 for other roles.
 */
record SessionKey(Role role, int sender) {
    /**
     * The placeholder ID for an extent manager's queries, which specify none although the session needs one. It never
     * enters the engine's state.
     */
    private static final int ANY_EXTENT_MANAGER = Integer.MAX_VALUE;

    static SessionKey of(final Role role, final RequestLine line) {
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

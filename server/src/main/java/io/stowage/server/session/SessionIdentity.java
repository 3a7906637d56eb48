package io.stowage.server.session;

import io.stowage.codecs.Role;

/** The authenticated role and sender ID of a session, for any transport or kind of host. */
public interface SessionIdentity {
    Role role();

    /**
     * Returns the ID of the extent manager or chunk, or a member's ID plus one. It is 0 for other roles, and for a
     * chunk that has not registered yet.
     */
    int sender();

    /**
     * Returns whether the session may use a sender ID. Extent managers and chunks may use only their own, and other
     * roles any.
     *
     * @param named the sender in a request's header, or the chunk in a keepalive.
     */
    default boolean mayActFor(final int named) {
        return switch (role()) {
            case EXTENT_MANAGER, CHUNK -> named == sender();
            default -> true;
        };
    }
}

package io.stowage.api;

import io.stowage.codecs.Role;
import io.stowage.codecs.wire.Templates;
import io.stowage.scenario.RequestLine;

/**
 * Whose session carries a request. All operators share one, and so do all service managers.
 *
 * @param sender id of the extent manager or chunk; 0 for the others.
 */
record Speaker(Role role, int sender) {
    /** An extent manager's session needs an id, and its queries name none. They leave no trace of this one. */
    private static final int ANY_EXTENT_MANAGER = Integer.MAX_VALUE;

    static Speaker of(final Role role, final RequestLine line) {
        if (role != Role.EXTENT_MANAGER) {
            return new Speaker(role, role == Role.CHUNK ? line.sender() : 0);
        }
        if (!Templates.isOfExtentManagers(line.templateId())) {
            return new Speaker(role, ANY_EXTENT_MANAGER);
        }
        if (line.sender() < 1) {
            throw Refused.malformed("the id of an extent manager is a number from 1 to " + Integer.MAX_VALUE);
        }
        return new Speaker(role, line.sender());
    }
}

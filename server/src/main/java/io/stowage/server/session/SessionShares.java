package io.stowage.server.session;

import io.stowage.codecs.Role;
import java.util.function.ToIntFunction;

/**
 * Who may have how many sessions. Clients of one kind get as many as are configured. Where they have taken all, there are still some for each of the other kinds: a sixteenth of
 * the number for extent managers, chunks and service managers, and {@link #KEPT_FOR_OPERATORS}.
 */
public final class SessionShares {
    /** Sessions that operators may have beyond the limit: whoever has to look why it is reached must get in. */
    public static final int KEPT_FOR_OPERATORS = 16;

    private static final int PARTS = 16;
    private static final Role[] SHARING = {Role.EXTENT_MANAGER, Role.CHUNK, Role.SERVICE_MANAGER};

    private SessionShares() {}

    /** How many there can be in all. */
    public static int atMost(final int maxSessions) {
        return withParts(maxSessions) + KEPT_FOR_OPERATORS;
    }

    /** Whether a role may have one more. */
    public static boolean hasRoom(
            final Role role, final int maxSessions, final int open, final ToIntFunction<Role> openOf) {
        if (role == Role.OPERATOR) {
            return open < atMost(maxSessions);
        }
        final int share = maxSessions / PARTS;
        int kept = 0;
        if (openOf.applyAsInt(role) >= share) {
            for (final Role other : SHARING) {
                kept += other == role ? 0 : Math.max(0, share - openOf.applyAsInt(other));
            }
        }
        final int ofOperators = Math.min(openOf.applyAsInt(Role.OPERATOR), KEPT_FOR_OPERATORS);
        return open - ofOperators + kept < withParts(maxSessions);
    }

    /** With the parts of the two kinds that the most numerous one leaves alone. */
    private static int withParts(final int maxSessions) {
        return maxSessions + (SHARING.length - 1) * (maxSessions / PARTS);
    }
}

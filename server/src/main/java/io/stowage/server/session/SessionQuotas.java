package io.stowage.server.session;

import io.stowage.codecs.Role;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Divides the session limit among roles, so that one role cannot lock out the others. Any one role may use the whole
 * configured limit. Beyond that, a sixteenth of the limit stays available to each of extent managers, chunks and
 * service managers, and {@link #RESERVED_FOR_OPERATORS} sessions to operators.
 */
public final class SessionQuotas {
    /** The sessions reserved for operators beyond the limit, so that they can investigate why it was reached. */
    public static final int RESERVED_FOR_OPERATORS = 16;

    /** Read-only clients are the exception: they get a quarter of the limit at most, and no reserve. */
    private static final int READ_ONLY_PARTS = 4;

    private static final int PARTS = 16;
    private static final Role[] SHARING = {Role.EXTENT_MANAGER, Role.CHUNK, Role.SERVICE_MANAGER};

    private SessionQuotas() {}

    /**
     * Returns the absolute maximum number of sessions: the configured limit {@code maxSessions}, plus the extra
     * sessions reserved for operators and the other roles.
     */
    public static int totalLimit(final int maxSessions) {
        return withReserves(maxSessions) + RESERVED_FOR_OPERATORS;
    }

    /**
     * Returns whether a role may open another session. The total may exceed {@code maxSessions} by small per-role
     * reserves, but only operators may use those of other roles.
     *
     * @param open the number of open sessions.
     * @param openOf gives the number of open sessions of a role.
     */
    public static boolean hasCapacity(
            final Role role, final int maxSessions, final int open, final ToIntFunction<Role> openOf) {
        if (role == Role.OPERATOR) {
            return open < totalLimit(maxSessions);
        }
        if (role == Role.READ_ONLY && openOf.applyAsInt(role) >= Math.ceilDiv(maxSessions, READ_ONLY_PARTS)) {
            return false;
        }
        final int share = maxSessions / PARTS;
        int kept = 0;
        if (role == Role.READ_ONLY || openOf.applyAsInt(role) >= share) {
            for (final Role other : SHARING) {
                kept += other == role ? 0 : Math.max(0, share - openOf.applyAsInt(other));
            }
        }
        final int ofOperators = Math.min(openOf.applyAsInt(Role.OPERATOR), RESERVED_FOR_OPERATORS);
        return open - ofOperators + kept < withReserves(maxSessions);
    }

    /** Returns the session to close for a client whose role has no capacity, or null if the client must be refused. */
    public static <T extends SessionIdentity> @Nullable T victimFor(
            final Share client, final int maxSessions, final List<T> open, final Function<T, Share> shareOf) {
        final Map<Role, List<T>> roles = Share.group(open, SessionIdentity::role);
        final List<T> candidates = open.stream()
                .filter(each -> each.role() == client.role()
                        || hasCapacity(
                                client.role(),
                                maxSessions,
                                open.size() - 1,
                                role -> roles.getOrDefault(role, List.of()).size() - (role == each.role() ? 1 : 0)))
                .toList();
        return new ShareIndex<>(candidates, shareOf).victimFor(client, false);
    }

    /**
     * Returns the session limit plus two per-role reserves of a sixteenth each, so that extent managers, chunks or
     * service managers can use the whole limit without locking out the other two.
     */
    private static int withReserves(final int maxSessions) {
        return maxSessions + (SHARING.length - 1) * (maxSessions / PARTS);
    }
}

package io.stowage.server.session;

import org.jspecify.annotations.Nullable;

/**
 * Limits the concurrent handshakes of a standalone server. Local and remote clients have separate limits, each remote
 * address has a lower one, and a stalled handshake is evicted for a new one. Confined to the server thread.
 */
final class HandshakeLimiter {
    /**
     * The limit on concurrent handshakes, for local and remote clients separately. Further requests are dropped, and
     * their clients retry.
     */
    static final int MAX_HANDSHAKES = 1_024;

    /** The limit on concurrent handshakes from one remote address. */
    static final int MAX_PER_ADDRESS = 128;

    /**
     * The limit on concurrent handshakes whose response address differs from their source, and so could be an
     * uninvolved third party.
     */
    static final int MAX_TO_THIRD_PARTIES = 16;

    /** The age from which a handshake may be evicted. A normal one takes only a few round trips. */
    private static final long STALLED_NS = 500_000_000;

    private final SessionTable table;
    private final SessionSupervisor supervisor;

    HandshakeLimiter(final SessionTable table, final SessionSupervisor supervisor) {
        this.table = table;
        this.supervisor = supervisor;
    }

    /**
     * Returns whether a handshake may begin. At the total or per-address limit, it may only if the oldest one counted
     * there has stalled, which is then closed. At the limit on handshakes that reply to a third party's address, a
     * further such one may not.
     */
    boolean mayBegin(final ConnectAttempt attempt, final long nowNs) {
        int total = 0;
        int fromAddress = 0;
        int elsewhere = 0;
        Session oldest = null;
        Session oldestFromAddress = null;
        for (int i = 0; i < table.size(); i++) {
            final Session session = table.at(i);
            final ConnectAttempt other = session.attempt();
            if (session.isOpen() || other.isLocal() != attempt.isLocal()) {
                continue;
            }
            total++;
            elsewhere += other.repliesToThirdParty() ? 1 : 0;
            oldest = older(oldest, session);
            if (other.source().equals(attempt.source())) {
                fromAddress++;
                oldestFromAddress = older(oldestFromAddress, session);
            }
        }
        if (attempt.repliesToThirdParty() && elsewhere >= MAX_TO_THIRD_PARTIES) {
            return false;
        }
        if (!attempt.isLocal() && fromAddress >= MAX_PER_ADDRESS) {
            return evictIfStalled(oldestFromAddress, nowNs);
        }
        return total < MAX_HANDSHAKES || evictIfStalled(oldest, nowNs);
    }

    private boolean evictIfStalled(final @Nullable Session session, final long nowNs) {
        if (session == null || !session.isWaitingFor(STALLED_NS, nowNs)) {
            return false;
        }
        supervisor.close(session, EndReason.HANDSHAKE_TIMEOUT);
        return true;
    }

    private static Session older(final @Nullable Session one, final Session other) {
        return one == null || other.id() < one.id() ? other : one;
    }
}

package io.stowage.server.session;

import org.jspecify.annotations.Nullable;

/**
 * Limits the concurrent handshakes of a standalone server. Local and remote clients have separate limits, each remote
 * address has a lower one, and a stalled handshake is evicted for a new one. Confined to the server thread.
 */
final class HandshakePlaces {
    /**
     * The limit on concurrent handshakes, for local and remote clients separately. Further requests are dropped, and
     * their clients retry.
     */
    static final int MAX_HANDSHAKES = 1_024;

    /** The limit on concurrent handshakes from one remote address. */
    static final int HANDSHAKES_OF_ONE = 128;

    /**
     * The limit on concurrent handshakes whose response address differs from their source, and so could be an
     * uninvolved third party.
     */
    static final int ANSWERED_ELSEWHERE = 16;

    /** The age from which a handshake may be evicted. A normal one takes only a few round trips. */
    private static final long HANGING_NS = 500_000_000;

    private final SessionTable table;
    private final SessionSupervisor supervisor;

    HandshakePlaces(final SessionTable table, final SessionSupervisor supervisor) {
        this.table = table;
        this.supervisor = supervisor;
    }

    /** Returns whether a handshake may begin, evicting a stalled one if necessary. */
    boolean mayBegin(final ConnectAttempt attempt, final long nowNs) {
        int ofAll = 0;
        int ofOne = 0;
        int elsewhere = 0;
        Session oldest = null;
        Session oldestOfOne = null;
        for (int i = 0; i < table.size(); i++) {
            final Session session = table.at(i);
            final ConnectAttempt other = session.attempt();
            if (session.isOpen() || other.isLocal() != attempt.isLocal()) {
                continue;
            }
            ofAll++;
            elsewhere += other.isAnsweredElsewhere() ? 1 : 0;
            oldest = older(oldest, session);
            if (other.source().equals(attempt.source())) {
                ofOne++;
                oldestOfOne = older(oldestOfOne, session);
            }
        }
        if (attempt.isAnsweredElsewhere() && elsewhere >= ANSWERED_ELSEWHERE) {
            return false;
        }
        if (!attempt.isLocal() && ofOne >= HANDSHAKES_OF_ONE) {
            return givesWay(oldestOfOne, nowNs);
        }
        return ofAll < MAX_HANDSHAKES || givesWay(oldest, nowNs);
    }

    private boolean givesWay(final @Nullable Session session, final long nowNs) {
        if (session == null || !session.isWaitingFor(HANGING_NS, nowNs)) {
            return false;
        }
        supervisor.close(session, EndReason.HANDSHAKE_TIMEOUT);
        return true;
    }

    private static Session older(final @Nullable Session one, final Session other) {
        return one == null || other.id() < one.id() ? other : one;
    }
}

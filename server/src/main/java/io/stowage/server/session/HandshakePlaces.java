package io.stowage.server.session;

import org.jspecify.annotations.Nullable;

/**
 * Which handshakes may be under way at a standalone server. This machine has places that strangers cannot take, one address gets only some, and one that hangs gives way. Belongs to the server's
 * thread.
 */
final class HandshakePlaces {
    /** Handshakes under way at the same time, from this machine and again from all others; more are dropped, and their clients try again. */
    static final int MAX_HANDSHAKES = 1_024;

    /** Of these, how many another machine may have. */
    static final int HANDSHAKES_OF_ONE = 128;

    /** Of these, how many may name an address for the answers that is not their own, and has asked for nothing yet. */
    static final int ANSWERED_ELSEWHERE = 16;

    /** An honest handshake takes some round trips. */
    private static final long HANGING_NS = 500_000_000;

    private final SessionTable table;
    private final SessionSupervisor supervisor;

    HandshakePlaces(final SessionTable table, final SessionSupervisor supervisor) {
        this.table = table;
        this.supervisor = supervisor;
    }

    /** Whether a handshake may begin, if need be in place of one that hangs. */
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

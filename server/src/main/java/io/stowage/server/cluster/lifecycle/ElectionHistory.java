package io.stowage.server.cluster.lifecycle;

import io.stowage.server.cluster.join.PeerState;
import io.stowage.server.cluster.log.LogState;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;

/** Counts the recent changes of leader that a member has seen, planned ones included. */
public final class ElectionHistory {
    public static final int WINDOW_MINUTES = 10;

    /** This many are reported. A rolling restart of five members needs at most one fewer. */
    public static final int TOO_MANY = 6;

    private final Deque<Long> electedAtNs = new ArrayDeque<>();
    private long term = LogState.NO_TERM;

    ElectionHistory() {}

    /** Notes the member's current leader. The first is no change: it may have led long before this process started. */
    void onLeader(final PeerState own, final long nowNs) {
        if (own.hasLeader() && own.term() != term) {
            if (!isEmpty()) {
                electedAtNs.addLast(nowNs);
            }
            term = own.term();
        }
    }

    /** Returns whether the member has never had a leader. */
    boolean isEmpty() {
        return term == LogState.NO_TERM;
    }

    int recent(final long nowNs) {
        while (!electedAtNs.isEmpty() && nowNs - electedAtNs.getFirst() > TimeUnit.MINUTES.toNanos(WINDOW_MINUTES)) {
            electedAtNs.removeFirst();
        }
        return electedAtNs.size();
    }
}

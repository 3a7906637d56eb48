package io.stowage.client.space;

import io.stowage.codecs.Reason;
import java.util.concurrent.TimeUnit;

/** The purpose of the moves that a {@link GoalPicker} chooses. */
enum Goal {
    /** Reduces the number of an extent's segments in one failure domain, or adds one to its preferred zone. */
    SPREAD(Reason.SPREAD_REPAIR_SUSPENDED, TimeUnit.SECONDS.toNanos(1), TimeUnit.SECONDS.toNanos(60)),

    /**
     * Puts a replica on the node where the volume is attached. The server suspends these moves for as long as the pool
     * is too full.
     */
    LOCALITY(Reason.LOCALITY_SUSPENDED, TimeUnit.SECONDS.toNanos(16), TimeUnit.SECONDS.toNanos(53));

    /** The refusal reason that suspends these moves for a whole pool, rather than for one extent. */
    final Reason suspension;

    /**
     * The maximum time between the requests that test whether the server still refuses all moves for this goal in a
     * pool.
     */
    final long longestSuspensionNs;

    /**
     * The maximum time between retries of a refused move. It differs between the goals: if they retried in lockstep,
     * the first would always claim an extent that both want to move.
     */
    final long longestRetryNs;

    Goal(final Reason suspension, final long longestSuspensionNs, final long longestRetryNs) {
        this.longestRetryNs = longestRetryNs;
        this.suspension = suspension;
        this.longestSuspensionNs = longestSuspensionNs;
    }
}

package io.stowage.client.keeper.internal.replicas;

import java.util.LinkedHashMap;
import java.util.concurrent.TimeUnit;

/** Finds the replicas that keep failing reads. A short outage must not make every extent that is read need a copy. */
final class ReadFailures {
    private static final int MIN_FAILURES = 3;
    private static final long MIN_DURATION_NS = TimeUnit.MINUTES.toNanos(1);

    /** Bounds the memory. The replica that failed longest ago is forgotten. */
    private static final int MAX_REPLICAS = 4_096;

    private record Replica(long extent, int chunk) {}

    private record Streak(long sinceNs, int failures) {}

    private final LinkedHashMap<Replica, Streak> streaks = new LinkedHashMap<>();

    /** Counts a failed read, and returns whether the replica should be given up. */
    boolean onFailed(final long extent, final int chunk, final long nowNs) {
        final Replica replica = new Replica(extent, chunk);
        final Streak before = streaks.remove(replica);
        final Streak streak = before == null ? new Streak(nowNs, 1) : new Streak(before.sinceNs, before.failures + 1);
        if (streak.failures >= MIN_FAILURES && nowNs - streak.sinceNs >= MIN_DURATION_NS) {
            return true;
        }
        streaks.put(replica, streak);
        if (streaks.size() > MAX_REPLICAS) {
            streaks.pollFirstEntry();
        }
        return false;
    }

    void onRead(final long extent, final int chunk) {
        if (!streaks.isEmpty()) {
            streaks.remove(new Replica(extent, chunk));
        }
    }
}

package io.stowage.bench.load;

import java.util.concurrent.TimeUnit;

/**
 * What a system did in one slice of time, as the peers print it too.
 *
 * @param extents that were placed on three different nodes, and answered.
 * @param records that its log got meanwhile, by its own count.
 * @param syncs   times that it forced the log, by its own count.
 */
record Turn(long extents, long elapsedNs, long records, long syncs) {
    double extentsPerSecond() {
        return extents * (double) TimeUnit.SECONDS.toNanos(1) / elapsedNs;
    }

    /** Whether the log can have held all that was answered: a client waits for each answer, so a sync covers at most one request of each. */
    boolean isDurable(final Demand demand) {
        final long requests = extents / demand.extents();
        return requests > 0 && records >= requests && syncs * demand.clients() >= requests;
    }
}

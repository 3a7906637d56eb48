package io.stowage.bench.load;

import java.util.concurrent.TimeUnit;

/**
 * The results of one measurement interval, with the same fields as the peers' JSON.
 *
 * @param extents the extents placed on three distinct nodes and acknowledged.
 * @param records the log records written, as counted by the system.
 * @param syncs the log syncs, as counted by the system.
 */
record Turn(long extents, long elapsedNs, long records, long syncs) {
    double extentsPerSecond() {
        return extents * (double) TimeUnit.SECONDS.toNanos(1) / elapsedNs;
    }

    /**
     * Returns whether at least one request was answered, with enough log records and syncs for every reply to be
     * durable. Clients wait for each reply, so a sync covers at most one request per client.
     */
    boolean isDurable(final Demand demand) {
        final long requests = extents / demand.extents();
        return requests > 0 && records >= requests && syncs * demand.clients() >= requests;
    }
}

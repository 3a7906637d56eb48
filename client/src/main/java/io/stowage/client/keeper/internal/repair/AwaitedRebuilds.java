package io.stowage.client.keeper.internal.repair;

import io.stowage.client.keeper.internal.cluster.Lease;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

/**
 * The replicas for whose replacement a write waits, at most one of each extent. They are rebuilt on another chunk,
 * although their own is not lost. A current one stays current until the copy is saved.
 */
@SuppressWarnings("doclint:missing")
public final class AwaitedRebuilds {
    private final RepairJobs jobs;
    private final Lease lease;
    private final Map<Long, Integer> chunksByExtent = new HashMap<>();

    public AwaitedRebuilds(final RepairJobs jobs, final Lease lease) {
        this.jobs = jobs;
        this.lease = lease;
    }

    /** Names the chunk of the replica to replace, or 0 for none. A copy that has started is finished in any case. */
    public void set(final long extent, final int chunk) {
        final Integer before = chunk == 0 ? chunksByExtent.remove(extent) : chunksByExtent.put(extent, chunk);
        if (Objects.requireNonNullElse(before, 0) != chunk) {
            jobs.review(extent, lease.nowNs());
        }
    }

    /** Returns 0 if no write of the extent waits for a rebuild. */
    int chunkOf(final long extent) {
        return chunksByExtent.getOrDefault(extent, 0);
    }
}

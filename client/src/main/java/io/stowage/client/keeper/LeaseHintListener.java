package io.stowage.client.keeper;

/**
 * Receives the server's advice on which chunks should own leases, that is, serve the I/O of extents. Called from
 * {@link ExtentKeeper#poll}.
 */
@FunctionalInterface
public interface LeaseHintListener {
    /**
     * Called when a chunk should give up its leases (stop serving the I/O of extents), or may own leases again. At
     * startup, it is called for each chunk that should own none.
     *
     * @param chunk the chunk id.
     * @param mayOwn if false, move the chunk's leases to the chunks that {@link ExtentKeeper#leaseOwners} ranks first.
     */
    void onLeaseHint(int chunk, boolean mayOwn);
}

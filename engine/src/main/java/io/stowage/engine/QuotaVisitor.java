package io.stowage.engine;

/** Receives the quotas of extent managers: how many operations they may run concurrently without a reservation. */
@FunctionalInterface
public interface QuotaVisitor {
    /**
     * Receives one limit on an extent manager's concurrent operations.
     *
     * @param chunk the ID of the chunk that serves the I/O, or 0 for a cluster-wide quota.
     * @param bound the most operations that it can be running, whichever allowance it last received.
     * @param allowance its latest limit, which it may not have received yet.
     */
    void onQuota(int em, int kind, int chunk, int bound, int allowance);
}

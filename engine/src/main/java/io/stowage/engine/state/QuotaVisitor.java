package io.stowage.engine.state;

/** Receives the quotas of extent managers: how many operations they may run concurrently without a reservation. */
@FunctionalInterface
public interface QuotaVisitor {
    /**
     * Receives the limit on how many operations of one {@code kind} extent manager {@code em} may run concurrently.
     *
     * @param chunk the ID of the chunk that serves the I/O, or 0 for a cluster-wide limit.
     * @param bound the most operations that it can be running, allowing for an earlier, higher limit.
     * @param allowance its latest limit, which it may not have received yet.
     */
    void onQuota(int em, int kind, int chunk, int bound, int allowance);
}

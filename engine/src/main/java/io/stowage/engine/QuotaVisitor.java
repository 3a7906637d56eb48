package io.stowage.engine;

/** Is told what extent managers may run without a reservation. */
@FunctionalInterface
public interface QuotaVisitor {
    /**
     * What one of them may run.
     *
     * @param chunk     id of the lease owner; 0: the whole cluster.
     * @param bound     the most that it may be running, whatever it has heard.
     * @param allowance that it has, or will have heard of.
     */
    void onQuota(int em, int kind, int chunk, int bound, int allowance);
}

package io.stowage.client.keeper.internal.replicas;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Remembers for how long each disk and each failure domain has held up writes. The writes of all extents share this, so
 * that one fault does not cost each of them the whole wait.
 */
final class WriteDelays {
    private static final long FAILURE_KEPT_NS = TimeUnit.MINUTES.toNanos(1);
    private static final long WAIT_KEPT_NS = TimeUnit.MINUTES.toNanos(5);

    private record Failure(long sinceNs, long lastNs) {}

    private record Wait(long totalNs, long lastNs) {}

    private final Map<Integer, Failure> failuresByChunk = new HashMap<>();
    private final Map<Long, Wait> waitsByDomain = new HashMap<>();

    /** Notes that a write lacks a chunk's answer, and has been failing since a time. Returns for how long the chunk has. */
    long onFailed(final int chunk, final long sinceNs, final long nowNs) {
        final Failure before = failuresByChunk.get(chunk);
        final long firstNs =
                before != null && nowNs - before.lastNs < FAILURE_KEPT_NS ? Math.min(before.sinceNs, sinceNs) : sinceNs;
        failuresByChunk.put(chunk, new Failure(firstNs, nowNs));
        return nowNs - firstNs;
    }

    /** Notes that a chunk has answered the repetition of a write. */
    void onAnswered(final int chunk) {
        failuresByChunk.remove(chunk);
    }

    /**
     * Notes that a write has waited since a time for a rebuild in place of a domain's replica. Returns for how long in
     * all any write has. Waits that overlap count once.
     */
    long onWaiting(final long domain, final long sinceNs, final long nowNs) {
        final Wait before = waitsByDomain.get(domain);
        final long totalNs = before != null && nowNs - before.lastNs < WAIT_KEPT_NS
                ? before.totalNs + nowNs - Math.max(before.lastNs, sinceNs)
                : nowNs - sinceNs;
        waitsByDomain.put(domain, new Wait(totalNs, nowNs));
        return totalNs;
    }
}

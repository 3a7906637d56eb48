package io.stowage.client.space;

import io.stowage.client.space.internal.FreeRequest;
import org.agrona.collections.LongArrayQueue;

/**
 * Releases the space of failed copies that no report covers yet. Otherwise every attempt of a copy that keeps failing
 * would stay reserved until the next report, and its destination would look full.
 *
 * <p>One release is in flight at a time, so a burst of failures takes few messages and leaves the request table to the
 * application. A release is never repeated. If it is lost, the next report frees the space.
 */
final class FailedCopies {
    private static final long NONE = 0;

    private final ExtentLedger ledger;
    private final RequestTable requests;
    private final RequestStates states;

    // The failures in the order of their occurrence, with one entry in each queue.
    private final LongArrayQueue versions = new LongArrayQueue();
    private final LongArrayQueue spaceClasses = new LongArrayQueue();
    private final LongArrayQueue segmentSizes = new LongArrayQueue();
    private final LongArrayQueue chunks = new LongArrayQueue();

    private long awaitedCorrelationId = NONE;

    FailedCopies(final ExtentLedger ledger, final RequestTable requests, final RequestStates states) {
        this.ledger = ledger;
        this.requests = requests;
        this.states = states;
    }

    /** Adds a failed copy that the ledger has dropped. If a report covers its version, a delta releases it instead. */
    void add(final long version, final int chunk, final int spaceClass, final long segmentBytes) {
        if (ledger.isOpen(version)) {
            versions.addLong(version);
            spaceClasses.addLong(spaceClass);
            segmentSizes.addLong(segmentBytes);
            chunks.addLong(chunk);
        }
    }

    /** Sends the oldest failures that have the same version, class and size. Returns the amount of work done. */
    int poll(final long nowNs) {
        if (versions.isEmpty()
                || (awaitedCorrelationId != NONE && requests.find(awaitedCorrelationId) != RequestTable.NONE)) {
            return 0;
        }
        final long version = versions.peekLong();
        final long spaceClass = spaceClasses.peekLong();
        final long segmentBytes = segmentSizes.peekLong();
        final int most = Math.min(versions.size(), FreeRequest.maxChunks(states.maxFrameLength()));
        final int[] ids = states.frees().idsFor(most);
        int count = 0;
        while (count < most
                && versions.peekLong() == version
                && spaceClasses.peekLong() == spaceClass
                && segmentSizes.peekLong() == segmentBytes) {
            versions.pollLong();
            spaceClasses.pollLong();
            segmentSizes.pollLong();
            ids[count++] = (int) chunks.pollLong();
        }
        if (ledger.isOpen(version)) {
            final long code = states.frees().releaseCopies(version, (int) spaceClass, segmentBytes, ids, count, nowNs);
            awaitedCorrelationId = Math.max(NONE, code);
        }
        return 1;
    }
}

package io.stowage.server.cluster.datagram;

import java.util.function.IntSupplier;
import org.agrona.concurrent.NanoClock;

/**
 * Gives a queue up to half of its thread's time. A fixed count per duty cycle would starve it behind expensive entries,
 * such as large reports, and no limit would let one client starve the log.
 */
final class FairTurn {
    private static final long OVERDUE_NS = 100_000_000;

    private final IntSupplier poll;
    private final int fullBatch;
    private final NanoClock clock;
    private long endedNs;

    FairTurn(final IntSupplier poll, final int fullBatch, final NanoClock clock) {
        this.poll = poll;
        this.fullBatch = fullBatch;
        this.clock = clock;
        endedNs = clock.nanoTime();
    }

    boolean isOverdue(final long nowNs) {
        return nowNs - endedNs >= OVERDUE_NS;
    }

    /** Polls while batches are full, for as long as the queue has waited, up to a second. Returns the work count. */
    int take() {
        final long nowNs = clock.nanoTime();
        final long deadlineNs = nowNs + Math.min(nowNs - endedNs, 10 * OVERDUE_NS);
        int total = 0;
        int count;
        do {
            count = poll.getAsInt();
            total += count;
            endedNs = total > 0 ? clock.nanoTime() : nowNs;
        } while (count == fullBatch && endedNs - deadlineNs < 0);
        return total;
    }
}

package io.stowage.client.keeper.internal.basics;

import io.stowage.client.keeper.KeeperCounter;
import java.util.concurrent.atomic.AtomicLongArray;

/** The values behind {@code KeeperCounters}. The keeper's thread changes them, and any thread may read them. */
@SuppressWarnings("doclint:missing")
public final class CounterValues {
    private final AtomicLongArray values = new AtomicLongArray(KeeperCounter.values().length);

    public long get(final KeeperCounter counter) {
        return values.getAcquire(counter.ordinal());
    }

    public void increment(final KeeperCounter counter) {
        add(counter, 1);
    }

    public void set(final KeeperCounter counter, final long value) {
        values.setRelease(counter.ordinal(), value);
    }

    public void onCopyEnded(final boolean isSaved, final boolean isCancelled, final long bytes) {
        if (isSaved) {
            increment(KeeperCounter.COPIES_FINISHED);
            add(KeeperCounter.COPIES_FINISHED_BYTES, bytes);
        } else if (isCancelled) {
            increment(KeeperCounter.COPIES_CANCELLED);
            add(KeeperCounter.COPIES_CANCELLED_BYTES, bytes);
        } else {
            increment(KeeperCounter.COPIES_FAILED);
            add(KeeperCounter.COPIES_FAILED_BYTES, bytes);
        }
    }

    /** Needs no atomic addition, because one thread at a time uses the keeper. */
    private void add(final KeeperCounter counter, final long amount) {
        values.setRelease(counter.ordinal(), values.getPlain(counter.ordinal()) + amount);
    }
}

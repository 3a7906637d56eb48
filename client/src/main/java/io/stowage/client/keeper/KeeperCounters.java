package io.stowage.client.keeper;

import io.stowage.client.keeper.internal.basics.CounterValues;

/** The totals of one keeper since its start. Any thread may read them without a lock, also after the keeper is closed. */
public final class KeeperCounters {
    private final CounterValues values;

    KeeperCounters(final CounterValues values) {
        this.values = values;
    }

    /**
     * {@return the current value of a counter} Only {@link KeeperCounter#QUEUED_BYTES} can decrease.
     *
     * @param counter the counter to read.
     */
    public long get(final KeeperCounter counter) {
        return values.get(counter);
    }
}

package io.stowage.server.admin;

import io.aeron.Aeron;
import io.stowage.server.session.Refusals;
import java.util.concurrent.atomic.AtomicLongArray;
import org.agrona.concurrent.status.AtomicCounter;

/**
 * The server's counters, allocated at its Aeron client. Written by the server's thread only; anybody may read them, at any time: what is read here is a copy, for Aeron's own
 * goes with its client, and whoever reads it then takes the whole process down.
 */
public final class ServerCounters {
    private static final ServerCounter[] ALL = ServerCounter.values();

    private final AtomicCounter[] counters = new AtomicCounter[ALL.length];
    private final AtomicLongArray values = new AtomicLongArray(ALL.length);

    /** Allocates all counters. */
    public ServerCounters(final Aeron aeron) {
        for (final ServerCounter counter : ALL) {
            counters[counter.ordinal()] = aeron.addCounter(counter.typeId(), counter.label());
        }
    }

    /** Counts one more. */
    public void increment(final ServerCounter counter) {
        set(counter, get(counter) + 1);
    }

    /** Sets those of refused handshakes. */
    public void set(final Refusals refusals) {
        set(ServerCounter.SESSIONS_REFUSED, refusals.count());
        set(ServerCounter.SECRETS_REFUSED, refusals.secretCount());
    }

    /** Reads a counter. */
    public long get(final ServerCounter counter) {
        return values.getAcquire(counter.ordinal());
    }

    /** Sets a counter. */
    public void set(final ServerCounter counter, final long value) {
        values.setRelease(counter.ordinal(), value);
        counters[counter.ordinal()].setRelease(value);
    }
}

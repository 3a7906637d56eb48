package io.stowage.server.admin;

import io.aeron.Aeron;
import io.stowage.server.session.Refusals;
import java.util.concurrent.atomic.AtomicLongArray;
import org.agrona.concurrent.status.AtomicCounter;

/**
 * The server's Aeron counters. Only the server thread writes them, but any thread may read them at any time. Reads use
 * a heap copy, because reading an Aeron counter after its client has closed would crash the process.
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

    public void increment(final ServerCounter counter) {
        set(counter, get(counter) + 1);
    }

    /** Updates the counters of refused handshakes. */
    public void set(final Refusals refusals) {
        set(ServerCounter.SESSIONS_REFUSED, refusals.count());
        set(ServerCounter.SECRETS_REFUSED, refusals.secretCount());
    }

    public long get(final ServerCounter counter) {
        return values.getAcquire(counter.ordinal());
    }

    public void set(final ServerCounter counter, final long value) {
        values.setRelease(counter.ordinal(), value);
        counters[counter.ordinal()].setRelease(value);
    }
}

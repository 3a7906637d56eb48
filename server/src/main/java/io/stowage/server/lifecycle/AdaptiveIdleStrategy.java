package io.stowage.server.lifecycle;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.IdleStrategy;

/**
 * An idle strategy that parks briefly while requests keep arriving, and longer once the server is quiet, to save CPU
 * time.
 *
 * <p>It backs off to 0.1 ms at first, and to almost 1 ms after a period without work. That period is about a
 * millisecond after an isolated message such as a heartbeat, and doubles with each message that arrives within it, up
 * to a few dozen milliseconds. While no client has a session, the park time keeps doubling up to 10 ms, which delays
 * only new connections. Not thread-safe.
 */
public final class AdaptiveIdleStrategy implements IdleStrategy {
    private static final long MAX_SPINS = 10;
    private static final long MAX_YIELDS = 20;
    private static final long MIN_PARK_NS = TimeUnit.MICROSECONDS.toNanos(1);
    private static final long MAX_PARK_NS = TimeUnit.MICROSECONDS.toNanos(100);

    /**
     * The park time while the server is quiet. Including the kernel's wake-up latency, the first request after a pause
     * is then read within a millisecond.
     */
    private static final long QUIET_PARK_NS = TimeUnit.MICROSECONDS.toNanos(900);

    /**
     * The longest park while there are no sessions. Shorter than the time for which the datagram listener polls for a
     * reply before it sleeps.
     */
    private static final long NO_SESSIONS_PARK_NS = TimeUnit.MILLISECONDS.toNanos(10);

    /** The minimum number of idle cycles before the server counts as quiet. The first of them spin and yield. */
    private static final int MIN_IDLE_CYCLES = 40;

    private static final int MAX_IDLE_CYCLES = 400;

    private final BackoffIdleStrategy backoff =
            new BackoffIdleStrategy(MAX_SPINS, MAX_YIELDS, MIN_PARK_NS, MAX_PARK_NS);
    private final BooleanSupplier hasNoSessions;

    private long parkNs = QUIET_PARK_NS;
    private int idleCycles;
    private int quietAfter = MIN_IDLE_CYCLES;

    public AdaptiveIdleStrategy(final BooleanSupplier hasNoSessions) {
        this.hasNoSessions = hasNoSessions;
    }

    @Override
    public void idle(final int workCount) {
        if (workCount > 0) {
            reset();
        } else {
            idle();
        }
    }

    @Override
    public void idle() {
        if (isQuiet()) {
            LockSupport.parkNanos(nextParkNs());
        } else {
            idleCycles++;
            backoff.idle();
        }
    }

    /** Returns whether there has been no work for so long that a longer park is unlikely to delay a client. */
    boolean isQuiet() {
        return idleCycles >= quietAfter;
    }

    /**
     * Returns the next park time while the server is quiet: 0.9 ms or, while no client has a session, twice the
     * previous time, up to 10 ms.
     */
    long nextParkNs() {
        parkNs = hasNoSessions.getAsBoolean() ? Math.min(2 * parkNs, NO_SESSIONS_PARK_NS) : QUIET_PARK_NS;
        return parkNs;
    }

    @Override
    public void reset() {
        parkNs = QUIET_PARK_NS;
        if (isQuiet()) {
            quietAfter = MIN_IDLE_CYCLES;
        } else if (idleCycles > MAX_SPINS) {
            quietAfter = Math.min(quietAfter * 2, MAX_IDLE_CYCLES);
        }
        idleCycles = 0;
        backoff.reset();
    }

    @Override
    public String alias() {
        return "quiet";
    }
}

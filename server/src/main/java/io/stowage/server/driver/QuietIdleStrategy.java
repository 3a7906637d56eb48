package io.stowage.server.driver;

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
public final class QuietIdleStrategy implements IdleStrategy {
    private static final long MAX_SPINS = 10;
    private static final long MAX_YIELDS = 20;
    private static final long MIN_PARK_NS = TimeUnit.MICROSECONDS.toNanos(1);
    private static final long MAX_PARK_NS = TimeUnit.MICROSECONDS.toNanos(100);

    /**
     * Chosen so that, including the kernel's wake-up latency, the first request after a pause is read within a
     * millisecond.
     */
    private static final long QUIET_PARK_NS = TimeUnit.MICROSECONDS.toNanos(900);

    /**
     * The longest park while there are no sessions. Shorter than the time for which the datagram listener polls for a
     * reply before it sleeps.
     */
    private static final long DESERTED_PARK_NS = TimeUnit.MILLISECONDS.toNanos(10);

    /** The minimum number of idle cycles before the server counts as quiet. The first of them spin and yield. */
    private static final int LEAST_TURNS = 40;

    private static final int MOST_TURNS = 400;

    private final BackoffIdleStrategy backoff =
            new BackoffIdleStrategy(MAX_SPINS, MAX_YIELDS, MIN_PARK_NS, MAX_PARK_NS);
    private final BooleanSupplier isDeserted;

    private long parkNs = QUIET_PARK_NS;
    private int idleTurns;
    private int quietAfter = LEAST_TURNS;

    public QuietIdleStrategy(final BooleanSupplier isDeserted) {
        this.isDeserted = isDeserted;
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
            idleTurns++;
            backoff.idle();
        }
    }

    /** Returns whether there has been no work for so long that a longer park is unlikely to delay a client. */
    boolean isQuiet() {
        return idleTurns >= quietAfter;
    }

    /** Returns the next park time while the server is quiet. */
    long nextParkNs() {
        parkNs = isDeserted.getAsBoolean() ? Math.min(2 * parkNs, DESERTED_PARK_NS) : QUIET_PARK_NS;
        return parkNs;
    }

    @Override
    public void reset() {
        parkNs = QUIET_PARK_NS;
        if (isQuiet()) {
            quietAfter = LEAST_TURNS;
        } else if (idleTurns > MAX_SPINS) {
            quietAfter = Math.min(quietAfter * 2, MOST_TURNS);
        }
        idleTurns = 0;
        backoff.reset();
    }

    @Override
    public String alias() {
        return "quiet";
    }
}

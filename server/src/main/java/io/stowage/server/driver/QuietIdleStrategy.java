package io.stowage.server.driver;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.IdleStrategy;

/**
 * Backs off to a tenth of a millisecond, so that whoever asks again and again waits no longer than that; and to nearly a whole one once nobody has asked for
 * a while, so that an idle server leaves the processor alone. The while is a millisecond after something that came alone, as the heartbeats of many clients do, and doubles with
 * each thing that comes within it, up to some dozens. While no client has a session, pauses go on doubling up to 10 milliseconds: only who connects can wait then.
 * Not thread-safe.
 */
public final class QuietIdleStrategy implements IdleStrategy {
    private static final long MAX_SPINS = 10;
    private static final long MAX_YIELDS = 20;
    private static final long MIN_PARK_NS = TimeUnit.MICROSECONDS.toNanos(1);
    private static final long MAX_PARK_NS = TimeUnit.MICROSECONDS.toNanos(100);

    /** With what the kernel adds, the first request after a pause is taken within a millisecond. */
    private static final long QUIET_PARK_NS = TimeUnit.MICROSECONDS.toNanos(900);

    /** Less than the datagram door waits for an answer before it rests itself. */
    private static final long DESERTED_PARK_NS = TimeUnit.MILLISECONDS.toNanos(10);

    /** Turns without work: the first ones spin and yield. */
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

    /** Whether there was nothing to do for so long that nobody is likely to wait. */
    boolean isQuiet() {
        return idleTurns >= quietAfter;
    }

    /** The next pause, once it is quiet. */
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

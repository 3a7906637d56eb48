package io.stowage.server.cluster.start;

import io.aeron.cluster.service.ClusterClock;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.EpochClock;
import org.agrona.concurrent.NanoClock;

/**
 * The cluster clock, in epoch milliseconds, which converges on the system clock without ever stepping. Aeron Cluster
 * measures heartbeat and session timeouts with this clock, so a step by an operator or NTP would cause elections, end
 * all sessions, or stop a leader's heartbeats. It follows the monotonic clock, up to 10 % faster or slower until it
 * matches the system clock. Thread-safe.
 */
final class SlewingClock implements ClusterClock {
    /** Limits the correction towards the system clock to the elapsed time divided by this, that is to 10 %. */
    private static final long SLEW_SHARE = 10;

    private final EpochClock epochClock;
    private final NanoClock nanoClock;
    private long lastNs;
    private long timeNs;

    /** Creates a clock that starts at the system time. */
    SlewingClock(final EpochClock epochClock, final NanoClock nanoClock) {
        this.epochClock = epochClock;
        this.nanoClock = nanoClock;
        lastNs = nanoClock.nanoTime();
        timeNs = TimeUnit.MILLISECONDS.toNanos(epochClock.time());
    }

    @Override
    public synchronized long time() {
        final long nowNs = nanoClock.nanoTime();
        final long passedNs = nowNs - lastNs;
        final long most = passedNs / SLEW_SHARE;
        if (most > 0) {
            final long behindNs = TimeUnit.MILLISECONDS.toNanos(epochClock.time()) - timeNs - passedNs;
            lastNs = nowNs;
            timeNs += passedNs + Math.clamp(behindNs, -most, most);
        }
        return TimeUnit.NANOSECONDS.toMillis(timeNs);
    }
}

package io.stowage.server.cluster.start;

import io.aeron.cluster.service.ClusterClock;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.EpochClock;
import org.agrona.concurrent.NanoClock;

/**
 * The cluster's time, in milliseconds since 1970: it follows the machine's clock, but never jumps with it. Aeron Cluster measures by its
 * clock when a leader was last heard of and when a session ends, so that a clock that an operator or NTP sets would cause elections and end
 * all sessions, or silence a leader. This one runs by the monotonic clock, up to a tenth faster or slower until it agrees with the
 * machine's again. Thread-safe.
 */
final class SlewingClock implements ClusterClock {
    /** What is corrected of a difference: at most this part of the time that has passed. */
    private static final long SLEW_SHARE = 10;

    private final EpochClock epochClock;
    private final NanoClock nanoClock;
    private long lastNs;
    private long timeNs;

    /** Begins with the machine's time. */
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

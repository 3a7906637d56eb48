package io.stowage.client.keeper.internal.cluster;

import io.stowage.client.keeper.internal.basics.KeeperSettings;
import io.stowage.client.space.internal.KeeperChannel;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether this keeper may act as the extent manager now. A standby can take over from a frozen process before
 * the lease expires, so after a gap between polls the keeper first waits for the server. Only writes go on without its answer.
 */
@SuppressWarnings("doclint:missing")
public final class Lease {
    private static final long GAP_NS = TimeUnit.SECONDS.toNanos(2);
    private static final long MAX_WAIT_NS = TimeUnit.SECONDS.toNanos(5);

    private final KeeperSettings settings;
    private @Nullable KeeperChannel channel;
    private boolean hasTime;
    private long createdAtNs;
    private long polledAtNs;
    private long resumedAtNs;
    private boolean isResuming;

    /** When the wait for the server began, moved on by further gaps, so that only running time counts. */
    private long waitingSinceNs;

    private boolean isStarted;

    public Lease(final KeeperSettings settings) {
        this.settings = settings;
    }

    public void bind(final KeeperChannel newChannel) {
        channel = newChannel;
    }

    public void onPoll(final long nowNs) {
        isPaused(nowNs);
        polledAtNs = nowNs;
    }

    public void onStarted() {
        isStarted = true;
    }

    /** Returns whether the table is accepted, and the wait for the first listings of the disks has ended. */
    public boolean isStarted() {
        return isStarted;
    }

    /** Returns false for a bounded time at startup and after a gap, whether or not the server is reachable. */
    public boolean admitsWrites() {
        final long nowNs = nowNs();
        return !isPaused(nowNs) && (isStarted || nowNs - createdAtNs >= settings.startupWaitNs);
    }

    /** Returns whether running copies must end, which also releases the writes that wait for them. */
    public boolean isExpired() {
        final long nowNs = nowNs();
        return (!isPaused(nowNs) && isResuming)
                || !Objects.requireNonNull(channel).hasLease(nowNs);
    }

    /** Sends a heartbeat soon, and returns the time to pass to {@link #isConfirmedSince}. */
    public long requestConfirmation() {
        Objects.requireNonNull(channel).requestHeartbeat();
        return nowNs();
    }

    /** Returns whether the server has confirmed after this time that no other keeper has taken over. */
    public boolean isConfirmedSince(final long timeNs) {
        return Objects.requireNonNull(channel).isAnsweredSince(timeNs);
    }

    public boolean isHeld() {
        return isStarted && !isExpired() && !isResuming;
    }

    /** Reads the clock if there is one, because a call to the table may have blocked since the poll began. */
    public long nowNs() {
        return settings.clock == null ? polledAtNs : settings.clock.nanoTime();
    }

    private boolean isPaused(final long nowNs) {
        final KeeperChannel server = Objects.requireNonNull(channel);
        if (!hasTime) {
            hasTime = true;
            createdAtNs = nowNs;
            polledAtNs = nowNs;
        } else if (nowNs - polledAtNs >= GAP_NS) {
            waitingSinceNs = isResuming ? waitingSinceNs + (nowNs - polledAtNs - GAP_NS / 2) : nowNs;
            isResuming = true;
            resumedAtNs = nowNs;
            polledAtNs = nowNs;
            server.requestHeartbeat();
        }
        isResuming = isResuming && !server.isAnsweredSince(resumedAtNs);
        return isResuming && nowNs - waitingSinceNs < MAX_WAIT_NS;
    }
}

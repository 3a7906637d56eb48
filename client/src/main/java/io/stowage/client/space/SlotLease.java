package io.stowage.client.space;

import java.util.concurrent.TimeUnit;

/**
 * Stops an extent manager's copies before the server can reassign their slots (concurrency permits). The slots are
 * valid for {@code EM_SESSION_TIMEOUT_MS} after the last answered command was <em>sent</em>. The server counts from
 * when it received that command and also waits for {@code COPY_DEADLINE_MS}, so the client's lease expires first.
 *
 * <p>The local clock does not cover a restart or a suspended machine. For those cases, the server's replies identify
 * the expired copies.
 */
final class SlotLease {
    /** The minimum number of heartbeats per session timeout while slots (permits to run copies) are held. */
    private static final int HEARTBEATS_PER_TIMEOUT = 3;

    private final RunningRepositions running;
    private final CommandQuotas quotas;
    private final ExtentListener listener;

    /**
     * How long slots (permits to run copies) stay valid without a reply from the server; 0 if it never reclaims them.
     */
    private long timeoutNs;

    private long renewedAtNs;
    private boolean isValid;
    private long expiredReposition;

    SlotLease(final RunningRepositions running, final CommandQuotas quotas, final ExtentListener listener) {
        this.running = running;
        this.quotas = quotas;
        this.listener = listener;
    }

    /**
     * Renews the lease on the slots (permits to run copies) after a connect or heartbeat reply, for
     * {@code sessionTimeoutMs} from {@code sentNs}, when its request was sent. Asks the listener to stop the copies
     * with numbers up to {@code expired}.
     */
    void onReply(final long sentNs, final long sessionTimeoutMs, final long expired) {
        renew(sentNs);
        timeoutNs = TimeUnit.MILLISECONDS.toNanos(sessionTimeoutMs);
        if (expired != expiredReposition) {
            expiredReposition = expired;
            running.stopUpTo(expired, listener);
        }
    }

    /**
     * Renews the lease on the slots (permits to run copies) from {@code sentNs}, the send time of a command that the
     * server has answered, and allows moves between tiers again. If the lease had expired before {@code sentNs}, first
     * asks the listener to stop the running copies.
     */
    void renew(final long sentNs) {
        poll(sentNs);
        if (!isValid || sentNs - renewedAtNs > 0) {
            renewedAtNs = sentNs;
        }
        isValid = true;
        quotas.resume();
    }

    boolean isValid() {
        return isValid;
    }

    boolean isValidAt(final long nowNs) {
        return isValid && (timeoutNs == 0 || nowNs - renewedAtNs <= timeoutNs);
    }

    boolean isRenewedSince(final long timeNs) {
        return isValid && renewedAtNs - timeNs >= 0;
    }

    int poll(final long nowNs) {
        if (!isValid || isValidAt(nowNs)) {
            return 0;
        }
        isValid = false;
        final boolean areCommandsRunning = quotas.suspend();
        running.stopUpTo(Long.MAX_VALUE, listener);
        if (areCommandsRunning) {
            listener.onStopCommands();
        }
        return 1;
    }

    /**
     * Returns whether a heartbeat is needed to keep the slots (permits to run copies): some are held, and a third of
     * the session timeout has passed since the last renewal. Always false if the server has announced no timeout.
     */
    boolean needsRenewal(final long nowNs) {
        return timeoutNs != 0
                && nowNs - renewedAtNs >= timeoutNs / HEARTBEATS_PER_TIMEOUT
                && (running.count() > 0 || quotas.isAnyRunning());
    }

    /**
     * Returns a third of the session timeout, or 0 if none is known. This is the minimum time between heartbeats that
     * are sent only to keep the slots (permits to run copies) valid.
     */
    long renewalIntervalNs() {
        return timeoutNs / HEARTBEATS_PER_TIMEOUT;
    }
}

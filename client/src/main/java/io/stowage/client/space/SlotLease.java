package io.stowage.client.space;

import io.stowage.codecs.ConnectEmReplyDecoder;
import java.util.concurrent.TimeUnit;

/**
 * How long an extent manager may use its slots: for the server's session time after it <em>sent</em> the last command that was answered. The server counts from when it
 * took a command, which is later, and waits for the deadline of a copy too. So the application is told to stop before its slots go to others.
 *
 * <p>This clock cannot tell what happened before a restart, or while the machine was suspended. For that the server's replies name the repositions that expired.
 */
final class SlotLease {
    /** So many beats fit into the session time, at least. */
    private static final int BEATS = 3;

    private final RunningRepositions running;
    private final CommandQuotas quotas;
    private final ExtentListener listener;

    /** 0: the server takes no slots back. */
    private long timeoutNs;

    private long renewedAtNs;
    private boolean isInForce;
    private long expiredReposition;

    SlotLease(final RunningRepositions running, final CommandQuotas quotas, final ExtentListener listener) {
        this.running = running;
        this.quotas = quotas;
        this.listener = listener;
    }

    /** A connect or a heartbeat was answered; servers before 0.3 tell neither figure. */
    void onReply(final long sentNs, final long sessionTimeoutMs, final long expired) {
        final boolean isTold = sessionTimeoutMs != ConnectEmReplyDecoder.sessionTimeoutMsNullValue();
        renew(sentNs);
        timeoutNs = isTold ? TimeUnit.MILLISECONDS.toNanos(sessionTimeoutMs) : 0;
        if (isTold && expired != expiredReposition) {
            expiredReposition = expired;
            running.stopUpTo(expired, listener);
        }
    }

    /** The server took a command that was sent at this time. */
    void renew(final long sentNs) {
        poll(sentNs);
        if (!isInForce || sentNs - renewedAtNs > 0) {
            renewedAtNs = sentNs;
        }
        isInForce = true;
        quotas.resume();
    }

    int poll(final long nowNs) {
        if (!isInForce || timeoutNs == 0 || nowNs - renewedAtNs <= timeoutNs) {
            return 0;
        }
        isInForce = false;
        final boolean areCommandsRunning = quotas.suspend();
        running.stopUpTo(Long.MAX_VALUE, listener);
        if (areCommandsRunning) {
            listener.onStopCommands();
        }
        return 1;
    }

    /** Whether slots are held and a beat must leave to keep them, however seldom the application wants beats. */
    boolean isToRenew(final long nowNs) {
        return timeoutNs != 0
                && nowNs - renewedAtNs >= timeoutNs / BEATS
                && (running.count() > 0 || quotas.isAnyRunning());
    }

    /** The least time between two such beats. */
    long beatIntervalNs() {
        return timeoutNs / BEATS;
    }
}

package io.stowage.client.internal.settings;

import org.agrona.concurrent.NanoClock;

/**
 * The time limit of a connection attempt. It covers every step: finding the media driver, resolving names and opening
 * the session.
 *
 * @param atNs the expiry time, on the session's clock.
 * @param timeoutNs the configured timeout.
 * @param isPerStep whether the timeout restarts with each step. Used when no caller is blocked, because restarting the
 *     attempt would only discard its progress.
 */
@SuppressWarnings("doclint:missing")
public record Deadline(long atNs, long timeoutNs, boolean isPerStep) {
    /** The cause reported for a timeout in a step that involves only the local machine. */
    public static final String BUSY = "this machine is too busy; allow more time";

    /**
     * If a connection step starts with less than {@code timeoutNs / MIN_STEP_DIVISOR} left, a timeout is blamed on the
     * earlier steps.
     */
    private static final int MIN_STEP_DIVISOR = 10;

    public static Deadline after(final SessionSettings settings, final long timeoutNs) {
        return new Deadline(settings.nanoClock().nanoTime() + timeoutNs, timeoutNs, false);
    }

    public static Deadline perStep(final SessionSettings settings, final long timeoutNs) {
        return new Deadline(settings.nanoClock().nanoTime() + timeoutNs, timeoutNs, true);
    }

    /** Returns the deadline for a step that starts now: a fresh one if the timeout is per step, otherwise this one. */
    public Deadline ofStep(final long nowNs) {
        return isPerStep ? new Deadline(nowNs + timeoutNs, timeoutNs, true) : this;
    }

    public boolean isExpired(final NanoClock clock) {
        return isExpiredAt(clock.nanoTime());
    }

    public boolean isExpiredAt(final long nowNs) {
        return nowNs - atNs >= 0;
    }

    /** Returns whether less than a tenth of the timeout was left at the given time. */
    public boolean isNearAt(final long beganNs) {
        return atNs - beganNs < timeoutNs / MIN_STEP_DIVISOR;
    }

    /**
     * Returns the cause to report for a timeout in a step that started at {@code beganNs}. If less than a tenth of the
     * timeout was left then, it blames the earlier steps; otherwise it is {@code suspected}.
     */
    public String cause(final long beganNs, final String suspected) {
        return isNearAt(beganNs)
                ? "earlier steps used up the timeout; this machine is busy or the server is slow: allow more time"
                : suspected;
    }

    public Deadline orEarlier(final Deadline other) {
        return other.atNs - atNs < 0 ? other : this;
    }

    /** Formats the timeout for a message, as in {@code within 10000 ms}. */
    public String text() {
        return "within " + timeoutNs / 1_000_000 + " ms";
    }
}

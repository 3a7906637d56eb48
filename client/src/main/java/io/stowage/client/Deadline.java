package io.stowage.client;

import org.agrona.concurrent.NanoClock;

/**
 * When a call that connects has to end, whatever it is doing then: finding the media driver, looking up names, opening a session.
 *
 * @param atNs      by the clock of the context.
 * @param givenNs   how long the caller was ready to wait.
 * @param isPerStep whether each step has the whole time: nobody waits, and starting over would only throw away what was reached.
 */
record Deadline(long atNs, long givenNs, boolean isPerStep) {
    /** The cause where nobody but this machine can be blamed. */
    static final String BUSY = "this machine is too busy; allow more time";

    /** A step that had less than this part of the time is not why the time ran out. */
    private static final int FAIR_PART = 10;

    static Deadline after(final SessionContext context, final long givenNs) {
        return new Deadline(context.nanoClock().nanoTime() + givenNs, givenNs, false);
    }

    static Deadline perStep(final SessionContext context, final long givenNs) {
        return new Deadline(context.nanoClock().nanoTime() + givenNs, givenNs, true);
    }

    /** The deadline of a step that begins now. */
    Deadline ofStep(final long nowNs) {
        return isPerStep ? new Deadline(nowNs + givenNs, givenNs, true) : this;
    }

    boolean isOver(final NanoClock clock) {
        return isOverAt(clock.nanoTime());
    }

    boolean isOverAt(final long nowNs) {
        return nowNs - atNs >= 0;
    }

    /** Whether what began then had too little time to be blamed. */
    boolean isNearAt(final long beganNs) {
        return atNs - beganNs < givenNs / FAIR_PART;
    }

    /** Why the time ran out in a step that began then: what is suspected, if the step had a fair chance. */
    String cause(final long beganNs, final String suspected) {
        return isNearAt(beganNs)
                ? "earlier steps used up the timeout; this machine is busy or the server is slow: allow more time"
                : suspected;
    }

    Deadline orEarlier(final Deadline other) {
        return other.atNs - atNs < 0 ? other : this;
    }

    /** As in {@code within 10000 ms}. */
    String text() {
        return "within " + givenNs / 1_000_000 + " ms";
    }
}

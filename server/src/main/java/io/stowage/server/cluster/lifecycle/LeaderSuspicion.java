package io.stowage.server.cluster.lifecycle;

import java.util.concurrent.TimeUnit;

/**
 * Decides whether the process of one leader has ended. That takes a TCP port that accepted connections and now refuses
 * them, and a UDP port that answered probes and now does not. A port that has never worked proves nothing.
 */
public final class LeaderSuspicion {
    /** An ending process may accept a connection just before its listener closes, so one reconnect is not enough. */
    private static final int ATTEMPTS_PER_PERIOD = 5;

    private static final long PERIOD_NS = TimeUnit.SECONDS.toNanos(1);

    /** What the last attempt to connect has shown. */
    public enum Verdict {
        /** Only the election timeout can detect a failure. */
        UNWATCHED,
        /** The end of the process would be noticed. */
        WATCHED,
        ENDED
    }

    private Verdict verdict = Verdict.UNWATCHED;
    private long periodEndNs;
    private int attempts;

    public LeaderSuspicion(final long nowNs) {
        periodEndNs = nowNs;
    }

    public Verdict verdict() {
        return verdict;
    }

    /** An unanswered probe changes nothing here, because the process may be ending just now. */
    public void onConnected(final boolean isProbeAnswered) {
        if (isProbeAnswered) {
            verdict = Verdict.WATCHED;
        }
    }

    public void onRefused(final boolean isProbeAnswered) {
        verdict = verdict == Verdict.WATCHED && !isProbeAnswered ? Verdict.ENDED : Verdict.UNWATCHED;
    }

    /** Call if an attempt timed out, or found no route. */
    public void onUnreachable() {
        verdict = Verdict.UNWATCHED;
    }

    /** Returns how long to wait before the next attempt, and counts it. A listener may close every connection at once. */
    public long nextDelayNs(final long nowNs) {
        if (nowNs - periodEndNs >= 0) {
            periodEndNs = nowNs + PERIOD_NS;
            attempts = 0;
        }
        attempts++;
        return attempts < ATTEMPTS_PER_PERIOD ? 0 : PERIOD_NS;
    }
}

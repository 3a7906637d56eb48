package io.stowage.server.aeron;

import io.aeron.cluster.ElectionState;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Adapts the candidate timeout: it is at least four measured flushes, and doubles after each ballot that ends without a
 * leader, until one has lasted.
 *
 * <p>A ballot takes a round trip and two forced writes: with a fixed timeout below that, no leader would ever be elected.
 * Aeron's candidate waits the whole timeout for a dead member's vote, so one that has a majority gets the configured value.
 * Runs on the consensus module's thread.
 */
public final class BallotBackoff {
    public static final long LONGEST_NS = TimeUnit.SECONDS.toNanos(10);

    private static final int FLUSHES_PER_BALLOT = 4;
    private static final long STABLE_MS = 10_000;

    private final long firstNs;
    private final LongSupplier flushNs;
    private long timeoutNs;
    private long lastSinceMs;
    private ElectionState last = ElectionState.INIT;

    public BallotBackoff(final long firstNs, final LongSupplier flushNs) {
        this.firstNs = firstNs;
        this.flushNs = flushNs;
        timeoutNs = firstNs;
    }

    /** Returns the timeout for the module's context, from which the election reads it. Call after each duty cycle. */
    public long timeoutNs(final ElectionState step, final boolean hasMajority, final long nowMs) {
        if (step != last) {
            if (last == ElectionState.CLOSED && nowMs - lastSinceMs >= STABLE_MS) {
                timeoutNs = firstNs;
            }
            final long wantedNs = Math.max(
                    hasBallotFailed(step) ? 2 * timeoutNs : timeoutNs, FLUSHES_PER_BALLOT * flushNs.getAsLong());
            timeoutNs = Math.max(firstNs, Math.min(wantedNs, LONGEST_NS));
            last = step;
            lastSinceMs = nowMs;
        }
        return switch (step) {
            case CANDIDATE_BALLOT -> hasMajority ? firstNs : timeoutNs;
            // Voters that gave up before the candidate could nominate each other.
            case FOLLOWER_BALLOT -> 2 * timeoutNs;
            default -> timeoutNs;
        };
    }

    /**
     * Returns whether a ballot has just failed, for a candidate or a voter. Voters back off too, or they would give up
     * on a slow candidate and run against it.
     */
    private boolean hasBallotFailed(final ElectionState step) {
        return step == ElectionState.CANVASS
                ? last == ElectionState.CANDIDATE_BALLOT || last == ElectionState.FOLLOWER_BALLOT
                : step == ElectionState.FOLLOWER_BALLOT && last == ElectionState.CANDIDATE_BALLOT;
    }
}

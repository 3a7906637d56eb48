package io.stowage.client.keeper.internal.tiering;

import io.stowage.client.keeper.ExtentKind;
import io.stowage.client.keeper.internal.basics.DeadlineQueue;
import io.stowage.codecs.PolicyObstacle;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.agrona.collections.Int2IntCounterMap;
import org.jspecify.annotations.Nullable;

/**
 * Decides when a failed or refused conversion (a change of an extent's tier or space class) is retried, and counts the
 * refused ones. A refusal of space delays all conversions with the same cause, step, target kind and pool, so a full
 * tier costs only a few requests however many extents wait.
 */
@SuppressWarnings("doclint:missing")
public final class ConversionRetries {
    private static final long MIN_BACKOFF_NS = TimeUnit.MILLISECONDS.toNanos(250);
    private static final long MAX_BACKOFF_NS = TimeUnit.SECONDS.toNanos(8);

    /**
     * The maximum backoff after a refused change of space class within a tier. It is longer than for moves between
     * tiers, because such a refusal concerns only one extent's chunks, so each extent sends its own requests.
     */
    private static final long MAX_BACKOFF_IN_PLACE_NS = TimeUnit.MINUTES.toNanos(1);

    /**
     * The retry state of a change of tier or space class is dropped if it is not retried within this time after its
     * backoff ends.
     */
    private static final long EXPIRY_NS = TimeUnit.SECONDS.toNanos(30);

    private static final int EXPIRIES_PER_POLL = 256;
    private static final int FAILURES_TO_REPORT = 5;

    /** A transient refusal is reported only after this many in a row. */
    private static final int TRANSIENT_REFUSALS_TO_REPORT = 6;

    /**
     * The retry state after consecutive failures or refusals of a change of tier or space class.
     *
     * @param untilNs the earliest time of the next attempt.
     * @param obstacle the reason to report in health findings, or {@code NONE}.
     * @param avoided a chunk that the next reservation excludes, or 0.
     */
    private record Backoff(int tries, long untilNs, PolicyObstacle obstacle, int avoided, String reason) {}

    private record Demand(ConversionPlan.Lane lane, ExtentKind target, int pool, boolean isStrict) {}

    /** The backoff key for a refused change of space class within a tier. Such a refusal delays only this extent. */
    private record InPlace(long extent) {}

    /**
     * The counter that includes an extent whose change of tier or space class was refused: a map of counters and the
     * key in it.
     */
    private record Refused(Int2IntCounterMap counters, int key) {}

    private static final Backoff NONE = new Backoff(0, 0, PolicyObstacle.NONE, 0, "");

    /** The backoffs: after failures by extent id, after refusals by {@link Demand} or {@link InPlace}. */
    private final Map<Object, Backoff> backoffs = new HashMap<>();

    private final DeadlineQueue<Object> backoffExpiries = new DeadlineQueue<>();
    private final Map<Long, Refused> refused = new HashMap<>();
    private final DeadlineQueue<Long> refusalExpiries = new DeadlineQueue<>();
    private final Int2IntCounterMap sinksByPool = new Int2IntCounterMap(0);
    private final Int2IntCounterMap pinsByPool = new Int2IntCounterMap(0);
    private final Int2IntCounterMap othersByObstacle = new Int2IntCounterMap(0);

    /** The latest destination chunks of each extent whose change of tier or space class keeps failing. */
    private final Map<Object, List<Integer>> failing = new HashMap<>();

    /**
     * Returns whether an extent's change of tier or space class may be tried now. Returns false during the backoff
     * after its own failure, and during that after a refusal of this or an equivalent request; in the latter case the
     * extent may also be counted as refused.
     */
    boolean admit(final long extent, final ConversionPlan plan, final long nowNs) {
        final Backoff refusal = backoffs.getOrDefault(demand(extent, plan), NONE);
        if (isActive(refusal, nowNs)) {
            count(extent, plan, refusal);
            return false;
        }
        return !isActive(backoffs.getOrDefault(extent, NONE), nowNs);
    }

    /** Returns why {@link #admit} would return false, or null. Unlike that method, it counts nothing. */
    @Nullable
    String reasonToWait(final long extent, final ConversionPlan plan, final long nowNs) {
        return Stream.of(demand(extent, plan), extent)
                .map(key -> backoffs.getOrDefault(key, NONE))
                .filter(backoff -> isActive(backoff, nowNs))
                .map(Backoff::reason)
                .findFirst()
                .orElse(null);
    }

    int failures(final long extent) {
        return backoffs.getOrDefault(extent, NONE).tries;
    }

    /**
     * Returns the id of the chunk to exclude from the next attempt to move an extent between tiers, because a failed
     * attempt wrote to it; 0 if none is excluded.
     */
    int avoided(final long extent) {
        return backoffs.getOrDefault(extent, NONE).avoided;
    }

    /**
     * Starts an exponential backoff after a change of an extent's tier or space class has failed; five failures in a
     * row make it a health finding. If {@code areSuspect}, every second retry excludes one of the chunks in
     * {@code destinations}, in turn: the failure does not identify the faulty one, and there may be no alternative.
     */
    void onFailed(
            final long extent,
            final List<Integer> destinations,
            final boolean areSuspect,
            final String reason,
            final long nowNs) {
        final int tries = failures(extent) + 1;
        final int avoided = tries % 2 == 0 && areSuspect ? destinations.get((tries / 2 - 1) % destinations.size()) : 0;
        put(extent, new Backoff(tries, nowNs + backoffNs(tries, MAX_BACKOFF_NS), PolicyObstacle.NONE, avoided, reason));
        if (tries >= FAILURES_TO_REPORT && !destinations.isEmpty()) {
            failing.put(extent, destinations);
        }
    }

    /**
     * Returns the total number of extents whose change of tier or space class keeps failing, as a single entry keyed by
     * their most common destination chunk. The map is empty if there are none.
     */
    public Map<Integer, Long> failing() {
        return failing.values().stream()
                .flatMap(List::stream)
                .collect(Collectors.groupingBy(chunk -> chunk, Collectors.counting()))
                .entrySet()
                .stream()
                .max(Map.Entry.comparingByValue())
                .map(most -> Map.of(most.getKey(), (long) failing.size()))
                .orElse(Map.of());
    }

    /**
     * Starts or lengthens an exponential backoff after a change of an extent's tier or space class was refused. A move
     * between tiers shares the backoff with all equivalent moves. {@code obstacle} is counted for health findings; if
     * {@code isTransient}, only after several refusals. Returns true if that backoff had no earlier refusal.
     */
    boolean onRefused(
            final long extent,
            final ConversionPlan plan,
            final PolicyObstacle obstacle,
            final boolean isTransient,
            final String reason,
            final long nowNs) {
        final Object demand = demand(extent, plan);
        final Backoff last = backoffs.getOrDefault(demand, NONE);
        // Requests that were sent together count once.
        final int tries = last.tries + (isActive(last, nowNs) ? 0 : 1);
        final long longestNs = plan.isInPlace() ? MAX_BACKOFF_IN_PLACE_NS : MAX_BACKOFF_NS;
        final Backoff backoff = new Backoff(
                tries,
                nowNs + backoffNs(tries, longestNs),
                !isTransient || tries >= TRANSIENT_REFUSALS_TO_REPORT ? obstacle : PolicyObstacle.NONE,
                0,
                reason);
        put(demand, backoff);
        count(extent, plan, backoff);
        return last.tries == 0;
    }

    /**
     * Stops counting an extent as refused, because the server granted space for its change of tier or space class. For
     * a move between tiers, also ends the backoff that it shares with equivalent moves. Returns true only if there was
     * such a shared backoff.
     */
    boolean onGranted(final long extent, final ConversionPlan plan) {
        uncount(extent);
        return remove(demand(extent, plan)) && !plan.isInPlace();
    }

    /** Drops the retry state of an extent that has changed its tier or space class, or no longer needs to. */
    void forget(final long extent) {
        failing.remove(extent);
        remove(new InPlace(extent));
        remove(extent);
        uncount(extent);
    }

    /**
     * Returns the number of extents whose change of tier or space class is blocked for the given reason, excluding
     * those that {@link #refusedSinks} or {@link #refusedPins} counts.
     */
    int blockedBy(final PolicyObstacle obstacle) {
        return othersByObstacle.get(obstacle.value());
    }

    int refusedSinks(final int pool) {
        return sinksByPool.get(pool);
    }

    int refusedPins(final int pool) {
        return pinsByPool.get(pool);
    }

    void poll(final long nowNs) {
        int work = 0;
        for (Object key; work < EXPIRIES_PER_POLL && (key = backoffExpiries.pollDue(nowNs)) != null; work++) {
            backoffs.remove(key);
            failing.remove(key);
        }
        for (Long extent; work < EXPIRIES_PER_POLL && (extent = refusalExpiries.pollDue(nowNs)) != null; work++) {
            uncount(extent);
        }
    }

    private static Object demand(final long extent, final ConversionPlan plan) {
        return plan.isInPlace()
                ? new InPlace(extent)
                : new Demand(plan.lane(), plan.target(), plan.pool(), plan.isStrict());
    }

    private static boolean isActive(final Backoff backoff, final long nowNs) {
        return backoff.tries > 0 && nowNs - backoff.untilNs < 0;
    }

    private static long backoffNs(final int tries, final long longestNs) {
        return Math.min(longestNs, MIN_BACKOFF_NS << Math.min(tries - 1, Byte.SIZE));
    }

    private void put(final Object key, final Backoff backoff) {
        remove(key);
        backoffs.put(key, backoff);
        backoffExpiries.add(key, backoff.untilNs + EXPIRY_NS);
    }

    private boolean remove(final Object key) {
        backoffExpiries.remove(key);
        return backoffs.remove(key) != null;
    }

    private void count(final long extent, final ConversionPlan plan, final Backoff backoff) {
        uncount(extent);
        final Refused counted = backoff.obstacle == PolicyObstacle.NONE ? null : classify(plan, backoff.obstacle);
        if (counted != null) {
            refused.put(extent, counted);
            refusalExpiries.add(extent, backoff.untilNs + EXPIRY_NS);
            counted.counters.incrementAndGet(counted.key);
        }
    }

    /**
     * Returns the counter in which to count a refused change of tier or space class. Pins to the PERFORMANCE tier, and
     * moves down that the server refused, are counted by pool; the rest by obstacle. Returns null for an unpinned move
     * up that the policy does not require.
     */
    private @Nullable Refused classify(final ConversionPlan plan, final PolicyObstacle obstacle) {
        final boolean isSink = plan.step() == ConversionPlan.Step.SINK;
        if (plan.pins() || (isSink && obstacle != PolicyObstacle.SPREAD)) {
            return new Refused(isSink ? sinksByPool : pinsByPool, plan.pool());
        }
        return isSink || plan.cause() == ConversionPlan.Cause.POLICY
                ? new Refused(othersByObstacle, obstacle.value())
                : null;
    }

    private void uncount(final long extent) {
        final Refused was = refused.remove(extent);
        if (was != null) {
            refusalExpiries.remove(extent);
            was.counters.decrementAndGet(was.key);
        }
    }
}

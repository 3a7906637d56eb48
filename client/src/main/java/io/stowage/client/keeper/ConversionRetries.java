package io.stowage.client.keeper;

import io.stowage.codecs.PolicyObstacle;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.agrona.collections.Int2IntCounterMap;
import org.jspecify.annotations.Nullable;

/**
 * Decides when a conversion that failed or was refused is tried again, and counts the refused ones. A refusal of space pauses all conversions that ask for the same,
 * so a full tier costs a few requests however many extents wait.
 */
final class ConversionRetries {
    private static final long FIRST_PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(250);
    private static final long LONGEST_PAUSE_NS = TimeUnit.SECONDS.toNanos(8);

    /** A refusal in place concerns only the extent's own chunks, so each extent has to ask for itself. */
    private static final long LONGEST_PAUSE_IN_PLACE_NS = TimeUnit.MINUTES.toNanos(1);

    /** What is not tried again for so long after its pause is no longer wanted. */
    private static final long FORGOTTEN_NS = TimeUnit.SECONDS.toNanos(30);

    private static final int FORGOTTEN_PER_POLL = 256;
    private static final int FAILURES_TO_REPORT = 5;

    /** A refusal that should pass by itself counts only if it is repeated so often. */
    private static final int PASSING_REFUSALS = 6;

    /** @param avoided a chunk that the next reservation excludes; 0: none. */
    private record Pause(int tries, long untilNs, PolicyObstacle obstacle, int avoided) {}

    private record Demand(ConversionPlan.Lane lane, ExtentKind target, int pool) {}

    /** Where a refused extent is counted. */
    private record Refused(Int2IntCounterMap counters, int key) {}

    private static final Pause NONE = new Pause(0, 0, PolicyObstacle.NONE, 0);

    /** By extent id or by {@link Demand}. */
    private final Map<Object, Pause> pauses = new HashMap<>();

    private final Agenda<Object> pauseExpiries = new Agenda<>();
    private final Map<Long, Refused> refused = new HashMap<>();
    private final Agenda<Long> refusalExpiries = new Agenda<>();
    private final Int2IntCounterMap sinksByPool = new Int2IntCounterMap(0);
    private final Int2IntCounterMap pinsByPool = new Int2IntCounterMap(0);
    private final Int2IntCounterMap othersByObstacle = new Int2IntCounterMap(0);

    /** The last destinations of each extent whose conversions keep failing. */
    private final Map<Object, List<Integer>> failing = new HashMap<>();

    /** Whether a conversion may be tried now. One that a refusal holds up is counted as refused. */
    boolean admit(final long extent, final ConversionPlan plan, final long nowNs) {
        final Pause refusal = pauses.getOrDefault(demand(extent, plan), NONE);
        if (isRunning(refusal, nowNs)) {
            count(extent, plan, refusal);
            return false;
        }
        return !isRunning(pauses.getOrDefault(extent, NONE), nowNs);
    }

    int failures(final long extent) {
        return pauses.getOrDefault(extent, NONE).tries;
    }

    /** A destination of the extent's last failure that the next try avoids; 0: none. */
    int avoided(final long extent) {
        return pauses.getOrDefault(extent, NONE).avoided;
    }

    /** The failure does not say which destination is at fault, and there may be no other. So every second try avoids one, each in turn. */
    void onFailed(final long extent, final List<Integer> destinations, final boolean areSuspect, final long nowNs) {
        final int tries = failures(extent) + 1;
        final int avoided = tries % 2 == 0 && areSuspect ? destinations.get((tries / 2 - 1) % destinations.size()) : 0;
        put(extent, new Pause(tries, nowNs + pauseNs(tries, LONGEST_PAUSE_NS), PolicyObstacle.NONE, avoided));
        if (tries >= FAILURES_TO_REPORT && !destinations.isEmpty()) {
            failing.put(extent, destinations);
        }
    }

    /** The number of extents whose conversions keep failing, under their most common destination. */
    Map<Integer, Long> failing() {
        return failing.values().stream()
                .flatMap(List::stream)
                .collect(Collectors.groupingBy(chunk -> chunk, Collectors.counting()))
                .entrySet()
                .stream()
                .max(Map.Entry.comparingByValue())
                .map(most -> Map.of(most.getKey(), (long) failing.size()))
                .orElse(Map.of());
    }

    /** Returns true for the first refusal in a row. */
    boolean onRefused(
            final long extent,
            final ConversionPlan plan,
            final PolicyObstacle obstacle,
            final boolean passes,
            final long nowNs) {
        final Object demand = demand(extent, plan);
        final Pause last = pauses.getOrDefault(demand, NONE);
        // Requests that were sent together count once.
        final int tries = last.tries + (isRunning(last, nowNs) ? 0 : 1);
        final long longestNs = plan.isInPlace() ? LONGEST_PAUSE_IN_PLACE_NS : LONGEST_PAUSE_NS;
        final Pause pause = new Pause(
                tries,
                nowNs + pauseNs(tries, longestNs),
                !passes || tries >= PASSING_REFUSALS ? obstacle : PolicyObstacle.NONE,
                0);
        put(demand, pause);
        count(extent, plan, pause);
        return last.tries == 0;
    }

    /** Returns true if that ends a series of refusals. */
    boolean onGranted(final long extent, final ConversionPlan plan) {
        uncount(extent);
        return !plan.isInPlace() && remove(demand(extent, plan));
    }

    /** The extent is converted, or needs no conversion any more. */
    void forget(final long extent) {
        failing.remove(extent);
        remove(extent);
        uncount(extent);
    }

    /** Without the refused sinks and pins. */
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
        for (Object key; work < FORGOTTEN_PER_POLL && (key = pauseExpiries.next(nowNs)) != null; work++) {
            pauses.remove(key);
            failing.remove(key);
        }
        for (Long extent; work < FORGOTTEN_PER_POLL && (extent = refusalExpiries.next(nowNs)) != null; work++) {
            uncount(extent);
        }
    }

    private static Object demand(final long extent, final ConversionPlan plan) {
        return plan.isInPlace() ? (Object) extent : new Demand(plan.lane(), plan.target(), plan.pool());
    }

    private static boolean isRunning(final Pause pause, final long nowNs) {
        return pause.tries > 0 && nowNs - pause.untilNs < 0;
    }

    private static long pauseNs(final int tries, final long longestNs) {
        return Math.min(longestNs, FIRST_PAUSE_NS << Math.min(tries - 1, Byte.SIZE));
    }

    private void put(final Object key, final Pause pause) {
        remove(key);
        pauses.put(key, pause);
        pauseExpiries.add(key, pause.untilNs + FORGOTTEN_NS);
    }

    private boolean remove(final Object key) {
        pauseExpiries.remove(key);
        return pauses.remove(key) != null;
    }

    private void count(final long extent, final ConversionPlan plan, final Pause pause) {
        uncount(extent);
        final Refused counted = pause.obstacle == PolicyObstacle.NONE ? null : classify(plan, pause.obstacle);
        if (counted != null) {
            refused.put(extent, counted);
            refusalExpiries.add(extent, pause.untilNs + FORGOTTEN_NS);
            counted.counters.incrementAndGet(counted.key);
        }
    }

    /** Null for an elevation that the policy does not require. */
    private @Nullable Refused classify(final ConversionPlan plan, final PolicyObstacle obstacle) {
        final boolean isSink = plan.step() == ConversionPlan.Step.SINK;
        if (plan.pins() || (isSink && obstacle == PolicyObstacle.REFUSED)) {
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

package io.stowage.bench.curve;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.stream.IntStream;

/**
 * The due times and latencies of requests at one rate. A latency counts from the due time, so a stall is charged to every
 * request that it delays. Times are nanoseconds since the first request was due. It does not allocate until the results
 * are read. Only {@link #onReply} may be called from another thread.
 */
final class RateSchedule {
    /** A request that is this late ends the schedule as saturated. */
    static final long MAX_LAG_NS = TimeUnit.SECONDS.toNanos(4);

    /** A system has not caught up if every request of the last quarter took this long. */
    static final long BACKLOG_NS = TimeUnit.MILLISECONDS.toNanos(100);

    static final int STALLS = 8;

    private static final long SECOND_NS = TimeUnit.SECONDS.toNanos(1);
    private static final int UNANSWERED = 0;

    enum State {
        SENDING,
        /** No more requests will be sent, but some are unanswered. */
        DRAINING,
        ENDED
    }

    private final int rate;
    private final int firstMeasured;
    private final AtomicIntegerArray latenciesUs;
    private final int[] sendDelaysUs;
    private int end;
    private int sent;
    private int oldestUnanswered;

    /** The requests of the first {@code leadInSeconds} are left out of the latencies. */
    RateSchedule(final int rate, final int leadInSeconds, final int seconds) {
        this.rate = rate;
        firstMeasured = rate * leadInSeconds;
        end = firstMeasured + rate * seconds;
        latenciesUs = new AtomicIntegerArray(end);
        sendDelaysUs = new int[end];
    }

    /** Takes note of the replies so far, and gives up the remaining requests if one is too late. */
    State advance(final long nowNs) {
        while (oldestUnanswered < sent && latenciesUs.get(oldestUnanswered) != UNANSWERED) {
            oldestUnanswered++;
        }
        if (nowNs - dueNs(oldestUnanswered) >= MAX_LAG_NS) {
            end = sent;
        }
        if (sent < end) {
            return State.SENDING;
        }
        return oldestUnanswered < sent ? State.DRAINING : State.ENDED;
    }

    /** Returns the number of requests sent, which is also the number of the next one. */
    int sent() {
        return sent;
    }

    boolean isDue(final long nowNs) {
        return sent < end && nowNs >= nextDueNs();
    }

    long nextDueNs() {
        return dueNs(sent);
    }

    void onSent(final long nowNs) {
        sendDelaysUs[sent] = micros(nowNs - dueNs(sent));
        sent++;
    }

    void onReply(final int number, final long nowNs) {
        latenciesUs.set(number, Math.max(UNANSWERED + 1, micros(nowNs - dueNs(number))));
    }

    // The remaining methods require the state ENDED.

    boolean isSaturated() {
        final int lastQuarter = end - Math.ceilDiv(end - firstMeasured, 4);
        return end < latenciesUs.length()
                || IntStream.range(0, end).anyMatch(number -> latencyNs(number) >= MAX_LAG_NS)
                || IntStream.range(lastQuarter, end).allMatch(number -> latencyNs(number) >= BACKLOG_NS);
    }

    /** Returns the number of measured requests. */
    int samples() {
        return Math.max(0, sent - firstMeasured);
    }

    /** Returns the percentiles that the samples support, or none if the rate was not held. */
    Map<Percentile, Double> latenciesMs() {
        final Map<Percentile, Double> result = new EnumMap<>(Percentile.class);
        if (isSaturated()) {
            return result;
        }
        final int[] sorted =
                IntStream.range(firstMeasured, end).map(latenciesUs::get).toArray();
        Arrays.sort(sorted);
        for (final Percentile percentile : Percentile.values()) {
            if (percentile.isSupportedBy(sorted.length)) {
                result.put(percentile, sorted[percentile.index(sorted.length)] / 1e3);
            }
        }
        return result;
    }

    /**
     * Returns the slowest requests in the order of their due times, or none if the rate was not held. Each stands for all
     * requests that were due from a second before it to a second after its reply.
     *
     * @param start when the first request was due.
     */
    List<CurvePoint.Stall> stalls(final Instant start) {
        final List<CurvePoint.Stall> stalls = new ArrayList<>();
        final BitSet candidates = new BitSet();
        if (!isSaturated()) {
            candidates.set(firstMeasured, end);
        }
        while (stalls.size() < STALLS && !candidates.isEmpty()) {
            final int slowest = candidates.stream()
                    .reduce((a, b) -> latenciesUs.get(b) > latenciesUs.get(a) ? b : a)
                    .orElseThrow();
            final int delayed = (int) (latencyNs(slowest) * rate / SECOND_NS);
            candidates.clear(Math.max(0, slowest - rate), slowest + delayed + rate + 1);
            stalls.add(new CurvePoint.Stall(
                    (double) (slowest - firstMeasured) / rate,
                    start.plusNanos(dueNs(slowest)).toString(),
                    latenciesUs.get(slowest) / 1e3,
                    sendDelaysUs[slowest] / 1e3));
        }
        stalls.sort(Comparator.comparingDouble(CurvePoint.Stall::second));
        return stalls;
    }

    private long dueNs(final int number) {
        return number * SECOND_NS / rate;
    }

    private long latencyNs(final int number) {
        return TimeUnit.MICROSECONDS.toNanos(latenciesUs.get(number));
    }

    private static int micros(final long durationNs) {
        return Math.toIntExact(TimeUnit.NANOSECONDS.toMicros(durationNs));
    }
}

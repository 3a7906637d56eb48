package io.stowage.bench.curve;

import static io.stowage.bench.curve.Percentile.MAX;
import static io.stowage.bench.curve.Percentile.P50;
import static io.stowage.bench.curve.Percentile.P90;
import static io.stowage.bench.curve.Percentile.P99;
import static io.stowage.bench.curve.Percentile.P99_9;
import static io.stowage.bench.curve.Percentile.P99_99;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import java.time.Instant;
import java.util.Comparator;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.function.IntToLongFunction;
import org.junit.jupiter.api.Test;

/** Keeps schedules against a simulated system, on a simulated clock. */
class PacerTest {
    private static final long US = 1_000;
    private static final long MS = 1_000 * US;
    private static final long SECOND = 1_000 * MS;
    private static final long START_NS = -7 * SECOND;

    private record Reply(int number, long atNs) {}

    private final Queue<Reply> replies = new PriorityQueue<>(Comparator.comparingLong(Reply::atNs));
    private final Pacer pacer = new Pacer(this::now, this::sleep);
    private long nowNs = START_NS;
    private long busyUntilNs = START_NS;
    private long oversleepAtNs = Long.MAX_VALUE;
    private int sleeps;

    @Test
    void shouldGiveExactPercentilesWithoutTheLeadIn() {
        final RateSchedule schedule = new RateSchedule(10_000, 1, 10);

        // The measured requests take 1 to 100,000 microseconds, longest first.
        keep(schedule, number -> number < 10_000 ? 101 * MS : (110_000 - number) * US, Integer.MAX_VALUE);

        assertThat(schedule.samples()).isEqualTo(100_000);
        assertThat(schedule.latenciesMs())
                .isEqualTo(Map.of(P50, 50.0, P90, 90.0, P99, 99.0, P99_9, 99.9, P99_99, 99.99, MAX, 100.0));
    }

    @Test
    void shouldGiveOnlyPercentilesWithTenSamplesAboveThem() {
        assertThat(keep(new RateSchedule(999, 0, 1), _ -> MS, 1_024).latenciesMs())
                .containsOnlyKeys(P50, P90, MAX);
        assertThat(keep(new RateSchedule(1_000, 0, 1), _ -> MS, 1_024).latenciesMs())
                .containsOnlyKeys(P50, P90, P99, MAX);
    }

    @Test
    void shouldSleepOnceForEachRequest() {
        final RateSchedule schedule = new RateSchedule(100, 0, 2);

        final long elapsedNs = pacer.keep(schedule, OpenLoopClient.idle(pacer::onReply));

        assertThat(elapsedNs).isEqualTo(2 * SECOND);
        assertThat(sleeps).isEqualTo(200);
    }

    @Test
    void shouldChargeAStallToTheRequestsThatAFullWindowHeldBack() {
        final RateSchedule schedule = new RateSchedule(1_000, 0, 10);

        keep(schedule, number -> queued(number == 2_000 ? 500 * MS : US), 16);

        assertThat(schedule.isSaturated()).isFalse();
        assertThat(schedule.latenciesMs().get(P99)).isGreaterThanOrEqualTo(400);
    }

    @Test
    void shouldListEachStallOnceAndTellWhetherTheSenderWasLate() {
        final RateSchedule schedule = new RateSchedule(1_000, 1, 60);
        oversleepAtNs = START_NS + 51 * SECOND;
        final Map<Integer, Long> stalls = Map.of(3_500, 70 * MS, 33_500, 2_500 * MS);

        keep(schedule, number -> queued(stalls.getOrDefault(number, 100 * US)), Integer.MAX_VALUE);

        assertThat(schedule.stalls(Instant.EPOCH))
                .hasSize(RateSchedule.STALLS)
                .filteredOn(stall -> stall.latencyMs() > 1)
                .extracting("second", "time", "latencyMs", "sentLateMs")
                .containsExactly(
                        tuple(2.5, "1970-01-01T00:00:03.500Z", 70.0, 0.0),
                        tuple(32.5, "1970-01-01T00:00:33.500Z", 2_500.0, 0.0),
                        tuple(50.0, "1970-01-01T00:00:51Z", 30.1, 30.0));
    }

    @Test
    void shouldEndEarlyIfTheSystemIsFarTooSlow() {
        final RateSchedule schedule = new RateSchedule(10_000, 1, 600);

        keep(schedule, _ -> queued(500 * US), 1_024);

        assertThat(nowNs - START_NS).isLessThan(6 * SECOND);
        assertThat(replies).isEmpty();
        assertThat(schedule.isSaturated()).isTrue();
        assertThat(schedule.latenciesMs()).isEmpty();
        assertThat(schedule.stalls(Instant.EPOCH)).isEmpty();
    }

    @Test
    void shouldCallASlowlyGrowingBacklogSaturated() {
        final RateSchedule schedule = keep(new RateSchedule(1_000, 1, 60), _ -> queued(1_010 * US), 1_024);

        assertThat(schedule.samples()).isEqualTo(60_000);
        assertThat(schedule.isSaturated()).isTrue();
    }

    @Test
    void shouldNotCallAStallAtTheEndSaturated() {
        final RateSchedule schedule =
                keep(new RateSchedule(1_000, 1, 60), number -> queued(number == 60_500 ? SECOND : US), 1_024);

        assertThat(schedule.latenciesMs()).containsEntry(MAX, 1_000.0);
    }

    @Test
    void shouldEndIfTheClientTakesNoRequest() {
        final RateSchedule schedule = keep(new RateSchedule(100, 1, 60), _ -> MS, 0);

        assertThat(nowNs - START_NS).isEqualTo(RateSchedule.MAX_LAG_NS);
        assertThat(schedule.isSaturated()).isTrue();
        assertThat(schedule.samples()).isZero();
    }

    @Test
    void shouldFailIfARequestIsNeverAnswered() {
        assertThatThrownBy(() -> pacer.keep(new RateSchedule(100, 0, 1), _ -> true))
                .hasMessageContaining("not answered within a minute");
    }

    private RateSchedule keep(final RateSchedule schedule, final IntToLongFunction latencyNs, final int window) {
        pacer.keep(
                schedule,
                number -> replies.size() < window
                        && replies.add(new Reply(number, nowNs + latencyNs.applyAsLong(number))));
        return schedule;
    }

    /** Returns the latency at a system that serves one request at a time. */
    private long queued(final long serviceNs) {
        busyUntilNs = Math.max(busyUntilNs, nowNs) + serviceNs;
        return busyUntilNs - nowNs;
    }

    private long now() {
        return nowNs;
    }

    private void sleep(final long durationNs) {
        sleeps++;
        final long wakeNs = nowNs + durationNs + (nowNs + durationNs == oversleepAtNs ? 30 * MS : 0);
        while (!replies.isEmpty() && replies.element().atNs() <= wakeNs) {
            final Reply reply = replies.remove();
            nowNs = reply.atNs();
            pacer.onReply(reply.number());
        }
        nowNs = wakeNs;
    }
}

package io.stowage.bench.latency;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.stowage.bench.harness.BenchException;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import org.agrona.concurrent.CachedNanoClock;
import org.junit.jupiter.api.Test;

class ScheduleTest {
    private static final long MS = 1_000_000;

    private final CachedNanoClock clock = new CachedNanoClock();

    @Test
    void shouldChargeAStallToEveryAllocationThatItDelayed() {
        final Schedule schedule = new Schedule(1_000, clock, number -> {
            clock.advance(number == 0 ? 100 * MS : 0);
            return CompletableFuture.completedFuture(number);
        });

        int started = 0;
        while (schedule.poll() > 0) {
            started++;
        }

        final LatencyReport.Figures figures = schedule.figures(0, 100 * MS);
        assertThat(started).isEqualTo(101);
        assertThat(figures.allocations()).isEqualTo(100);
        assertThat(figures.waited()).isZero();
        assertThat(figures.p50Ns()).isCloseTo(50 * MS, withinPercentage(1));
        assertThat(figures.maxNs()).isCloseTo(100 * MS, withinPercentage(1));
    }

    @Test
    void shouldKeepTheRateWhileAllocationsWaitAndCountThemWhenTheyWereDue() {
        final CompletableFuture<Long> reply = new CompletableFuture<>();
        final Schedule schedule = new Schedule(
                1_000, clock, number -> number == 2 || number == 3 ? reply : CompletableFuture.completedFuture(number));

        for (int i = 0; i < 10; i++) {
            assertThat(schedule.poll()).isOne();
            clock.advance(MS);
        }
        assertThat(schedule.completeUntilNs()).isEqualTo(2 * MS);
        reply.complete(0L);

        assertThat(schedule.completeUntilNs()).isEqualTo(10 * MS);
        assertThat(schedule.figures(0, 3 * MS).waited()).isOne();
        assertThat(schedule.figures(3 * MS, 10 * MS).waited()).isOne();
        assertThat(schedule.figures(3 * MS, 10 * MS).maxNs()).isCloseTo(7 * MS, withinPercentage(1));
    }

    @Test
    void shouldFailIfAnAllocationDoes() {
        final Schedule schedule =
                new Schedule(1_000, clock, _ -> CompletableFuture.failedFuture(new IOException("full")));

        schedule.poll();

        assertThatThrownBy(schedule::poll).isInstanceOf(BenchException.class).hasMessageContaining("full");
    }
}

package io.stowage.server.cluster.datagram;

import static org.assertj.core.api.Assertions.assertThat;

import org.agrona.concurrent.CachedNanoClock;
import org.junit.jupiter.api.Test;

class FairTurnTest {
    private static final long MS = 1_000_000;

    private final CachedNanoClock clock = new CachedNanoClock();
    private final FairTurn turn = new FairTurn(this::poll, 256, clock);
    private int queued;
    private long pollNs = MS;

    private int poll() {
        final int count = Math.min(queued, 256);
        queued -= count;
        clock.advance(pollNs);
        return count;
    }

    @Test
    void shouldDrainWhatArrivedDuringAnExpensiveEntry() {
        queued = 25_000;
        clock.advance(500 * MS);

        assertThat(turn.isOverdue(clock.nanoTime())).isTrue();
        assertThat(turn.take()).isEqualTo(25_000);
        assertThat(turn.isOverdue(clock.nanoTime())).isFalse();
    }

    @Test
    void shouldLeaveHalfOfTheTimeToTheLogDuringAFlood() {
        queued = Integer.MAX_VALUE;
        for (int cycle = 0; cycle < 100; cycle++) {
            clock.advance(5 * MS);
            turn.take();
        }

        assertThat(clock.nanoTime()).isEqualTo(2 * 100 * 5 * MS);
    }

    @Test
    void shouldNotCountItsOwnWorkAsWaiting() {
        queued = 10;
        pollNs = 200 * MS;

        turn.take();

        assertThat(turn.isOverdue(clock.nanoTime())).isFalse();
    }
}

package io.stowage.bench.curve;

import io.stowage.bench.harness.BenchException;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import org.agrona.concurrent.NanoClock;

/** Sends the requests of one schedule after another. It sleeps between due times, and does not allocate. */
final class Pacer {
    /** The sleep while the client's window is full, or the last replies are awaited. */
    private static final long RETRY_NS = TimeUnit.MILLISECONDS.toNanos(1);

    private static final long DRAIN_NS = TimeUnit.MINUTES.toNanos(1);

    private record Run(RateSchedule schedule, long startNs) {}

    private final NanoClock clock;
    private final LongConsumer sleepNs;
    private volatile Run current = new Run(new RateSchedule(1, 0, 0), 0);

    /** A sleep may end early. */
    Pacer(final NanoClock clock, final LongConsumer sleepNs) {
        this.clock = clock;
        this.sleepNs = sleepNs;
    }

    /** The client's listener. It may be called from any thread. */
    void onReply(final int number) {
        final Run run = current;
        run.schedule.onReply(number, clock.nanoTime() - run.startNs);
    }

    /** Starts a schedule now, and returns the nanoseconds until all requests that were sent have been answered. */
    long keep(final RateSchedule schedule, final OpenLoopClient client) {
        final long startNs = clock.nanoTime();
        current = new Run(schedule, startNs);
        while (schedule.advance(clock.nanoTime() - startNs) == RateSchedule.State.SENDING) {
            final boolean isBlocked = !sendDue(schedule, client, clock.nanoTime() - startNs);
            sleepNs.accept(isBlocked ? RETRY_NS : schedule.nextDueNs() - (clock.nanoTime() - startNs));
        }
        final long drainStartNs = clock.nanoTime();
        while (schedule.advance(clock.nanoTime() - startNs) != RateSchedule.State.ENDED) {
            if (clock.nanoTime() - drainStartNs > DRAIN_NS) {
                throw new BenchException("a request was not answered within a minute");
            }
            client.flush();
            sleepNs.accept(RETRY_NS);
        }
        return clock.nanoTime() - startNs;
    }

    /** Returns false if the client did not take all requests that are due. */
    private static boolean sendDue(final RateSchedule schedule, final OpenLoopClient client, final long nowNs) {
        while (schedule.isDue(nowNs) && client.send(schedule.sent())) {
            schedule.onSent(nowNs);
        }
        client.flush();
        return !schedule.isDue(nowNs);
    }
}

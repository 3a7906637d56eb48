package io.stowage.bench.load;

import org.HdrHistogram.Histogram;

/**
 * A load generation pattern: one command at a time, pipelined, or at a fixed rate. Each waits for all its replies. The
 * first two complete at least one reservation, even if their thread is delayed.
 */
@FunctionalInterface
public interface Loop {
    /** Generates load for the given time. */
    Sample run(Traffic traffic, long durationNs);

    /** Sends one command at a time, and records the round-trip times of reservations. */
    static Sample roundTrips(final Traffic traffic, final long durationNs) {
        final Histogram latencies = Sample.histogram();
        final long startNs = System.nanoTime();
        final long answeredBefore = traffic.received();
        long nowNs = startNs;
        while (nowNs - startNs < durationNs || latencies.getTotalCount() == 0) {
            final long sentNs = System.nanoTime();
            traffic.send();
            traffic.drain();
            nowNs = System.nanoTime();
            if (traffic.lastWasReservation()) {
                Sample.record(latencies, nowNs - sentNs);
            }
        }
        return new Sample(latencies, traffic.received() - answeredBefore, nowNs - startNs);
    }

    /** Returns a loop that sends as fast as possible with up to {@code window} commands in flight. */
    static Loop pipeline(final int window) {
        return (traffic, durationNs) -> {
            final long startNs = System.nanoTime();
            final long answeredBefore = traffic.received();
            final long grantedBefore = traffic.grantedExtents();
            long nowNs = startNs;
            while (nowNs - startNs < durationNs || traffic.grantedExtents() == grantedBefore) {
                fill(traffic, window);
                nowNs = System.nanoTime();
            }
            traffic.drain();
            return new Sample(Sample.histogram(), traffic.received() - answeredBefore, System.nanoTime() - startNs);
        };
    }

    /** Returns an open loop that sends at a fixed rate, and measures latency from when each command was due. */
    static Loop rate(final int commandsPerSecond) {
        return new RateLoop(commandsPerSecond);
    }

    /**
     * Sends commands, with up to {@code window} in flight, until at least {@code commands} are answered. Then waits for
     * the remaining replies.
     */
    static void send(final Traffic traffic, final long commands, final int window) {
        final long last = traffic.received() + commands;
        while (traffic.received() < last) {
            fill(traffic, window);
        }
        traffic.drain();
    }

    private static void fill(final Traffic traffic, final int window) {
        int work = 0;
        while (traffic.sent() - traffic.received() < window && traffic.trySend()) {
            work++;
        }
        work += traffic.poll();
        traffic.idle(work);
    }
}

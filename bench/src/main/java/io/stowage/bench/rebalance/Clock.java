package io.stowage.bench.rebalance;

import io.stowage.bench.fleet.BenchFleet;
import io.stowage.engine.local.LocalEngine;
import java.util.PriorityQueue;

/**
 * A discrete-event scheduler, in simulated milliseconds from 0. Simultaneous events run in the order in which they were
 * scheduled.
 */
final class Clock {
    private record Event(long atMs, long number, Runnable action) implements Comparable<Event> {
        @Override
        public int compareTo(final Event other) {
            return atMs == other.atMs ? Long.compare(number, other.number) : Long.compare(atMs, other.atMs);
        }
    }

    private final PriorityQueue<Event> events = new PriorityQueue<>();
    private final LocalEngine local;
    private long count;

    /** Creates a scheduler that advances this engine's clock. */
    Clock(final LocalEngine local) {
        this.local = local;
    }

    long nowMs() {
        return local.nowMs() - BenchFleet.START_MS;
    }

    void after(final long ms, final Runnable action) {
        events.add(new Event(nowMs() + ms, count++, action));
    }

    void every(final long intervalMs, final long firstMs, final Runnable action) {
        after(firstMs, () -> {
            action.run();
            every(intervalMs, intervalMs, action);
        });
    }

    void pass(final long ms) {
        final long endMs = nowMs() + ms;
        while (!events.isEmpty() && events.element().atMs <= endMs) {
            final Event event = events.remove();
            local.pass(event.atMs - nowMs());
            event.action.run();
        }
        local.pass(endMs - nowMs());
    }
}

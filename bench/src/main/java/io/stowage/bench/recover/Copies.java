package io.stowage.bench.recover;

import java.util.PriorityQueue;
import java.util.SplittableRandom;

/** A discrete-event scheduler for simulated copies, which take 8 to 12 seconds each. */
final class Copies {
    static final double COPY_SECONDS = 10;
    private static final double VARIATION = 0.2;

    /** A scheduled action. Simultaneous events run in the order in which they were scheduled. */
    private record Event(double at, long number, Runnable action) implements Comparable<Event> {
        @Override
        public int compareTo(final Event other) {
            final int byTime = Double.compare(at, other.at);
            return byTime == 0 ? Long.compare(number, other.number) : byTime;
        }
    }

    private final SplittableRandom random;
    private final PriorityQueue<Event> events = new PriorityQueue<>();
    private double now;
    private long count;

    Copies(final long seed) {
        random = new SplittableRandom(seed);
    }

    double seconds() {
        return now;
    }

    SplittableRandom random() {
        return random;
    }

    void after(final double seconds, final Runnable action) {
        events.add(new Event(now + seconds, count++, action));
    }

    /** Schedules the completion of a copy that starts now. */
    void copy(final Runnable whenDone) {
        after(COPY_SECONDS * (1 - VARIATION + 2 * VARIATION * random.nextDouble()), whenDone);
    }

    /** Advances to the next event and runs it. Returns false if none is left. */
    boolean next() {
        final Event event = events.poll();
        if (event == null) {
            return false;
        }
        now = event.at;
        event.action.run();
        return true;
    }
}

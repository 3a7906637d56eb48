package io.stowage.bench.recover;

import java.util.List;
import java.util.PriorityQueue;
import java.util.concurrent.atomic.AtomicInteger;

/** Passes messages through devices in virtual time. */
final class Timeline {
    private static final double NS_PER_SECOND = 1e9;

    /** An action that is due at a time, or when a device has served each of its messages that many bytes. */
    private record Due(double at, long number, Runnable action) implements Comparable<Due> {
        @Override
        public int compareTo(final Due other) {
            return at == other.at ? Long.compare(number, other.number) : Double.compare(at, other.at);
        }
    }

    /** Takes time to pass a message on. */
    interface Device {
        void add(long bytes, Runnable then);
    }

    /** Serves one request at a time, in the order of their arrival. */
    final class Disk implements Device {
        private final double bytesPerNs;
        private long freeAtNs;

        Disk(final double bytesPerSecond) {
            bytesPerNs = bytesPerSecond / NS_PER_SECOND;
        }

        @Override
        public void add(final long bytes, final Runnable then) {
            freeAtNs = Math.max(freeAtNs, nowNs) + (long) Math.ceil(bytes / bytesPerNs);
            after(freeAtNs - nowNs, then);
        }
    }

    /** One direction of a card. Its messages share it equally, as TCP connections do. */
    final class Link implements Device {
        private final double bytesPerNs;
        private final PriorityQueue<Due> messages = new PriorityQueue<>();
        private double servedEachBytes;
        private double movedBytes;
        private long servedUntilNs;
        private long version;

        Link(final double bytesPerSecond) {
            bytesPerNs = bytesPerSecond / NS_PER_SECOND;
        }

        double movedBytes() {
            serve();
            return movedBytes;
        }

        @Override
        public void add(final long bytes, final Runnable then) {
            serve();
            messages.add(new Due(servedEachBytes + bytes, ++count, then));
            scheduleEnd();
        }

        private void serve() {
            if (!messages.isEmpty()) {
                final double bytes = (nowNs - servedUntilNs) * bytesPerNs;
                movedBytes += bytes;
                servedEachBytes += bytes / messages.size();
            }
            servedUntilNs = nowNs;
        }

        private void scheduleEnd() {
            final long current = ++version;
            if (!messages.isEmpty()) {
                final double leftBytes = Math.max(0, messages.element().at - servedEachBytes);
                after((long) Math.ceil(leftBytes * messages.size() / bytesPerNs), () -> endFirst(current));
            }
        }

        private void endFirst(final long scheduledIn) {
            if (scheduledIn == version) {
                serve();
                final Due first = messages.remove();
                scheduleEnd();
                first.action.run();
            }
        }
    }

    private final PriorityQueue<Due> events = new PriorityQueue<>();
    private long nowNs;
    private long count;

    long nowNs() {
        return nowNs;
    }

    void after(final long delayNs, final Runnable action) {
        events.add(new Due((double) (nowNs + delayNs), ++count, action));
    }

    void pass(final List<Device> path, final long bytes, final Runnable then) {
        if (bytes == 0 || path.isEmpty()) {
            then.run();
        } else if (path.size() > 1 && path.get(0) instanceof Link out && path.get(1) instanceof Link in) {
            // A message arrives while it is still being sent.
            final AtomicInteger unfinished = new AtomicInteger(2);
            final Runnable onPassed = () -> {
                if (unfinished.decrementAndGet() == 0) {
                    pass(path.subList(2, path.size()), bytes, then);
                }
            };
            out.add(bytes, onPassed);
            in.add(bytes, onPassed);
        } else {
            path.getFirst().add(bytes, () -> pass(path.subList(1, path.size()), bytes, then));
        }
    }

    /** Runs the next event and those within {@code spanNs} after it, but none beyond the limit. */
    void advance(final long spanNs, final long limitNs) {
        final long endNs = events.isEmpty() ? limitNs : Math.min(limitNs, (long) events.element().at + spanNs);
        while (!events.isEmpty() && events.element().at <= (double) endNs) {
            final Due next = events.remove();
            nowNs = (long) next.at;
            next.action.run();
        }
        nowNs = endNs;
    }
}

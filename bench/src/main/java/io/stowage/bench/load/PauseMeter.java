package io.stowage.bench.load;

/** Records an event loop's longest pause, measured from the end of one duty cycle to the end of the next. */
final class PauseMeter implements HostThread.Duty {
    private final HostThread.Duty duty;
    private long lastNs;
    private volatile long longestNs;

    PauseMeter(final HostThread.Duty duty) {
        this.duty = duty;
    }

    @Override
    public int work() {
        final int work = duty.work();
        final long nowNs = System.nanoTime();
        if (lastNs != 0 && nowNs - lastNs > longestNs) {
            longestNs = nowNs - lastNs;
        }
        lastNs = nowNs;
        return work;
    }

    /** Returns the longest pause so far. May be called from any thread. */
    long longestNs() {
        return longestNs;
    }
}

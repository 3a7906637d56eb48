package io.stowage.probe;

import io.stowage.probe.linux.Errno;
import io.stowage.probe.linux.SchedAffinity;
import io.stowage.probe.linux.SystemCallException;
import java.io.IOException;

/**
 * Reads and sets the CPU affinity of the calling platform thread. Virtual threads are refused, because they have no
 * affinity of their own. A new thread inherits the affinity of the thread that starts it.
 */
public final class CpuAffinity {
    private CpuAffinity() {}

    /**
     * Returns the CPUs on which the calling thread may run. Unavailable on a virtual thread, or if the system call
     * fails.
     */
    public static Reading<CpuSet> allowed() {
        return ofThisThread().flatMap(thread -> ReadingSource.readingOf(() -> CpuSet.ofBits(SchedAffinity.current())));
    }

    /**
     * Returns the number of the CPU on which the calling thread is running, which may change at any time unless the
     * thread is pinned. Unavailable on a virtual thread, or if the system call fails.
     */
    public static Reading<Integer> currentCpu() {
        return ofThisThread().flatMap(thread -> ReadingSource.readingOf(SchedAffinity::currentCpu));
    }

    /**
     * Restricts the calling thread to the given CPUs.
     *
     * @param cpus at least one CPU; the kernel ignores those that are offline or outside the thread's cpuset
     * @return the thread's new affinity, or the reason why it is unchanged
     */
    public static Reading<CpuSet> pinTo(final CpuSet cpus) {
        if (cpus.count() == 0) {
            return Reading.unavailable("cannot pin a thread to no CPU; name at least one");
        }
        return ofThisThread()
                .flatMap(thread -> ReadingSource.readingOf(() -> {
                    try {
                        SchedAffinity.restrictTo(cpus.bits());
                    } catch (final SystemCallException e) {
                        // EINVAL here means that none of the CPUs is online and allowed.
                        throw e.is(Errno.EINVAL)
                                ? new IOException(
                                        "none of the CPUs " + cpus + " is online and allowed; this thread may use "
                                                + CpuSet.ofBits(SchedAffinity.current()),
                                        e)
                                : e;
                    }
                    return CpuSet.ofBits(SchedAffinity.current());
                }));
    }

    private static Reading<Thread> ofThisThread() {
        final Thread thread = Thread.currentThread();
        return thread.isVirtual()
                ? Reading.unavailable("a virtual thread has no CPU of its own; call from a platform thread")
                : Reading.measured(thread);
    }
}

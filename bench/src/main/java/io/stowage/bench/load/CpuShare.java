package io.stowage.bench.load;

import com.sun.management.OperatingSystemMXBean;
import java.lang.management.ManagementFactory;

/** Measures this process's CPU use since the object was created. */
final class CpuShare {
    private final OperatingSystemMXBean system = (OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();
    private final int processors;
    private final long cpuNs = system.getProcessCpuTime();
    private final long wallNs = System.nanoTime();

    /** Starts measuring, relative to the given number of cores. */
    CpuShare(final int processors) {
        this.processors = processors;
    }

    /** Returns the CPU use so far, where 1 means that all those cores were always busy. */
    double now() {
        return (system.getProcessCpuTime() - cpuNs) / ((double) processors * (System.nanoTime() - wallNs));
    }
}

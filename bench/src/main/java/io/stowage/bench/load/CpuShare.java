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

    /**
     * Returns this process's mean CPU use since construction, as a fraction of the number of cores given to the
     * constructor.
     */
    double now() {
        return (system.getProcessCpuTime() - cpuNs) / ((double) processors * (System.nanoTime() - wallNs));
    }
}

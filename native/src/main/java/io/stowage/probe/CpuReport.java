package io.stowage.probe;

import java.util.List;

/**
 * The machine's processors.
 *
 * @param availableCount the number of CPUs available to the JVM, after container limits
 * @param model the processor's name
 * @param online the online CPUs
 * @param isolated the CPUs isolated from the scheduler ({@code isolcpus}); may be empty
 * @param allowed the CPUs on which the probing thread may run
 * @param numaNodes the NUMA nodes, in ascending order
 */
public record CpuReport(
        int availableCount,
        Reading<String> model,
        Reading<CpuSet> online,
        Reading<CpuSet> isolated,
        Reading<CpuSet> allowed,
        Reading<List<NumaNode>> numaNodes) {
    /**
     * A NUMA node.
     *
     * @param number the kernel's node number
     * @param cpus the node's CPUs; may be empty
     */
    public record NumaNode(int number, CpuSet cpus) {}
}

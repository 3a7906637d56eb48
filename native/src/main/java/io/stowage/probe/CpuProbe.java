package io.stowage.probe;

import io.stowage.probe.CpuReport.NumaNode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Reads information about the machine's processors from sysfs and the scheduler. Stateless and thread-safe. */
public final class CpuProbe {
    private final KernelRoots roots;

    /** Creates a probe that reads the kernel's files under {@code roots}. */
    public CpuProbe(final KernelRoots roots) {
        this.roots = roots;
    }

    /** Returns a report on the processors. {@link CpuReport#allowed} is the affinity of the calling thread. */
    public CpuReport probe() {
        return new CpuReport(
                Runtime.getRuntime().availableProcessors(),
                model(),
                online(),
                isolated(),
                CpuAffinity.allowed(),
                numaNodes());
    }

    /** Returns the online CPUs. */
    public Reading<CpuSet> online() {
        return cpuList(roots.sys().resolve("devices/system/cpu/online"));
    }

    /** Returns the CPUs that are isolated from the scheduler, and so suit a pinned thread. The set may be empty. */
    public Reading<CpuSet> isolated() {
        return cpuList(roots.sys().resolve("devices/system/cpu/isolated"));
    }

    /** Returns the online NUMA nodes, in ascending order. */
    public Reading<List<NumaNode>> numaNodes() {
        final Path directory = roots.sys().resolve("devices/system/node");
        // The same list format as for CPUs.
        return cpuList(directory.resolve("online")).flatMap(numbers -> {
            final List<NumaNode> nodes = new ArrayList<>();
            for (final int number : numbers.stream().toArray()) {
                final Reading<CpuSet> cpus = cpuList(directory.resolve("node" + number + "/cpulist"));
                if (cpus instanceof Reading.Unavailable<CpuSet>(String reason)) {
                    return Reading.unavailable(reason);
                }
                cpus.toOptional().ifPresent(set -> nodes.add(new NumaNode(number, set)));
            }
            return Reading.measured(List.copyOf(nodes));
        });
    }

    /** Returns the number of the NUMA node to which a CPU belongs. */
    public Reading<Integer> numaNodeOf(final int cpu) {
        return numaNodes().flatMap(nodes -> {
            final Optional<NumaNode> node = nodes.stream()
                    .filter(candidate -> candidate.cpus().contains(cpu))
                    .findFirst();
            return node.map(found -> Reading.measured(found.number()))
                    .orElseGet(() -> Reading.unavailable("CPU " + cpu + " is in no online NUMA node"));
        });
    }

    // Returns the processor's name. On x86-64, /proc/cpuinfo has "model name". AArch64 usually has only numeric IDs, so
    // fall back to the machine's name in the device tree.
    private Reading<String> model() {
        final Path cpuInfo = roots.proc().resolve("cpuinfo");
        return ReadingSource.readingOf(() -> KernelText.contentOf(cpuInfo))
                .flatMap(text -> text.lines()
                        .filter(line -> line.startsWith("model name"))
                        .map(line -> line.substring(line.indexOf(':') + 1).strip())
                        .findFirst()
                        .map(Reading::measured)
                        .orElseGet(() -> Reading.unavailable(cpuInfo + ": names no model")))
                .or(KernelText.text(roots.sys().resolve("firmware/devicetree/base/model"))
                        .map(name -> name.replace("\0", "")));
    }

    static Reading<CpuSet> cpuList(final Path file) {
        return KernelText.possiblyBlank(file).flatMap(list -> {
            try {
                return Reading.measured(CpuSet.parse(list));
            } catch (final IllegalArgumentException e) {
                return Reading.unavailable(file + ": " + e.getMessage());
            }
        });
    }
}

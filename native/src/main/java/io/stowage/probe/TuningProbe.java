package io.stowage.probe;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Reads the kernel settings that affect latency, without changing them. Stateless and thread-safe. */
public final class TuningProbe {
    private final KernelRoots roots;

    /**
     * A state in which an idle CPU sleeps: a C-state.
     *
     * @param exitLatencyUs how long the CPU takes to wake from it
     */
    public record IdleState(String name, long exitLatencyUs) {}

    /** Creates a probe that reads the kernel's files under {@code roots}. */
    public TuningProbe(final KernelRoots roots) {
        this.roots = roots;
    }

    /** Returns a CPU's frequency governor, such as {@code powersave}. Most virtual machines have none. */
    public Reading<String> governor(final int cpu) {
        return KernelText.text(directoryOf(cpu).resolve("cpufreq/scaling_governor"));
    }

    /**
     * Returns the idle states that a CPU may enter, omitting those that are disabled or exceed a configured latency
     * limit.
     */
    public Reading<List<IdleState>> idleStates(final int cpu) {
        final Path directory = directoryOf(cpu).resolve("cpuidle");
        if (!Files.isDirectory(directory)) {
            return Reading.unavailable(directory + ": no such file or directory");
        }
        final long limitUs = Math.min(machineLatencyLimitUs(), latencyLimitUs(cpu));
        final List<IdleState> states = new ArrayList<>();
        for (int index = 0; Files.isDirectory(directory.resolve("state" + index)); index++) {
            final Path state = directory.resolve("state" + index);
            final Reading<Long> latency = KernelText.number(state.resolve("latency"));
            if (latency instanceof Reading.Unavailable<Long>(String reason)) {
                return Reading.unavailable(reason);
            }
            if (!KernelText.flag(state.resolve("disable")).orElse(false) && latency.orElse(0L) <= limitUs) {
                states.add(new IdleState(
                        KernelText.text(state.resolve("name")).orElse("state" + index), latency.orElse(0L)));
            }
        }
        return Reading.measured(List.copyOf(states));
    }

    /** Returns the logical CPUs that share a core with this one, including itself. */
    public Reading<CpuSet> siblings(final int cpu) {
        return CpuProbe.cpuList(directoryOf(cpu).resolve("topology/thread_siblings_list"));
    }

    /** Reads a numeric sysctl, such as {@code vm.max_map_count}. */
    public Reading<Long> sysctl(final String name) {
        return KernelText.number(roots.proc().resolve("sys").resolve(name.replace('.', '/')));
    }

    /**
     * Returns the defrag mode of transparent huge pages, such as {@code always} or {@code madvise}. It determines which
     * allocations stall for memory compaction.
     */
    public Reading<String> hugePageDefrag() {
        return SysfsChoice.of(roots.sys().resolve("kernel/mm/transparent_hugepage/defrag"));
    }

    /** Returns the NUMA node to which a network card is attached. */
    public Reading<Integer> numaNodeOfCard(final String name) {
        return SysfsNumaNode.of(roots, roots.sys().resolve("class/net").resolve(name));
    }

    // Returns a CPU's limit on wake-up latency, or Long.MAX_VALUE if it has none. In the file, "n/a" means that no
    // latency is allowed, and 0 means no limit.
    private long latencyLimitUs(final int cpu) {
        final Path file = directoryOf(cpu).resolve("power/pm_qos_resume_latency_us");
        if (KernelText.text(file).orElse("").equals("n/a")) {
            return 0;
        }
        final long limitUs = KernelText.number(file).orElse(0L);
        return limitUs == 0 ? Long.MAX_VALUE : limitUs;
    }

    // Reads the machine-wide limit on CPU wake-up latency that tools such as tuned set. Returns Long.MAX_VALUE if it is
    // unreadable, as it is for all but root.
    private long machineLatencyLimitUs() {
        try (InputStream limit = Files.newInputStream(roots.dev().resolve("cpu_dma_latency"))) {
            final byte[] bytes = limit.readNBytes(Integer.BYTES);
            return bytes.length < Integer.BYTES
                    ? Long.MAX_VALUE
                    : ByteBuffer.wrap(bytes).order(ByteOrder.nativeOrder()).getInt();
        } catch (final IOException unreadable) {
            return Long.MAX_VALUE;
        }
    }

    private Path directoryOf(final int cpu) {
        return roots.sys().resolve("devices/system/cpu/cpu" + cpu);
    }
}

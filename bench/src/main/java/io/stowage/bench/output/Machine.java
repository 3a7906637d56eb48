package io.stowage.bench.output;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Describes the machine that ran a benchmark.
 *
 * @param processors the number of CPUs available to the JVM.
 * @param processor the CPU model, or empty if unknown.
 * @param system the operating system and its version.
 * @param java the JVM's name and version.
 * @param loadAverage the one-minute load average, or negative if unavailable.
 */
public record Machine(int processors, String processor, String system, String java, double loadAverage) {
    private static final Path CPU_INFO = Path.of("/proc/cpuinfo");
    private static final String MODEL = "model name";

    /** Returns this machine's description with its current load average. */
    public static Machine now() {
        return new Machine(
                Runtime.getRuntime().availableProcessors(),
                processorModel(),
                System.getProperty("os.name") + ' ' + System.getProperty("os.version"),
                System.getProperty("java.vm.name") + ' ' + Runtime.version(),
                ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage());
    }

    private static String processorModel() {
        if (!Files.isReadable(CPU_INFO)) {
            return "";
        }
        try {
            for (final String line : Files.readAllLines(CPU_INFO)) {
                if (line.startsWith(MODEL)) {
                    return line.substring(line.indexOf(':') + 1).strip();
                }
            }
            return "";
        } catch (final IOException e) {
            return "";
        }
    }
}

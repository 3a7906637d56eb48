package io.stowage.bench.harness;

import io.stowage.codecs.wire.FileErrors;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/** Measures and signals child processes. */
public final class Processes {
    private static final long SIGNAL_SECONDS = 60;

    private Processes() {}

    /** Returns the CPU time of all threads, in user and kernel mode. */
    public static double cpuSeconds(final Process process) {
        return cpuSeconds(process.toHandle());
    }

    public static double cpuSeconds(final ProcessHandle process) {
        return process.info()
                        .totalCpuDuration()
                        .orElseThrow(() -> exited(process.pid()))
                        .toNanos()
                / 1e9;
    }

    /** Returns the resident set size, which includes mapped files and shared memory. */
    public static long residentBytes(final Process process) {
        return memoryBytes(process, "status", "VmRSS:");
    }

    /** Returns the proportional set size (PSS), which divides each page among its mappings. */
    public static long proportionalBytes(final Process process) {
        return memoryBytes(process, "smaps_rollup", "Pss:");
    }

    private static long memoryBytes(final Process process, final String file, final String field) {
        try (Stream<String> lines = Files.lines(Path.of("/proc/" + process.pid(), file))) {
            final String resident =
                    lines.filter(line -> line.startsWith(field)).findFirst().orElseThrow(() -> exited(process.pid()));
            return Long.parseLong(resident.replaceAll("\\D", "")) << 10;
        } catch (final IOException e) {
            throw new BenchException("cannot read the server's memory use: " + FileErrors.describe(e), e);
        }
    }

    /** Sends a signal, such as {@code STOP}. */
    public static void signal(final String name, final long pid) {
        Child.run(SIGNAL_SECONDS, List.of("/bin/sh", "-c", "kill -" + name + " " + pid));
    }

    /** Sends SIGKILL to all processes at once, and waits until they have exited. */
    public static void kill(final Collection<Process> processes) {
        processes.forEach(Process::destroyForcibly);
        processes.forEach(process -> process.onExit().join());
    }

    private static BenchException exited(final long pid) {
        return new BenchException("the server process " + pid + " has exited");
    }
}

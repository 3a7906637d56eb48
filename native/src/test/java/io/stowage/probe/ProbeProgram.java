package io.stowage.probe;

import java.lang.foreign.Arena;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Runs the probes and prints one {@code name=value} line for each reading. {@code ChildJvmTest} starts it in a JVM with
 * other options or privileges.
 */
final class ProbeProgram {
    private ProbeProgram() {}

    /** Returns a probe whose time limits are long enough that no reading is skipped on a busy machine. */
    private static NodeProbe probeWithLongTimeouts() {
        final long limitNs = TimeUnit.MINUTES.toNanos(1);
        return new NodeProbe.Context()
                .answerLimitNs(limitNs)
                .totalLimitNs(limitNs)
                .conclude();
    }

    /** Probes this machine and the directory given as the first argument. */
    @SuppressWarnings("SystemOut") // The parent test reads the results from standard output.
    public static void main(final String[] arguments) {
        final Path directory = Path.of(arguments[0]);
        final NodeReport report = probeWithLongTimeouts().probe();
        print("hostName", report.hostName());
        print("kernel", report.kernel());
        print("totalBytes", report.memory().totalBytes());
        print("availableBytes", report.memory().availableBytes());
        print("allowed", report.cpus().allowed());
        System.out.println("availableCount=" + report.cpus().availableCount());
        print("fileSystems", report.fileSystems().map(List::size));
        print("blockDevices", report.blockDevices().map(List::size));
        print("networkCards", report.networkCards().map(cards -> cards.all().isEmpty()));
        report.blockDevices()
                .orElse(List.of())
                .forEach(device -> print("geometry " + device.node(), device.geometry()));
        print(
                "of",
                probeWithLongTimeouts()
                        .fileSystems()
                        .of(directory)
                        .map(found -> found.space().map(FileSystemSpace::totalBytes)));
        print(
                "latency",
                new DirectReadLatency.Context()
                        .directory(directory)
                        .fileBytes(1 << 20)
                        .conclude()
                        .run()
                        .map(LatencyReport::ending));
        print("preallocation", Preallocation.extend(directory.resolve("file"), 1));
        print("pinned", CpuAffinity.pinTo(CpuSet.of(0)));
        try (Arena arena = Arena.ofConfined()) {
            print("locked", MemoryPages.lock(arena.allocate(4096, 4096)));
        }
    }

    private static void print(final String name, final Reading<?> reading) {
        System.out.println(name + "=" + reading);
    }
}

package io.stowage.probe;

import java.nio.file.Path;

/**
 * The mount points of the kernel's file systems. They differ from the defaults in containers that mount the host's
 * elsewhere, and in tests with recorded trees.
 *
 * @param proc procfs, normally {@code /proc}
 * @param sys sysfs, normally {@code /sys}
 * @param dev the device nodes, normally {@code /dev}
 */
public record KernelRoots(Path proc, Path sys, Path dev) {
    private static final KernelRoots LIVE = new KernelRoots(Path.of("/proc"), Path.of("/sys"), Path.of("/dev"));

    /** Returns the default locations: {@code /proc}, {@code /sys} and {@code /dev}. */
    public static KernelRoots live() {
        return LIVE;
    }
}

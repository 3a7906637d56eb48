package io.stowage.probe;

import java.nio.file.Files;
import java.nio.file.Path;

/** Finds the NUMA node of a device in sysfs. */
final class SysfsNumaNode {
    private SysfsNumaNode() {}

    /**
     * Returns the NUMA node from the device's directory or its nearest ancestor that has one. Depending on the driver,
     * the controller or the bus reports it.
     */
    static Reading<Integer> of(final KernelRoots roots, final Path directory) {
        return ReadingSource.readingOf(directory::toRealPath).flatMap(start -> {
            final Path top = ReadingSource.readingOf(roots.sys()::toRealPath).orElse(roots.sys());
            for (Path level = start; level != null && !level.equals(top); level = level.getParent()) {
                final Path file = level.resolve("numa_node");
                if (Files.exists(file)) {
                    return KernelText.number(file)
                            .flatMap(node -> node < 0
                                    ? Reading.unavailable(
                                            file + ": the kernel knows no NUMA node of " + directory.getFileName())
                                    : Reading.measured(Math.toIntExact(node)));
                }
            }
            return Reading.unavailable(start + ": neither it nor a device above it has a NUMA node");
        });
    }
}

package io.stowage.probe;

import java.nio.file.Files;
import java.nio.file.Path;

/** Finds the memory node of a device in sysfs. */
final class SysfsNumaNode {
    private SysfsNumaNode() {}

    /** The node belongs to the controller or the bus above the device, and which of them says it differs by driver. */
    static Reading<Integer> of(final KernelRoots roots, final Path folder) {
        return ReadingSource.readingOf(folder::toRealPath).flatMap(start -> {
            final Path top = ReadingSource.readingOf(roots.sys()::toRealPath).orElse(roots.sys());
            for (Path level = start; level != null && !level.equals(top); level = level.getParent()) {
                final Path file = level.resolve("numa_node");
                if (Files.exists(file)) {
                    return KernelText.number(file)
                            .flatMap(node -> node < 0
                                    ? Reading.unavailable(
                                            file + ": the kernel knows no NUMA node of " + folder.getFileName())
                                    : Reading.measured(Math.toIntExact(node)));
                }
            }
            return Reading.unavailable(start + ": neither it nor a device above it has a NUMA node");
        });
    }
}

package io.stowage.probe;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * The hardware inventory of a machine at one moment.
 *
 * @param operatingSystem such as "Linux"
 * @param kernel the kernel release
 * @param architecture the processor architecture, such as "x86_64"
 * @param fileSystems the mounted file systems, without pseudo file systems
 * @param disksBehind the names of the physical disks behind each mount point and each block device node
 * @param disks the health of each physical disk
 * @param elapsedNs how long the probe took
 */
public record NodeReport(
        Reading<String> hostName,
        String operatingSystem,
        Reading<String> kernel,
        String architecture,
        CpuReport cpus,
        MemoryReport memory,
        Reading<List<FileSystemReport>> fileSystems,
        Reading<List<BlockDeviceReport>> blockDevices,
        Reading<NetworkCards> networkCards,
        Map<Path, Reading<List<String>>> disksBehind,
        Reading<List<DiskHealth>> disks,
        long elapsedNs) {}

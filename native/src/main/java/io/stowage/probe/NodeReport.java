package io.stowage.probe;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * What a machine is made of, as measured at one moment.
 *
 * @param hostName        the host's name
 * @param operatingSystem as in "Linux"
 * @param kernel          the kernel's release
 * @param architecture    the processor's family, as in "x86_64"
 * @param fileSystems     the mounted real file systems
 * @param blockDevices    the block devices
 * @param networkCards    the network cards
 * @param disksBehind     the names of the real disks behind each mount point, and behind each block device's node
 * @param disks           the health of each real disk
 * @param elapsedNs       how long the probe took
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

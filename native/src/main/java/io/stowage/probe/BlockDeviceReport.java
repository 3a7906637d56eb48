package io.stowage.probe;

import io.stowage.probe.linux.BlockDeviceIoctl;
import java.nio.file.Path;

/**
 * The properties of a whole block device, not a partition.
 *
 * @param name the kernel name, such as {@code nvme0n1}
 * @param node the device node, such as {@code /dev/nvme0n1}
 * @param deviceNumber {@code major:minor}
 * @param virtual whether it has no hardware of its own: loop, ram, device mapper, md
 * @param removable whether its medium is removable
 * @param rotational whether it reports itself as a spinning disk
 * @param numaNode the NUMA node to which it is attached
 * @param logicalBlockBytes the smallest addressable unit
 * @param physicalBlockBytes the smallest unit that is written without read-modify-write
 * @param scheduler the active I/O scheduler, such as {@code mq-deadline}
 * @param writeCache {@code write back} if a power failure can lose unflushed data, else {@code write through}
 * @param geometry the values from ioctls, which need permission to open the device node
 */
public record BlockDeviceReport(
        String name,
        Path node,
        Reading<String> deviceNumber,
        boolean virtual,
        Reading<Long> sizeBytes,
        Reading<Boolean> readOnly,
        Reading<Boolean> removable,
        Reading<Boolean> rotational,
        Reading<String> model,
        Reading<String> serial,
        Reading<Integer> numaNode,
        Reading<Integer> logicalBlockBytes,
        Reading<Integer> physicalBlockBytes,
        Reading<String> scheduler,
        Reading<String> writeCache,
        Reading<Geometry> geometry) {
    /**
     * A device's properties as read by ioctls, independently of sysfs.
     *
     * @param sizeBytes the result of BLKGETSIZE64
     */
    public record Geometry(long sizeBytes, int logicalBlockBytes, int physicalBlockBytes, boolean rotational) {
        static Geometry of(final BlockDeviceIoctl answer) {
            return new Geometry(
                    answer.sizeBytes(), answer.logicalBlockBytes(), answer.physicalBlockBytes(), answer.rotational());
        }
    }
}

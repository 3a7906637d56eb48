package io.stowage.probe;

import io.stowage.probe.BlockDeviceReport.Geometry;
import java.io.IOException;
import java.nio.file.Path;

/**
 * Reads a block device's attributes from its sysfs directory; see {@code Documentation/ABI/stable/sysfs-block}.
 * Immutable; nothing is cached.
 */
final class SysfsBlockDevice {
    /** The unit of the sysfs file {@code size}, regardless of the device's block size. */
    private static final long SECTOR_BYTES = 512;

    private static final String SERIAL = "serial";

    private final KernelRoots roots;
    private final Path directory;
    private final Path queue;
    private final String name;

    /**
     * Creates a reader for one device.
     *
     * @param directory the device's directory, such as {@code /sys/block/sda}
     */
    SysfsBlockDevice(final KernelRoots roots, final Path directory) {
        this.roots = roots;
        this.directory = directory;
        queue = directory.resolve("queue");
        name = String.valueOf(directory.getFileName());
    }

    /** Returns the path of the device node. In sysfs, a slash in the name is written as {@code !}. */
    Path node() {
        return roots.dev().resolve(name.replace('!', '/'));
    }

    /**
     * Returns whether this is a virtual device of size 0, such as an unattached loop device. An empty physical drive
     * returns false, because it should still be listed.
     */
    boolean isEmpty() {
        return isVirtual() && sizeBytes().orElse(1L) == 0;
    }

    /** Returns whether this is one path of a multipath NVMe drive, which has no device node of its own. */
    boolean isHidden() {
        return KernelText.flag(directory.resolve("hidden")).orElse(false);
    }

    /** Builds a report from the sysfs attributes and the given ioctl results. */
    BlockDeviceReport report(final Reading<Geometry> geometry) {
        return new BlockDeviceReport(
                name,
                node(),
                KernelText.text(directory.resolve("dev")),
                isVirtual(),
                sizeBytes(),
                KernelText.flag(directory.resolve("ro")),
                KernelText.flag(directory.resolve("removable")),
                KernelText.flag(queue.resolve("rotational")),
                KernelText.text(directory.resolve("device/model")),
                KernelText.text(directory.resolve(SERIAL)).or(KernelText.text(directory.resolve("device/" + SERIAL))),
                SysfsNumaNode.of(roots, directory),
                blockBytes("logical_block_size"),
                blockBytes("physical_block_size"),
                SysfsChoice.of(queue.resolve("scheduler")),
                KernelText.text(queue.resolve("write_cache")),
                geometry);
    }

    private Reading<Long> sizeBytes() {
        final Path file = directory.resolve("size");
        return KernelText.number(file)
                .flatMap(sectors -> sectors < 0 || sectors > Long.MAX_VALUE / SECTOR_BYTES
                        ? Reading.unavailable(file + ": " + sectors + " is no size")
                        : Reading.measured(sectors * SECTOR_BYTES));
    }

    private Reading<Integer> blockBytes(final String file) {
        return KernelText.number(queue.resolve(file))
                .flatMap(bytes -> bytes <= 0 || bytes > Integer.MAX_VALUE
                        ? Reading.unavailable(queue.resolve(file) + ": " + bytes + " is no block size")
                        : Reading.measured(bytes.intValue()));
    }

    // Returns whether the device has no hardware of its own. Checks devices/virtual/block only, because multipath NVMe
    // drives are under devices/virtual too.
    private boolean isVirtual() {
        return realDirectory()
                .map(path -> path.startsWith(realSysRoot().resolve("devices/virtual/block")))
                .orElse(false);
    }

    private Reading<Path> realDirectory() {
        return ReadingSource.readingOf(directory::toRealPath);
    }

    private Path realSysRoot() {
        try {
            return roots.sys().toRealPath();
        } catch (final IOException e) {
            // sysfs disappeared during the probe. The individual readings will report that.
            return roots.sys().toAbsolutePath();
        }
    }
}

package io.stowage.probe;

import io.stowage.probe.linux.BlockDeviceIoctl;
import io.stowage.probe.linux.Platform;
import io.stowage.probe.linux.UnsupportedSystemException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Lists the block devices, and finds the one that backs a file system. It uses sysfs, and ioctls on the device opened
 * read-only; no data is read. Opening has a timeout, because a failing disk may hang. Reuse one instance, because it
 * tracks which devices still have a call outstanding. Thread-safe.
 */
public final class BlockDeviceProbe {
    private static final String ANONYMOUS_MAJOR = "0:";

    private final KernelRoots roots;
    private final long answerLimitNs;
    private final BoundedCalls calls = new BoundedCalls();

    /**
     * Creates a probe.
     *
     * @param answerLimitNs the timeout for each device
     */
    public BlockDeviceProbe(final KernelRoots roots, final long answerLimitNs) {
        this.roots = roots;
        this.answerLimitNs = answerLimitNs;
    }

    /**
     * Lists this machine's block devices, except empty virtual ones (such as an unattached loop device) and the
     * individual paths of a multipath NVMe drive.
     *
     * @return the devices sorted by name, or the reason why they cannot be listed
     */
    public Reading<List<BlockDeviceReport>> list() {
        return list(new Deadline(Long.MAX_VALUE));
    }

    /**
     * Like {@link #list()}, but with an overall deadline. Devices that are reached after it are not opened, and their
     * geometry is unavailable.
     */
    Reading<List<BlockDeviceReport>> list(final Deadline deadline) {
        return ReadingSource.readingOf(() -> {
            final List<BlockDeviceReport> reports = new ArrayList<>();
            for (final Path directory : deviceDirectories()) {
                final SysfsBlockDevice device = new SysfsBlockDevice(roots, directory);
                if (!device.isEmpty() && !device.isHidden()) {
                    reports.add(report(device, deadline));
                }
            }
            return List.copyOf(reports);
        });
    }

    private List<Path> deviceDirectories() throws IOException {
        final Path directory = roots.sys().resolve("block");
        if (!Platform.current().isSupported() && !Files.isDirectory(directory)) {
            throw UnsupportedSystemException.ofThisSystem();
        }
        try (Stream<Path> devices = Files.list(directory)) {
            return devices.sorted().toList();
        }
    }

    /**
     * Finds the block device that backs a file system. For a partition, returns the whole device.
     *
     * @return the device, or the reason why there is no single one
     */
    public Reading<BlockDeviceReport> under(final FileSystemReport fileSystem) {
        final String number = fileSystem.deviceNumber();
        if (number.isEmpty() || number.startsWith(ANONYMOUS_MAJOR)) {
            return Reading.unavailable(fileSystem.mountPoint() + ": no single block device is behind "
                    + fileSystem.type() + " (" + fileSystem.device() + ")");
        }
        return ReadingSource.readingOf(() -> {
            final Path directory =
                    roots.sys().resolve("dev/block").resolve(number).toRealPath();
            final Path parent = directory.getParent();
            final boolean partition = Files.exists(directory.resolve("partition"));
            final Path disk = partition && parent != null ? parent : directory;
            return report(new SysfsBlockDevice(roots, disk), new Deadline(Long.MAX_VALUE));
        });
    }

    private BlockDeviceReport report(final SysfsBlockDevice device, final Deadline deadline) {
        return device.report(calls.call(
                "open " + device.node(),
                deadline.limitNs(answerLimitNs),
                () -> BlockDeviceReport.Geometry.of(BlockDeviceIoctl.of(device.node()))));
    }
}

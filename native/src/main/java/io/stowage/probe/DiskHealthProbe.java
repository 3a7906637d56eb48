package io.stowage.probe;

import io.stowage.probe.linux.Platform;
import io.stowage.probe.linux.UnsupportedSystemException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Finds the physical disks behind a path and reads their SMART health: NVMe drives by admin commands, ATA disks by
 * {@code SG_IO}. It only reads, wakes no sleeping disk, and throws no exceptions. Reading health requires root.
 *
 * <p>The timeout applies once to finding the disks and once to querying them, which is done in parallel. Reuse one
 * instance: a disk with an outstanding call is not queried again, and immediately gives an unavailable reading.
 * Thread-safe, but concurrent queries of one disk give that reading too.
 */
public final class DiskHealthProbe {
    private final KernelRoots roots;
    private final long answerLimitNs;
    private final DriveCommands commands;
    private final DiskStack stack;
    private final FileSystemProbe fileSystems;
    private final BoundedCalls calls = new BoundedCalls();

    /**
     * Creates a probe.
     *
     * @param answerLimitNs the timeout for each disk
     */
    public DiskHealthProbe(final KernelRoots roots, final long answerLimitNs) {
        this(roots, answerLimitNs, new DriveCommands());
    }

    DiskHealthProbe(final KernelRoots roots, final long answerLimitNs, final DriveCommands commands) {
        this.roots = roots;
        this.answerLimitNs = answerLimitNs;
        this.commands = commands;
        stack = new DiskStack(roots);
        fileSystems = new FileSystemProbe(roots, answerLimitNs);
    }

    /**
     * Reads the health of each physical disk behind a path.
     *
     * @param path a file, a directory, or a block device node
     * @return the disks sorted by name, or the reason why they cannot be found
     */
    public Reading<List<DiskHealth>> behind(final Path path) {
        return disksBehind(path).map(names -> of(names, answerLimitNs));
    }

    /** Returns the kernel names of the physical disks behind a path, without sending them any command. */
    public Reading<List<String>> disksBehind(final Path path) {
        return calls.call("disks behind " + path, answerLimitNs, () -> {
            if (!Platform.current().isSupported()) {
                throw UnsupportedSystemException.ofThisSystem();
            }
            if (DiskStack.isBlockDevice(path)) {
                return stack.behindNode(path);
            }
            return switch (fileSystems.await(path)) {
                case Reading.Measured<FileSystemReport>(FileSystemReport fileSystem) -> stack.behind(fileSystem);
                case Reading.Unavailable<FileSystemReport>(String reason) -> throw new IOException(reason);
            };
        });
    }

    /**
     * Reads the health of one physical disk.
     *
     * @param name the kernel name, such as {@code nvme3n1}
     */
    public DiskHealth of(final String name) {
        return of(List.of(name), answerLimitNs).getFirst();
    }

    /** Reads the health of several physical disks in parallel, within one shared timeout. */
    List<DiskHealth> of(final List<String> names, final long limitNs) {
        final List<Supplier<Reading<DiskHealthReport>>> answers = names.stream()
                .map(name -> calls.begin("SMART of " + name, limitNs, () -> read(name)))
                .toList();
        return IntStream.range(0, names.size())
                .mapToObj(i -> new DiskHealth(names.get(i), answers.get(i).get()))
                .toList();
    }

    // Reads one disk's SMART health, and throws if it is gone, asleep, or neither NVMe nor ATA. Other kinds get no
    // commands, because some USB bridges and RAID adapters hang on unsupported ones.
    private DiskHealthReport read(final String name) throws IOException {
        final Path directory = roots.sys().resolve("block").resolve(name);
        if (!Files.isDirectory(directory)) {
            throw new IOException(
                    Files.isDirectory(roots.sys().resolve("block"))
                            ? name + " is gone: there is no " + directory
                            : name + ": no sysfs is mounted on " + roots.sys());
        }
        final Path node = new SysfsBlockDevice(roots, directory).node();
        if (name.startsWith("nvme")) {
            return NvmeHealth.read(commands, name, node);
        }
        if (!KernelText.text(directory.resolve("device/vendor")).orElse("").equals("ATA")) {
            throw new IOException(name + " is neither an NVMe nor an ATA disk, so it has no SMART values to read");
        }
        // Any command would resume a disk that the kernel itself has suspended.
        if (KernelText.text(directory.resolve("device/power/runtime_status"))
                .orElse("")
                .equals("suspended")) {
            throw new IOException(AtaHealth.asleepMessage(name));
        }
        return new AtaHealth(commands, name, node).read();
    }
}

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
 * Finds the real disks behind a path, and asks each for its health: NVMe drives by admin commands, ATA disks by
 * {@code SG_IO}. It only reads, wakes no sleeping disk, and throws nothing. Drives answer only to root.
 *
 * <p>The search has the time limit, and so have the disks, which are asked at once. Keep one probe for all rounds: a disk that still owes an answer
 * is not asked again, and its reading says so at once. Thread-safe, but two threads that ask one disk at the same moment
 * get that reading too.
 */
public final class DiskHealthProbe {
    private final KernelRoots roots;
    private final long answerLimitNs;
    private final DriveCommands commands;
    private final DiskStack stack;
    private final FileSystemProbe fileSystems;
    private final BoundedCalls calls = new BoundedCalls();

    /**
     * A probe of one machine.
     *
     * @param answerLimitNs how long to wait for each disk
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
     * The real disks behind a path, each with its health.
     *
     * @param path a file, a directory, or the node of a block device
     * @return by name, or why they cannot be found
     */
    public Reading<List<DiskHealth>> behind(final Path path) {
        return disksBehind(path).map(names -> of(names, answerLimitNs));
    }

    /** The names of the real disks behind a path, as {@link #behind} finds them; no disk is asked. */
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
     * The health of one real disk.
     *
     * @param name the kernel's, as in {@code nvme3n1}
     */
    public DiskHealth of(final String name) {
        return of(List.of(name), answerLimitNs).getFirst();
    }

    /** The health of real disks, within one time for all of them. */
    List<DiskHealth> of(final List<String> names, final long limitNs) {
        final List<Supplier<Reading<DiskHealthReport>>> answers = names.stream()
                .map(name -> calls.begin("SMART of " + name, limitNs, () -> read(name)))
                .toList();
        return IntStream.range(0, names.size())
                .mapToObj(i -> new DiskHealth(names.get(i), answers.get(i).get()))
                .toList();
    }

    // Commands go only to disks that sysfs shows to understand them: some USB bridges and RAID adapters hang on others.
    private DiskHealthReport read(final String name) throws IOException {
        final Path folder = roots.sys().resolve("block").resolve(name);
        if (!Files.isDirectory(folder)) {
            throw new IOException(
                    Files.isDirectory(roots.sys().resolve("block"))
                            ? name + " is gone: there is no " + folder
                            : name + ": no sysfs is mounted on " + roots.sys());
        }
        final Path node = new SysfsBlockDevice(roots, folder).node();
        if (name.startsWith("nvme")) {
            return NvmeHealth.read(commands, name, node);
        }
        if (!KernelText.text(folder.resolve("device/vendor")).orElse("").equals("ATA")) {
            throw new IOException(name + " is neither an NVMe nor an ATA disk, so it has no SMART values to read");
        }
        // Any command would resume a disk that the kernel itself has suspended.
        if (KernelText.text(folder.resolve("device/power/runtime_status"))
                .orElse("")
                .equals("suspended")) {
            throw new IOException(AtaHealth.asleep(name));
        }
        return new AtaHealth(commands, name, node).read();
    }
}

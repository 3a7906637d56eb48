package io.stowage.probe;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the physical disks behind a block device, using sysfs: from a partition to its disk, and from device mapper,
 * software RAID and bcache to their members ({@code slaves}), to any depth. A loop device counts as a disk. So does a
 * multipath NVMe namespace, because the kernel hides its paths and sends each command along a working one.
 */
final class DiskStack {
    private static final int FILE_TYPE_MASK = 0xf000;
    private static final int BLOCK_DEVICE = 0x6000;

    private final Path sys;

    DiskStack(final KernelRoots roots) {
        sys = roots.sys();
    }

    static boolean isBlockDevice(final Path path) throws IOException {
        return ((int) Files.getAttribute(path, "unix:mode") & FILE_TYPE_MASK) == BLOCK_DEVICE;
    }

    /** Returns the sorted kernel names of the physical disks behind a device node such as {@code /dev/md0}. */
    List<String> behindNode(final Path node) throws IOException {
        return behind(List.of(sysfsDirectoryOf(node)));
    }

    /** Returns the sorted names of the disks behind a whole device such as {@code md0}. */
    List<String> behindName(final String name) throws IOException {
        return behind(List.of(sys.resolve("block").resolve(name)));
    }

    /**
     * Returns the sorted kernel names of the physical disks behind a file system. Throws if the kernel names no block
     * device for it, as for NFS or tmpfs.
     */
    List<String> behind(final FileSystemReport fileSystem) throws IOException {
        return behind(devicesOf(fileSystem));
    }

    /** Returns the sysfs directories of all block devices from a file system down to its disks. */
    Set<Path> layers(final FileSystemReport fileSystem) throws IOException {
        final Set<Path> seen = new HashSet<>();
        for (final Path device : devicesOf(fileSystem)) {
            descend(device, seen, new HashSet<>());
        }
        return seen;
    }

    private List<Path> devicesOf(final FileSystemReport fileSystem) throws IOException {
        if (fileSystem.type().equals("btrfs")) {
            return membersOfBtrfs(Path.of(fileSystem.device()));
        }
        final String number = fileSystem.deviceNumber();
        if (number.isEmpty() || number.startsWith("0:")) {
            throw new IOException(fileSystem.mountPoint() + ": the kernel names no disk behind " + fileSystem.type()
                    + " (" + fileSystem.device() + ")");
        }
        return List.of(sys.resolve("dev/block").resolve(number));
    }

    private List<String> behind(final List<Path> devices) throws IOException {
        final SortedSet<String> disks = new TreeSet<>();
        final Set<Path> seen = new HashSet<>();
        for (final Path device : devices) {
            descend(device, seen, disks);
        }
        return List.copyOf(disks);
    }

    private static void descend(final Path device, final Set<Path> seen, final Set<String> disks) throws IOException {
        final Path directory = device.toRealPath();
        if (!seen.add(directory)) {
            return;
        }
        if (Files.exists(directory.resolve("partition"))) {
            descend(directory.resolve(".."), seen, disks);
            return;
        }
        final List<Path> members = entriesOf(directory.resolve("slaves"));
        if (members.isEmpty()) {
            disks.add(String.valueOf(directory.getFileName()));
        }
        for (final Path member : isMultipath(directory) ? onePathOf(members) : members) {
            if (Files.exists(member)) {
                descend(member, seen, disks);
            } else {
                // A disk that is removed while in use leaves a dangling link. Its health reading will report it as
                // gone.
                disks.add(diskOfLink(member));
            }
        }
    }

    // Returns the name of the whole disk behind a dangling sysfs link. A partition's directory is inside its disk's,
    // and its name starts with the disk's. An NVMe drive's is inside its controller's.
    private static String diskOfLink(final Path link) throws IOException {
        final String name = String.valueOf(link.getFileName());
        final String above = String.valueOf(
                Files.readSymbolicLink(link).resolve("..").normalize().getFileName());
        return name.matches(Pattern.quote(above) + "p?\\d+") ? above : name;
    }

    private static boolean isMultipath(final Path directory) {
        return KernelText.text(directory.resolve("dm/uuid")).orElse("").startsWith("mpath-");
    }

    // Picks one path of a multipath device, preferably a working one, so that its disk is not counted twice.
    private static List<Path> onePathOf(final List<Path> paths) {
        final Stream<Path> working = paths.stream()
                .filter(path -> Set.of("running", "live")
                        .contains(KernelText.text(path.resolve("device/state")).orElse("")));
        return Stream.concat(working, paths.stream()).limit(1).toList();
    }

    // Returns the sysfs directories of all devices of the btrfs file system on this device node, because its mount
    // names only one. Returns just that device if sysfs lists no such file system.
    private List<Path> membersOfBtrfs(final Path node) throws IOException {
        final Path mounted = sysfsDirectoryOf(node).toRealPath();
        for (final Path fileSystem : entriesOf(sys.resolve("fs/btrfs"))) {
            final Path members = fileSystem.resolve("devices");
            if (Files.exists(members.resolve(String.valueOf(mounted.getFileName())))) {
                return entriesOf(members);
            }
        }
        return List.of(mounted);
    }

    // Returns the sysfs directory of a device node. For the encoding of major and minor numbers, see major(3).
    private Path sysfsDirectoryOf(final Path node) throws IOException {
        final long number = (long) Files.getAttribute(node, "unix:rdev");
        final long major = ((number >>> 8) & 0xfff) | ((number >>> 32) & 0xfffff000L);
        final long minor = (number & 0xff) | ((number >>> 12) & 0xffffff00L);
        return sys.resolve("dev/block").resolve(major + ":" + minor);
    }

    private static List<Path> entriesOf(final Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            return List.of();
        }
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.sorted().toList();
        }
    }
}

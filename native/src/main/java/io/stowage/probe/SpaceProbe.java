package io.stowage.probe;

import io.stowage.probe.SpaceLimit.Kind;
import io.stowage.probe.linux.DirectoryIoctl;
import io.stowage.probe.linux.Platform;
import io.stowage.probe.linux.Statx.Inode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Finds where a directory's free space comes from. A device number does not tell: quotas divide one device, and several
 * devices can draw on one pool. It needs no privileges, and ignores what it may not see. Its methods block if the disk
 * hangs. Thread-safe.
 */
public final class SpaceProbe {
    /** Sizes that differ by less than one part in this many count as equal, because the size of a ZFS dataset varies. */
    private static final int SIZE_TOLERANCE_DIVISOR = 64;

    private static final int SECTOR_BYTES = 512;
    private static final String THIN_POOL_SUFFIX = "-tpool";

    private final KernelRoots roots;
    private final FileSystemProbe fileSystems;

    /** Creates a probe. */
    public SpaceProbe(final KernelRoots roots) {
        this.roots = roots;
        fileSystems = new FileSystemProbe(roots, 0);
    }

    /** Measures a directory's space. Unlike {@code statvfs}, it honours the quota of a Btrfs subvolume. */
    public FileSystemSpace space(final Path directory, final FileSystemReport mount) throws IOException {
        final FileSystemSpace space = fileSystems.space(directory);
        return isBtrfs(mount) ? BtrfsQuota.apply(roots, directory, space) : space;
    }

    /**
     * Returns the limits of a directory, from its own down to the lowest one that can be seen. An ordinary disk has one.
     *
     * @param space the result of {@link #space}, which is the figure of the first limit
     */
    public List<SpaceLimit> limits(final Path directory, final FileSystemReport mount, final FileSystemSpace space)
            throws IOException {
        final List<SpaceLimit> limits = new ArrayList<>();
        if (Platform.current().isSupported()) {
            add(limits, directory.toRealPath(), mount, space, MountTable.read(roots.proc()));
        } else {
            limits.add(ofFileSystem(mount, space));
        }
        return List.copyOf(limits);
    }

    private void add(
            final List<SpaceLimit> limits,
            final Path directory,
            final FileSystemReport mount,
            final FileSystemSpace space,
            final MountTable table)
            throws IOException {
        final FileSystemSpace whole = addQuotas(limits, directory, mount, space, table);
        final SpaceLimit own = ofFileSystem(mount, whole);
        if (ZfsPool.isDataset(mount)) {
            limits.addAll(ZfsPool.limits(mount.device(), own));
            return;
        }
        limits.add(own);
        final int knownCount = limits.size();
        try {
            if (mount.kind() == FileSystemKind.LOCAL) {
                addBelowDevice(limits, mount, table);
            } else if (mount.kind() != FileSystemKind.PSEUDO) {
                addUnderlyingDirectory(limits, mount, whole, table);
            }
        } catch (final IOException | InvalidPathException invisible) {
            // A container does not see the host's files, and the agent's user may not enter every directory.
            limits.subList(knownCount, limits.size()).clear();
        }
    }

    /** Adds a limit wherever a directory reports a smaller size than its parent. Returns the whole file system's space. */
    private FileSystemSpace addQuotas(
            final List<SpaceLimit> limits,
            final Path directory,
            final FileSystemReport mount,
            final FileSystemSpace space,
            final MountTable table)
            throws IOException {
        final FileSystemSpace whole = wholeSpace(mount, space, table);
        FileSystemSpace inner = space;
        for (Path path = directory; isSmaller(inner, whole); path = Objects.requireNonNull(path.getParent())) {
            final boolean isTop = path.equals(mount.mountPoint()) || path.getParent() == null;
            final FileSystemSpace outer = isTop ? whole : fileSystems.space(Objects.requireNonNull(path.getParent()));
            if (isSmaller(inner, outer)) {
                limits.add(new SpaceLimit(
                        quotaKey(path, mount), "the quota of " + path, Kind.FREE, inner.availableBytes(), 0));
                inner = outer;
            }
            if (isTop) {
                break;
            }
        }
        return inner;
    }

    /** Returns the largest view of a file system. If this mount shows only a directory with a quota, another may show more. */
    private FileSystemSpace wholeSpace(
            final FileSystemReport mount, final FileSystemSpace space, final MountTable table) {
        FileSystemSpace whole = space;
        for (final Path path : List.of(mount.mountPoint(), table.widestMountPoint(mount))) {
            try {
                final FileSystemReport other = fileSystems.read(path, table);
                final FileSystemSpace its = other.space().orElse(space);
                if (other.deviceNumber().equals(mount.deviceNumber()) && isSmaller(whole, its)) {
                    whole = its;
                }
            } catch (final IOException inaccessible) {
                // The directories of this file system then share the smallest of their figures.
            }
        }
        return whole;
    }

    /** Identifies the quota that begins at a directory. Several trees can belong to one project or subvolume. */
    private static String quotaKey(final Path directory, final FileSystemReport mount) throws IOException {
        final Inode inode = FileStatus.of(directory);
        final String prefix = "quota " + inode.device();
        if (isBtrfs(mount)) {
            return prefix;
        }
        try {
            final int project = DirectoryIoctl.projectId(directory);
            return project == 0 ? prefix + " inode " + inode.number() : prefix + " project " + project;
        } catch (final IOException noProjects) {
            return prefix + " inode " + inode.number();
        }
    }

    /** Adds the thin pool below a block device, or the file system that holds a loop device's file. */
    private void addBelowDevice(final List<SpaceLimit> limits, final FileSystemReport mount, final MountTable table)
            throws IOException {
        final DiskStack stack = new DiskStack(roots);
        final List<Path> thinPools = stack.layers(mount).stream()
                .filter(layer ->
                        KernelText.text(layer.resolve("dm/uuid")).orElse("").endsWith(THIN_POOL_SUFFIX))
                .toList();
        final List<String> disks = stack.behind(mount);
        if (thinPools.size() == 1) {
            thinPool(thinPools.getFirst()).ifPresent(limits::add);
        } else if (thinPools.isEmpty() && disks.size() == 1) {
            final Path disk = roots.sys().resolve("block").resolve(disks.getFirst());
            final String file =
                    KernelText.text(disk.resolve("loop/backing_file")).orElse("");
            if (!file.isEmpty()) {
                addBackingFile(limits, Path.of(file), table);
            }
        }
    }

    /** Only root can read a thin pool's free space, but sysfs has its size. */
    private static Optional<SpaceLimit> thinPool(final Path device) {
        final String name = KernelText.text(device.resolve("dm/name")).orElse(String.valueOf(device.getFileName()));
        return KernelText.number(device.resolve("size"))
                .map(sectors -> new SpaceLimit(
                        "thin pool " + name.replace(THIN_POOL_SUFFIX, ""), Kind.SIZE, sectors * SECTOR_BYTES))
                .toOptional();
    }

    /** Only the holes of a loop device's file need space from the file system that holds it. */
    private void addBackingFile(final List<SpaceLimit> limits, final Path file, final MountTable table)
            throws IOException {
        final Path directory = file.getParent();
        if (directory == null || !Files.isRegularFile(file)) {
            return;
        }
        final long holeBytes =
                Math.max(0, Files.size(file) - FileStatus.of(file).allocatedBytes());
        if (holeBytes > 0) {
            final SpaceLimit own = limits.removeLast();
            limits.add(own.withReservedBytes(Math.max(0, own.bytes() - holeBytes)));
            addDirectory(limits, directory, fileSystems.read(directory, table), table);
        }
    }

    /** Adds the limits of an overlay's upper directory, or of the directory that a FUSE file system names as its source. */
    private void addUnderlyingDirectory(
            final List<SpaceLimit> limits,
            final FileSystemReport mount,
            final FileSystemSpace space,
            final MountTable table)
            throws IOException {
        final Path directory = Path.of(table.option(mount, "upperdir").orElse(mount.device()));
        // "//server/share" is no path.
        if (directory.isAbsolute() && !mount.device().startsWith("//") && Files.isDirectory(directory)) {
            final FileSystemReport below = fileSystems.read(directory, table);
            final FileSystemSpace its = below.space().orElse(space);
            // In a container, the same path can lead somewhere else.
            if (!isSmaller(its, space) && !isSmaller(space, its)) {
                addDirectory(limits, directory.toRealPath(), below, table);
            }
        }
    }

    private void addDirectory(
            final List<SpaceLimit> limits, final Path directory, final FileSystemReport mount, final MountTable table)
            throws IOException {
        // A file system can be mounted over the directory that holds its own data.
        if (limits.stream().noneMatch(limit -> limit.key().equals(keyOf(mount)))) {
            add(limits, directory, mount, space(directory, mount), table);
        }
    }

    private static SpaceLimit ofFileSystem(final FileSystemReport mount, final FileSystemSpace space) {
        return new SpaceLimit(
                keyOf(mount), "the file system at " + mount.mountPoint(), Kind.FREE, space.availableBytes(), 0);
    }

    /** Returns a key that identifies a mounted file system: its device number, or else its mount point. */
    public static String keyOf(final FileSystemReport mount) {
        return mount.deviceNumber().isBlank() ? mount.mountPoint().toString() : mount.deviceNumber();
    }

    private static boolean isSmaller(final FileSystemSpace one, final FileSystemSpace other) {
        return one.totalBytes() < other.totalBytes() - other.totalBytes() / SIZE_TOLERANCE_DIVISOR;
    }

    private static boolean isBtrfs(final FileSystemReport mount) {
        return mount.type().equals("btrfs");
    }
}

package io.stowage.probe;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The mount table of this process. It groups the mounts by file system and can filter out pseudo file systems.
 * Immutable.
 */
final class MountTable {
    private static final String NO_DEVICE = "nodev";
    private static final String ROOT = "/";

    // Prefer a mount that shows the whole file system, then a writable one, then the shortest path.
    private static final Comparator<MountEntry> MOST_USEFUL_FIRST = Comparator.comparing(
                    (MountEntry entry) -> !entry.root().equals(ROOT))
            .thenComparing(MountEntry::readOnly)
            .thenComparingInt(entry -> entry.mountPoint().length());

    private final List<MountEntry> entries;
    private final Set<String> deviceTypes;

    /**
     * Parses the table.
     *
     * @param mountInfo the contents of {@code /proc/self/mountinfo}
     * @param fileSystems the contents of {@code /proc/filesystems}
     */
    MountTable(final String mountInfo, final String fileSystems) {
        entries = mountInfo
                .lines()
                .map(MountEntry::parse)
                .flatMap(Optional::stream)
                .toList();
        deviceTypes = fileSystems
                .lines()
                .filter(line -> !line.startsWith(NO_DEVICE))
                .map(String::strip)
                .collect(Collectors.toUnmodifiableSet());
    }

    /**
     * Reads the current mount table.
     *
     * @throws IOException if procfs cannot be read
     */
    static MountTable read(final Path procRoot) throws IOException {
        return new MountTable(
                KernelText.contentOf(procRoot.resolve("self/mountinfo")),
                KernelText.contentOf(procRoot.resolve("filesystems")));
    }

    /**
     * Returns the mounts of each local or network file system, and of an overlay at {@code /}, grouped by device in
     * table order. Within a group, mounts of the whole file system come first, then writable ones, then shorter paths.
     */
    List<List<MountEntry>> realFileSystems() {
        final Map<String, List<MountEntry>> byDevice = entries.stream()
                .filter(this::isReal)
                .collect(Collectors.groupingBy(
                        MountEntry::deviceNumber, LinkedHashMap::new, Collectors.toUnmodifiableList()));
        return byDevice.values().stream()
                .map(mounts -> mounts.stream().sorted(MOST_USEFUL_FIRST).toList())
                .toList();
    }

    private boolean isReal(final MountEntry entry) {
        return switch (kindOf(entry)) {
            case LOCAL, REMOTE -> true;
            // An overlay at / is this container's root. Other overlays are the roots of containers that run on this
            // host.
            case LAYERED -> entry.mountPoint().equals(ROOT);
            case PSEUDO -> false;
        };
    }

    /** Returns the mount point that shows most of a file system. */
    Path widestMountPoint(final FileSystemReport fileSystem) {
        return mountsOf(fileSystem)
                .min(MOST_USEFUL_FIRST)
                .map(entry -> Path.of(entry.mountPoint()))
                .orElse(fileSystem.mountPoint());
    }

    /** Returns the value of one of a file system's options. */
    Optional<String> option(final FileSystemReport fileSystem, final String name) {
        return mountsOf(fileSystem).findFirst().flatMap(entry -> entry.option(name));
    }

    private Stream<MountEntry> mountsOf(final FileSystemReport fileSystem) {
        return entries.stream().filter(entry -> entry.deviceNumber().equals(fileSystem.deviceNumber()));
    }

    FileSystemKind kindOf(final MountEntry entry) {
        return FileSystemKind.of(entry.type(), deviceTypes);
    }

    /**
     * Finds the mount that contains a path.
     *
     * @param mountId the path's mount ID, if the kernel reports it
     * @param realPath the path with symbolic links resolved, used if there is no mount ID
     * @return the mount; empty if it is not in the table
     */
    Optional<MountEntry> mountOf(final OptionalLong mountId, final Path realPath) {
        if (mountId.isPresent()) {
            return entries.stream()
                    .filter(entry -> entry.id() == mountId.getAsLong())
                    .findFirst();
        }
        // The longest mount point wins. Of two mounts at the same point, the later one hides the earlier.
        return entries.stream()
                .filter(entry -> realPath.startsWith(entry.mountPoint()))
                .reduce((best, entry) ->
                        entry.mountPoint().length() >= best.mountPoint().length() ? entry : best);
    }
}

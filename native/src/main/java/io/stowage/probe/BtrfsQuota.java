package io.stowage.probe;

import io.stowage.probe.linux.DirectoryIoctl;
import io.stowage.probe.linux.Errno;
import io.stowage.probe.linux.SystemCallException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** Reads the quota of a Btrfs subvolume from sysfs, which has it from Linux 5.9 on. {@code statvfs} ignores it. */
final class BtrfsQuota {
    private BtrfsQuota() {}

    /** Returns a directory's space as a project quota would show it: the quota is the size, and its rest is free. */
    static FileSystemSpace apply(final KernelRoots roots, final Path directory, final FileSystemSpace fileSystem)
            throws IOException {
        final DirectoryIoctl.Subvolume subvolume;
        try {
            subvolume = DirectoryIoctl.subvolume(directory);
        } catch (final SystemCallException e) {
            if (e.is(Errno.EACCES) || e.is(Errno.EPERM) || e.is(Errno.ENOTTY)) {
                return fileSystem;
            }
            throw e;
        }
        final Path group = roots.sys().resolve("fs/btrfs/" + subvolume.fileSystem() + "/qgroups/0_" + subvolume.id());
        FileSystemSpace space = fileSystem;
        for (final String counter : List.of("referenced", "exclusive")) {
            final long quotaBytes = bytes(group, "max_" + counter);
            if (quotaBytes > 0) {
                // Writes are only reserved until their transaction commits.
                final long leftBytes = Math.max(0, quotaBytes - bytes(group, counter) - bytes(group, "rsv_data"));
                space = new FileSystemSpace(
                        Math.min(space.totalBytes(), quotaBytes),
                        Math.min(space.freeBytes(), leftBytes),
                        Math.min(space.availableBytes(), leftBytes),
                        space.fileCount(),
                        space.freeFileCount());
            }
        }
        return space;
    }

    private static long bytes(final Path group, final String file) {
        return KernelText.number(group.resolve(file)).orElse(0L);
    }
}

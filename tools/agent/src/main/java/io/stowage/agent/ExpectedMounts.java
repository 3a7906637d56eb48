package io.stowage.agent;

import io.stowage.probe.Fstab;
import io.stowage.probe.MountUnits;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Says where disks should be mounted, so that a bare mount point does not become a chunk on the system disk.
 *
 * @param hostRoot the directory that holds the host's {@code etc}; {@code /} outside a container.
 * @param requiresMountPoints whether a disk belongs at every chunk directory.
 */
public record ExpectedMounts(Path hostRoot, boolean requiresMountPoints) {
    static final ExpectedMounts DEFAULT = new ExpectedMounts(Path.of("/"), false);

    /** Returns the mount points of the host's fstab and mount units, and the chunk's directory if it must be one. Reads files. */
    List<Path> mountPoints(final Path chunkDirectory) {
        final List<Path> paths =
                new ArrayList<>(Fstab.mountPoints(configuration().resolve("fstab")));
        paths.addAll(MountUnits.mountPoints(configuration().resolve("systemd/system")));
        if (requiresMountPoints) {
            paths.add(chunkDirectory);
        }
        return paths;
    }

    Path configuration() {
        return hostRoot.resolve("etc");
    }
}

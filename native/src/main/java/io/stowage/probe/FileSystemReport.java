package io.stowage.probe;

import java.nio.file.Path;

/**
 * One mounted file system.
 *
 * @param mountPoint the mount point; the most useful one if there are several
 * @param device the mount source: a device node, {@code server:/path}, or a name
 * @param deviceNumber {@code major:minor} as in {@code mountinfo}; major 0 if no single block device backs it; blank if
 *     unknown
 * @param type the type as in {@code mountinfo}, such as "ext4"
 * @param kind the kind of backing storage
 * @param readOnly whether this mount or the whole file system is read-only
 * @param space its capacity and free space
 */
public record FileSystemReport(
        Path mountPoint,
        String device,
        String deviceNumber,
        String type,
        FileSystemKind kind,
        boolean readOnly,
        Reading<FileSystemSpace> space) {}

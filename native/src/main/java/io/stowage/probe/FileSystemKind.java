package io.stowage.probe;

import java.util.Set;

/** The kind of storage that backs a mounted file system. */
public enum FileSystemKind {
    /** A persistent local device, whose space can be measured. */
    LOCAL,
    /** A network or FUSE file system, which hangs if its server does. */
    REMOTE,
    /** An overlay on other file systems, such as the root of a container. */
    LAYERED,
    /** No disk: an in-memory or kernel file system. */
    PSEUDO;

    // Types that are marked nodev in /proc/filesystems but still store files on local disks.
    private static final Set<String> LOCAL_WITHOUT_DEVICE = Set.of("zfs", "ubifs", "jffs2", "bcachefs");
    private static final Set<String> REMOTE_TYPES = Set.of(
            "nfs",
            "nfs4",
            "cifs",
            "smb3",
            "smbfs",
            "ceph",
            "afs",
            "9p",
            "virtiofs",
            "fuse",
            "lustre",
            "gpfs",
            "beegfs",
            "glusterfs",
            "orangefs",
            "vboxsf",
            "prl_fs");
    private static final Set<String> LAYERED_TYPES = Set.of("overlay", "aufs", "ecryptfs");
    private static final String FUSE_PREFIX = "fuse.";
    // FUSE file systems that hold no user data.
    private static final Set<String> PSEUDO_FUSE =
            Set.of("fuse.lxcfs", "fuse.gvfsd-fuse", "fuse.portal", "fuse.snapfuse");

    /**
     * Classifies a file system type.
     *
     * @param type the type as in {@code mountinfo}, such as "ext4"
     * @param deviceTypes the types that need a block device, from {@code /proc/filesystems}
     * @return the kind; {@link #PSEUDO} for an unknown type that needs no device
     */
    static FileSystemKind of(final String type, final Set<String> deviceTypes) {
        if (deviceTypes.contains(type) || LOCAL_WITHOUT_DEVICE.contains(type)) {
            return LOCAL;
        }
        if (LAYERED_TYPES.contains(type)) {
            return LAYERED;
        }
        if (REMOTE_TYPES.contains(type) || (type.startsWith(FUSE_PREFIX) && !PSEUDO_FUSE.contains(type))) {
            return REMOTE;
        }
        return PSEUDO;
    }
}

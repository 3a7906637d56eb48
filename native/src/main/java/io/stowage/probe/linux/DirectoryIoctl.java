package io.stowage.probe.linux;

import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.util.UUID;

/**
 * Asks which project or Btrfs subvolume a directory belongs to. Anyone who may read the directory may ask. Sources:
 * {@code include/uapi/linux/fs.h} and {@code btrfs.h}. The numbers are the same on x86-64 and AArch64.
 */
public final class DirectoryIoctl {
    static final long FS_IOC_FSGETXATTR = 0x801c581fL;
    static final int FSXATTR_BYTES = 28;
    static final int FSX_PROJID_OFFSET = 12;

    static final long BTRFS_IOC_FS_INFO = 0x8400941fL;
    static final int FS_INFO_BYTES = 1024;
    static final int FSID_OFFSET = 16;

    static final long BTRFS_IOC_INO_LOOKUP = 0xd0009412L;
    static final int INO_LOOKUP_BYTES = 4096;
    static final int TREEID_OFFSET = 0;
    static final int OBJECTID_OFFSET = 8;

    /** The inode number of every subvolume's root. Looking it up needs no privileges. */
    static final long BTRFS_FIRST_FREE_OBJECTID = 256;

    private static final ValueLayout.OfLong UUID_HALF = JAVA_LONG.withOrder(ByteOrder.BIG_ENDIAN);

    /** A Btrfs subvolume, by the UUID of its file system and its ID there. */
    public record Subvolume(UUID fileSystem, long id) {}

    private DirectoryIoctl() {}

    /**
     * Returns a directory's project ID; 0 if it has none.
     *
     * @throws IOException if the directory cannot be opened, or its file system has no projects
     */
    public static int projectId(final Path directory) throws IOException {
        try (OpenFile file = OpenFile.open(directory, OpenFlags.READ_ONLY);
                Arena arena = Arena.ofConfined()) {
            final MemorySegment attributes = arena.allocate(FSXATTR_BYTES, Long.BYTES);
            Ioctl.call(file, FS_IOC_FSGETXATTR, "FS_IOC_FSGETXATTR " + file, attributes);
            return attributes.get(JAVA_INT, FSX_PROJID_OFFSET);
        }
    }

    /**
     * Returns the subvolume that holds a directory.
     *
     * @throws IOException if the directory cannot be opened, or is not on Btrfs
     */
    public static Subvolume subvolume(final Path directory) throws IOException {
        try (OpenFile file = OpenFile.open(directory, OpenFlags.READ_ONLY);
                Arena arena = Arena.ofConfined()) {
            final MemorySegment info = arena.allocate(FS_INFO_BYTES, Long.BYTES);
            Ioctl.call(file, BTRFS_IOC_FS_INFO, "BTRFS_IOC_FS_INFO " + file, info);
            final MemorySegment lookup = arena.allocate(INO_LOOKUP_BYTES, Long.BYTES);
            lookup.set(JAVA_LONG, OBJECTID_OFFSET, BTRFS_FIRST_FREE_OBJECTID);
            Ioctl.call(file, BTRFS_IOC_INO_LOOKUP, "BTRFS_IOC_INO_LOOKUP " + file, lookup);
            return new Subvolume(
                    new UUID(info.get(UUID_HALF, FSID_OFFSET), info.get(UUID_HALF, FSID_OFFSET + Long.BYTES)),
                    lookup.get(JAVA_LONG, TREEID_OFFSET));
        }
    }
}

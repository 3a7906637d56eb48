package io.stowage.probe;

import io.stowage.probe.linux.StatVfs;

/**
 * The capacity and free space of a file system. Values saturate at {@link Long#MAX_VALUE}.
 *
 * @param freeBytes the free space, including that reserved for root
 * @param availableBytes the free space available to unprivileged users, on which a chunk can rely
 * @param fileCount the total number of inodes; 0 if the file system does not count them
 * @param freeFileCount the number of free inodes; 0 if the file system does not count them
 */
public record FileSystemSpace(
        long totalBytes, long freeBytes, long availableBytes, long fileCount, long freeFileCount) {
    /** Converts the unsigned block and inode counts of {@code statvfs}. */
    static FileSystemSpace of(final StatVfs answer) {
        final long totalBytes = bytes(answer.blockCount(), answer.fragmentBytes());
        return new FileSystemSpace(
                totalBytes,
                plausible(bytes(answer.freeBlockCount(), answer.fragmentBytes()), totalBytes),
                plausible(bytes(answer.availableBlockCount(), answer.fragmentBytes()), totalBytes),
                saturated(answer.fileCount()),
                saturated(answer.freeFileCount()));
    }

    /** Limits free space to the file system's size, if it reports one. Network and FUSE file systems can report anything. */
    private static long plausible(final long freeBytes, final long totalBytes) {
        // A file system that has used up its reserve may report a negative figure, which arrives as a huge unsigned
        // one.
        final boolean isNegative = freeBytes == Long.MAX_VALUE && totalBytes < Long.MAX_VALUE;
        if (isNegative) {
            return 0;
        }
        return totalBytes == 0 ? freeBytes : Math.min(freeBytes, totalBytes);
    }

    private static long bytes(final long blockCount, final long blockBytes) {
        final long highHalf = Math.unsignedMultiplyHigh(blockCount, blockBytes);
        return highHalf == 0 ? saturated(blockCount * blockBytes) : Long.MAX_VALUE;
    }

    private static long saturated(final long unsigned) {
        return unsigned < 0 ? Long.MAX_VALUE : unsigned;
    }
}

package io.stowage.codecs.wire;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;

/**
 * The file system that holds a directory.
 *
 * @param id as a keepalive reports it; 0 if it is not known.
 * @param sizeBytes its total size.
 * @param isInMemory whether a reboot erases it.
 */
public record MountedFileSystem(long id, long sizeBytes, boolean isInMemory) {
    /** A file system about which nothing is known. */
    public static final MountedFileSystem UNKNOWN = new MountedFileSystem(0, 0, false);

    private static final Set<String> MEMORY_TYPES = Set.of("tmpfs", "devtmpfs", "ramfs");
    private static final long FNV_OFFSET = 0xCBF29CE484222325L;
    private static final long FNV_PRIME = 0x100000001B3L;

    /** A JSON number holds the remaining 52 bits exactly. */
    private static final int DROPPED_BITS = 12;

    private static final String BOOT_ID = bootId();

    /** Reads the file system of an existing directory, and may block. Returns {@link #UNKNOWN} if that fails. */
    public static MountedFileSystem of(final Path directory) {
        try {
            final FileStore store = Files.getFileStore(directory);
            return new MountedFileSystem(idOf(directory), store.getTotalSpace(), isMemory(store.type()));
        } catch (final IOException | UnsupportedOperationException unavailable) {
            return UNKNOWN;
        }
    }

    /** Returns whether a type from the mount table keeps its files only in memory. */
    public static boolean isMemory(final String type) {
        return MEMORY_TYPES.contains(type);
    }

    /**
     * Returns the ID that all processes of this machine give a file system, or 0 if the kernel has no boot ID. The file
     * system's UUID would not do, because the clones of a machine image share it. The C++ client computes the same.
     *
     * @param key identifies the file system on this machine, as its device number {@code 8:1} does.
     */
    public static long idOf(final String key) {
        long hash = FNV_OFFSET;
        for (final byte each : (key + ' ' + BOOT_ID).getBytes(StandardCharsets.UTF_8)) {
            hash = (hash ^ Byte.toUnsignedLong(each)) * FNV_PRIME;
        }
        return BOOT_ID.isEmpty() ? 0 : Math.max(1, hash >>> DROPPED_BITS);
    }

    private static long idOf(final Path directory) throws IOException {
        if (BOOT_ID.isEmpty()) {
            return 0;
        }
        // The layout of Linux's dev_t.
        final long device = (Long) Files.getAttribute(directory, "unix:dev");
        final long major = ((device >>> 8) & 0xFFF) | ((device >>> 32) & 0xFFFF_F000L);
        final long minor = (device & 0xFF) | ((device >>> 12) & 0xFFFF_FF00L);
        return idOf(major + ":" + minor);
    }

    private static String bootId() {
        try {
            return Files.readString(Path.of("/proc/sys/kernel/random/boot_id")).strip();
        } catch (final IOException notLinux) {
            return "";
        }
    }
}

package io.stowage.server.files;

import io.stowage.server.ServerException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Set;

/**
 * Restricts directories to their owner, because journals and shared memory contain all commands. On file systems
 * without POSIX permissions, access is not restricted.
 */
public final class OwnerOnly {
    private static final Set<PosixFilePermission> PERMISSIONS = PosixFilePermissions.fromString("rwx------");
    private static final FileAttribute<?>[] NONE = {};

    private OwnerOnly() {}

    /**
     * Creates a directory and any missing parents, accessible only to the owner. An existing directory is not changed.
     */
    public static Path createFolder(final Path folder) throws IOException {
        return Files.createDirectories(
                folder,
                isPosix(folder) ? new FileAttribute<?>[] {PosixFilePermissions.asFileAttribute(PERMISSIONS)} : NONE);
    }

    /** Removes all permissions of other users from a directory. */
    public static void close(final Path folder) {
        if (isPosix(folder)) {
            try {
                Files.setPosixFilePermissions(folder, PERMISSIONS);
            } catch (final IOException e) {
                throw new ServerException(folder + " cannot be made inaccessible to other users (" + e + ")", e);
            }
        }
    }

    /**
     * Returns one warning if other users can access the directory, as with those that version 0.1 created; otherwise an
     * empty list.
     */
    public static List<String> warnings(final Path folder) {
        try {
            return isPosix(folder) && !PERMISSIONS.containsAll(Files.getPosixFilePermissions(folder))
                    ? List.of("other users of this machine can access " + folder + "; run 'chmod 700 " + folder + "'")
                    : List.of();
        } catch (final IOException unreadable) {
            // The code that uses the directory will report the error.
            return List.of();
        }
    }

    private static boolean isPosix(final Path folder) {
        return folder.getFileSystem().supportedFileAttributeViews().contains("posix");
    }
}

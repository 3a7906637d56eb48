package io.stowage.server.files;

import io.stowage.server.lifecycle.ServerException;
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
    private static final Set<PosixFilePermission> WITH_GROUP = PosixFilePermissions.fromString("rwxrwx---");
    private static final FileAttribute<?>[] NONE = {};

    private OwnerOnly() {}

    /**
     * Creates a directory and any missing parents, accessible only to the owner. An existing directory is not changed.
     */
    public static Path createDirectory(final Path directory) throws IOException {
        return Files.createDirectories(
                directory,
                isPosix(directory) ? new FileAttribute<?>[] {PosixFilePermissions.asFileAttribute(PERMISSIONS)} : NONE);
    }

    /** Removes all permissions of other users from a directory. */
    public static void restrict(final Path directory) {
        if (isPosix(directory)) {
            try {
                Files.setPosixFilePermissions(directory, PERMISSIONS);
            } catch (final IOException e) {
                throw new ServerException(directory + " cannot be made inaccessible to other users (" + e + ")", e);
            }
        }
    }

    /**
     * Returns one warning if other users can access the directory, as with those that version 0.1 created; otherwise an
     * empty list.
     */
    public static List<String> warnings(final Path directory) {
        try {
            return isPosix(directory) && isAccessibleToOthers(directory)
                    ? List.of("other users of this machine can access " + directory + "; run 'chmod 700 " + directory
                            + "'")
                    : List.of();
        } catch (final IOException unreadable) {
            // The code that uses the directory will report the error.
            return List.of();
        }
    }

    /** Returns whether other users can access a directory. Root's group does not count: the container image grants it access, so that it can run under any user ID. */
    public static boolean isAccessibleToOthers(final Path directory) throws IOException {
        final boolean hasRootGroup = Files.getAttribute(directory, "unix:gid").equals(0);
        return !(hasRootGroup ? WITH_GROUP : PERMISSIONS).containsAll(Files.getPosixFilePermissions(directory));
    }

    private static boolean isPosix(final Path directory) {
        return directory.getFileSystem().supportedFileAttributeViews().contains("posix");
    }
}

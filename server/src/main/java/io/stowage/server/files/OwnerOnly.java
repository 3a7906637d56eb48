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
 * Folders that no other user of the machine may look into: journals and shared memory hold all commands. Where a file system has no such
 * permissions, nothing is done.
 */
public final class OwnerOnly {
    private static final Set<PosixFilePermission> PERMISSIONS = PosixFilePermissions.fromString("rwx------");
    private static final FileAttribute<?>[] NONE = {};

    private OwnerOnly() {}

    /**
     * Makes a folder, and those around it that are missing, for its owner alone. One that is there stays as it is.
     *
     * @throws IOException if it cannot be made.
     */
    public static Path createFolder(final Path folder) throws IOException {
        return Files.createDirectories(
                folder,
                isPosix(folder) ? new FileAttribute<?>[] {PosixFilePermissions.asFileAttribute(PERMISSIONS)} : NONE);
    }

    /** Takes the permissions of all others from a folder. */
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
     * What to tell whoever runs a server on a folder that others may look into, as version 0.1 made them.
     *
     * @return a line; none where all is well.
     */
    public static List<String> warnings(final Path folder) {
        try {
            return isPosix(folder) && !PERMISSIONS.containsAll(Files.getPosixFilePermissions(folder))
                    ? List.of("other users of this machine can access " + folder + "; run 'chmod 700 " + folder + "'")
                    : List.of();
        } catch (final IOException unreadable) {
            // Whatever is wrong with it is told by whoever uses it.
            return List.of();
        }
    }

    private static boolean isPosix(final Path folder) {
        return folder.getFileSystem().supportedFileAttributeViews().contains("posix");
    }
}

package io.stowage.server.driver;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;

/**
 * Records in a media driver's directory to which data directory it belongs. Whoever has locked the latter then knows
 * that the driver is gone, even if its process ID is in use again, as it is in a restarted container.
 */
final class DriverOwner {
    private static final String FILE = "stowage-owner";

    private DriverOwner() {}

    /** Returns whether the last driver in the directory has certainly ended. The data directory must be locked. */
    static boolean isGone(final MediaContext media) {
        return media.isDirectoryDerived() || isRecorded(media) || MediaDriverProcess.isGone(media.aeronDirectoryName());
    }

    static void record(final MediaContext media) {
        try {
            Files.writeString(Path.of(media.aeronDirectoryName(), FILE), identity(media));
        } catch (final IOException unwritable) {
            // The next start then judges by the process ID and the heartbeat.
        }
    }

    private static boolean isRecorded(final MediaContext media) {
        try {
            return Files.readString(Path.of(media.aeronDirectoryName(), FILE)).equals(identity(media));
        } catch (final IOException missing) {
            return false;
        }
    }

    /** Includes the device and inode, because containers may have different directories at the same path. */
    private static String identity(final MediaContext media) throws IOException {
        final Path directory = media.dataDirectory().toRealPath();
        return directory + " "
                + Files.readAttributes(directory, BasicFileAttributes.class).fileKey();
    }
}

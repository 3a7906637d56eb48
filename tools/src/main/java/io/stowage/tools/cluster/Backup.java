package io.stowage.tools.cluster;

import io.stowage.codecs.wire.DurableFiles;
import io.stowage.common.text.ToolException;
import io.stowage.server.cluster.log.LogCopy;
import io.stowage.server.host.HostDirectory;
import io.stowage.server.snapshot.SnapshotStore;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;

/** The folder of a backup, apart from the state in it. */
final class Backup {
    /** Not {@code stowage.conf}: with that name the folder could be started as a second member of the same number. */
    static final String CONFIGURATION = "backup.conf";

    private Backup() {}

    /** Keeps what a restore needs beside the state: the cluster's id, the limits and the other settings. Never secrets. */
    static void keepConfiguration(final Path folder, final String text) {
        try {
            DurableFiles.replace(folder.resolve(CONFIGURATION), text);
        } catch (final IOException e) {
            throw new ToolException(folder + " cannot be written: " + e.getMessage(), e);
        }
    }

    /** Whether it was made over TLS, and holds a snapshot without a log. */
    static boolean isSnapshotOnly(final Path folder) {
        return Files.exists(folder.resolve(CONFIGURATION))
                && Files.exists(folder.resolve("snapshots"))
                && !HostDirectory.hasClusterState(folder)
                && !Files.exists(folder.resolve("journal"));
    }

    /** Refuses a backup whose snapshot is damaged: there is no log to make up for it. */
    static void requireWholeSnapshot(final Path folder) {
        final List<SnapshotStore.Checked> found = new SnapshotStore(folder).check();
        if (found.isEmpty() || found.getFirst().fault() != null) {
            throw new ToolException(
                    found.isEmpty()
                            ? "the backup in " + folder + " has no snapshot; use another backup"
                            : found.getFirst().file().path() + " is damaged ("
                                    + found.getFirst().fault() + "); use another backup");
        }
    }

    /** Refuses a folder that a server, a member or a backup still writes. Writes nothing itself: a backup may be read-only. */
    static void requireAtRest(final Path folder) {
        for (final String name : List.of(Adoption.LOCK, LogCopy.LOCK)) {
            if (Files.exists(folder.resolve(name)) && isLocked(folder.resolve(name))) {
                throw new ToolException(folder + " is in use: stop the server, member or backup that writes there");
            }
        }
    }

    private static boolean isLocked(final Path file) {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ)) {
            return channel.tryLock(0, Long.MAX_VALUE, true) == null;
        } catch (final OverlappingFileLockException byThisProcess) {
            return true;
        } catch (final IOException e) {
            throw new ToolException(file + " cannot be read: " + e.getMessage(), e);
        }
    }
}

package io.stowage.tools.cluster;

import io.stowage.common.config.Settings;
import io.stowage.common.text.ToolException;
import io.stowage.server.DurableFiles;
import io.stowage.server.config.Key;
import io.stowage.tools.settings.ConfigurationFile;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** The folder of a backup, apart from the state in it. */
final class Backup {
    /** Not {@code stowage.conf}: with that name the folder could be started as a second member of the same number. */
    static final String CONFIGURATION = "backup.conf";

    private Backup() {}

    /** Keeps what a restore needs beside the state: the cluster's id, the limits and the other settings. Never secrets. */
    static void keepConfiguration(final Path folder, final Settings settings) {
        final Map<Key, String> told = new EnumMap<>(Key.class);
        for (final Key key : Key.values()) {
            if (settings.isTold(key)) {
                told.put(key, settings.text(key));
            }
        }
        try {
            DurableFiles.replace(folder.resolve(CONFIGURATION), ConfigurationFile.text(told));
        } catch (final IOException e) {
            throw new ToolException(folder + " cannot be written: " + e.getMessage(), e);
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

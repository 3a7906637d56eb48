package io.stowage.tools.cluster;

import io.stowage.codecs.wire.DurableFiles;
import io.stowage.codecs.wire.FileErrors;
import io.stowage.common.config.Settings;
import io.stowage.common.connect.ClusterApi;
import io.stowage.common.text.ToolException;
import io.stowage.server.cluster.log.LogCopy;
import io.stowage.server.cluster.start.FirstState;
import io.stowage.server.config.HostConfig;
import io.stowage.server.config.Key;
import io.stowage.server.files.OwnerOnly;
import io.stowage.server.host.HostDirectory;
import io.stowage.server.snapshot.LimitsFile;
import io.stowage.server.snapshot.SnapshotFile;
import io.stowage.server.snapshot.SnapshotStore;
import io.stowage.tools.restore.Backup;
import io.stowage.tools.restore.LogConversion;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.agrona.IoUtil;
import tools.jackson.databind.JsonNode;

/**
 * Downloads a backup over TLS: one snapshot, the limits and the configuration. An earlier backup in the directory is
 * replaced only after the new one has been verified, and only by a later state of the same history.
 */
final class BackupDownload {
    private static final String HISTORY = "history";
    private static final String UNFINISHED = "downloading";

    private BackupDownload() {}

    static SnapshotFile run(final ClusterApi api, final Path directory) {
        if (HostDirectory.hasClusterState(directory)
                || (HostDirectory.hasServerState(directory) && !Backup.isSnapshotOnly(directory))) {
            throw new ToolException(
                    directory
                            + " holds a data directory, or a backup that was not made over TLS; choose another directory with --to");
        }
        Backup.requireNotInUse(directory);
        try (FileChannel lock = FileChannel.open(
                OwnerOnly.createDirectory(directory).resolve(LogCopy.LOCK),
                StandardOpenOption.CREATE,
                StandardOpenOption.WRITE)) {
            // Waits only for a backup that has begun since the check above.
            lock.lock();
            return download(api, directory);
        } catch (final IOException e) {
            throw new ToolException(directory + " cannot be written: " + FileErrors.describe(e, directory), e);
        }
    }

    private static SnapshotFile download(final ClusterApi api, final Path directory) throws IOException {
        final JsonNode made = api.makeBackup();
        final long position = made.path("position").asLong();
        final long bytes = made.path("bytes").asLong();
        final Path work = directory.resolve(UNFINISHED);
        try {
            IoUtil.delete(work.toFile(), true);
            final Path downloaded = new SnapshotStore(work).file(position);
            OwnerOnly.createDirectory(downloaded.resolveSibling(""));
            fetch(api, position, bytes, downloaded);
            Backup.requireIntactSnapshot(work);
            final String configuration = made.path("configuration").asString();
            Backup.saveConfiguration(work, configuration);
            requireSameCluster(directory, work);

            final HostConfig limits = new HostConfig();
            Key.ofSection("limits")
                    .forEach(key ->
                            limits.set(key, made.path("limits").path(key.path()).asInt()));
            FirstState.load(work, limits.limits()).close();
            final String history = made.path(HISTORY).asString("");
            protectPrevious(directory, history, position);
            Backup.saveConfiguration(directory, configuration);
            LimitsFile.write(directory, limits.limits());
            final Path saved = replace(directory, downloaded, position);
            DurableFiles.replace(directory.resolve(HISTORY), history);
            if (!history.isEmpty()) {
                api.confirmBackup(position);
            }
            return new SnapshotFile(saved, position, bytes);
        } finally {
            IoUtil.delete(work.toFile(), true);
        }
    }

    private static void fetch(final ClusterApi api, final long position, final long bytes, final Path file)
            throws IOException {
        try (FileOutputStream out = new FileOutputStream(file.toFile())) {
            long offset = 0;
            while (offset < bytes) {
                final byte[] piece = api.readBackup(position, offset);
                if (piece.length == 0) {
                    throw new ToolException(
                            "the backup ended after " + offset + " of " + bytes + " bytes; run the command again");
                }
                out.write(piece);
                offset += piece.length;
            }
            out.getFD().sync();
        }
    }

    private static void requireSameCluster(final Path directory, final Path work) {
        if (Backup.isSnapshotOnly(directory) && !clusterOf(directory).equals(clusterOf(work))) {
            throw new ToolException(directory + " holds a backup of cluster " + clusterOf(directory) + ", not of "
                    + clusterOf(work) + "; choose another directory with --to");
        }
    }

    /** Throws if the previous backup has another history. Keeps a copy if that is unknown, as in a backup of version 0.5. */
    private static void protectPrevious(final Path directory, final String history, final long position)
            throws IOException {
        final long previous = new SnapshotStore(directory).newestPosition();
        final Path file = directory.resolve(HISTORY);
        final String stored =
                previous > 0 && Files.exists(file) ? Files.readString(file).strip() : "";
        // A new cluster learns its origin a moment after it begins to serve.
        final boolean isKnown =
                !stored.isEmpty() && !history.isEmpty() && (stored.equals(history) || !stored.endsWith(" 00000000"));
        if (position < previous || (isKnown && !stored.equals(history))) {
            throw new ToolException(directory + " holds a backup of another history: the cluster has since lost its"
                    + " state or been restored. Restore that backup, or choose another directory with --to");
        }
        if (previous > 0 && !isKnown) {
            final Path kept = Files.createTempDirectory(directory, "previous-" + previous + "-");
            for (final String name : List.of("snapshots", Backup.CONFIGURATION, "limits.conf")) {
                LogConversion.copyTree(directory.resolve(name), kept.resolve(name));
            }
            DurableFiles.forceTree(kept);
        }
    }

    private static String clusterOf(final Path backup) {
        return Settings.ofFile(backup.resolve(Backup.CONFIGURATION)).string(Key.SERVER_CLUSTER_ID);
    }

    /** Moves the downloaded snapshot into the backup and deletes the older ones. */
    private static Path replace(final Path directory, final Path downloaded, final long position) throws IOException {
        final SnapshotStore store = new SnapshotStore(directory);
        final Path target = store.file(position);
        final Path snapshots = OwnerOnly.createDirectory(target.resolveSibling(""));
        Files.move(downloaded, target, StandardCopyOption.ATOMIC_MOVE);
        DurableFiles.forceDirectory(snapshots);
        DurableFiles.forceDirectory(directory);
        for (final SnapshotFile old : store.list()) {
            if (old.position() < position) {
                Files.delete(old.path());
            }
        }
        DurableFiles.forceDirectory(snapshots);
        return target;
    }
}

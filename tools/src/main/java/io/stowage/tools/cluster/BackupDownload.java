package io.stowage.tools.cluster;

import io.stowage.codecs.wire.DurableFiles;
import io.stowage.common.config.Settings;
import io.stowage.common.connect.ClusterApi;
import io.stowage.common.text.ToolException;
import io.stowage.server.config.HostConfig;
import io.stowage.server.config.Key;
import io.stowage.server.files.OwnerOnly;
import io.stowage.server.host.HostDirectory;
import io.stowage.server.snapshot.LimitsFile;
import io.stowage.server.snapshot.SnapshotFile;
import io.stowage.server.snapshot.SnapshotStore;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import org.agrona.IoUtil;
import tools.jackson.databind.JsonNode;

/**
 * Downloads a backup over TLS: one snapshot, the limits and the configuration. An earlier backup in the directory is
 * replaced only after the new one has been verified.
 */
final class BackupDownload {
    private static final String UNFINISHED = "downloading";

    private BackupDownload() {}

    static SnapshotFile run(final ClusterApi api, final Path directory) {
        if (HostDirectory.hasClusterState(directory)
                || (HostDirectory.hasServerState(directory) && !Backup.isSnapshotOnly(directory))) {
            throw new ToolException(
                    directory
                            + " holds a data directory, or a backup that was not made over TLS; choose another directory with --to");
        }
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
            Backup.saveConfiguration(directory, configuration);
            LimitsFile.write(directory, limits.limits());
            return new SnapshotFile(replace(directory, downloaded, position), position, bytes);
        } catch (final IOException e) {
            throw new ToolException(directory + " cannot be written: " + e.getMessage(), e);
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

    private static String clusterOf(final Path backup) {
        return Settings.ofFile(backup.resolve(Backup.CONFIGURATION)).string(Key.SERVER_CLUSTER_ID);
    }

    /**
     * Moves the downloaded snapshot into the backup and deletes all others. That includes those at higher positions,
     * which are obsolete after a restore of the cluster.
     */
    private static Path replace(final Path directory, final Path downloaded, final long position) throws IOException {
        final SnapshotStore store = new SnapshotStore(directory);
        final Path target = store.file(position);
        final Path snapshots = OwnerOnly.createDirectory(target.resolveSibling(""));
        Files.move(downloaded, target, StandardCopyOption.ATOMIC_MOVE);
        DurableFiles.forceDirectory(snapshots);
        DurableFiles.forceDirectory(directory);
        for (final SnapshotFile old : store.list()) {
            if (old.position() != position) {
                Files.delete(old.path());
            }
        }
        DurableFiles.forceDirectory(snapshots);
        return target;
    }
}

package io.stowage.tools.serve;

import io.stowage.codecs.wire.DurableFiles;
import io.stowage.codecs.wire.FileErrors;
import io.stowage.codecs.wire.SmallFiles;
import io.stowage.common.text.ToolException;
import io.stowage.server.host.HostDirectory;
import io.stowage.tools.kubernetes.KubernetesApi;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The file {@code started} in a separate configuration directory, which holds the UUID of the cluster that has served
 * with that configuration. It outlives the data directory, and so distinguishes an empty volume from a first start.
 */
final class StartRecord {
    private static final String NAME = "started";

    /** The Helm chart sets this to NAMESPACE/NAME of the ConfigMap that it mounts as the file, which is read-only. */
    private static final String CONFIG_MAP_VARIABLE = "START_RECORD";

    private static final Duration RETRY_INTERVAL = Duration.ofMinutes(1);

    private final @Nullable Path file;
    private final Path data;
    private final String configuredCluster;
    private boolean wasAttempted;

    /**
     * @param configuration null if the configuration is in the data directory, where a record would be lost with it.
     * @param configuredCluster the UUID in the settings, or an empty string.
     */
    StartRecord(final @Nullable Path configuration, final Path data, final String configuredCluster) {
        file = configuration == null || isSame(configuration, data) ? null : configuration.resolve(NAME);
        this.data = data;
        this.configuredCluster = configuredCluster;
    }

    private static boolean isSame(final Path one, final Path other) {
        return one.toAbsolutePath().normalize().equals(other.toAbsolutePath().normalize());
    }

    /** Returns whether the configured cluster has served before. The record of another cluster does not count. */
    boolean exists() {
        if (file == null || !Files.exists(file)) {
            return false;
        }
        try {
            return configuredCluster.isEmpty() || SmallFiles.read(file).strip().equalsIgnoreCase(configuredCluster);
        } catch (final IOException e) {
            throw new ToolException(file + " cannot be read: " + FileErrors.describe(e, file), e);
        }
    }

    /** Throws if the cluster has served before, and the data directory has no state. */
    void requireState() {
        if (!HostDirectory.hasServerState(data) && exists()) {
            throw new ToolException(data + " holds no state, but this cluster has served before: mount its volume,"
                    + " restore a backup, or start with --afresh (docs/operating/backup.md). If it never held data, delete "
                    + file);
        }
    }

    /** Records the cluster, once for each process. A read-only directory is no error. */
    void write(final UUID cluster) {
        if (file == null || wasAttempted) {
            return;
        }
        wasAttempted = true;
        try {
            DurableFiles.replaceIfChanged(file, cluster + "\n");
        } catch (final IOException e) {
            final String configMap = System.getenv().getOrDefault(CONFIG_MAP_VARIABLE, "");
            if (configMap.contains("/")) {
                Thread.ofPlatform().daemon().name("start-record").start(() -> writeConfigMap(configMap, cluster));
            } else {
                log().debug("{} was not written, so only the disks will reveal a lost state", file, e);
            }
        }
    }

    private static void writeConfigMap(final String configMap, final UUID cluster) {
        final String[] names = configMap.split("/", 2);
        try {
            while (true) {
                try {
                    KubernetesApi.setEntry(names[0], names[1], NAME, cluster + "\n");
                    return;
                } catch (final IOException e) {
                    log().warn(
                                    "the ConfigMap {} was not written, so only the disks would reveal lost volumes; check the members' role"
                                            + " and their access to the API server; trying again: {}",
                                    configMap,
                                    e.toString());
                    Thread.sleep(RETRY_INTERVAL);
                }
            }
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static Logger log() {
        return LoggerFactory.getLogger(StartRecord.class);
    }
}

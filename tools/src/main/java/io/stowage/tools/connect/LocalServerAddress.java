package io.stowage.tools.connect;

import io.stowage.common.config.Settings;
import io.stowage.common.connect.NoAnswerException;
import io.stowage.server.config.Key;
import io.stowage.server.driver.MediaDriverProcess;
import io.stowage.server.driver.UdpEndpoint;
import io.stowage.server.host.HostDirectory;
import io.stowage.server.journal.MarkFile;
import java.nio.file.Path;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The UDP address of the server of an explicit {@code --dir} that cannot be reached through shared memory: it runs as
 * another user or in a container, or the directory is an agent's. The cluster ID guards against connecting to a
 * different server on this machine.
 *
 * @param endpoint the address on which the server should listen.
 * @param clusterId the expected cluster ID, or null if the directory does not record one.
 */
record LocalServerAddress(String endpoint, @Nullable UUID clusterId) {
    /**
     * Returns the localhost address and cluster ID of a data directory's server. Throws if the server is known to be
     * stopped, or has no configured port. It does not test the directory lock, because that could prevent the server
     * from starting.
     */
    static LocalServerAddress of(final Path directory, final String aeronDirectory, final Settings settings) {
        final boolean hasState = HostDirectory.hasServerState(directory);
        final MarkFile mark = hasState ? MarkFile.read(directory) : null;
        final boolean hasEnded = mark == null
                || mark.closedPosition() != MarkFile.NOT_CLOSED
                || MediaDriverProcess.isGone(aeronDirectory);
        if (hasState && hasEnded) {
            throw new NoAnswerException(
                    "the server of " + directory + " is not running; start it with 'stowage serve --dir " + directory
                            + "', or name another with --connect HOST:PORT");
        }
        final int port = UdpEndpoint.parse(settings.string(Key.SERVER_ENDPOINT)).port();
        if (port == 0) {
            throw new NoAnswerException(
                    "no server runs on " + directory + "; start one, or name one with --connect HOST:PORT");
        }
        return new LocalServerAddress(
                "localhost:" + port,
                mark == null || (mark.clusterHigh() | mark.clusterLow()) == 0
                        ? configuredCluster(settings)
                        : new UUID(mark.clusterHigh(), mark.clusterLow()));
    }

    private static @Nullable UUID configuredCluster(final Settings settings) {
        final String text = settings.string(Key.SERVER_CLUSTER_ID);
        try {
            return text.isEmpty() ? null : UUID.fromString(text);
        } catch (final IllegalArgumentException invalid) {
            throw settings.invalidValue(Key.SERVER_CLUSTER_ID, "it is not a UUID");
        }
    }
}

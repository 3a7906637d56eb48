package io.stowage.bench.daemons;

import io.stowage.bench.harness.ServerProcess;
import java.nio.file.Path;
import java.util.List;

/** The standalone server or cluster that a fleet connects to. Single-threaded. */
interface FleetServer extends AutoCloseable {
    /** Starts a server process, and waits until it is up. */
    static ServerProcess start(final Path directory, final Class<?> main, final String... arguments) {
        final ServerProcess process = new ServerProcess(directory, List.of("-Xmx512m"), main, arguments);
        process.logPosition();
        return process;
    }

    /** Returns the datagram channel for chunks. */
    String chunkChannel();

    /** Returns the channel for extent managers and operators. */
    String sessionChannel();

    /** Returns the data directory of a server whose media driver a local operator can use. */
    Path directory();

    /** Returns the process of the standalone server, or of the cluster's initially elected leader. */
    ServerProcess process();

    /** Kills the server or leader, and waits for its exit. */
    void kill();

    /** Restarts a standalone server after {@link #kill}. Does nothing for a cluster, which fails over by itself. */
    default void restoreService() {}

    /** Returns how often a new leader has taken over. */
    default long leaderChanges() {
        return 0;
    }

    @Override
    void close();
}

package io.stowage.bench.daemons;

import io.stowage.bench.harness.ServerProcess;
import java.nio.file.Path;
import java.util.List;

/** What a fleet speaks to: one server, or a cluster. Single-threaded. */
interface FleetServer extends AutoCloseable {
    /** Starts a server process, and waits until it is up. */
    static ServerProcess start(final Path directory, final Class<?> main, final String... arguments) {
        final ServerProcess process = new ServerProcess(directory, List.of("-Xmx512m"), main, arguments);
        process.logPosition();
        return process;
    }

    /** Where chunks speak in datagrams. */
    String chunkChannel();

    /** Where extent managers and operators open their sessions. */
    String sessionChannel();

    /** Data directory of a server whose media driver an operator on this machine may use. */
    Path directory();

    /** The process that answers at first. */
    ServerProcess process();

    /** Kills whoever answers; returns when it is gone. */
    void kill();

    /** Has another one answer, where it does not do so by itself. */
    void takeOver();

    @Override
    void close();
}

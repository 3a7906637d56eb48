package io.stowage.bench.load;

import io.stowage.bench.placement.peer.PeerProcess;
import io.stowage.bench.placement.peer.Peers;
import java.nio.file.Path;
import java.util.List;

/** Runs another system's service and its clients in a {@code bench/peers} child process. */
final class PeerAllocator implements Allocator {
    private static final long START_SECONDS = 300;

    /**
     * The time allowed for the child process to answer one measurement request, shorter than the timeout of Stowage's
     * idle sessions.
     */
    private static final long TURN_SECONDS = 45;

    private final PeerProcess process;
    private boolean hasStarted;

    PeerAllocator(final String classPath, final String peer, final Path cluster, final Path directory) {
        // The process is killed at the end, so its temporary files go into the run's directory for cleanup.
        process = Peers.program(classPath, "-Djava.io.tmpdir=" + directory.getParent())
                .start(
                        List.of(
                                "serve",
                                "--peer",
                                peer,
                                "--cluster",
                                cluster.toString(),
                                "--directory",
                                directory.toString()),
                        directory.resolveSibling(peer + ".err"));
    }

    @Override
    public Turn measure(final Demand demand, final long sliceNs) {
        final long seconds = hasStarted ? TURN_SECONDS : START_SECONDS;
        hasStarted = true;
        return process.request(demand.clients() + " " + demand.extents() + " " + sliceNs, Turn.class, seconds);
    }

    @Override
    public void close() {
        process.close();
    }
}

package io.stowage.bench.load;

import io.stowage.bench.placement.peer.Dialogue;
import io.stowage.bench.placement.peer.Peers;
import java.nio.file.Path;
import java.util.List;

/** The service of another system, with its clients, in a process of {@code bench/peers}. */
final class PeerAllocator implements Allocator {
    private static final long START_SECONDS = 300;

    /** Less than our own sessions may be silent. */
    private static final long TURN_SECONDS = 45;

    private final Dialogue dialogue;
    private boolean wasAsked;

    PeerAllocator(final String classPath, final String peer, final Path cluster, final Path directory) {
        // It is killed in the end, and so cannot delete what its libraries unpack.
        dialogue = Peers.program(classPath, "-Djava.io.tmpdir=" + directory.getParent())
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
    public Turn take(final Demand demand, final long sliceNs) {
        final long seconds = wasAsked ? TURN_SECONDS : START_SECONDS;
        wasAsked = true;
        return dialogue.ask(demand.clients() + " " + demand.extents() + " " + sliceNs, Turn.class, seconds);
    }

    @Override
    public void close() {
        dialogue.close();
    }
}

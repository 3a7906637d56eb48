package io.stowage.server.cluster.start;

import io.stowage.engine.Engine;
import io.stowage.engine.state.Limits;
import io.stowage.server.replay.JournalReplay;
import io.stowage.server.snapshot.SnapshotStore;
import java.nio.file.Files;
import java.nio.file.Path;

/** Loads a standalone server's state as the initial state of a new cluster. */
public final class FirstState {
    private FirstState() {}

    /**
     * Restores an engine from the snapshot and journal in {@code server}, a standalone server's data directory, and
     * clears its member list. The caller must close the engine.
     */
    public static Engine load(final Path server, final Limits limits) {
        final Engine engine = new SnapshotStore(server).restore(limits).engine();
        try {
            // A backup made over TLS has a snapshot but no journal.
            if (engine.position() == 0 || Files.exists(server.resolve("journal"))) {
                JournalReplay.run(server, engine);
            }
            engine.verify();
            engine.forgetMemberList();
            return engine;
        } catch (final RuntimeException | Error e) {
            engine.close();
            throw e;
        }
    }
}

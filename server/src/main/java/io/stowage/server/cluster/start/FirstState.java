package io.stowage.server.cluster.start;

import io.stowage.engine.Engine;
import io.stowage.engine.Limits;
import io.stowage.server.replay.JournalReplay;
import io.stowage.server.snapshot.SnapshotStore;
import java.nio.file.Files;
import java.nio.file.Path;

/** The state of a server that stood alone, as a new cluster begins with it. */
public final class FirstState {
    private FirstState() {}

    /** Reads it from snapshot and journal: its state, without the places of members that it may have known; to be closed. */
    public static Engine load(final Path server, final Limits limits) {
        final Engine engine = new SnapshotStore(server).restore(limits).engine();
        boolean isWhole = false;
        try {
            // A backup made over TLS is a snapshot alone.
            if (engine.position() == 0 || Files.exists(server.resolve("journal"))) {
                JournalReplay.run(server, engine);
            }
            engine.verify();
            engine.forgetMemberList();
            isWhole = true;
            return engine;
        } finally {
            if (!isWhole) {
                engine.close();
            }
        }
    }
}

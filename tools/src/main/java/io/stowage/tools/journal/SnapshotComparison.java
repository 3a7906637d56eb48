package io.stowage.tools.journal;

import io.stowage.engine.Engine;
import io.stowage.server.snapshot.SnapshotStore;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Compares the state that a journal gives with that of each snapshot beside it, as the replay passes its position. */
final class SnapshotComparison {
    private final Deque<SnapshotStore.Checked> ahead = new ArrayDeque<>();
    private int agreed;
    private @Nullable String fault;

    /** Takes the snapshots of a directory, the newest first. */
    SnapshotComparison(final List<SnapshotStore.Checked> snapshots) {
        for (final SnapshotStore.Checked each : snapshots) {
            if (each.fault() == null) {
                ahead.push(each);
            } else {
                note(each.file().path() + " is damaged and is skipped at startup: " + each.fault());
            }
        }
    }

    /** The state stands where it stands now. */
    void at(final Engine engine) {
        while (!ahead.isEmpty() && ahead.element().file().position() <= engine.position()) {
            final SnapshotStore.Checked snapshot = ahead.remove();
            if (snapshot.file().position() == engine.position()) {
                compare(engine, snapshot);
            }
        }
    }

    private void compare(final Engine engine, final SnapshotStore.Checked snapshot) {
        if (engine.stateHash() == snapshot.stateHash()) {
            agreed++;
        } else {
            note(snapshot.file().path()
                    + " differs from the state replayed from the journal: it is damaged, or was written by a version with"
                    + " different rules; verify it with that version before starting a server here");
        }
    }

    private void note(final String what) {
        fault = fault == null ? what : fault;
    }

    /** Snapshots that hold the state which the journal gives. */
    int agreed() {
        return agreed;
    }

    /** What is wrong with one of the others, or null. */
    @Nullable
    String fault() {
        return fault;
    }
}

package io.stowage.tools.journal;

import io.stowage.engine.Engine;
import io.stowage.server.snapshot.SnapshotStore;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Compares the replayed state with each stored snapshot when the replay reaches the snapshot's position. */
final class SnapshotComparison {
    private final Deque<SnapshotStore.Checked> pending = new ArrayDeque<>();
    private int matchCount;
    private @Nullable String fault;

    /** Creates a comparison for the given snapshots, which must be ordered newest first. */
    SnapshotComparison(final List<SnapshotStore.Checked> snapshots) {
        for (final SnapshotStore.Checked each : snapshots) {
            if (each.fault() == null) {
                pending.push(each);
            } else {
                note(each.file().path() + " is damaged and is skipped at startup: " + each.fault());
            }
        }
    }

    /** Compares the engine with the snapshot at its current position, if there is one. Call it after each entry. */
    void compareAt(final Engine engine) {
        while (!pending.isEmpty() && pending.element().file().position() <= engine.position()) {
            final SnapshotStore.Checked snapshot = pending.remove();
            if (snapshot.file().position() == engine.position()) {
                compare(engine, snapshot);
            }
        }
    }

    private void compare(final Engine engine, final SnapshotStore.Checked snapshot) {
        if (engine.stateHash() == snapshot.stateHash()) {
            matchCount++;
        } else {
            note(snapshot.file().path()
                    + " differs from the state replayed from the journal: it is damaged, or was written by a version with"
                    + " different rules; verify it with that version before starting a server here");
        }
    }

    private void note(final String what) {
        fault = fault == null ? what : fault;
    }

    /** Returns the number of snapshots that matched the replayed state. */
    int matchCount() {
        return matchCount;
    }

    /** Describes the first damaged or mismatching snapshot, or returns null. */
    @Nullable
    String fault() {
        return fault;
    }
}

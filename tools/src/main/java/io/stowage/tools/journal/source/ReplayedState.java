package io.stowage.tools.journal.source;

import io.stowage.common.text.Text;
import io.stowage.engine.Engine;
import io.stowage.engine.Limits;
import io.stowage.engine.ReplySink;
import io.stowage.server.journal.JournalEntryHandler;
import io.stowage.server.journal.JournalReader;
import io.stowage.server.snapshot.SnapshotStore;
import io.stowage.tools.cli.Progress;
import io.stowage.tools.cli.Terminal;
import java.nio.file.Path;

/**
 * The engine state at a point in a journal, rebuilt from the newest snapshot up to that point and the entries after it.
 *
 * @param engine the engine that holds the state; closed with this record.
 * @param from the position of the snapshot, or 0 if the replay began at the start of the journal.
 * @param replayed the number of entries applied.
 */
public record ReplayedState(Engine engine, long from, long replayed) implements AutoCloseable {
    private static final int PROGRESS_INTERVAL = 1 << 16;

    /** Rebuilds the state at {@code point}. The caller must close the result. */
    public static ReplayedState at(
            final Path directory,
            final Limits limits,
            final PointInLog point,
            final boolean usesSnapshots,
            final Terminal terminal) {
        final Engine engine = start(directory, limits, point, usesSnapshots, terminal);
        boolean isComplete = false;
        try {
            final long from = engine.position();
            final long replayed = replay(
                    directory,
                    engine,
                    point,
                    new Progress(terminal),
                    (position, timestampMs, sessionId, flags, buffer, offset, length) -> {});
            isComplete = true;
            return new ReplayedState(engine, from, replayed);
        } finally {
            if (!isComplete) {
                engine.close();
            }
        }
    }

    private static Engine start(
            final Path directory,
            final Limits limits,
            final PointInLog point,
            final boolean usesSnapshots,
            final Terminal terminal) {
        if (!usesSnapshots) {
            return new SnapshotStore(directory).newEngine(limits);
        }
        final SnapshotStore.Restored restored =
                new SnapshotStore(directory).restore(limits, point.position(), point.timestampMs());
        restored.warnings().forEach(terminal::error);
        return restored.engine();
    }

    /**
     * Continues the replay up to {@code to}, and returns the number of entries applied.
     *
     * @param watcher receives each entry before it is applied.
     */
    public long replayTo(
            final Path directory, final PointInLog to, final Terminal terminal, final JournalEntryHandler watcher) {
        return replay(directory, engine, to, new Progress(terminal), watcher);
    }

    private static long replay(
            final Path directory,
            final Engine engine,
            final PointInLog point,
            final Progress progress,
            final JournalEntryHandler watcher) {
        final long[] replayed = {0};
        final boolean[] isDone = {false};
        try (JournalReader reader = JournalReader.open(directory, engine.position())) {
            int delivered;
            do {
                delivered = reader.poll((position, timestampMs, sessionId, flags, buffer, offset, length) -> {
                    isDone[0] |= !point.covers(position, timestampMs);
                    if (!isDone[0]) {
                        watcher.onEntry(position, timestampMs, sessionId, flags, buffer, offset, length);
                        engine.onEntry(position, timestampMs, sessionId, buffer, offset, length, ReplySink.NONE);
                        if (++replayed[0] % PROGRESS_INTERVAL == 0) {
                            progress.printIfDue(() -> "replayed " + Text.count(replayed[0]) + " commands, position "
                                    + Text.count(position));
                        }
                    }
                });
            } while (delivered > 0 && !isDone[0]);
        }
        progress.clear();
        return replayed[0];
    }

    @Override
    public void close() {
        engine.close();
    }
}

package io.stowage.server.history;

import io.stowage.engine.Engine;
import io.stowage.engine.state.Limits;
import io.stowage.server.health.Figures;
import io.stowage.server.journal.JournalException;
import io.stowage.server.journal.JournalIndex;
import io.stowage.server.journal.LogMark;
import io.stowage.server.snapshot.SnapshotFile;
import io.stowage.server.snapshot.SnapshotStore;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** One unbroken journal and its snapshots: the current journal of a data directory, or an earlier one of a member. */
final class HistoryPart {
    private final Path directory;
    private final JournalIndex index;
    private final List<LogMark> snapshots;
    private final LogMark first;

    private HistoryPart(
            final Path directory, final JournalIndex index, final List<LogMark> snapshots, final LogMark first) {
        this.directory = directory;
        this.index = index;
        this.snapshots = snapshots;
        this.first = first;
    }

    /** Reads a directory's file names and headers. Returns null if no state can be rebuilt from it. */
    static @Nullable HistoryPart of(final Path directory) {
        final JournalIndex index = JournalIndex.of(directory);
        final List<LogMark> snapshots = new ArrayList<>();
        final SnapshotStore store = new SnapshotStore(directory);
        for (final SnapshotFile file : store.listWithHistory()) {
            if (index.isEmpty() || file.position() >= index.first().position()) {
                store.timestampMs(file).ifPresent(time -> snapshots.add(new LogMark(file.position(), time)));
            }
        }
        if (!index.isEmpty() && index.first().position() == 0) {
            return new HistoryPart(directory, index, snapshots, index.first());
        }
        if (snapshots.isEmpty()) {
            return null;
        }
        // Without a journal, only the newest snapshot counts.
        return new HistoryPart(
                directory, index, snapshots, index.isEmpty() ? snapshots.getFirst() : snapshots.getLast());
    }

    Path directory() {
        return directory;
    }

    /** Returns the oldest state that can be rebuilt. */
    LogMark first() {
        return first;
    }

    /** Returns the newest state. Reads the newest journal file. */
    LogMark last() {
        return index.isEmpty() ? first : index.last();
    }

    HistoryRange range() {
        return new HistoryRange(first, last());
    }

    boolean contains(final long position) {
        return position == first.position()
                || (position > first.position() && !index.isEmpty() && index.reaches(position));
    }

    /** Returns the places at which the clock passed a time, and whose state can be rebuilt, in log order. */
    List<JournalIndex.Match> find(final long timestampMs) {
        final List<JournalIndex.Match> matches = index.find(timestampMs, snapshots).stream()
                .filter(match -> match.last().position() >= first.position())
                .toList();
        if (!matches.isEmpty() || timestampMs < first.timestampMs()) {
            return matches;
        }
        // The time lies between the snapshot from which the journal starts and the first entry.
        return List.of(new JournalIndex.Match(
                first, index.isEmpty() ? Long.MAX_VALUE : index.first().timestampMs()));
    }

    /** Returns a new engine with the nearest valid snapshot up to a position, or an empty one for a whole journal. */
    Engine load(final Limits limits, final long position, final HistoryObserver observer) {
        final SnapshotStore.Restored restored =
                new SnapshotStore(directory).restoreForReplay(limits, first.position(), position);
        restored.warnings().forEach(observer::onWarning);
        final Engine engine = restored.engine();
        if (engine.position() < first.position()) {
            engine.close();
            throw new JournalException("the snapshot at position " + Figures.count(first.position()) + " in "
                    + directory + " is damaged or has just been deleted; choose a later point, or restore it from a"
                    + " backup");
        }
        return engine;
    }
}

package io.stowage.server.history;

import io.stowage.engine.state.Limits;
import io.stowage.server.health.Figures;
import io.stowage.server.journal.JournalException;
import io.stowage.server.journal.JournalIndex;
import io.stowage.server.snapshot.EarlierJournals;
import io.stowage.server.snapshot.SnapshotStore;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Collectors;

/**
 * The past states of a data directory: its journal, its snapshots, and the earlier journals of a member. It writes and
 * locks nothing, so the server may be running. An instance knows the files that existed when it was opened; opening
 * another is cheap. Several threads may use one, if its observer allows that.
 *
 * <pre>{@code
 * JournalHistory history = JournalHistory.open(directory, limits, HistoryObserver.NONE);
 * try (Replay state = history.stateAt(point)) {
 *     inspect(state.engine());
 * }
 * history.replay(PointInLog.START, PointInLog.END, listener);
 * }</pre>
 *
 * All methods throw {@link JournalException} if files are damaged or unreadable. For a point that the history does not
 * cover, the message names the ranges that it does.
 */
public final class JournalHistory {
    /** A longer time without an entry is an outage, because the server logs a tick every second by default. */
    public static final long MAX_SILENCE_MS = 5_000;

    private final Path directory;
    private final Path shownDirectory;
    private final Limits limits;
    private final HistoryObserver observer;
    private final List<HistoryPart> parts;

    /** Where a point lies in relation to the ranges. */
    private enum Coverage {
        BEFORE,
        WITHIN,
        IN_GAP,
        AFTER
    }

    /**
     * A point's place in the history.
     *
     * @param part the index of the part that contains the point, or else of the last part before it; -1 if none.
     * @param position the point's position if it is within the part.
     */
    private record Location(Coverage coverage, int part, long position) {}

    private JournalHistory(
            final Path directory,
            final Path shownDirectory,
            final Limits limits,
            final HistoryObserver observer,
            final List<HistoryPart> parts) {
        this.directory = directory;
        this.shownDirectory = shownDirectory;
        this.limits = limits;
        this.observer = observer;
        this.parts = parts;
    }

    /**
     * Opens a data directory, or a backup with a journal or a snapshot.
     *
     * @param limits the table limits of the server that wrote it.
     */
    public static JournalHistory open(final Path directory, final Limits limits, final HistoryObserver observer) {
        return new JournalHistory(directory, directory, limits, observer, partsOf(directory));
    }

    private static List<HistoryPart> partsOf(final Path directory) {
        final HistoryPart current = HistoryPart.of(directory);
        if (current == null) {
            // The end of an earlier journal must not pass for the newest state.
            return List.of();
        }
        final List<HistoryPart> parts = new ArrayList<>(List.of(current));
        for (final EarlierJournals.Kept kept : EarlierJournals.list(directory).reversed()) {
            // Positions must grow from part to part. They do not if the cluster has lost the entries of a part.
            if (kept.nextPosition() <= parts.getFirst().first().position()) {
                final HistoryPart earlier = HistoryPart.of(kept.directory());
                if (earlier != null) {
                    parts.addFirst(earlier);
                }
            }
        }
        return List.copyOf(parts);
    }

    /** Returns this history with another directory in its messages: the backup of which it is a temporary copy. */
    public JournalHistory named(final Path backup) {
        return new JournalHistory(directory, backup, limits, observer, parts);
    }

    public Path directory() {
        return directory;
    }

    public Limits limits() {
        return limits;
    }

    /**
     * Returns the stretches that can be replayed, oldest first. There are several if a member has fetched its state,
     * and none if nothing was logged yet. Reads the newest file of each.
     */
    public List<HistoryRange> ranges() {
        return parts.stream().map(HistoryPart::range).toList();
    }

    /** Returns the {@link #ranges} of a data directory, for which its limits are not needed. */
    public static List<HistoryRange> rangesOf(final Path directory) {
        return partsOf(directory).stream().map(HistoryPart::range).toList();
    }

    /**
     * Rebuilds the state after the last entry up to a point. A time that occurred twice means the later occurrence. A
     * time of day is {@linkplain #moveIntoHistory moved into the history}. The caller must close the result.
     *
     * @throws JournalException if the history does not cover the point.
     */
    public Replay stateAt(final PointInLog given) {
        final PointInLog point = moveIntoHistory(given);
        final Location location = locate(point, false);
        if (location.coverage() != Coverage.WITHIN) {
            throw new JournalException(outside(point, location));
        }
        return replayTo(location.part(), location.position());
    }

    /**
     * If a time without a day is after the end of the history, returns its last occurrence in the history, and warns of
     * that. Otherwise returns the same point.
     */
    public PointInLog moveIntoHistory(final PointInLog point) {
        final OptionalLong earlier = earlierOccurrence(point);
        if (earlier.isEmpty()) {
            return point;
        }
        observer.onWarning("the history ends before " + TimeText.of(point.timestampMs())
                + "; using the last such time in it, " + TimeText.of(earlier.getAsLong()));
        return PointInLog.ofTime(earlier.getAsLong());
    }

    private OptionalLong earlierOccurrence(final PointInLog point) {
        final TimeOfDay time = point.timeOfDay();
        if (time == null || parts.isEmpty()) {
            return OptionalLong.empty();
        }
        final List<JournalIndex.Match> matches = parts.getLast().find(point.timestampMs());
        if (matches.isEmpty() || !isAfterEnd(matches.getLast(), point.timestampMs())) {
            return OptionalLong.empty();
        }
        final long earlierMs = time.lastUpTo(matches.getLast().last().timestampMs());
        return earlierMs >= parts.getFirst().range().first().timestampMs()
                ? OptionalLong.of(earlierMs)
                : OptionalLong.empty();
    }

    private static boolean isAfterEnd(final JournalIndex.Match match, final long timestampMs) {
        return match.isAtEnd() && !match.isNear(timestampMs);
    }

    /**
     * Like {@link #stateAt}, but only warns of a point after the last entry, or before the first of a whole journal.
     * The result is then the last state, or the empty one.
     */
    public Replay stateUpTo(final PointInLog point) {
        if (parts.isEmpty()) {
            // The reader tells an empty journal from one that is damaged, or has lost its start.
            return advance(emptyState(), point.position());
        }
        final Location location = locateUpTo(point);
        return replayTo(location.part(), location.position());
    }

    /** Like {@link #stateUpTo}, but replays the whole journal instead of loading a snapshot. */
    public Replay stateFromStart(final PointInLog point) {
        final long position =
                parts.isEmpty() ? point.position() : locateUpTo(point).position();
        return advance(emptyState(), position);
    }

    private Location locateUpTo(final PointInLog point) {
        final Location location = locate(point, false);
        if (location.coverage() == Coverage.WITHIN) {
            return location;
        }
        final boolean isBeforeWholeJournal = location.coverage() == Coverage.BEFORE
                && parts.getFirst().first().position() == 0;
        if (location.coverage() != Coverage.AFTER && !isBeforeWholeJournal) {
            throw new JournalException(outside(point, location));
        }
        observer.onWarning(outside(point, location));
        return isBeforeWholeJournal
                ? new Location(Coverage.WITHIN, 0, 0)
                : new Location(Coverage.WITHIN, location.part(), Long.MAX_VALUE);
    }

    private Replay emptyState() {
        return new Replay(this, 0, new SnapshotStore(directory).newEngine(limits));
    }

    /**
     * Rebuilds the state before a range that starts after a position, or at a time. If the history does not cover that
     * point, it warns and starts at the next state that it has. The caller must close the result.
     *
     * @throws JournalException if the point is after the last entry.
     */
    public Replay stateBefore(final PointInLog from) {
        final Location location = locate(from.isTime() ? PointInLog.ofTime(from.timestampMs() - 1) : from, true);
        if (location.coverage() == Coverage.WITHIN) {
            return replayTo(location.part(), location.position());
        }
        if (location.part() + 1 == parts.size()) {
            throw new JournalException(outside(from, location));
        }
        final HistoryPart next = parts.get(location.part() + 1);
        if (!from.equals(PointInLog.START) && from.timestampMs() != next.first().timestampMs()) {
            observer.onWarning(outside(from, location));
        }
        return replayTo(location.part() + 1, next.first().position());
    }

    /**
     * Returns the position for {@link Replay#advanceTo} at which a range ends. It warns if the history does not cover
     * the point.
     *
     * @throws JournalException if the point is before the oldest state.
     */
    public long endPosition(final PointInLog to) {
        if (to.equals(PointInLog.END)) {
            return Long.MAX_VALUE;
        }
        final Location location = locate(to, false);
        if (location.coverage() == Coverage.BEFORE) {
            throw new JournalException(outside(to, location));
        }
        if (location.coverage() == Coverage.WITHIN) {
            return location.position();
        }
        observer.onWarning(outside(to, location));
        return parts.get(location.part()).last().position();
    }

    /** Replays a range in one pass, as far as the history covers it. See {@link #stateBefore} and {@link #endPosition}. */
    public void replay(final PointInLog from, final PointInLog to, final ReplayListener listener) {
        final long end = endPosition(to);
        try (Replay replay = stateBefore(from)) {
            listener.onStart(replay.engine());
            replay.advanceTo(end, listener);
            listener.onEnd(replay.engine());
        }
    }

    List<HistoryPart> parts() {
        return parts;
    }

    HistoryObserver observer() {
        return observer;
    }

    private Replay replayTo(final int part, final long position) {
        return advance(new Replay(this, part, parts.get(part).load(limits, position, observer)), position);
    }

    private static Replay advance(final Replay replay, final long position) {
        boolean isComplete = false;
        try {
            replay.advanceTo(position, ReplayListener.NONE);
            isComplete = true;
            return replay;
        } finally {
            if (!isComplete) {
                replay.close();
            }
        }
    }

    private Location locate(final PointInLog point, final boolean prefersFirst) {
        if (point.isTime()) {
            return locateTime(point.timestampMs(), prefersFirst);
        }
        for (int i = parts.size() - 1; i >= 0; i--) {
            if (point.position() >= parts.get(i).first().position()) {
                return point.equals(PointInLog.END) || parts.get(i).contains(point.position())
                        ? new Location(Coverage.WITHIN, i, point.position())
                        : after(i);
            }
        }
        return after(-1);
    }

    private Location locateTime(final long timestampMs, final boolean prefersFirst) {
        for (int i = parts.size() - 1; i >= 0; i--) {
            final List<JournalIndex.Match> matches = parts.get(i).find(timestampMs);
            if (!matches.isEmpty()) {
                final JournalIndex.Match match = prefersFirst ? matches.getFirst() : matches.getLast();
                if (isAfterEnd(match, timestampMs)) {
                    return after(i);
                }
                warnOfClock(timestampMs, match, matches);
                return new Location(Coverage.WITHIN, i, match.last().position());
            }
        }
        return after(-1);
    }

    private void warnOfClock(
            final long timestampMs, final JournalIndex.Match chosen, final List<JournalIndex.Match> matches) {
        if (matches.size() > 1) {
            observer.onWarning("the server's clock was set back, and passed this time at positions "
                    + matches.stream()
                            .map(match -> Figures.count(match.last().position()))
                            .collect(Collectors.joining(" and "))
                    + "; using " + Figures.count(chosen.last().position()) + ", unless you name another position");
        }
        if (!chosen.isAtEnd() && timestampMs - chosen.last().timestampMs() > MAX_SILENCE_MS) {
            observer.onWarning("nothing was logged between "
                    + TimeText.of(chosen.last().timestampMs()) + " and " + TimeText.of(chosen.nextTimestampMs())
                    + ": the server was down, or its clock jumped");
        }
    }

    private Location after(final int part) {
        if (part < 0) {
            return new Location(Coverage.BEFORE, part, 0);
        }
        return new Location(part + 1 == parts.size() ? Coverage.AFTER : Coverage.IN_GAP, part, 0);
    }

    private String outside(final PointInLog point, final Location location) {
        if (parts.isEmpty()) {
            final JournalIndex index = JournalIndex.of(directory);
            return index.isEmpty()
                    ? shownDirectory + " holds no state yet"
                    : "the journal in " + shownDirectory + " begins at position "
                            + Figures.count(index.first().position())
                            + ", and no snapshot has a state from there on; restore one from a backup";
        }
        final String where = switch (location.coverage()) {
            case BEFORE -> " is before the start";
            case AFTER -> " is after the end";
            case IN_GAP, WITHIN -> " is in a gap";
        };
        return (point.isTime() ? TimeText.of(point.timestampMs()) : "position " + Figures.count(point.position()))
                + where + " of the history in " + shownDirectory + ", which covers "
                + ranges().stream().map(HistoryRange::text).collect(Collectors.joining(", and "))
                + adviceOnDay(point);
    }

    private String adviceOnDay(final PointInLog point) {
        final OptionalLong earlier = earlierOccurrence(point);
        return earlier.isEmpty()
                ? ""
                : "; for the last such time in it, write '" + TimeText.of(earlier.getAsLong()) + "'";
    }
}

package io.stowage.console;

import io.stowage.common.journal.EngineQueries;
import io.stowage.common.journal.NotKnown;
import io.stowage.common.status.StatusSnapshot;
import io.stowage.common.text.Json;
import io.stowage.common.text.ToolException;
import io.stowage.engine.Engine;
import io.stowage.server.history.HistoryObserver;
import io.stowage.server.history.JournalHistory;
import io.stowage.server.history.PointInLog;
import io.stowage.server.history.Replay;
import io.stowage.server.history.ReplayListener;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Rebuilds past states for the time slider, one at a time. It keeps the last one, so that a short step forward needs no
 * snapshot. Thread-safe.
 */
final class PastStates implements AutoCloseable {
    /** The longest step, in bytes of the log, that continues from the last state. A snapshot may shorten a longer one. */
    private static final long MAX_STEP_BYTES = 16 << 20;

    private final JournalHistory opened;

    /** The warnings about the last state, such as that the server was down at the requested time. */
    private final Set<String> warnings = new LinkedHashSet<>();

    private final HistoryObserver observer = new HistoryObserver() {
        @Override
        public void onWarning(final String text) {
            warnings.add(text);
        }

        @Override
        public void onProgress(final Supplier<String> line) {
            requireOpen();
        }
    };

    private @Nullable Replay replay;
    private volatile boolean isClosed;

    PastStates(final JournalHistory history) {
        opened = history;
    }

    /** Returns the page's data for the state at a point. Throws if the history does not cover it. */
    synchronized Map<String, @Nullable Object> at(final PointInLog point) {
        requireOpen();
        try {
            return json(moveTo(point), point.isTime() ? "" : point.interpretation());
        } catch (final RuntimeException e) {
            discard();
            throw e;
        }
    }

    private Replay moveTo(final PointInLog point) {
        // A running server adds and deletes files.
        final JournalHistory history = JournalHistory.open(opened.directory(), opened.limits(), observer);
        final long position = history.endPosition(point);
        final Replay last = replay;
        if (last != null && warnings.isEmpty() && isShortStep(last.engine().position(), position)) {
            last.advanceTo(position, ReplayListener.NONE);
            if (last.engine().position() == position) {
                return last;
            }
        }
        discard();
        final Replay loaded = history.stateAt(point);
        replay = loaded;
        return loaded;
    }

    private static boolean isShortStep(final long from, final long to) {
        return to >= from && to - from <= MAX_STEP_BYTES;
    }

    private Map<String, @Nullable Object> json(final Replay state, final String remark) {
        final Engine engine = state.engine();
        if (!engine.isStarted()) {
            throw new ToolException("the cluster does not exist yet at position " + engine.position());
        }
        final StatusSnapshot snapshot = StatusSnapshot.ofPast(EngineQueries.of(engine));
        return Json.with("position", engine.position())
                .with("verdict", Verdict.ofPast(snapshot.diagnosis(), snapshot.fleet()))
                .with("about", ClusterJson.about(snapshot))
                .with("cluster", ClusterJson.of(snapshot))
                .with("notKnown", NotKnown.ofHealth(state.snapshotTimestampMs()))
                .with(
                        "warnings",
                        Stream.concat(warnings.stream(), Stream.of(remark))
                                .filter(text -> !text.isEmpty())
                                .toList());
    }

    private void requireOpen() {
        if (isClosed) {
            throw new ToolException("the command is stopping");
        }
    }

    private void discard() {
        if (replay != null) {
            replay.close();
            replay = null;
        }
        warnings.clear();
    }

    /** Cancels a running replay, and frees the state. */
    @Override
    public void close() {
        isClosed = true;
        synchronized (this) {
            discard();
        }
    }
}

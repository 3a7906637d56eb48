package io.stowage.server.cluster.log;

import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Finds a position that covers every committed entry. One member's log may be far behind, but each committed entry is
 * in at least one log of any majority. Thread-safe.
 */
final class CommitBound {
    /** An archive can confuse two clients that authenticate at the same time. */
    private static final int ATTEMPTS = 3;

    /** What the answers so far show. */
    enum State {
        ASKING,
        /** A majority has answered. */
        CERTAIN,
        /** Too few members have answered, so entries after {@link #position()} may be committed too. */
        UNCERTAIN
    }

    private int missingAnswers;
    private int openQueries;
    private long position;

    private CommitBound(final long sourceEnd, final int others) {
        position = sourceEnd;
        missingAnswers = (others + 1) / 2;
        openQueries = others;
    }

    /** Returns the bound of a leader, whose log is never behind. */
    static CommitBound ofLeader(final long end) {
        return new CommitBound(end, 0);
    }

    /**
     * Starts to ask the other members.
     *
     * @param sourceEnd where the log of the member that is being copied ends.
     * @param others a query for each other member, which blocks, and returns null if that member does not answer.
     */
    static CommitBound ask(
            final long sourceEnd, final List<Supplier<@Nullable RecordedLog>> others, final Executor background) {
        final CommitBound bound = new CommitBound(sourceEnd, others.size());
        for (final Supplier<@Nullable RecordedLog> member : others) {
            background.execute(() -> bound.query(member));
        }
        return bound;
    }

    synchronized State state() {
        if (missingAnswers == 0) {
            return State.CERTAIN;
        }
        return openQueries == 0 ? State.UNCERTAIN : State.ASKING;
    }

    /** Returns the longest log so far. It is final once the state is not {@code ASKING}. */
    synchronized long position() {
        return position;
    }

    private void query(final Supplier<@Nullable RecordedLog> member) {
        RecordedLog log = null;
        try {
            for (int attempt = 0; attempt < ATTEMPTS && log == null && state() == State.ASKING; attempt++) {
                log = member.get();
            }
        } finally {
            onQueryEnded(log);
        }
    }

    /** A member without a log may have lost committed entries, so it does not count. */
    private synchronized void onQueryEnded(final @Nullable RecordedLog log) {
        openQueries--;
        if (missingAnswers > 0 && log != null && log.recordingId() != RecordedLog.NO_RECORDING) {
            missingAnswers--;
            position = Math.max(position, log.end());
        }
    }
}

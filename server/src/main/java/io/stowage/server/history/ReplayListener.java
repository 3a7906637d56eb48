package io.stowage.server.history;

import io.stowage.codecs.Role;
import io.stowage.engine.Engine;
import io.stowage.engine.command.ReplySink;
import io.stowage.server.journal.JournalEntryHandler;
import org.agrona.DirectBuffer;

/**
 * Receives each command of a replay and its results. For one command, the order is {@link #onEntry}, its replies and
 * events, and {@link #afterEntry}. Buffers are valid only during a call. The engine may be queried in every method
 * except {@link #onReply} and {@link #onEvent}.
 */
public interface ReplayListener extends JournalEntryHandler, ReplySink {
    /** Ignores everything. */
    ReplayListener NONE = new ReplayListener() {};

    /** Called before the first entry, with the state from which the replay starts. At position 0 it is empty. */
    default void onStart(final Engine engine) {}

    /**
     * Called when the replay has skipped a stretch that no journal holds. The previous engine is closed.
     *
     * @param engine a new engine, with the state after the gap.
     */
    default void onGap(final Engine engine) {
        onStart(engine);
    }

    /** Called before a command is applied. */
    @Override
    default void onEntry(
            final long position,
            final long timestampMs,
            final long sessionId,
            final int flags,
            final DirectBuffer buffer,
            final int offset,
            final int length) {}

    @Override
    default void onReply(final long sessionId, final DirectBuffer buffer, final int offset, final int length) {}

    @Override
    default void onEvent(
            final Role role, final int id, final DirectBuffer buffer, final int offset, final int length) {}

    /** Called after a command has been applied. */
    default void afterEntry(final Engine engine) {}

    /** Called after the last entry of {@link JournalHistory#replay}, before the engine is closed. */
    default void onEnd(final Engine engine) {}

    /** Returns true to stop the replay before the next command. */
    default boolean isDone() {
        return false;
    }
}

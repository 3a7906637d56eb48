package io.stowage.server.journal;

import org.agrona.DirectBuffer;

/** Receives the entries of a journal, in order. */
@FunctionalInterface
public interface JournalEntryHandler {
    /**
     * Handles one entry.
     *
     * @param position the log position after the entry.
     * @param timestampMs the time of its batch, in epoch milliseconds.
     * @param buffer holds the command, and is valid only during the call.
     * @param offset the command's offset in the buffer, a multiple of 4.
     */
    void onEntry(
            long position, long timestampMs, long sessionId, int flags, DirectBuffer buffer, int offset, int length);
}

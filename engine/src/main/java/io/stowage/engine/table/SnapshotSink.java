package io.stowage.engine.table;

import org.agrona.DirectBuffer;

/** Receives the bytes of a snapshot in order, so that the engine does no I/O itself. */
@FunctionalInterface
public interface SnapshotSink {
    /**
     * Receives the next bytes.
     *
     * @param buffer valid only during the call.
     */
    void onBytes(DirectBuffer buffer, int offset, int length);
}

package io.stowage.bench.journal;

import org.agrona.DirectBuffer;

/** An implementation under test that appends commands to a new file or queue. Single-threaded. */
interface AppendTarget extends AutoCloseable {
    /** Appends one command. */
    void append(DirectBuffer command, int length);

    /** Ends the batch of commands appended since the previous call. */
    void endBatch();

    @Override
    void close();
}

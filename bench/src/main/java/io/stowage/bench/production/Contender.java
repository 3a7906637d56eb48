package io.stowage.bench.production;

import io.stowage.bench.cluster.Members;
import java.util.function.LongPredicate;

/** A three-member cluster with its clients. Every method throws if the cluster refuses or loses a write. */
interface Contender extends AutoCloseable {
    int MEMBERS = 3;
    int CHUNKS = 100;

    /** A blocking client with its own connection to the leader. */
    interface Writer extends AutoCloseable {
        /** Writes a value, and returns the write's log position or revision. */
        long write(long value);

        /** Reads the value that any client wrote last. */
        long read();

        @Override
        void close();
    }

    /** Starts all members, and waits until each is ready. */
    void start();

    Members members();

    /** Starts {@link #CHUNKS} periodic keepalives, four on each connection, and waits until all are acknowledged. */
    void startKeepAlives();

    void stopKeepAlives();

    Writer connect();

    /** Keeps {@code depth} writes in flight, checks that the cluster has stored them all, and returns their rate per second. */
    double pipeline(int depth, LongPredicate sendsAtNs, Runnable onReply);

    default double pipeline(final int depth, final long durationNs) {
        return pipeline(depth, elapsedNs -> elapsedNs < durationNs, () -> {});
    }

    /** Kills the leader, and returns the nanoseconds until a client that was connected before has written again. */
    long killLeader();

    @Override
    void close();
}

package io.stowage.bench.production;

import io.stowage.bench.cluster.Members;
import io.stowage.bench.curve.CurveSubject;
import java.util.function.LongPredicate;

/** A three-member cluster with its clients. Every method throws if the cluster refuses or loses a write. */
interface Contender extends AutoCloseable {
    int MEMBERS = 3;
    int CHUNKS = 100;

    /** A client with its own connection to the leader, whose requests are timed one at a time. */
    interface BlockingClient extends AutoCloseable {
        /** Makes a reservation or put, and returns its log position or revision. */
        long call();

        @Override
        void close();
    }

    /** A client that checks whether a write survives a restart. */
    interface Writer extends AutoCloseable {
        void write(long value);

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

    /** Connects one of several concurrent clients, which are numbered from 0. */
    BlockingClient connectBlocking(int number);

    /** Describes the started cluster for the latency curve. */
    CurveSubject curveSubject();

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

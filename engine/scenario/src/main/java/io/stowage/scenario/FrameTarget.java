package io.stowage.scenario;

import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/** What answers the frames of a line. Called from one thread. */
public interface FrameTarget {
    /**
     * Sends one command or query and waits for its reply.
     *
     * @param frame from offset 0: SBE header and message. Its command header names the cluster of {@link #clusterHigh()} and {@link #clusterLow()}, unless the
     *     line names another; a target may fill in a cluster of zeros, the correlation id and the role.
     * @return the reply frame, from offset 0 to the buffer's capacity; valid until the next call.
     */
    DirectBuffer exchange(MutableDirectBuffer frame, int length);

    /** A filter has dropped this many bytes of the last reply, which therefore take no memory. */
    default void onRowsDropped(final int bytes) {}

    /** High half of the cluster's UUID: 0 together with {@link #clusterLow()} if the target fills it in. */
    default long clusterHigh() {
        return 0;
    }

    /** Low half of the cluster's UUID: 0 together with {@link #clusterHigh()} if the target fills it in. */
    default long clusterLow() {
        return 0;
    }
}

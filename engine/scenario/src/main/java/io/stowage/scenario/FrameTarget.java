package io.stowage.scenario;

import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/** A destination that answers encoded requests, such as an engine or a server connection. Called from one thread. */
public interface FrameTarget {
    /**
     * Sends one command or query and waits for its reply.
     *
     * @param frame the SBE header and message, from offset 0. Its command header has the cluster ID from
     *     {@link #clusterHigh()} and {@link #clusterLow()}, unless the line specifies another. The target may fill in a
     *     zero cluster ID, the correlation ID and the role.
     * @return the reply frame, from offset 0 to the buffer's capacity; valid until the next call.
     */
    DirectBuffer exchange(MutableDirectBuffer frame, int length);

    /**
     * Called after a row filter was applied to the last page of a listing. {@code bytes} is the encoded size of the
     * removed rows, which the target need no longer count as memory in use.
     */
    default void onRowsDropped(final int bytes) {}

    /** Returns the high half of the cluster's UUID. Both halves are 0 if the target fills in the UUID itself. */
    default long clusterHigh() {
        return 0;
    }

    /** Returns the low half of the cluster's UUID. Both halves are 0 if the target fills in the UUID itself. */
    default long clusterLow() {
        return 0;
    }
}

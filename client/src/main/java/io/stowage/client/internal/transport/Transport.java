package io.stowage.client.internal.transport;

import io.aeron.logbuffer.ControlledFragmentHandler;
import io.stowage.client.frame.OfferCode;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Carries the frames of one open session to and from a standalone server or a cluster's leader. Never blocks, and does
 * not throw on back pressure. Not thread-safe.
 */
@SuppressWarnings("doclint:missing")
public interface Transport extends AutoCloseable {
    /** Returns the id that the server assigned to the session. */
    long sessionId();

    /** Returns the leader's member id, or -1 for a standalone server or a datagram session. */
    int leaderMember();

    /** Returns the maximum frame length that {@link #offer} accepts, in bytes. */
    int maxFrameLength();

    /**
     * Offers a frame of at most {@link #maxFrameLength} bytes. Returns a positive value if it was accepted, otherwise
     * an {@link OfferCode}.
     */
    long offer(DirectBuffer frame, int offset, int length);

    /**
     * Delivers received frames, and returns the amount of work done. A frame for which the handler returns ABORT is
     * delivered again.
     */
    int poll(ControlledFragmentHandler frames);

    /** Sends a session keepalive. Returns false if the caller should try again at the next poll. */
    boolean keepAlive();

    /**
     * Checks, when due, whether an unresponsive server has restarted or stopped. The result appears in {@link #loss()}.
     */
    default void probe(final long nowNs) {}

    /**
     * Returns whether a chunk can keep using this session after registration has assigned its id. If not, it must open
     * a new session.
     */
    default boolean takesRegisteredId() {
        return false;
    }

    /** Returns one line that explains why the session was lost, or null if it was not. */
    @Nullable
    String loss();

    /** Returns a session that is already open with the next leader, or null. Call it after a loss, and close the result. */
    default @Nullable Transport takeSuccessor() {
        return null;
    }

    /**
     * Returns whether the leader has changed since the last call. If so, unanswered requests may or may not have
     * arrived.
     */
    boolean takeLeaderChange();

    /**
     * Notifies the server that the session is ending, on a best-effort basis. Must not be called after
     * {@link #close()}.
     */
    void endSession();

    /** Releases all resources that are not shared. Idempotent. */
    @Override
    void close();
}

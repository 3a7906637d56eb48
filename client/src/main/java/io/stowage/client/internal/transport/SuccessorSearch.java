package io.stowage.client.internal.transport;

import io.stowage.client.StowageException;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.agrona.CloseHelper;
import org.jspecify.annotations.Nullable;

/**
 * Requests a session from the other members while the leader is unresponsive. Only a leader accepts one, so the current session is given up only after an election, and not for a pause.
 */
@SuppressWarnings("doclint:missing")
public final class SuccessorSearch implements AutoCloseable {
    /** The reason for the loss of a session whose leader was replaced. */
    public static final String REPLACED = "the leader is unresponsive, and another member has taken over";

    private static final long RESTART_DELAY_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long MIN_CHUNK_PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(75);
    private static final long MAX_CHUNK_PAUSE_NS = TimeUnit.SECONDS.toNanos(1);

    private final Supplier<TransportConnect> otherMembers;
    private @Nullable TransportConnect connect;
    private @Nullable Transport successor;
    private long notBeforeNs;

    public SuccessorSearch(final Supplier<TransportConnect> otherMembers, final long nowNs) {
        this.otherMembers = otherMembers;
        notBeforeNs = nowNs;
    }

    /** Returns how long a chunk waits before it asks a follower again. This grows with the time spent, because there are thousands of chunks. */
    public static long chunkPauseNs(final long elapsedNs) {
        return Math.clamp(elapsedNs / 3, MIN_CHUNK_PAUSE_NS, MAX_CHUNK_PAUSE_NS);
    }

    /** Starts or continues the search, and returns whether another member has opened a session. */
    public boolean poll(final long nowNs) {
        if (successor == null && nowNs - notBeforeNs >= 0) {
            try {
                if (connect == null) {
                    connect = otherMembers.get();
                }
                successor = connect.poll();
            } catch (final StowageException failed) {
                // The current session may still recover. If it times out, reconnecting reports the cause.
                cancel();
                notBeforeNs = nowNs + RESTART_DELAY_NS;
            }
        }
        return successor != null;
    }

    /** Stops asking the other members. */
    public void cancel() {
        CloseHelper.close(connect);
        connect = null;
    }

    /** Returns the session with the new leader, which the caller must close, or null. */
    public @Nullable Transport take() {
        final Transport taken = successor;
        successor = null;
        return taken;
    }

    @Override
    public void close() {
        cancel();
        try (Transport unclaimed = take()) {
            if (unclaimed != null) {
                unclaimed.endSession();
            }
        }
    }
}

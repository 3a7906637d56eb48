package io.stowage.client;

import io.stowage.client.frame.CommandIdentity;
import io.stowage.client.frame.FrameHandler;
import io.stowage.client.frame.OfferCode;
import io.stowage.client.internal.session.ConnectAttempt;
import io.stowage.client.internal.session.OpenSession;
import java.util.UUID;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.IdleStrategy;

/**
 * A low-level session with a server. It sends and receives frames, keeps the session alive, and detects its loss.
 *
 * <p>It does not reconnect; {@link ExtentManagerClient}, {@link ChunkClient} and {@link OperatorClient} do. The caller
 * drives {@link #poll}. An open session never blocks, does not allocate in the steady state, and does not throw on back
 * pressure. Not thread-safe.
 *
 * <p>In a cluster, the session survives a failover. While there is no leader, {@link #offer} returns
 * {@link OfferCode#NOT_CONNECTED} or back pressure, and the state stays {@link State#OPEN}. After the election,
 * {@link #leaderMember} returns the new leader; frames that were offered earlier and not answered may or may not have
 * arrived. The session is lost if no leader is found in time.
 */
public final class StowageClient implements AutoCloseable {
    /** The state of a session. */
    public enum State {
        /** The session is open. */
        OPEN,

        /** The server closed the session, or the connection broke. */
        LOST,

        /** {@link #close()} was called. */
        CLOSED
    }

    private final OpenSession session;

    StowageClient(final OpenSession session) {
        this.session = session;
    }

    /**
     * Opens a session and blocks until it is established. Waits with the idle strategy of the context.
     *
     * @param context a context that has not been used before.
     * @return the session.
     * @throws StowageException if the connection is refused or times out; the message gives the cause and the remedy.
     */
    public static StowageClient connect(final SessionContext context) {
        final ConnectAttempt connect = ConnectAttempt.ofSingleSession(context.resources());
        final IdleStrategy idle = context.idleStrategy();
        idle.reset();
        try {
            while (true) {
                final OpenSession session = connect.poll();
                if (session != null) {
                    return new StowageClient(session);
                }
                idle.idle();
            }
        } catch (final RuntimeException failure) {
            connect.close();
            throw failure;
        }
    }

    /**
     * Offers a frame to the server. The frame is copied, so the buffer can be reused.
     *
     * @param frame the buffer that contains the frame.
     * @param offset the offset of the message header, in bytes.
     * @param length the length of the frame, in bytes.
     * @return a positive value if the frame was accepted, otherwise an {@link OfferCode}.
     */
    public long offer(final DirectBuffer frame, final int offset, final int length) {
        return session.offer(frame, offset, length);
    }

    /** {@return the length of the longest frame that can be offered, in bytes} */
    public int maxFrameLength() {
        return session.maxFrameLength();
    }

    /**
     * Runs one step of the duty cycle: delivers received frames, keeps the session alive, and detects its loss.
     *
     * @param frames the handler for received frames, other than session messages.
     * @return the amount of work done; 0 if idle.
     */
    public int poll(final FrameHandler frames) {
        return session.poll(frames);
    }

    /** {@return the state of the session} */
    public State state() {
        return switch (session.state()) {
            case OPEN -> State.OPEN;
            case LOST -> State.LOST;
            case CLOSED -> State.CLOSED;
        };
    }

    /** {@return one line that explains why the session was lost; empty while it is open} */
    public String lossText() {
        return session.lossText();
    }

    /** {@return the positive id that the server assigned to the session} */
    public long sessionId() {
        return session.sessionId();
    }

    /**
     * Returns the last known leader of the cluster, which can change during a session.
     *
     * @return the member id, or -1 for a standalone server or a datagram session.
     */
    public int leaderMember() {
        return session.leaderMember();
    }

    /** {@return the identity that fills in the command headers of this session, including the server's cluster UUID} */
    public CommandIdentity identity() {
        return session.identity();
    }

    /** {@return the UUID of the server's cluster} */
    public UUID clusterId() {
        return session.clusterId();
    }

    /**
     * Closes the session: notifies the server on a best-effort basis if it was still open, and releases all resources
     * that are not shared. Idempotent.
     */
    @Override
    public void close() {
        session.close();
    }
}

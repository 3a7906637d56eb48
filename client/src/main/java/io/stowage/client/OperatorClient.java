package io.stowage.client;

import io.stowage.client.frame.CommandIdentity;
import io.stowage.client.frame.FrameHandler;
import io.stowage.client.frame.OfferCode;
import io.stowage.client.internal.address.ClusterMembers;
import io.stowage.client.internal.session.OpenSession;
import io.stowage.client.internal.session.PendingCommands;
import io.stowage.client.internal.session.SessionLink;
import io.stowage.client.internal.settings.Deadline;
import java.util.UUID;
import org.agrona.DirectBuffer;
import org.agrona.collections.LongArrayList;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.NanoClock;
import org.jspecify.annotations.Nullable;

/**
 * The non-blocking client for administration: it changes the topology, adds and removes nodes and chunks, sets the
 * configuration, and runs queries.
 *
 * <p>Call {@link #poll()} in a duty cycle, or run the client with an {@code AgentInvoker} or {@code AgentRunner}. A
 * command never blocks; it returns a positive correlation id, or a negative {@link OfferCode} if nothing was sent.
 * {@link #poll()} delivers the replies to the {@link OperatorListener}. The client reconnects and follows leader
 * changes automatically. Not thread-safe.
 *
 * <p>For calls that wait for their reply, use {@link io.stowage.client.blocking.BlockingOperator}.
 */
public final class OperatorClient extends OperatorCommands implements Agent, AutoCloseable {
    private final SessionLink link;
    private final NanoClock clock;
    private final long requestTimeoutNs;
    private final OperatorListener listener;
    private final OperatorReplies replies;
    private final FrameHandler frameHandler = this::onFrame;
    private final PendingCommands pending;

    private OperatorClient(
            final SessionContext session,
            final CommandIdentity identity,
            final long requestTimeoutNs,
            final OperatorListener listener,
            final @Nullable Deadline deadline) {
        super(identity);
        clock = session.nanoClock();
        this.requestTimeoutNs = requestTimeoutNs;
        this.listener = listener;
        link = new SessionLink(session.resources(), identity, new LinkListener(), deadline);
        replies = new OperatorReplies(listener);
        pending = new PendingCommands(ClusterMembers.matches(session.channel()), listener::onUnknown);
    }

    /**
     * Starts connecting without blocking. Call {@link #poll()} until {@link #isConnected()} returns true; the client
     * retries automatically.
     *
     * @param session the connection settings; their role is {@code OPERATOR} by default.
     * @param requestTimeoutNs the time after which an unanswered command ends with an unknown outcome, in nanoseconds.
     * @param listener the listener, which is called from {@link #poll()}.
     * @return a client that is not connected yet.
     * @throws StowageException if the context is not valid, or no media driver is running.
     */
    public static OperatorClient asyncConnect(
            final SessionContext session, final long requestTimeoutNs, final OperatorListener listener) {
        return open(session, requestTimeoutNs, listener, null);
    }

    /**
     * Connects and blocks until the client accepts commands. Waits with the idle strategy of the context.
     *
     * @param session the connection settings; their role is {@code OPERATOR} by default.
     * @param requestTimeoutNs the timeout of this call, and the time after which an unanswered command ends with an
     *     unknown outcome, in nanoseconds.
     * @param listener the listener, which is called from {@link #poll()} and during this call.
     * @return a connected client.
     * @throws StowageException if the connection is refused or times out; the message gives the cause and the remedy.
     */
    public static OperatorClient connect(
            final SessionContext session, final long requestTimeoutNs, final OperatorListener listener) {
        final OperatorClient client =
                open(session, requestTimeoutNs, listener, Deadline.after(session.settings(), requestTimeoutNs));
        try {
            client.link.await(client::poll, client::isConnected, () -> null);
        } catch (final RuntimeException failure) {
            client.close();
            throw failure;
        }
        return client;
    }

    private static OperatorClient open(
            final SessionContext session,
            final long requestTimeoutNs,
            final OperatorListener listener,
            final @Nullable Deadline deadline) {
        session.resources().conclude(deadline);
        return new OperatorClient(session, session.settings().newIdentity(), requestTimeoutNs, listener, deadline);
    }

    /**
     * Runs one step of the duty cycle: maintains the session, delivers replies and checks timeouts.
     *
     * @return the amount of work done; 0 if idle.
     */
    public int poll() {
        // A command that has timed out must not be resent to a new leader.
        return link.poll(frameHandler) + pending.endExpired(clock.nanoTime()) + pending.repeat(link);
    }

    @Override
    public int doWork() {
        return poll();
    }

    @Override
    public String roleName() {
        return "stowage-operator";
    }

    @Override
    public void onClose() {
        close();
    }

    /** {@return whether a session is open, so that commands can be sent} */
    public boolean isConnected() {
        return link.isOpen();
    }

    /** {@return whether {@link #close()} has been called} */
    public boolean isClosed() {
        return link.isClosed();
    }

    /**
     * Returns the UUID of the server's cluster.
     *
     * @return the UUID; all zeros before the first session, unless it was set in the context.
     */
    public UUID clusterId() {
        return new UUID(link.identity().clusterHigh(), link.identity().clusterLow());
    }

    /**
     * Closes the session. Commands in flight end with an unknown outcome. A shared Aeron client stays open. Idempotent.
     */
    @Override
    public void close() {
        if (!link.isClosed()) {
            link.close();
            pending.endAll();
        }
    }

    @Override
    long send(final long correlationId, final DirectBuffer frame, final int offset, final int length) {
        if (pending.hasRepeats()) {
            // Keep the order: resend earlier commands first, because this one may undo them.
            return OfferCode.BACK_PRESSURED;
        }
        final long code = link.offer(frame, offset, length);
        if (code < 0) {
            return code;
        }
        pending.add(correlationId, clock.nanoTime() + requestTimeoutNs, frame, offset, length);
        return correlationId;
    }

    private boolean onFrame(final DirectBuffer frame, final int offset, final int length) {
        final long correlationId = replies.correlationId(frame, offset, length);
        if (correlationId == OperatorReplies.EVENT) {
            replies.onEvent(frame, offset, length);
        } else if (pending.end(correlationId)) {
            replies.onReply(correlationId, frame, offset, length);
        }
        return true;
    }

    private final class LinkListener implements SessionLink.Listener {
        @Override
        public void onOpen(final OpenSession session) {
            listener.onConnected(new StowageClient(session));
        }

        @Override
        public void onLost(final String text) {
            pending.endAll();
            listener.onDisconnected(new StowageException("session lost: " + text), false);
        }

        @Override
        public void onLeaderChange(final OpenSession session) {
            // Collect the lost commands first, so that those which the listener sends now are not among them.
            final LongArrayList lost = pending.takeLost();
            listener.onLeaderChange(session.leaderMember());
            pending.endUnknown(lost);
        }

        @Override
        public void onConnectFailed(final StowageException failure, final boolean isFinal) {
            listener.onDisconnected(failure, isFinal);
        }
    }
}

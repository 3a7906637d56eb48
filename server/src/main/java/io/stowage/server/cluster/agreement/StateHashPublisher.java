package io.stowage.server.cluster.agreement;

import io.aeron.Aeron;
import io.aeron.exceptions.AeronException;
import io.stowage.codecs.wire.DriverTime;
import io.stowage.engine.state.LoggedLimits;
import io.stowage.server.cluster.config.ClusterMemberContext;
import io.stowage.server.cluster.members.MemberNameResolver;
import io.stowage.server.cluster.session.MemberSession;
import io.stowage.server.config.UpgradePolicy;
import io.stowage.server.host.CredentialStatus;
import io.stowage.server.lifecycle.PeriodicTask;
import java.net.InetAddress;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.agrona.CloseHelper;
import org.agrona.ErrorHandler;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Publishes this member's state hash and accepted feature level to the replicated log, on its own thread. It connects
 * as a client of its own cluster, because an Aeron Cluster service can only append messages that every member's service
 * appends too. Unsent messages are queued, and the oldest is dropped when the queue is full.
 */
public final class StateHashPublisher implements AutoCloseable {
    private static final Logger LOGGER = LoggerFactory.getLogger(StateHashPublisher.class);
    private static final String THREAD_NAME = "stowage-member-voice";
    private static final ErrorHandler SILENT = error -> {};
    private static final long POLL_INTERVAL_MS = 1_000;
    private static final long SESSION_POLL_MS = 10;
    private static final long LEADER_POLL_MS = 100;
    private static final long RETRY_DELAY_MS = 1_000;
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(5);
    /** Consecutive failures before a warning is logged. */
    private static final int FAILURES_TO_REPORT = 4;

    private static final long CLOSE_TIMEOUT_MS = 10_000;

    private final ClusterMemberContext ctx;
    private final MemberNameResolver names;
    private final BooleanSupplier hasLeader;
    private final boolean isOn;
    /** A random ID for this run of the member, used as the upper half of its correlation IDs. */
    private final long start;

    private final ArrayBlockingQueue<PendingMessage> unsent = new ArrayBlockingQueue<>(StateHashVotes.MAX_BALLOTS);
    private final PeriodicTask task = new PeriodicTask(THREAD_NAME, POLL_INTERVAL_MS, this::poll, this::onError);
    private @Nullable Aeron aeron;
    private int failuresInARow;

    /** A queued message. */
    @FunctionalInterface
    private interface PendingMessage {
        /** Tries to send the message, and returns false if the session cannot accept it now. */
        boolean trySend(MemberSession session);
    }

    private StateHashPublisher(
            final ClusterMemberContext ctx,
            final MemberNameResolver names,
            final BooleanSupplier hasLeader,
            final boolean isOn) {
        this.hasLeader = hasLeader;
        this.ctx = ctx;
        this.names = names;
        this.isOn = isOn;
        this.start = ctx.sessions().random().nextInt() & Integer.MAX_VALUE;
    }

    /**
     * Starts the publisher of this member's state hashes. It stays inactive if secrets are configured but none for the
     * MEMBER role. A one-member cluster needs it only to raise the feature level or the limits, so there it is also
     * inactive under the HOLD upgrade policy.
     *
     * @param ctx the member's settings; its media driver must be running.
     * @return the publisher, to be closed before the media driver.
     */
    public static StateHashPublisher start(
            final ClusterMemberContext ctx, final MemberNameResolver names, final BooleanSupplier hasLeader) {
        final boolean isWanted = ctx.members().size() > 1 || ctx.upgradePolicy() == UpgradePolicy.AUTO;
        final boolean canAuthenticate = ctx.canProveItself();
        if (isWanted && !canAuthenticate) {
            LOGGER.warn("this member cannot compare state hashes or agree to a higher feature level: there is no"
                    + " secret for the role MEMBER; add one to the secrets of all members, as 'stowage init' does");
        }
        final StateHashPublisher publisher = new StateHashPublisher(ctx, names, hasLeader, isWanted && canAuthenticate);
        if (publisher.isOn) {
            publisher.task.start();
        }
        return publisher;
    }

    /**
     * Queues the state hash at a log position, with the highest feature level that this member accepts. Called on the
     * service thread.
     */
    void publishHash(final long position, final long hash, final long rulesHash, final int agreedLevel) {
        enqueue(session -> session.sendHash(ctx.memberId(), position, hash, rulesHash, agreedLevel));
    }

    /** Queues the request to raise the feature level or the limits. Called on the service thread. */
    public void raiseLevel(final int level, final LoggedLimits limits) {
        enqueue(session -> session.raiseLevel(level, limits));
    }

    /**
     * Queues this member's credential status unless other messages are waiting, so that it never displaces a hash; the
     * caller retries. Called on the service thread.
     */
    void reportCredentials(final CredentialStatus status) {
        if (unsent.isEmpty()) {
            enqueue(session -> session.reportCredentials(status));
        }
    }

    /**
     * Returns whether the correlation ID belongs to a message that this member has sent since its last start. The log
     * also contains its messages from before that.
     */
    boolean isFromThisRun(final long correlationId) {
        return correlationId >>> Integer.SIZE == start;
    }

    private void enqueue(final PendingMessage message) {
        while (isOn && !unsent.offer(message)) {
            unsent.poll();
        }
        task.wake();
    }

    private void poll() {
        // Each attempt costs key exchanges with all members, which would slow down an election or a replay.
        final boolean isLed = hasLeader.getAsBoolean();
        if (!unsent.isEmpty() && !(isLed && trySendAll())) {
            task.pause(isLed ? RETRY_DELAY_MS : LEADER_POLL_MS);
            task.wake();
        }
    }

    private void onError(final Throwable error) {
        task.end();
        LOGGER.error("this member has stopped comparing state hashes: {}", error.getMessage(), error);
    }

    /** Sends the queued messages like {@link #sendAll}, but returns false instead of throwing on an Aeron error. */
    private boolean trySendAll() {
        try {
            return sendAll();
        } catch (final AeronException e) {
            count(false, String.valueOf(e.getMessage()));
            return false;
        }
    }

    /**
     * Sends the queued messages through a temporary session with the leader, waiting for the reply to each. Returns
     * false if any remain.
     */
    private boolean sendAll() {
        final InetAddress own = names.address(ctx.memberId());
        if (own == null) {
            count(false, "this member's own host name does not resolve");
            return false;
        }
        try (MemberSession session = new MemberSession(
                ctx, own, ctx.members().ingressEndpoints(), aeron(), TIMEOUT_NS, start << Integer.SIZE)) {
            final boolean isOpen = await(session, () -> session.state() == MemberSession.State.OPEN);
            PendingMessage next = unsent.peek();
            while (isOpen && next != null) {
                final PendingMessage message = next;
                if (!await(session, () -> message.trySend(session)) || !await(session, session::isAnswered)) {
                    break;
                }
                unsent.remove(message);
                next = unsent.peek();
            }
            count(next == null, session.lossText());
            return next == null;
        }
    }

    private boolean await(final MemberSession session, final BooleanSupplier condition) {
        final long deadlineNs = System.nanoTime() + TIMEOUT_NS;
        boolean isMet = condition.getAsBoolean();
        while (!isMet
                && System.nanoTime() - deadlineNs < 0
                && session.state() != MemberSession.State.LOST
                && task.pause(SESSION_POLL_MS)) {
            ctx.media().wakeups().driver().wake();
            session.poll();
            isMet = condition.getAsBoolean();
        }
        return isMet;
    }

    private Aeron aeron() {
        final Aeron known = aeron;
        if (known != null && !known.isClosed()) {
            return known;
        }
        final Aeron connected = ctx.media()
                .wakeups()
                .connect(new Aeron.Context()
                        .aeronDirectoryName(ctx.media().aeronDirectoryName())
                        .epochClock(new DriverTime(ctx.media().aeronDirectoryName()))
                        .clientName(THREAD_NAME)
                        .errorHandler(SILENT)
                        .subscriberErrorHandler(SILENT));
        aeron = connected;
        return connected;
    }

    private void count(final boolean isSent, final String problem) {
        // Nothing can be sent without a leader, and a stalled election has its own warning.
        failuresInARow = isSent || !hasLeader.getAsBoolean() ? 0 : failuresInARow + 1;
        if (failuresInARow == FAILURES_TO_REPORT) {
            LOGGER.warn(
                    "this member's state hash could not be sent to the others for a while: {}; retrying",
                    problem.isEmpty() ? "no answer came" : problem);
        }
    }

    /** Stops the thread and waits for it. Unsent messages are dropped. */
    @Override
    public void close() {
        task.close(CLOSE_TIMEOUT_MS);
        CloseHelper.quietClose(aeron);
    }
}

package io.stowage.server.cluster.agreement;

import io.aeron.Aeron;
import io.aeron.exceptions.AeronException;
import io.stowage.codecs.wire.DriverTime;
import io.stowage.server.UpgradePolicy;
import io.stowage.server.cluster.ClusterMemberContext;
import io.stowage.server.cluster.members.MemberNames;
import io.stowage.server.cluster.session.MemberSession;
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
 * Tells the other members what hash this member's state has, and to which level of the rules it agrees. It speaks as a client of its own cluster, because a service of Aeron
 * Cluster can put nothing into the log that the services of the others would not put there too. What cannot be told waits, and gives
 * way to what is newer. A thread of its own, which sleeps.
 */
public final class StateHashPublisher implements AutoCloseable {
    private static final Logger LOGGER = LoggerFactory.getLogger(StateHashPublisher.class);
    private static final String THREAD_NAME = "stowage-member-voice";
    private static final ErrorHandler SILENT = error -> {};
    private static final long LOOK_INTERVAL_MS = 20;
    private static final long RETRY_DELAY_MS = 1_000;
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(5);
    /** An election takes one or two. */
    private static final int FAILURES_TO_REPORT = 4;

    private static final long CLOSE_TIMEOUT_MS = 10_000;

    private final ClusterMemberContext ctx;
    private final MemberNames names;
    private final boolean isOn;
    /** Marks the numbers of all that is told until this member stops. */
    private final long start;

    private final ArrayBlockingQueue<Saying> untold = new ArrayBlockingQueue<>(StateHashVotes.REMEMBERED);
    private final PeriodicTask task = new PeriodicTask(THREAD_NAME, LOOK_INTERVAL_MS, this::look, this::onError);
    private @Nullable Aeron aeron;
    private int failuresInARow;

    /** Something to tell. */
    @FunctionalInterface
    private interface Saying {
        /** False where it is not taken now. */
        boolean isTaken(MemberSession session);
    }

    private StateHashPublisher(final ClusterMemberContext ctx, final MemberNames names, final boolean isOn) {
        this.ctx = ctx;
        this.names = names;
        this.isOn = isOn;
        this.start = ctx.sessions().random().nextInt() & Integer.MAX_VALUE;
    }

    /**
     * Waits for something to tell. Without a secret for members, where others have secrets, it tells nothing. A member that is alone has no state to compare, but
     * its log too tells when the rules change, unless it holds them.
     *
     * @param ctx of the member, whose media driver runs.
     * @return to be closed before the media driver.
     */
    public static StateHashPublisher start(final ClusterMemberContext ctx, final MemberNames names) {
        final boolean isWanted = ctx.members().size() > 1 || ctx.upgradePolicy() == UpgradePolicy.AUTO;
        final boolean isTaken = ctx.canProveItself();
        if (isWanted && !isTaken) {
            LOGGER.warn("this member cannot compare state hashes or agree to a higher feature level: there is no"
                    + " secret for the role MEMBER; add one to the secrets of all members, as 'stowage init' does");
        }
        final StateHashPublisher publisher = new StateHashPublisher(ctx, names, isWanted && isTaken);
        if (publisher.isOn) {
            publisher.task.start();
        }
        return publisher;
    }

    /** By the service's thread: the hash of the state at a position, and the newest level of the rules that this member agrees to. */
    void tell(final long position, final long hash, final int agreedLevel) {
        say(session -> session.tellHash(ctx.memberId(), position, hash, ctx.rulesHash(), agreedLevel));
    }

    /** By the service's thread: all members agree to a level of the rules. */
    void raiseLevel(final int level) {
        say(session -> session.raiseLevel(level));
    }

    /** By the service's thread. Skipped while other messages wait, so that it never displaces a hash; the caller repeats it. */
    void reportCredentials(final CredentialStatus status) {
        if (untold.isEmpty()) {
            say(session -> session.reportCredentials(status));
        }
    }

    /** Whether this member has said it since it started, and not before: its log has all that it ever said. */
    boolean hasSaid(final long correlationId) {
        return correlationId >>> Integer.SIZE == start;
    }

    private void say(final Saying saying) {
        while (isOn && !untold.offer(saying)) {
            untold.poll();
        }
    }

    private void look() {
        if (!untold.isEmpty() && !isTold()) {
            task.pause(RETRY_DELAY_MS);
        }
    }

    private void onError(final Throwable error) {
        task.end();
        LOGGER.error("this member has stopped comparing state hashes: {}", error.getMessage(), error);
    }

    /** False where something is left, also where the driver or the cluster could not be reached for now. */
    private boolean isTold() {
        try {
            return tellAll();
        } catch (final AeronException e) {
            count(false, String.valueOf(e.getMessage()));
            return false;
        }
    }

    /** False where something is left that could not be told. */
    private boolean tellAll() {
        final InetAddress own = names.address(ctx.memberId());
        if (own == null) {
            count(false, "this member's own host name does not resolve");
            return false;
        }
        try (MemberSession session = new MemberSession(ctx, own, aeron(), TIMEOUT_NS, start << Integer.SIZE)) {
            final boolean isOpen = await(session, () -> session.state() == MemberSession.State.OPEN);
            Saying next = untold.peek();
            while (isOpen && next != null) {
                final Saying told = next;
                if (!await(session, () -> told.isTaken(session)) || !await(session, session::isAnswered)) {
                    break;
                }
                untold.remove(told);
                next = untold.peek();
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
                && task.pause(1)) {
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
        final Aeron connected = Aeron.connect(new Aeron.Context()
                .aeronDirectoryName(ctx.media().aeronDirectoryName())
                .epochClock(new DriverTime(ctx.media().aeronDirectoryName()))
                .clientName(THREAD_NAME)
                .errorHandler(SILENT)
                .subscriberErrorHandler(SILENT));
        aeron = connected;
        return connected;
    }

    private void count(final boolean isTold, final String trouble) {
        failuresInARow = isTold ? 0 : failuresInARow + 1;
        if (failuresInARow == FAILURES_TO_REPORT) {
            LOGGER.warn(
                    "this member's state hash could not be sent to the others for a while: {}; retrying",
                    trouble.isEmpty() ? "no answer came" : trouble);
        }
    }

    /** Gives up what was not told, and waits for the thread. */
    @Override
    public void close() {
        task.close(CLOSE_TIMEOUT_MS);
        CloseHelper.quietClose(aeron);
    }
}

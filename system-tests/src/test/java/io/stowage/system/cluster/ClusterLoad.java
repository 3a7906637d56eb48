package io.stowage.system.cluster;

import io.stowage.client.SessionContext;
import io.stowage.client.blocking.BlockingOperator;
import io.stowage.codecs.Role;
import io.stowage.system.fixture.MemberFleet;
import io.stowage.system.load.AcknowledgedSpace;
import io.stowage.system.load.FaultClients;
import io.stowage.system.load.ReservationLoad;
import io.stowage.system.standalone.CrashCampaign;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Runs a light allocation load over one session with a cluster, and records the acknowledged requests so that they can
 * be checked against the cluster's accounting.
 */
public final class ClusterLoad implements AutoCloseable {
    private static final int BATCH_SIZE = 25;
    private static final long PAUSE_MS = 20;

    private final MemberFleet fleet;
    private final FaultClients clients;
    private final Random random;
    private final Supplier<SessionContext> sessions;
    private final AcknowledgedSpace space = new AcknowledgedSpace();
    private ReservationLoad load;
    private int acknowledgedBefore;

    /**
     * Waits for a leader, connects extent managers and chunks, and opens the session that will send the allocation
     * requests.
     */
    public ClusterLoad(final MemberFleet fleet, final FaultClients clients, final Random random) {
        this(fleet, clients, random, () -> clients.session(fleet.channel(), Role.OPERATOR));
    }

    /** The same, but the allocation requests go through the operator's sessions that {@code sessions} describes. */
    public ClusterLoad(
            final MemberFleet fleet,
            final FaultClients clients,
            final Random random,
            final Supplier<SessionContext> sessions) {
        this.sessions = sessions;
        this.fleet = fleet;
        this.clients = clients;
        this.random = random;
        clients.secrets(fleet::secret);
        fleet.awaitLeader();
        try (BlockingOperator operator = operator()) {
            for (int em = 1; em <= CrashCampaign.EMS; em++) {
                operator.connectEm(em, 1).outcome().orThrow();
            }
        }
        clients.connectChunks(fleet.channel());
        load = open();
    }

    private ReservationLoad open() {
        return new ReservationLoad(sessions.get(), random, space, CrashCampaign.EMS, 1);
    }

    /** Runs the load until {@code more} further replies have arrived. */
    public void runRequests(final int more) {
        final int wanted = load.replies() + more;
        try {
            load.run(wanted);
        } catch (final AssertionError e) {
            throw new AssertionError(e.getMessage() + '\n' + fleet.outputSoFar(), e);
        }
    }

    /**
     * Sends allocation requests in small batches for as long as the condition is true, checking it before each batch.
     */
    public void runWhile(final BooleanSupplier condition) {
        while (condition.getAsBoolean()) {
            runRequests(BATCH_SIZE);
            try {
                TimeUnit.MILLISECONDS.sleep(PAUSE_MS);
            } catch (final InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new AssertionError(e);
            }
        }
    }

    /**
     * Keeps sending allocation requests until a restarted member has nearly caught up with the leader's log. Fails if
     * the member exits.
     */
    void runUntilCaughtUp(final int member) {
        runWhile(() -> fleet.process(member).isAlive() && !fleet.isCaughtUp(member));
        if (!fleet.process(member).isAlive()) {
            throw new AssertionError("member " + member + " has ended:\n" + fleet.outputSoFar());
        }
    }

    /** Returns the number of requests acknowledged so far, over all sessions. */
    public int acknowledged() {
        return acknowledgedBefore + load.replies();
    }

    /** Returns the longest time that the current session went without a reply. */
    public long longestGapNs() {
        return load.longestGapNs();
    }

    /**
     * Waits until a keepalive of every chunk is acknowledged. Returns the longest time, in nanoseconds, that a chunk
     * went without an acknowledgement since the last call.
     */
    public long awaitChunks() {
        return clients.awaitKeepAlives();
    }

    /**
     * Waits for the outstanding replies, closes the session, and checks the cluster's accounting against the
     * acknowledged requests.
     */
    public void reconcile() {
        load.awaitReplies();
        load.close();
        try (BlockingOperator operator = operator()) {
            space.reconcile(operator, CrashCampaign.EMS);
        }
    }

    /**
     * Calls {@link #reconcile} and continues in a new session. Use it after each failover, to resolve the requests that
     * the failover left unanswered.
     */
    public void reconcileAndReconnect() {
        acknowledgedBefore += load.replies();
        reconcile();
        load = open();
    }

    /** Checks the accounting of a restarted cluster against the acknowledged requests. */
    void reconcileAgain() {
        try (BlockingOperator operator = operator()) {
            space.reconcile(operator, CrashCampaign.EMS);
        }
    }

    @Override
    public void close() {
        load.close();
    }

    private BlockingOperator operator() {
        return BlockingOperator.connect(clients.session(fleet.channel(), Role.OPERATOR), FaultClients.TIMEOUT_NS);
    }
}

package io.stowage.system.cluster;

import io.stowage.client.SessionContext;
import io.stowage.client.blocking.BlockingOperator;
import io.stowage.codecs.Role;
import io.stowage.faults.Sometimes;
import io.stowage.system.fixture.MemberFleet;
import io.stowage.system.load.AcknowledgedSpace;
import io.stowage.system.load.FaultClients;
import io.stowage.system.load.ReservationLoad;
import io.stowage.system.standalone.CrashCampaign;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Repeatedly kills or suspends a cluster's leader under load, while a client keeps its session across each failover.
 * After each failover the cluster must hold every acknowledged reservation, plus a prefix of the unanswered ones. At
 * the end all members must have the same history and state.
 */
public final class LeaderFaults {
    private static final int MIN_REPLIES = 50;
    private static final int MAX_REPLIES = 500;
    private static final int REPLIES_AFTER_FAULT = 200;
    private static final int VERSIONS = 8;

    private final MemberFleet fleet;
    private final Fault fault;
    private final Random random;
    private final Consumer<String> progress;
    private final AcknowledgedSpace space = new AcknowledgedSpace();
    private final long[] downtimeNs;
    private long acknowledged;
    private long unanswered;
    private long applied;

    public LeaderFaults(
            final MemberFleet fleet,
            final Fault fault,
            final int rounds,
            final long seed,
            final Consumer<String> progress) {
        this.fleet = fleet;
        this.fault = fault;
        this.random = new Random(seed);
        this.progress = progress;
        downtimeNs = new long[rounds];
    }

    /** The fault to inject into the leader. */
    public enum Fault {
        /** SIGKILL, and a restart once the other members serve. */
        KILL,
        /** SIGSTOP, and SIGCONT once the other members serve, so that the member resumes as a stale leader. */
        STOP
    }

    /**
     * The results of a run.
     *
     * @param acknowledged the number of acknowledged requests, none of which was lost.
     * @param unanswered the number of requests that a fault left unanswered.
     * @param applied the number of unanswered requests that had been applied.
     * @param downtime the time from each fault to the next reply.
     */
    public record Counts(long acknowledged, long unanswered, long applied, Distribution downtime) {}

    public Counts run() {
        try (FaultClients clients = new FaultClients()) {
            clients.secrets(fleet::secret);
            fleet.awaitLeader();
            connect(clients);
            for (int round = 0; round < downtimeNs.length; round++) {
                downtimeNs[round] = runRound(clients, round);
                progress.accept("round " + (round + 1) + ": "
                        + TimeUnit.NANOSECONDS.toMillis(downtimeNs[round]) + " ms without service, "
                        + acknowledged + " acknowledged, " + unanswered + " unanswered, of which " + applied
                        + " had been done");
            }
            fleet.awaitConverged();
        }
        fleet.stop();
        progress.accept(fleet.compareHistories());
        return new Counts(acknowledged, unanswered, applied, Distribution.of(downtimeNs));
    }

    private void connect(final FaultClients clients) {
        try (BlockingOperator operator = operator(clients)) {
            for (int em = 1; em <= CrashCampaign.EMS; em++) {
                operator.connectEm(em, 1).outcome().orThrow();
            }
        }
        clients.connectChunks(fleet.channel());
    }

    private long runRound(final FaultClients clients, final int round) {
        fleet.awaitCaughtUp();
        final int leader = fleet.awaitLeader();
        final SessionContext session = clients.session(fleet.channel(), Role.OPERATOR);
        final long elapsedNs;
        try (ReservationLoad load =
                new ReservationLoad(session, random, space, CrashCampaign.EMS, 1L + round % VERSIONS)) {
            load.run(random.nextInt(MIN_REPLIES, MAX_REPLIES));

            final int inFlight = space.reservationsInFlight();
            injectFault(leader);
            final long injectedNs = System.nanoTime();
            load.awaitLeaderChange();
            Sometimes.LEADER_CHANGE_WITH_RESERVATIONS_IN_FLIGHT.seenIf(
                    inFlight > 0, getClass().getName());
            load.run(load.replies() + 1);
            elapsedNs = System.nanoTime() - injectedNs;

            load.run(load.replies() + REPLIES_AFTER_FAULT);
            repairFault(leader);
            load.run(load.replies() + REPLIES_AFTER_FAULT);
            load.awaitReplies();
            acknowledged += load.replies();
            unanswered += space.inFlight();
        }
        try (BlockingOperator operator = operator(clients)) {
            applied += space.reconcile(operator, CrashCampaign.EMS);
        }
        return elapsedNs;
    }

    private void injectFault(final int leader) {
        switch (fault) {
            case KILL -> fleet.process(leader).kill();
            case STOP -> fleet.process(leader).suspend();
        }
    }

    private void repairFault(final int leader) {
        switch (fault) {
            case KILL -> fleet.start(leader);
            case STOP -> fleet.process(leader).resume();
        }
    }

    private BlockingOperator operator(final FaultClients clients) {
        return BlockingOperator.connect(clients.session(fleet.channel(), Role.OPERATOR), FaultClients.TIMEOUT_NS);
    }
}

package io.stowage.system.cluster;

import io.stowage.faults.Sometimes;
import io.stowage.system.fixture.MemberFleet;
import io.stowage.system.load.FaultClients;
import io.stowage.tools.demo.FaultedFleet;
import java.util.Locale;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Repeatedly injects a {@link MemberFault} into a cluster that serves chunks and extent managers. After each fault and
 * each repair, no chunk may be overcommitted or have less space accounted than it stores. At the end the accounting
 * must match the extent managers' tables exactly, and all members must have the same history and state.
 */
public final class MemberFaults {
    private static final int CHUNKS = 12;
    private static final int EMS = 3;
    private static final int MIN_REPLIES = 50;
    private static final int MAX_REPLIES = 300;
    private static final int REPLIES_AFTER_FAULT = 100;

    private final MemberFleet members;
    private final MemberFault fault;
    private final Random random;
    private final Consumer<String> progress;
    private final long[] downtimeNs;
    private int leaderChanges;

    public MemberFaults(
            final MemberFleet members,
            final MemberFault fault,
            final int rounds,
            final long seed,
            final Consumer<String> progress) {
        this.members = members;
        this.fault = fault;
        this.random = new Random(seed);
        this.progress = progress;
        downtimeNs = new long[rounds];
    }

    /**
     * The results of a run.
     *
     * @param replies the number of allocation requests that got a reply.
     * @param refused the number of requests or items refused for lack of space.
     * @param frees the number of extents freed.
     * @param unknown the number of allocation requests whose outcome was unknown until a space report.
     * @param leaderChanges the number of faults that caused a failover.
     * @param checks the number of times that all chunks were checked for overcommitted or undercounted space.
     * @param downtime the time from each fault to the next reply.
     */
    public record Counts(
            int rounds,
            long replies,
            long refused,
            long frees,
            long unknown,
            int leaderChanges,
            long checks,
            Distribution downtime) {
        @Override
        public String toString() {
            return String.format(
                    Locale.ROOT,
                    "%d strikes, %d changes of the leader; %,d requests answered, %,d times no space, %,d extents given back, %d outcomes unknown"
                            + " until a report; %d looks at all chunks: overcommitted 0, under-counted 0; in the end the view"
                            + " equals the extent managers' tables; without service %s",
                    rounds,
                    leaderChanges,
                    replies,
                    refused,
                    frees,
                    unknown,
                    checks,
                    downtime);
        }
    }

    public Counts run() {
        final Counts counts;
        try (FaultClients clients = new FaultClients()) {
            clients.secrets(members::secret);
            members.awaitLeader();
            try (FaultedFleet fleet = new FaultedFleet(
                    CHUNKS, EMS, random.nextLong(), role -> clients.session(members.channel(), role))) {
                for (int round = 0; round < downtimeNs.length; round++) {
                    downtimeNs[round] = runRound(fleet);
                    progress.accept("round " + (round + 1) + ": "
                            + TimeUnit.NANOSECONDS.toMillis(downtimeNs[round]) + " ms without service, "
                            + fleet.answers() + " answered");
                }
                fleet.settle();
                counts = new Counts(
                        downtimeNs.length,
                        fleet.answers(),
                        fleet.refused(),
                        fleet.frees(),
                        fleet.unknown(),
                        leaderChanges,
                        fleet.checks(),
                        Distribution.of(downtimeNs));
            }
            members.awaitConverged();
        }
        members.stop();
        progress.accept(members.compareHistories());
        return counts;
    }

    private long runRound(final FaultedFleet fleet) {
        members.awaitCaughtUp();
        final int leader = members.awaitLeader();
        final long enough = fleet.answers() + random.nextInt(MIN_REPLIES, MAX_REPLIES);
        fleet.work("requests are not answered", () -> fleet.answers() >= enough && fleet.allocationsInFlight() > 0);
        final int inFlight = fleet.allocationsInFlight();

        final long injectedNs = System.nanoTime();
        fault.inject(members, leader);
        final long before = fleet.answers() + inFlight;
        // Requests in flight may still be answered. One reply more must be to a request sent after the fault.
        fleet.work("no service after the fault", () -> fleet.answers() > before);
        final long elapsedNs = System.nanoTime() - injectedNs;

        final int newLeader = fault.causesFailover() ? members.awaitLeaderOtherThan(leader) : members.awaitLeader();
        final boolean hasChanged = newLeader != leader;
        leaderChanges += hasChanged ? 1 : 0;
        Sometimes.LEADER_CHANGE_WITH_RESERVATIONS_IN_FLIGHT.seenIf(
                hasChanged && inFlight > 0, getClass().getName());
        fleet.check();
        fleet.work("the fault is not felt", () -> fault.hasTakenEffect(members));
        runMoreRequests(fleet);
        fault.repair(members, leader);
        fleet.work("a member does not come back", () -> fault.isRepaired(members));
        runMoreRequests(fleet);
        fleet.check();
        return elapsedNs;
    }

    private static void runMoreRequests(final FaultedFleet fleet) {
        final long enough = fleet.answers() + REPLIES_AFTER_FAULT;
        fleet.work("requests are not answered", () -> fleet.answers() >= enough);
    }
}

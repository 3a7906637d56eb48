package io.stowage.system.cluster;

import io.stowage.client.blocking.BlockingOperator;
import io.stowage.codecs.Role;
import io.stowage.faults.LoopFileSystem;
import io.stowage.system.fixture.MemberFleet;
import io.stowage.system.load.AcknowledgedSpace;
import io.stowage.system.load.FaultClients;
import io.stowage.system.load.ReservationLoad;
import io.stowage.system.standalone.CrashCampaign;
import java.util.Locale;
import java.util.Random;
import java.util.function.Consumer;

/**
 * Repeatedly cuts the power of all members at once, under load and with {@code journal.sync = batch}. The file system
 * with their data directories is shut down, which discards unflushed writes. After each restart the cluster must hold
 * every acknowledged reservation, plus a prefix of the unanswered ones.
 */
public final class MembersPowerLoss {
    private static final int MIN_REPLIES = 50;
    private static final int MAX_REPLIES = 300;
    private static final int VERSIONS = 8;

    private final LoopFileSystem disk;
    private final int losses;
    private final Random random;
    private final Consumer<String> progress;
    private final AcknowledgedSpace space = new AcknowledgedSpace();
    private long acknowledged;
    private long unanswered;
    private long applied;

    /**
     * Prepares a test that cuts the power of all members {@code losses} times. {@code disk} will hold all their data
     * directories.
     */
    public MembersPowerLoss(
            final LoopFileSystem disk, final int losses, final long seed, final Consumer<String> progress) {
        this.disk = disk;
        this.losses = losses;
        this.random = new Random(seed);
        this.progress = progress;
    }

    /**
     * The results of a run.
     *
     * @param acknowledged the number of acknowledged requests, none of which was lost.
     * @param unanswered the number of requests in flight at a power loss.
     * @param applied the number of unanswered requests that had been applied.
     */
    public record Counts(int losses, long acknowledged, long unanswered, long applied) {
        @Override
        public String toString() {
            return String.format(
                    Locale.ROOT,
                    "%d power losses of all members; %,d requests acknowledged, 0 lost; %,d not answered at a loss, of which %,d"
                            + " had been done",
                    losses,
                    acknowledged,
                    unanswered,
                    applied);
        }
    }

    public Counts run() {
        try (MemberFleet fleet = new MemberFleet(disk.root().resolve("members"), "journal.sync=batch")) {
            for (int round = 1; round <= losses; round++) {
                runRound(fleet, round);
                progress.accept(counts(round).toString());
            }
            fleet.awaitConverged();
            fleet.stop();
            progress.accept(fleet.compareHistories());
        }
        return counts(losses);
    }

    private Counts counts(final int lossesSoFar) {
        return new Counts(lossesSoFar, acknowledged, unanswered, applied);
    }

    private void runRound(final MemberFleet fleet, final int round) {
        final long position;
        fleet.awaitLeader();
        try (FaultClients clients = new FaultClients()) {
            clients.secrets(fleet::secret);
            if (round == 1) {
                connectEms(fleet, clients);
            }
            clients.connectChunks(fleet.channel());
            try (ReservationLoad load = new ReservationLoad(
                    clients.session(fleet.channel(), Role.OPERATOR),
                    random,
                    space,
                    CrashCampaign.EMS,
                    1L + round % VERSIONS)) {
                load.run(random.nextInt(MIN_REPLIES, MAX_REPLIES));
                cutPower(fleet);
                position = load.lastPosition();
                acknowledged += load.replies();
                unanswered += space.inFlight();
            }
        }
        for (int member = 0; member < MemberFleet.MEMBERS; member++) {
            fleet.start(member);
        }
        fleet.awaitLeader();
        try (FaultClients clients = new FaultClients()) {
            clients.secrets(fleet::secret);
            try (BlockingOperator operator = operator(fleet, clients)) {
                final long found = operator.status().position();
                if (found < position) {
                    throw new AssertionError("the log ends at position " + found + ", and " + position
                            + " was acknowledged\n" + fleet.outputSoFar());
                }
                applied += space.reconcile(operator, CrashCampaign.EMS);
            }
        }
    }

    private static void connectEms(final MemberFleet fleet, final FaultClients clients) {
        try (BlockingOperator operator = operator(fleet, clients)) {
            for (int em = 1; em <= CrashCampaign.EMS; em++) {
                operator.connectEm(em, 1).outcome().orThrow();
            }
        }
    }

    private void cutPower(final MemberFleet fleet) {
        try {
            disk.cutPower();
            for (int member = 0; member < MemberFleet.MEMBERS; member++) {
                fleet.process(member).kill();
            }
            disk.unmount();
            disk.mount();
        } catch (final Throwable e) {
            throw new AssertionError("the power could not be cut", e);
        }
    }

    private static BlockingOperator operator(final MemberFleet fleet, final FaultClients clients) {
        return BlockingOperator.connect(clients.session(fleet.channel(), Role.OPERATOR), FaultClients.TIMEOUT_NS);
    }
}

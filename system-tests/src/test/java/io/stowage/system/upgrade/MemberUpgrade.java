package io.stowage.system.upgrade;

import io.stowage.system.cluster.ClusterLoad;
import io.stowage.system.fixture.MemberFleet;
import io.stowage.system.fixture.Program;
import io.stowage.system.load.FaultClients;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Runs rolling upgrades from the last release to this build and back, and then a final upgrade, under load. Each
 * member is stopped gracefully and restarted with the other build, followers first. After each restart the cluster must
 * hold every acknowledged reservation, and at the end all members must have the same history.
 */
public final class MemberUpgrade {
    private static final int REQUESTS = 200;

    private final MemberFleet members;
    private final Versions versions;
    private final Random random;
    private final Consumer<String> progress;
    private int restarts;
    private long baselineGapNs;
    private long upgradeGapNs;

    /** Prepares the upgrade of a cluster that is already running the released version. */
    public MemberUpgrade(
            final MemberFleet members, final Versions versions, final long seed, final Consumer<String> progress) {
        this.members = members;
        this.versions = versions;
        this.random = new Random(seed);
        this.progress = progress;
    }

    /**
     * The results of a run.
     *
     * @param restarts the number of member restarts.
     * @param acknowledged the number of acknowledged requests, none of which was lost.
     * @param baselineGapNs the longest time without a reply while a leader was restarted with the same build.
     * @param upgradeGapNs the longest time without a reply while any member was restarted with a different build.
     */
    public record Counts(int restarts, long acknowledged, long baselineGapNs, long upgradeGapNs) {
        @Override
        public String toString() {
            return String.format(
                    Locale.ROOT,
                    "%d members started again; %,d requests acknowledged, lost 0; longest time without an answer %,d ms, and %,d ms"
                            + " where a leader was started again by its own program",
                    restarts,
                    acknowledged,
                    TimeUnit.NANOSECONDS.toMillis(upgradeGapNs),
                    TimeUnit.NANOSECONDS.toMillis(baselineGapNs));
        }
    }

    /** Upgrades and rolls back the given number of times, and then upgrades permanently. */
    public Counts run(final int times) {
        final long acknowledged;
        try (FaultClients clients = new FaultClients();
                ClusterLoad load = new ClusterLoad(members, clients, random)) {
            changeLeader(load);
            for (int i = 0; i < times; i++) {
                rollTo(versions.held(), "this build, held", load);
                progress.accept("the level of the rules is still " + members.awaitFeatureLevel(false));
                takeSnapshot();
                rollTo(versions.released(), "the released program", load);
            }
            rollTo(versions.current(), "this build", load);
            progress.accept("the level of the rules has risen to " + members.awaitFeatureLevel(true));
            takeSnapshot();
            changeLeader(load);
            load.reconcile();
            acknowledged = load.acknowledged();
            members.awaitConverged();
        }
        members.stop();
        progress.accept(members.compareHistories());
        versions.requireRollbackRefused(members.directory(0));
        return new Counts(restarts, acknowledged, baselineGapNs, upgradeGapNs);
    }

    /** Restarts the leader with the same build, as a baseline for the downtime of an upgrade. */
    private void changeLeader(final ClusterLoad load) {
        final int leader = members.awaitLeader();
        baselineGapNs = Math.max(baselineGapNs, restart(leader, members.program(leader), "its own program", load));
    }

    private void rollTo(final Program program, final String name, final ClusterLoad load) {
        final int leader = members.awaitLeader();
        for (final int next : List.of(1, 2, 0)) {
            final int member = (leader + next) % MemberFleet.MEMBERS;
            upgradeGapNs = Math.max(upgradeGapNs, restart(member, program, name, load));
        }
    }

    /** Takes a snapshot, so that the next start must load it, whichever build wrote it. */
    private void takeSnapshot() {
        progress.accept(
                members.command("cluster", "snapshot", "--dir", members.root().toString())
                        .strip());
    }

    private long restart(final int member, final Program program, final String name, final ClusterLoad load) {
        final boolean leads = members.awaitLeader() == member;
        // Reset the chunks' longest time without an acknowledgement.
        load.awaitChunks();
        // Get some replies first, because gaps are measured only from a session's first reply on.
        load.runRequests(REQUESTS);
        final int before = load.acknowledged();
        final CompletableFuture<Void> restarted = CompletableFuture.runAsync(() -> members.restart(member, program));
        load.runWhile(() -> !restarted.isDone());
        restarted.join();
        load.runRequests(REQUESTS);
        restarts++;
        final long gapNs = load.longestGapNs();
        progress.accept("member " + member + (leads ? ", which led," : "") + " was started again by " + name + ": "
                + (load.acknowledged() - before) + " requests acknowledged meanwhile, at most "
                + TimeUnit.NANOSECONDS.toMillis(gapNs) + " ms without an answer, and for a chunk "
                + TimeUnit.NANOSECONDS.toMillis(load.awaitChunks()) + " ms");
        load.reconcileAndReconnect();
        return gapNs;
    }
}

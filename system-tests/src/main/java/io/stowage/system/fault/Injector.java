package io.stowage.system.fault;

import io.stowage.system.client.Workload;
import io.stowage.system.machine.Cluster;
import io.stowage.system.machine.ExitCause;
import io.stowage.system.machine.Machine;
import io.stowage.system.machine.NameServer;
import io.stowage.system.machine.Network;
import io.stowage.system.machine.Repair;
import io.stowage.system.machine.Timeline;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;

/** Injects one fault, keeps it for its duration, and lifts it. */
public final class Injector implements Runnable {
    private final Fault fault;
    private final boolean isAlone;
    private final Cluster cluster;
    private final Network network;
    private final Workload workload;
    private final Timeline timeline;
    private final SplittableRandom random;

    /**
     * Creates an injector. If the fault is the only one in its round ({@code isAlone}), the injector also checks the
     * cluster's behaviour during the fault.
     */
    public Injector(
            final Fault fault,
            final boolean isAlone,
            final Cluster cluster,
            final Workload workload,
            final Timeline timeline) {
        this.fault = fault;
        this.isAlone = isAlone;
        this.cluster = cluster;
        this.workload = workload;
        this.timeline = timeline;
        network = cluster.network();
        random = new SplittableRandom(fault.seed());
    }

    @Override
    public void run() {
        Timeline.sleep(fault.delayMs());
        final Machine leader = cluster.machines().get(workload.leader());
        final Machine target = after(leader, fault.target());
        log("begins; member " + leader.id() + " was the last leader, the target is member " + target.id());
        final Repair repair = inject(leader, target);
        Timeline.sleep(fault.durationMs());
        repair.run();
        log("lifted");
    }

    private Repair inject(final Machine leader, final Machine target) {
        return switch (fault.kind()) {
            case PARTITION -> partition(target);
            case ONE_WAY_PARTITION -> oneWayPartition(target, choose("outgoing", List.of(true, false)));
            case DEPOSED_LEADER -> deposeLeader(leader);
            case PAUSE -> target.supervisor().pause();
            case KILL ->
                onEach(oneOrAll(target), machine -> machine.supervisor().kill());
            case POWER_CUT -> target.cutPower();
            case POWER_CUT_OF_ALL -> cutPower(cluster.machines());
            case POWER_CUT_IN_SNAPSHOT -> cutPowerInSnapshot(target);
            case POWER_CUT_IN_ELECTION -> cutPowerInElection(leader);
            case WIPED -> wipe(target);
            case WIPED_VOTER -> wipeVoter(leader);
            case FOREIGN -> bootForeign(target);
            case SLOW_DISK -> slowDisks(target);
            case FULL_DISK -> fillDisks(target);
            case READ_ONLY_DISK -> expectExit(target).and(target.makeDiskReadOnly());
            case LOST_SHARED_MEMORY -> deleteSharedMemory(target);
            case DNS -> failOverWithoutDns(leader);
        };
    }

    private Repair partition(final Machine target) {
        final int next = after(target, 1).id();
        final int last = after(target, 2).id();
        final List<Integer> hosts = choose(
                "cut off from hosts",
                List.of(List.of(next), List.of(next, last), List.of(next, last, Network.CLIENTS)));
        return onEach(hosts, host -> network.disconnect(target.id(), host));
    }

    private Repair oneWayPartition(final Machine target, final boolean isOutgoing) {
        return onEach(
                others(target),
                other -> isOutgoing ? network.drop(target.id(), other.id()) : network.drop(other.id(), target.id()));
    }

    /**
     * Drops the leader's packets to the other members, so that requests queue up in it and another member is elected.
     * The returned action ends the partition; if no other fault runs, it first waits until the cluster acknowledges
     * requests again.
     */
    private Repair deposeLeader(final Machine leader) {
        return expectAcknowledgements().and(oneWayPartition(leader, true));
    }

    private Repair cutPower(final List<Machine> machines) {
        // Kill all members first, so that none outlives the others by the time that a remount takes.
        return onEach(machines, machine -> machine.supervisor().kill()).and(onEach(machines, Machine::cutPower));
    }

    private Repair cutPowerInSnapshot(final Machine target) {
        workload.snapshot(choose("longest wait for the snapshot in ms", List.of(150, 400, 1000, 15_000)));
        return cutPower(oneOrAll(target));
    }

    private Repair cutPowerInElection(final Machine leader) {
        final Repair restart = leader.cutPower();
        Timeline.await(Duration.ofSeconds(5), () -> !after(leader, 1).isReady());
        Timeline.sleep(random.nextLong(300));
        return restart.and(cutPower(oneOrAll(after(leader, random.nextInt(1, 3)))));
    }

    private Repair wipe(final Machine target) {
        target.reinstall(cluster.initialFiles(target)).run();
        return Repair.NONE;
    }

    /**
     * Makes one follower miss acknowledged commands, then wipes another member and lets it reach only that follower. If
     * the wiped member voted, those commands would be lost. Returns the action that ends the partitions.
     */
    private Repair wipeVoter(final Machine leader) {
        final Machine lagging = after(leader, random.nextInt(1, 3));
        final Machine wiped = others(lagging).get(random.nextInt(2));
        final Machine complete = others(lagging).stream()
                .filter(machine -> !machine.equals(wiped))
                .findFirst()
                .orElseThrow();
        log("member " + lagging.id() + " lags, member " + wiped.id() + " is wiped");
        // Use a partition, because a restarted member would wait a minute for the third one before it requests votes.
        final Repair laggingToComplete = network.disconnect(lagging.id(), complete.id());
        final Repair laggingToWiped = network.disconnect(lagging.id(), wiped.id());
        expectAcknowledgements().run();
        final Repair restart = wiped.reinstall(cluster.initialFiles(wiped));
        final Repair wipedToComplete = network.disconnect(wiped.id(), complete.id());
        laggingToWiped.and(restart).run();
        // On a busy machine, the admin listener opens long before the member could vote.
        Timeline.await(
                Duration.ofMinutes(1),
                () -> wiped.isReady() || wiped.readiness().contains("waits for a leader"));
        return laggingToComplete.and(wipedToComplete);
    }

    /**
     * Boots the target from another cluster's data directory, and forces the other two members into an election
     * meanwhile. The returned action restores the target's own directory; if no other fault runs, it first checks that
     * the target has exited and all clients are served.
     */
    private Repair bootForeign(final Machine target) {
        final Repair check = expectExit(target).and(expectService());
        final Repair partition =
                network.disconnect(after(target, 1).id(), after(target, 2).id());
        final Repair ownDirectory = target.bootFrom(cluster.foreignDirectory(target));
        Timeline.await(Duration.ofSeconds(10), target::isListening);
        partition.run();
        return check.and(ownDirectory);
    }

    private Repair slowDisks(final Machine target) {
        final int delayMs = choose("flush delay in ms", List.of(50, 700, 3000));
        return onEach(oneOrAll(target), machine -> machine.slowDisk(delayMs));
    }

    private Repair fillDisks(final Machine target) {
        final long freeBytes = choose("free MiB", List.of(0L, 60L, 150L)) << 20;
        return onEach(oneOrAll(target), machine -> machine.fillDisk(freeBytes));
    }

    private Repair deleteSharedMemory(final Machine target) {
        final Repair check = expectExit(target);
        target.deleteSharedMemory();
        return check;
    }

    private Repair failOverWithoutDns(final Machine leader) {
        cluster.machines().forEach(machine -> machine.supervisor().allow(ExitCause.DNS));
        final Repair dns = cluster.nameServer().fail(choose("outage", List.of(NameServer.Outage.values())));
        if (!isAlone) {
            return dns;
        }
        // Wait until the JVMs' address caches have expired.
        Timeline.sleep(3000);
        log("the leader is killed");
        return expectService().and(dns).and(leader.supervisor().kill());
    }

    /**
     * Returns an action that waits until the cluster has acknowledged 15 new requests, and records a violation on
     * timeout. It does nothing if the round has other faults.
     */
    private Repair expectAcknowledgements() {
        return () -> {
            final long sinceNs = timeline.nowNs();
            expect(
                    () -> workload.history().acknowledgedSince(sinceNs).size() >= 15,
                    () -> "the majority does not serve");
        };
    }

    /**
     * Returns an action that waits until every client has had a new request acknowledged, and records a violation on
     * timeout. It does nothing if the round has other faults.
     */
    private Repair expectService() {
        return () -> {
            final long sinceNs = timeline.nowNs();
            expect(
                    () -> workload.unserved(sinceNs, 1).isEmpty(),
                    () -> "the majority does not serve " + workload.unserved(sinceNs, 1));
        };
    }

    private Repair expectExit(final Machine machine) {
        final int exits = machine.supervisor().exits();
        return () ->
                expect(() -> machine.supervisor().exits() > exits, () -> "member " + machine.id() + " does not exit");
    }

    private void expect(final BooleanSupplier condition, final Supplier<String> violation) {
        if (isAlone && !Timeline.await(Workload.DEADLINE, condition)) {
            timeline.violation(fault.kind() + ": " + violation.get());
        }
    }

    private List<Machine> oneOrAll(final Machine target) {
        return choose("all members", List.of(true, false)) ? cluster.machines() : List.of(target);
    }

    private List<Machine> others(final Machine machine) {
        return List.of(after(machine, 1), after(machine, 2));
    }

    private Machine after(final Machine machine, final int steps) {
        return cluster.machines()
                .get((machine.id() + steps) % cluster.machines().size());
    }

    /** Injects a fault into all targets concurrently, and returns one action that ends it on all of them. */
    private static <T> Repair onEach(final List<T> targets, final Function<T, Repair> fault) {
        try (ExecutorService threads = Executors.newCachedThreadPool()) {
            final List<CompletableFuture<Repair>> repairs = targets.stream()
                    .map(target -> CompletableFuture.supplyAsync(() -> fault.apply(target), threads))
                    .toList();
            return repairs.stream().map(CompletableFuture::join).reduce(Repair.NONE, Repair::and);
        }
    }

    private <T> T choose(final String what, final List<T> choices) {
        final T choice = choices.get(random.nextInt(choices.size()));
        log(what + ": " + choice);
        return choice;
    }

    private void log(final String text) {
        timeline.log(fault.kind() + ": " + text);
    }
}

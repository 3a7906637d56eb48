package io.stowage.system.fault;

import io.stowage.system.client.GreedyClient;
import io.stowage.system.client.Workload;
import io.stowage.system.machine.Cluster;
import io.stowage.system.machine.ExitCause;
import io.stowage.system.machine.Machine;
import io.stowage.system.machine.NameServer;
import io.stowage.system.machine.Network;
import io.stowage.system.machine.Repair;
import io.stowage.system.machine.Timeline;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Injects one fault, keeps it for its duration, and lifts it. */
public final class Injector implements Runnable {
    /** Shorter faults are lifted on time, so that some end in the middle of a failover. */
    private static final long CHECKED_FROM_MS = 3000;

    private final Fault fault;
    private final boolean isAlone;
    private final ServiceCheck service;
    private final Cluster cluster;
    private final Network network;
    private final Workload workload;
    private final Timeline timeline;
    private final SplittableRandom random;

    /**
     * Creates an injector. If the fault is the only one in its round ({@code isAlone}), the injector also checks the
     * exit or backup that it expects.
     */
    public Injector(
            final Fault fault,
            final boolean isAlone,
            final ServiceCheck service,
            final Cluster cluster,
            final Workload workload,
            final Timeline timeline) {
        this.fault = fault;
        this.isAlone = isAlone;
        this.service = service;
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
        final long injectedNs = timeline.nowNs();
        Timeline.sleep(fault.durationMs());
        if (fault.durationMs() >= CHECKED_FROM_MS) {
            service.await(fault.kind(), injectedNs);
        }
        repair.run();
        log("lifted");
    }

    private Repair inject(final Machine leader, final Machine target) {
        return switch (fault.kind()) {
            case PARTITION -> partition(service.affect(target));
            case ONE_WAY_PARTITION -> oneWayPartition(service.affect(target), choose("outgoing", List.of(true, false)));
            case DEPOSED_LEADER -> oneWayPartition(service.affect(leader), true);
            case PAUSE -> service.affect(target).supervisor().pause();
            case KILL ->
                onEach(oneOrAll(target), machine -> machine.supervisor().kill());
            case POWER_CUT -> cutPower(minority(target));
            case POWER_CUT_OF_ALL -> cutPower(service.affect(cluster.machines()));
            case POWER_CUT_IN_SNAPSHOT -> cutPowerInSnapshot(target);
            case POWER_CUT_IN_ELECTION -> cutPowerInElection(service.affect(leader));
            case WIPED -> wipe(service.affect(target));
            case WIPED_VOTER -> wipeVoter(leader);
            case WIPED_MAJORITY -> wipeMajority(target);
            case WIPED_ALL -> wipeAll(leader);
            case FOREIGN -> bootForeign(service.affect(target));
            case SLOW_DISK -> slowDisks(target);
            case FULL_DISK -> fillDisks(target);
            case READ_ONLY_DISK -> expectExit(service.affect(target)).and(target.makeDiskReadOnly());
            case LOST_SHARED_MEMORY -> deleteSharedMemory(service.affect(target));
            case DNS -> failOverWithoutDns(leader);
            case REFUSED_SENDS -> refuseSends(target, choose("route withdrawn", List.of(true, false)));
            case UNANSWERED_ARP -> onEach(minority(target), machine -> network.unplug(machine.id()));
            case FLAPPING_LINK ->
                network.flap(service.affect(target).id(), choose("ms down, then up", List.of(500, 700, 1200)));
            case SMALL_MTU -> onEach(network.members(), network::lowerMtu);
            case LOST_LARGE_PACKETS ->
                network.dropLargePackets(service.affect(target).id());
            case CHANGED_ADDRESSES -> changeAddresses(oneOrAll(target));
            case FLIPPED_BIT -> flipBit(service.affect(target));
            case GREEDY_CLIENT -> GreedyClient.start(cluster, leader.id(), timeline);
            case BACKUP -> backUp();
        };
    }

    private Repair partition(final Machine target) {
        final List<Integer> peers = others(target).stream().map(Machine::id).toList();
        final List<Integer> hosts = choose(
                "cut off from hosts",
                List.of(
                        peers.subList(0, 1),
                        peers,
                        Stream.concat(peers.stream(), Stream.of(Network.CLIENTS))
                                .toList()));
        return onEach(hosts, host -> network.disconnect(target.id(), host));
    }

    private Repair oneWayPartition(final Machine target, final boolean isOutgoing) {
        return onEach(
                others(target),
                other -> isOutgoing ? network.drop(target.id(), other.id()) : network.drop(other.id(), target.id()));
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
     * Makes a minority miss acknowledged commands, then wipes another member and lets it reach only that minority. If
     * the wiped member voted, those commands would be lost. Returns the action that ends the partitions.
     */
    private Repair wipeVoter(final Machine leader) {
        final List<Machine> lagging = minority(after(leader, random.nextInt(1, 3)));
        final List<Machine> complete = new ArrayList<>(cluster.machines());
        complete.removeAll(lagging);
        final Machine wiped = complete.remove(random.nextInt(complete.size()));
        log("members " + lagging.stream().map(Machine::id).toList() + " lag, member " + wiped.id() + " is wiped");
        // Use a partition, because a restarted member would wait a minute for the third one before it requests votes.
        final Repair laggingToComplete = onEach(lagging, machine -> disconnect(machine, complete));
        final Repair laggingToWiped = disconnect(wiped, lagging);
        service.await(fault.kind(), timeline.nowNs());
        final Repair restart = service.affect(wiped).reinstall(cluster.initialFiles(wiped));
        final Repair wipedToComplete = disconnect(wiped, complete);
        laggingToWiped.and(restart).run();
        // On a busy machine, the admin listener opens long before the member could vote.
        Timeline.await(
                Duration.ofMinutes(1),
                () -> wiped.isReady() || wiped.readiness().contains("waits for a leader"));
        return laggingToComplete.and(wipedToComplete);
    }

    /** Reinstalls a majority while the others are down. The returned action restores the cluster from a survivor. */
    private Repair wipeMajority(final Machine survivor) {
        final List<Machine> wiped = new ArrayList<>(service.affect(cluster.machines()));
        final List<Machine> survivors = minority(survivor);
        wiped.removeAll(survivors);
        final Repair survivorsReturn =
                onEach(survivors, machine -> machine.supervisor().kill());
        final Path backup = cluster.saveData(survivor);
        reinstall(wiped);
        final long wipedNs = timeline.nowNs();
        return () -> {
            requireNoService(wipedNs);
            survivorsReturn.run();
            expect(
                    () -> wiped.stream().allMatch(machine -> machine.readiness().contains("cluster restore")),
                    () -> "the empty members do not ask for a restore");
            requireNoService(wipedNs);
            workload.endHistory();
            restore(backup);
        };
    }

    /**
     * Reinstalls all members, which form a cluster as at a first start. It must stop serving when it meets one of the old
     * disks. The returned action restores the cluster from the old leader's data.
     */
    private Repair wipeAll(final Machine leader) {
        final Repair restart = onEach(
                service.affect(cluster.machines()),
                machine -> machine.supervisor().kill());
        workload.endHistory();
        final Path backup = cluster.saveData(leader);
        reinstall(cluster.machines());
        restart.run();
        expect(workload::isOldDiskRefused, () -> "the empty cluster does not refuse an old disk");
        final long refusedNs = timeline.nowNs();
        expect(
                () -> cluster.machines().stream()
                        .allMatch(machine -> machine.readiness().contains("lost its state")),
                () -> "not all members report the lost state");
        return () -> {
            requireNoService(refusedNs);
            restore(backup);
        };
    }

    private void reinstall(final List<Machine> machines) {
        onEach(machines, machine -> machine.reinstall(cluster.initialFiles(machine)))
                .run();
    }

    private void requireNoService(final long sinceNs) {
        if (workload.history().writeTimesSince(sinceNs).length > 0
                || cluster.machines().stream().anyMatch(Machine::isReady)) {
            timeline.violation(fault.kind() + ": the cluster serves without its state");
        }
    }

    private void restore(final Path backup) {
        log("the cluster is restored");
        cluster.stop();
        cluster.startRestored(backup);
        expect(() -> cluster.machines().stream().allMatch(Machine::isReady), () -> "the restored cluster is not ready");
    }

    /**
     * Boots the target from another cluster's data directory, and forces the other members into an election
     * meanwhile. The returned action restores the target's own directory; if no other fault runs, it first checks that
     * the target has exited.
     */
    private Repair bootForeign(final Machine target) {
        final Repair check = expectExit(target);
        final Repair partition = onEach(
                others(target),
                machine -> onEach(
                        others(target).stream()
                                .filter(other -> !other.equals(machine))
                                .toList(),
                        other -> network.drop(machine.id(), other.id())));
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
        return dns.and(service.affect(leader).supervisor().kill());
    }

    private Repair refuseSends(final Machine target, final boolean isRoute) {
        return onEach(
                minority(target),
                gone -> onEach(others(gone), other -> network.refuse(other.id(), gone.id(), isRoute)));
    }

    /**
     * A single member gets a new address while it runs. Several restart in turn, as pods do, each with the address of the
     * next, whose name still points there.
     */
    private Repair changeAddresses(final List<Machine> machines) {
        final List<Repair> restarts = machines.stream()
                .map(machine -> machines.size() > 1 ? machine.supervisor().kill() : Repair.NONE)
                .toList();
        for (int i = 0; i < machines.size(); i++) {
            final Machine machine = machines.get(i);
            machine.supervisor().allow(ExitCause.DNS);
            network.changeAddress(
                    machine.id(),
                    i + 1 < machines.size()
                            ? network.address(machines.get(i + 1).id())
                            : network.freeAddress());
            restarts.get(i).run();
            Timeline.await(
                    Duration.ofSeconds(30),
                    () -> machine.isReady() || machine.readiness().contains("a leader"));
        }
        return Repair.NONE;
    }

    /** The round lasts until the log is repaired, or a later one could destroy the last good copy. */
    private Repair flipBit(final Machine target) {
        final boolean isLog = choose("in the log", List.of(true, false));
        if (!isLog) {
            workload.snapshot(15_000);
        }
        // A follower that needs the damaged part of the leader's log also exits.
        cluster.machines().forEach(machine -> machine.supervisor().allow(ExitCause.DAMAGE));
        final BooleanSupplier isRepaired = target.flipBit(isLog, random.split(), this::log);
        if (choose("restart", List.of(true, false))) {
            target.supervisor().kill().run();
        }
        workload.backups().takeAndRestore(false);
        return () -> {
            if (isLog && !Timeline.await(Workload.DEADLINE, isRepaired)) {
                timeline.violation("member " + target.id() + " does not repair its log");
            }
        };
    }

    private Repair backUp() {
        if (!workload.backups().takeAndRestore(choose("over TLS", List.of(true, false))) && isAlone) {
            timeline.violation("the backup of a sound cluster failed");
        }
        return Repair.NONE;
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
        return service.affect(choose("all members", List.of(true, false)) ? cluster.machines() : List.of(target));
    }

    /** Returns as many members as may fail, beginning with {@code first}. */
    private List<Machine> minority(final Machine first) {
        return service.affect(IntStream.range(0, cluster.minority())
                .mapToObj(steps -> after(first, steps))
                .toList());
    }

    private Repair disconnect(final Machine machine, final List<Machine> peers) {
        return onEach(peers, peer -> network.disconnect(machine.id(), peer.id()));
    }

    private List<Machine> others(final Machine machine) {
        return IntStream.range(1, cluster.machines().size())
                .mapToObj(steps -> after(machine, steps))
                .toList();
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

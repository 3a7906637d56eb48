package io.stowage.server.cluster.simulation;

import io.stowage.server.cluster.log.LogState.Condition;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/**
 * One seeded history: a new cluster, one incident with a deadline, a minute of overlapping faults, and the recovery. The
 * rules M1 to M5 are listed in {@code docs/internals/member.md}.
 */
public final class MemberSimulation {
    private static final int FAULTS_MS = 60_000;
    private static final int RECOVERY_MS = 180_000;
    private static final int STEADY_MS = 10_000;
    private static final int LONGEST_PAUSE_MS = 5_000;

    private final World world;

    private MemberSimulation(final long seed) {
        world = new World(seed);
        for (int id = 0; id < (seed % 3 == 0 ? 5 : 3); id++) {
            world.machines.add(new Machine(world, id));
        }
    }

    /** Returns what has happened, or throws an error whose message begins with the broken rule. */
    public static Set<String> run(final long seed) {
        final MemberSimulation simulation = new MemberSimulation(seed);
        simulation.awaitSteadyLeader(1_000);
        if (seed % 2 == 0) {
            simulation.flapTheLeadersLink();
        } else {
            simulation.needTheDeposedLeader();
        }
        // Random faults produce these two coincidences only once in hundreds of histories.
        if (seed % 5 == 1) {
            simulation.wipeAFollowerAsTheLeaderFails();
        } else if (seed % 5 == 2) {
            simulation.requestAHandOverDuringARepair();
        }
        simulation.injectFaults();
        simulation.awaitSteadyLeader(STEADY_MS);
        simulation.requireRequestedSnapshots();
        return simulation.world.events;
    }

    private void flapTheLeadersLink() {
        final Machine flapping = lastLeader();
        final int firstTerm = world.leaders.lastKey();
        for (int flap = 0; flap < 10; flap++) {
            final int downMs = world.random.nextInt(700, 1_300);
            flapping.cutUntilMs = world.nowMs + downMs;
            serveFor(downMs + world.random.nextInt(300, 700));
        }
        final int reelections =
                Collections.frequency(world.leaders.tailMap(firstTerm, false).values(), flapping);
        world.require(reelections <= 1, "M5", "a flapping leader was elected again " + reelections + " times");
    }

    /** The leader loses its followers, and only a bare majority returns, or one in which two members are separated. */
    private void needTheDeposedLeader() {
        final Machine leader = lastLeader();
        final List<Machine> others =
                world.machines.stream().filter(each -> each.id != leader.id).toList();
        world.machines.forEach(each -> each.cutUntilMs = world.nowMs + 1_200);
        others.stream().skip(world.majority()).forEach(each -> each.crash(8_000));
        if (world.random.nextBoolean()) {
            others.getFirst().crash(8_000);
        } else {
            others.getFirst().unreachable = others.get(1).id;
        }
        serveFor(8_000);
        others.getFirst().unreachable = -1;
    }

    private void wipeAFollowerAsTheLeaderFails() {
        awaitSteadyLeader(1_000);
        final Machine wiped = aFollower();
        wiped.crash(0);
        wiped.log = new StoredLog();
        // The others are no majority without the wiped member.
        lastLeader().crash(10_000);
        if (world.machines.size() == 5) {
            world.machines.get((wiped.id + 1) % 5).crash(10_000);
        }
        awaitSteadyLeader(1_000);
    }

    private void requestAHandOverDuringARepair() {
        awaitSteadyLeader(STEADY_MS);
        final StoredLog log = aFollower().log;
        log.damagedAt = log.commonLength(world.committed) - 10L;
        // The follower restarts about five seconds after it has found the damage.
        final long requestAtMs = world.nowMs + world.random.nextInt(4_000, 6_000);
        while (world.nowMs < requestAtMs) {
            tick();
        }
        Objects.requireNonNull(lastLeader().process).transfer.request();
        awaitSteadyLeader(1_000);
    }

    private Machine aFollower() {
        return world.machines.get((lastLeader().id + 1) % world.machines.size());
    }

    private void serveFor(final int durationMs) {
        for (int ms = 0; ms < durationMs; ms += World.TICK_MS) {
            tick();
            world.require(
                    world.nowMs - world.committedAtMs <= LONGEST_PAUSE_MS,
                    "M5",
                    "clients wait although a majority is sound");
        }
    }

    private void injectFaults() {
        final int meanGapTicks = world.random.nextInt(20, 100);
        for (int ms = 0; ms < FAULTS_MS; ms += World.TICK_MS) {
            if (world.random.nextInt(meanGapTicks) == 0) {
                inject(
                        world.random.nextInt(4) == 0
                                ? lastLeader()
                                : world.machines.get(world.random.nextInt(world.machines.size())));
            }
            tick();
        }
        for (final Machine machine : world.machines) {
            machine.downUntilMs = 0;
            machine.cutUntilMs = 0;
            machine.slowUntilMs = 0;
            machine.fullUntilMs = 0;
            machine.stalledUntilMs = 0;
        }
    }

    private void inject(final Machine machine) {
        final int durationMs = world.random.nextInt(world.random.nextBoolean() ? 3_000 : 25_000);
        final long untilMs = world.nowMs + durationMs;
        switch (world.random.nextInt(14)) {
            case 0 -> machine.crash(durationMs);
            case 1 -> {
                machine.cutUntilMs = untilMs;
                machine.failedAtMs = world.nowMs;
            }
            case 2 -> machine.slowUntilMs = untilMs;
            case 3 -> machine.fullUntilMs = untilMs;
            case 4 -> machine.stalledUntilMs = untilMs;
            case 5, 6, 7 -> damage(machine, durationMs);
            case 8, 9, 10 -> {
                final MemberProcess leader = lastLeader().process;
                if (leader != null) {
                    leader.transfer.request();
                }
            }
            default -> world.snapshotRequests.add(world.committed.size());
        }
    }

    /** Leaves a majority that has every committed entry. Without one, the guarantees end and an operator has to restore. */
    private void damage(final Machine machine, final int downMs) {
        final long sound = world.machines.stream()
                .filter(other -> other.id != machine.id && other.state().hasLeader())
                .filter(other -> other.log.readableFrom() == 0 && other.log.end() >= world.committed.size())
                .count();
        final StoredLog log = machine.log;
        if (sound < world.majority() || log.condition != Condition.INTACT) {
            return;
        }
        switch (world.random.nextInt(4)) {
            case 0 -> {
                world.events.add("wiped");
                machine.crash(downMs);
                machine.log = new StoredLog();
            }
            case 1 -> {
                world.events.add("power cut");
                machine.crash(downMs);
                log.truncate(Math.max(log.newestSnapshot(), log.end() - 10));
                log.mark(Condition.INCOMPLETE, "its newest entries may be lost");
            }
            default -> log.damagedAt = log.commonLength(world.committed) - 10L;
        }
    }

    private void awaitSteadyLeader(final int steadyMs) {
        final long deadlineMs = world.nowMs + RECOVERY_MS;
        long steadySinceMs = world.nowMs;
        while (world.nowMs - steadySinceMs < steadyMs) {
            tick();
            for (final Machine machine : world.machines) {
                if (!machine.state().hasLeader() || machine.log.readableFrom() != 0) {
                    steadySinceMs = world.nowMs;
                }
            }
            world.require(world.nowMs < deadlineMs, "M5", "the members do not all keep a leader and a sound log");
        }
    }

    private void requireRequestedSnapshots() {
        world.require(
                world.snapshotRequests.isEmpty() || lastLeader().log.newestSnapshot() > world.snapshotRequests.last(),
                "M4",
                "a requested snapshot was not taken");
    }

    private Machine lastLeader() {
        return Objects.requireNonNull(world.leaders.lastEntry()).getValue();
    }

    private void tick() {
        world.nowMs += World.TICK_MS;
        final int size = world.machines.size();
        final int first = world.random.nextInt(size);
        for (int i = 0; i < size; i++) {
            world.machines.get((first + i) % size).tick();
        }
    }
}

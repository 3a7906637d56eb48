package io.stowage.server.cluster.simulation;

import io.stowage.server.cluster.join.ClusterIdentity;
import io.stowage.server.cluster.join.JoinRules;
import io.stowage.server.cluster.lifecycle.MemberActions;
import io.stowage.server.cluster.log.LogState.Condition;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** Does a member's blocking work on the models. Work takes a random time, longer on a slow disk, and can stall. */
final class SimulatedWorkers implements MemberActions {
    private record Job(long dueMs, Runnable completion) {}

    private final World world;
    private final Machine machine;
    private final MemberProcess process;
    private final Deque<Job> changes = new ArrayDeque<>();
    private final Deque<Job> markers = new ArrayDeque<>();
    private final Deque<Job> queries = new ArrayDeque<>();
    private StoredLog staged = new StoredLog();

    SimulatedWorkers(final World world, final Machine machine, final MemberProcess process) {
        this.world = world;
        this.machine = machine;
        this.process = process;
    }

    void tick() {
        run(changes);
        run(markers);
        run(queries);
    }

    private void run(final Deque<Job> jobs) {
        if (!jobs.isEmpty() && world.nowMs >= Math.max(jobs.getFirst().dueMs, machine.stalledUntilMs)) {
            jobs.removeFirst().completion.run();
            process.wake();
        }
    }

    @Override
    public CompletableFuture<Boolean> fetch(final JoinRules.Fetch leader) {
        final Machine source = world.machines.get(leader.source());
        return submit(changes, 2_000, () -> {
            final ConsensusModel module = source.module();
            final long snapshot = source.log.newestSnapshot();
            if (module == null
                    || !module.isLeading()
                    || !machine.reaches(source)
                    || !source.log.canReplayFrom(snapshot)) {
                world.events.add("fetch failed");
                return false;
            }
            staged = new StoredLog();
            staged.extend(source.log, module.commitPosition);
            staged.snapshots.add(snapshot);
            staged.start = snapshot;
            return true;
        });
    }

    /** The fetch goes on, as if it had been about to finish. Its result must not be used. */
    @Override
    public void abandonFetch() {
        world.events.add("fetch abandoned");
    }

    @Override
    public CompletableFuture<Boolean> install(final ClusterIdentity identity, final long votedTerm) {
        return change(200, () -> {
            machine.log = staged;
            staged.votedTerm = (int) votedTerm;
            staged.mark(Condition.INTACT, "");
        });
    }

    @Override
    public CompletableFuture<?> keepLog(final JoinRules.Join join, final long votedTerm) {
        return change(50, () -> {
            if (machine.log.condition == Condition.EMPTY) {
                machine.log.votedTerm = (int) votedTerm;
                machine.log.mark(Condition.INTACT, "");
            }
        });
    }

    @Override
    public CompletableFuture<?> markIntact() {
        return mark(Condition.INTACT, "");
    }

    @Override
    public CompletableFuture<?> markForRepair() {
        world.onVoluntaryLeave(machine, "repair");
        return mark(() -> machine.log.markForRepair());
    }

    @Override
    public CompletableFuture<?> markUnusable(final String cause) {
        world.events.add("log abandoned");
        return mark(Condition.UNUSABLE, cause);
    }

    @Override
    public CompletableFuture<?> start() {
        return change(1_000, () -> process.module = new ConsensusModel(world, machine, process.candidacy));
    }

    @Override
    public CompletableFuture<?> leave() {
        process.isLeaving = true;
        return change(100, process::closeModule);
    }

    @Override
    public CompletableFuture<?> rejoin() {
        return start();
    }

    @Override
    public CompletableFuture<Set<Integer>> findFollowers(final int wanted) {
        final long sinceMs = world.nowMs;
        return submit(queries, 300, () -> process.module == null ? Set.of() : process.module.followersSince(sinceMs));
    }

    @Override
    public CompletableFuture<Long> readLogEnd() {
        return submit(queries, 100, () -> (long) machine.log.end());
    }

    private CompletableFuture<Boolean> mark(final Condition condition, final String cause) {
        return mark(() -> machine.log.mark(condition, cause));
    }

    private CompletableFuture<Boolean> mark(final Runnable write) {
        return submit(markers, machine.isDiskSlow() ? 500 : 50, () -> {
            write.run();
            return true;
        });
    }

    private CompletableFuture<Boolean> change(final int longestMs, final Runnable change) {
        return submit(changes, machine.isDiskSlow() ? 10 * longestMs : longestMs, () -> {
            change.run();
            return true;
        });
    }

    private <T> CompletableFuture<T> submit(final Deque<Job> jobs, final int longestMs, final Supplier<T> work) {
        final CompletableFuture<T> result = new CompletableFuture<>();
        final long dueMs = world.nowMs + 2 * World.TICK_MS + world.random.nextInt(longestMs);
        jobs.addLast(new Job(dueMs, () -> result.complete(work.get())));
        return result;
    }
}
